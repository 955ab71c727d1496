"""Restarts servers as a supervisor does, and notes at every second how long their logs are and what they answer."""

import time
from contextlib import ExitStack
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

from failure import Failure
from looping.obstacles import Obstacle
from recording.cluster import Cluster
from recording.server import Server, now

# Seconds after which a wait fails. A fast machine never waits that long.
LIMIT = 120


class Stage(StrEnum):
    STOPPING = "stopping"
    LOOP = "loop"  # every target has failed to start, and none has been repaired
    RECOVERY = "recovery"
    HEALTHY = "healthy"  # every server has said that it follows the leader, and a write has succeeded


@dataclass(frozen=True)
class Cut:
    stage: Stage
    logs: dict[str, bytes]
    answering: frozenset[str]  # the servers whose latest status says that they work
    failures: int  # how often each target has failed to start so far

    def write(self, folder: Path) -> list[Path]:
        folder.mkdir(parents=True)
        for name, text in self.logs.items():
            (folder / f"{name}.log").write_bytes(text)
        return sorted(folder.iterdir())


class CrashLoop:
    def __init__(self, cluster: Cluster, targets: list[Server]) -> None:
        self.cuts: list[Cut] = []
        self._cluster = cluster
        self._targets = targets
        self._stage = Stage.STOPPING
        self._failures = 0
        self._next_cut = time.monotonic()
        cluster.chores.append(self._cut_if_due)

    def fail(self, obstacle: Obstacle, starts: int, pause: float) -> None:
        """Stops the targets on request, and then starts them again and again."""
        cluster, system = self._cluster, self._cluster.system
        for server in self._targets:
            server.stop()
        with ExitStack() as obstacles:
            commands = [obstacles.enter_context(obstacle(server, system.command(server, cluster.servers))) for server in self._targets]
            for _ in range(starts):
                for server, command in zip(self._targets, commands, strict=True):
                    server.start(command, system.environment(server))
                if not cluster.wait(LIMIT, lambda: not any(server.is_running for server in self._targets)):
                    raise Failure("a server started in spite of the obstacle")
                self._failures += 1
                self._stage = Stage.LOOP
                cluster.wait(pause)
            self.cut()

    def repair(self, hold: float) -> None:
        """Starts the targets without the obstacle, and waits until the servers have been healthy for some seconds."""
        cluster, since = self._cluster, now()
        self._stage = Stage.RECOVERY
        for server in self._targets:
            cluster.start(server)

        def is_healthy() -> bool:
            return cluster.observer.has_written_since(since) and all(map(cluster.has_joined, cluster.servers))

        if not cluster.wait(LIMIT, is_healthy):
            raise Failure("the cluster did not recover")
        self._stage = Stage.HEALTHY
        cluster.wait(hold)
        self.cut()

    def cut(self) -> None:
        servers = self._cluster.servers
        texts = {server.name: server.log.read_bytes() for server in servers}
        whole_lines = {name: text[: text.rfind(b"\n") + 1] for name, text in texts.items()}
        answering = frozenset(server.name for server in servers if server.is_running and self._cluster.observer.is_ready(server))
        self.cuts.append(Cut(self._stage, whole_lines, answering, self._failures))

    def _cut_if_due(self) -> None:
        if time.monotonic() >= self._next_cut:
            self._next_cut = time.monotonic() + 1
            self.cut()
