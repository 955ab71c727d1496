"""A real cluster, as someone who follows the advice sees it."""

import json
import os
import re
import shutil
from pathlib import Path
from typing import TextIO

from failure import Failure
from recording.cluster import Cluster
from recording.server import Server
from repairing.shell import execute
from repairing.site import Fact
from repairing.stores.store import Store

# Seconds between two commands. Nobody types faster.
PAUSE = 1.0
# What FILE stands for.
SNAPSHOT = "backup"


class LiveSite:
    def __init__(
        self,
        cluster: Cluster,
        store: Store,
        cited_lines: list[str],
        transcript: TextIO,
        *,
        sides: list[list[Server]] | None = None,
        pause: float = PAUSE,
    ) -> None:
        """`sides` are the parts of a split cluster. The first is to be kept."""
        self._cluster = cluster
        self._store = store
        self._folder = store.settings.folder
        self._cited_lines = cited_lines
        self._transcript = transcript
        self._sides = sides or [cluster.members]
        self._pause = pause
        self._variables: dict[str, str] = {}
        self._is_file_a_snapshot = False

    @property
    def servers(self) -> list[str]:
        return [server.name for server in self._cluster.members]

    @property
    def snapshots(self) -> list[Path]:
        """The files that NEW_FILE has stood for, oldest first. Each is named after a server."""
        return sorted(self._folder.glob("saved-*.*"))

    @property
    def copies(self) -> list[Path]:
        """The copies of data directories, oldest first. Each is named after its server."""
        return sorted(self._folder.glob("copy-*.*"))

    def leaders(self) -> list[str]:
        return [self._cluster.await_leader(side).name for side in self._sides]

    def answering(self) -> list[str]:
        return [server.name for server in self._cluster.members if server.is_running and self._cluster.observer.latest(server)]

    def holds(self, fact: Fact, server: str) -> bool:
        observer = self._cluster.observer
        match fact:
            case Fact.IS_LISTED:
                status = observer.latest(self._cluster.leader())
                return status is not None and server in status.get("members", {})
            case Fact.HAS_ALARM:
                self._cluster.wait(self._store.failover)
                return observer.statuses[server][-1]["status"].get("problem") == "NOSPACE"
            case Fact.UNSEALS_ITSELF:
                return False
            case Fact.JOINS_BY_ITSELF:
                return True
            case Fact.LEADER_EXISTS:
                return observer.leader() is not None
            case Fact.ANY_ANSWERS:
                return self._healthy().is_running
            case Fact.HAS_SNAPSHOT:
                return self._is_file_a_snapshot
            case Fact.IS_ETCD_3_4:
                return self._store.settings.installation.version.startswith("3.4.")
            case Fact.CAN_BUMP_REVISION:
                tool = "etcdctl" if self.holds(Fact.IS_ETCD_3_4, server) else "etcdutl"
                return "--bump-revision" in self.run(f"{tool} snapshot restore --help", server)[1]

    def start(self, server: str, settings: dict[str, str]) -> None:
        self.start_together({server: settings})
        own, spans = self._server(server), self._cluster.observer.statuses[server]
        self._cluster.wait(self._pause)
        self._cluster.wait(10, lambda: not own.is_running or spans[-1]["status"].get("problem") not in ("down", "no answer"))

    def start_together(self, settings: dict[str, dict[str, str]]) -> None:
        for server, variables in settings.items():
            own = self._note("start", server)
            if own.is_running:
                raise Failure(f"cannot start {server}, which is running")
            command = self._store.command(own, self._cluster.members) + self._store.options(variables)
            own.start(command, self._store.environment(own))

    def stop(self, server: str) -> None:
        self._note("stop", server).stop()

    def stop_clients(self) -> None:
        self._store.set_clients(are_running=False)

    def start_clients(self) -> None:
        self._store.set_clients(are_running=True)

    def copy_data(self, server: str) -> None:
        shutil.copytree(self._note("copy the data of", server).data, self._folder / f"copy-{len(self.copies):02}.{server}")

    def provide_snapshot(self, fallback: str) -> None:
        self._provide(self.snapshots[-1] if self.snapshots else self._healthy().data / fallback)

    def provide_kept_backup(self, path: str, command: str) -> None:
        kept = [f".{server.name}" for server in self._sides[0]]
        files = [file for file in self.snapshots if file.suffix in kept]
        files += [copy / path for copy in self.copies if copy.suffix in kept]
        if not files:
            raise Failure("no step backed up the side to keep")
        self._provide(max(files, key=lambda file: self._revision(file, command)))

    def provide_copied_file(self, server: str, path: str) -> None:
        copies = [copy for copy in self.copies if copy.suffix == f".{server}"]
        if not copies:
            raise Failure(f"no step copied {path} of {server}")
        self._provide(copies[0] / path)

    def set_variable(self, name: str, value: str) -> None:
        self._variables[name] = self._store.on_host(value, self._healthy())

    def empty_data(self, server: str, subfolder: str) -> None:
        own = self._note(f"empty data/{subfolder} of", server)
        if own.is_running:
            raise Failure(f"the data of {server} would be deleted while it runs")
        shutil.rmtree(own.data / subfolder)
        (own.data / subfolder).mkdir(mode=0o700)

    def free_space(self, server: str) -> None:
        self._cluster.hosts.limit_disk(self._note("free space on", server).disk, is_full=False)

    def raise_file_limit(self, server: str) -> None:
        self._note("raise the limit of open files of", server).open_files_limit = None

    def value(self, placeholder: str, option: str, server: str) -> str | None:
        own = self._server(server)
        match placeholder:
            case "NAME":
                return own.name
            case "DATA_DIR" | "STORE_DIR":
                return str(own.data)
            case "USER":
                return str(os.getuid())
            case "PID":
                outputs = Path("/proc").glob("[0-9]*/fd/1")
                return next((output.parts[2] for output in outputs if output.resolve() == own.log), None)
            case "FILE" | "PATH":
                return self._cited_file() if option == "-l" else SNAPSHOT
            case "NEW_FILE":
                return f"saved-{len(self.snapshots):02}.{server}"
            case "NEW_DIR":
                return str(own.disk / "new")
            case "OLD_DIR":
                return str(own.disk / "old")
            case "NEW_WORD":
                return "restored"
        return self._store.placeholder(placeholder, option, own, self._healthy(), self._cluster.members)

    def run(self, command: str, server: str | None) -> tuple[int, str]:
        target = self._server(server) if server else self._healthy()
        path = [*map(str, self._store.tools()), self._store.program("bin"), self._store.program("usr/bin"), os.environ["PATH"]]
        environment = {"PATH": ":".join(path), "HOME": str(self._folder)} | self._store.connection(target, command)
        command = self._store.on_host(command, target)
        status, output = execute(command, self._folder, environment | self._variables, self._store.typed())
        print(f"{target.name}$ {command}\n{output[:1500].rstrip()}\n[status {status}]", file=self._transcript, flush=True)
        self._cluster.wait(self._pause)
        return status, output

    def _provide(self, file: Path) -> None:
        shutil.copy(file, self._folder / SNAPSHOT)
        self._is_file_a_snapshot = file in self.snapshots

    def _revision(self, file: Path, command: str) -> int:
        """-1 if the file is damaged, as the copy of a running server may be."""
        status, output = self.run(f"{command} {file} -w json", None)
        return int(json.loads(output)["revision"]) if status == 0 else -1

    def _server(self, name: str) -> Server:
        return self._cluster.members[self.servers.index(name)]

    def _note(self, action: str, server: str) -> Server:
        print(action, server, file=self._transcript, flush=True)
        return self._server(server)

    def _healthy(self) -> Server:
        observer, servers = self._cluster.observer, self._cluster.members
        return observer.leader() or max(servers, key=lambda server: (observer.is_ready(server), server.is_running))

    def _cited_file(self) -> str | None:
        paths = (path for line in self._cited_lines for path in re.findall(r"[\w.-]*/[\w./-]+", line))
        return next((path for path in paths if (self._folder / path).exists()), None)
