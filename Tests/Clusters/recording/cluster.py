"""A running cluster, and a record of everything that is done to it."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from failure import Failure
from recording.hosts import Hosts
from recording.observer import Observer
from recording.server import Server, now
from systems.system import REQUEST_ERRORS, System
from truth import Action


class Cluster:
    def __init__(self, system: System, hosts: Hosts, folder: Path, shortest_hold: float = 0) -> None:
        self.system = system
        self.hosts = hosts
        self.observer = Observer(system)
        self.servers: list[Server] = []
        self.actions: list[Action] = []
        self.spoiled: set[str] = set()  # servers with a fault that has not been undone
        self.retired: set[str] = set()  # servers that another one replaces
        self.chores: list[Callable[[], None]] = []  # called again and again while the recorder waits
        self._shortest_hold = shortest_hold
        self._folder = folder

    @property
    def members(self) -> list[Server]:
        return [server for server in self.servers if server.name not in self.retired]

    @property
    def sound(self) -> list[Server]:
        return [server for server in self.members if server.name not in self.spoiled]

    def create_server(self) -> Server:
        number = len(self.servers) + 1
        name = f"n{number}"
        server = Server(name, self.hosts.address(number), self._folder, self.hosts.create(number, self._folder / name))
        self.servers.append(server)
        self.observer.watch(server)
        return server

    @contextmanager
    def action(self, name: str, *servers: Server) -> Iterator[None]:
        begin = now()
        try:
            yield
        finally:
            self.actions.append({"action": name, "servers": [server.name for server in servers], "time": (begin, now())})

    def start(self, server: Server) -> None:
        if not server.is_running:
            server.start(self.system.command(server, self.servers), self.system.environment(server))

    def wait(self, seconds: float, until: Callable[[], object] = lambda: False) -> bool:
        deadline = time.monotonic() + seconds
        while not until():
            if self.observer.error:
                raise self.observer.error
            if time.monotonic() >= deadline:
                return False
            for chore in self.chores:
                chore()
            time.sleep(0.05)
        return True

    def hold(self, seconds: float) -> None:
        """Leaves the cluster in its state for this long, or longer if the schedule says so."""
        self.wait(max(seconds, self._shortest_hold))

    def await_start(self, server: Server) -> None:
        self.wait(3 * self.system.patience, lambda: not server.is_running or self.observer.is_ready(server))

    def insist(self, operation: Callable[[], None], seconds: float = 20) -> None:
        """Repeats a request until it succeeds. Servers refuse many operations for a while after a change."""
        deadline = time.monotonic() + seconds
        while True:
            try:
                return operation()
            except REQUEST_ERRORS:
                if time.monotonic() >= deadline:
                    raise
                self.wait(0.5)

    def leader(self) -> Server:
        if leader := self.observer.leader():
            return leader
        raise ConnectionError("the cluster has no leader")

    def await_leader(self, side: list[Server]) -> Server:
        """Waits until one of these servers says that it leads."""
        deadline = time.monotonic() + 3 * self.system.patience
        while time.monotonic() < deadline:
            for server in side:
                if (status := self.observer.latest(server)) and status["role"] == "leader":
                    return server
            self.wait(0.1)
        raise Failure(f"none of {', '.join(server.name for server in side)} leads")

    def has_joined(self, server: Server) -> bool:
        """Whether the server is a voter of each group that exists, and knows its leader."""
        for group in self.system.groups:
            leader, own = self.observer.leader(group), self.observer.latest(server, group)
            status = self.observer.latest(leader, group) if leader else None
            member = status.get("members", {}).get(server.name) if status else None
            if not (leader and member and member["isVoter"] and own and own.get("leader") == leader.name):
                return False
        return True

    def settle(self) -> bool:
        """Waits until a write has succeeded and the sound servers agree on the leader."""
        since = now()

        def is_settled() -> bool:
            leader = self.observer.leader()
            running = [server for server in self.sound if server.is_running]
            answers = map(self.observer.latest, running)
            agree = leader and all(answer and answer.get("leader") == leader.name for answer in answers)
            return bool(agree) and all(map(self.observer.is_ready, running)) and self.observer.has_written_since(since)

        return self.wait(self.system.patience, is_settled)

    def form(self, size: int) -> None:
        servers = [self.create_server() for _ in range(size)]
        for server in servers:
            self.start(server)
            if self.system.starts_in_turn:
                if server is servers[0]:
                    with self.action("initialize", server):
                        self.insist(lambda: self.system.initialize(servers[0]), 120)
                self.await_start(server)
        self.insist(lambda: self.system.prepare(servers), 60)
        if not self.wait(90, lambda: all(map(self.has_joined, servers))):
            raise Failure("the cluster did not form")
        self.observer.start_writing()
        if not self.settle():
            raise Failure("the new cluster accepts no writes")

    def shut_down(self) -> None:
        for server in self.servers:
            server.kill()
        self.observer.stop()
