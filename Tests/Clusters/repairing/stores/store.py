"""What a repair needs to know about a system, beyond what the recorder knows."""

import itertools
import threading
from abc import abstractmethod
from pathlib import Path

from recording.server import Server
from systems.system import Refusal, Settings, System

# Larger writes only fill a disk or a quota, and overwrite each other.
LARGEST_REMEMBERED = 1000


class Store(System):
    """A system whose client writes a new key each time, and remembers those that were acknowledged."""

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self.acknowledged: list[tuple[str, str]] = []  # keys and their values
        self.is_handed_over = False  # from then on, the rig itself does nothing to keep the servers going
        self._numbers = itertools.count()
        self._has_clients = True
        self._writing = threading.Lock()

    def write(self, leader: Server, size: int) -> None:
        number = next(self._numbers)
        if size > LARGEST_REMEMBERED:
            self.put(leader, "filler", "x" * size)
            return
        with self._writing:
            if not self._has_clients:
                raise Refusal("the clients are stopped")
            self.acknowledged.append((self.put(leader, f"key{number}", f"value{number}"), f"value{number}"))

    def set_clients(self, *, are_running: bool) -> None:
        """Returns when no write is under way."""
        with self._writing:
            self._has_clients = are_running

    @abstractmethod
    def put(self, leader: Server, key: str, value: str) -> str:
        """Returns the key under which the value was committed."""

    @abstractmethod
    def get(self, server: Server, leader: Server, key: str) -> str | None:
        """Reads the server's own copy if the system allows that, and otherwise the leader's."""

    @abstractmethod
    def applied(self, server: Server) -> int:
        """How far the server's own copy has advanced."""

    @classmethod
    def tools(cls) -> list[Path]:
        """Installs the command-line tools that the server's package lacks, and returns their folders."""
        return []

    def connection(self, server: Server, command: str) -> dict[str, str]:
        """The environment in which the system's tools talk to this server."""
        return {}

    def on_host(self, text: str, server: Server) -> str:
        """Replaces the fixed paths and addresses of a real host with those that the server has in the rig."""
        return text

    def typed(self) -> str:
        """The answer to a tool's prompt."""
        return ""

    def options(self, settings: dict[str, str]) -> list[str]:
        """The options that apply the settings that a tool printed."""
        return []

    @abstractmethod
    def placeholder(self, word: str, option: str, server: Server, healthy: Server, servers: list[Server]) -> str | None:
        """What an operator knows about the server from its configuration, or looks up on a healthy one."""
