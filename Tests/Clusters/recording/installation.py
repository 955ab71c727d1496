"""Installs servers into a private folder. It needs no root, and registers no service."""

import fcntl
import os
import shutil
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from failure import Failure

KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")


def servers_folder() -> Path:
    default = Path(__file__).resolve().parents[3] / ".build-clusters" / "servers"
    return Path(os.environ.get("RAFT_TRACE_SERVERS") or default).resolve()


def run(*command: str | Path, cwd: Path | None = None, stdin: str = "") -> str:
    """Runs a command and returns its output."""
    try:
        result = subprocess.run(command, cwd=cwd, input=stdin, capture_output=True, check=False, text=True)
    except FileNotFoundError as error:
        raise Failure(f"{command[0]} is not installed") from error
    if result.returncode != 0:
        raise Failure(f"`{' '.join(map(str, command))}` failed:\n{(result.stderr or result.stdout).strip()}")
    return result.stdout


@dataclass(frozen=True)
class DebianPackage:
    name: str
    release: str
    companions: tuple[str, ...] = ()  # further packages, which are unpacked into the same folder

    def install(self, prefix: Path) -> str:
        if not shutil.which("apt-get") or not KEYRING.exists():
            raise Failure(f"{self.name} comes from Debian. Install apt and debian-archive-keyring, and try again.")
        mirror = os.environ.get("DEBIAN_MIRROR", "http://deb.debian.org/debian")
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary)
            (folder / "lists/partial").mkdir(parents=True)
            (folder / "sources.list").write_text(f"deb [signed-by={KEYRING}] {mirror} {self.release} main\n")
            options = [
                f"-oDir::Etc::SourceList={folder}/sources.list",
                "-oDir::Etc::SourceParts=/dev/null",
                f"-oDir::State::Lists={folder}/lists",
                f"-oDir::Cache={folder}",
                "-oAcquire::Languages=none",
            ]
            run("apt-get", *options, "update", "--error-on=any")
            run("apt-get", *options, "download", *(f"{name}/{self.release}" for name in (self.name, *self.companions)), cwd=folder)
            for archive in folder.glob("*.deb"):
                run("dpkg-deb", "--extract", archive, prefix)
            return run("dpkg-deb", "--field", next(folder.glob(f"{self.name}_*.deb")), "Version").strip()


@dataclass(frozen=True)
class CondaPackage:
    name: str
    version: str
    companions: tuple[str, ...] = ()  # other packages to install in the same prefix

    def install(self, prefix: Path) -> str:
        if not shutil.which("micromamba"):
            raise Failure(
                f"{self.name} comes from conda-forge. Install micromamba (https://mamba.readthedocs.io) and put it on the PATH, "
                "or use only Debian's servers: --systems etcd,etcd-3.4,nats,nats-2.9"
            )
        packages = [f"{self.name}={self.version}", *self.companions]
        run("micromamba", "create", "-qy", "-p", prefix, "--override-channels", "-c", "conda-forge", *packages)
        return self.version


@dataclass(frozen=True)
class Installation:
    prefix: Path
    version: str


def installed(package: DebianPackage | CondaPackage) -> Installation:
    """Installs the package unless it is already there."""
    prefix = servers_folder() / f"{package.name}-{package.release if isinstance(package, DebianPackage) else package.version}"
    marker = prefix / "installed-version"
    if not marker.exists():
        prefix.parent.mkdir(parents=True, exist_ok=True)
        with open(prefix.parent / "lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not marker.exists():
                print(f"Installing {package.name} in {prefix}", flush=True)
                shutil.rmtree(prefix, ignore_errors=True)
                marker.write_text(package.install(prefix))
    return Installation(prefix, marker.read_text())
