"""Debian packages with all their dependencies, for a program that needs a newer C library than this machine has."""

import os
import shutil
import tempfile
from dataclasses import dataclass
from pathlib import Path

from failure import Failure
from recording.installation import KEYRING, DebianPackage, run


@dataclass(frozen=True)
class DebianTree(DebianPackage):
    """The packages are only unpacked. None of their scripts runs."""

    companions: tuple[str, ...] = ()

    def install(self, prefix: Path) -> str:
        if not shutil.which("apt-get") or not KEYRING.exists():
            raise Failure(f"{self.name} comes from Debian. Install apt and debian-archive-keyring, and try again.")
        mirror = os.environ.get("DEBIAN_MIRROR", "http://deb.debian.org/debian")
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary)
            (folder / "lists/partial").mkdir(parents=True)
            (folder / "archives/partial").mkdir(parents=True)
            (folder / "status").touch()
            (folder / "sources.list").write_text(f"deb [signed-by={KEYRING}] {mirror} {self.release} main\n")
            options = [
                f"-oDir::Etc::SourceList={folder}/sources.list",
                "-oDir::Etc::SourceParts=/dev/null",
                f"-oDir::State={folder}",
                f"-oDir::State::status={folder}/status",
                f"-oDir::Cache={folder}",
                f"-oDir::Log={folder}",
                "-oAcquire::Languages=none",
            ]
            run("apt-get", *options, "update", "--error-on=any")
            run("apt-get", *options, "install", "-y", "--download-only", "--no-install-recommends", self.name, *self.companions)
            for archive in folder.glob("archives/*.deb"):
                run("dpkg-deb", "--extract", archive, prefix)
            return run("dpkg-deb", "--field", next(folder.glob(f"archives/{self.name}_*.deb")), "Version").strip()
