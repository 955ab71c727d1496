"""What someone who follows the advice can do and see. It says nothing about the fault."""

from enum import Enum, auto
from typing import Protocol


class Fact(Enum):
    """What the condition of a step can ask about a server."""

    IS_LISTED = auto()  # in the leader's configuration
    HAS_ALARM = auto()
    UNSEALS_ITSELF = auto()
    JOINS_BY_ITSELF = auto()
    LEADER_EXISTS = auto()
    ANY_ANSWERS = auto()
    HAS_SNAPSHOT = auto()  # as FILE
    IS_ETCD_3_4 = auto()
    CAN_BUMP_REVISION = auto()


class Site(Protocol):
    @property
    def servers(self) -> list[str]: ...

    def leaders(self) -> list[str]:
        """The leader of each side of a split, or else the only one."""

    def answering(self) -> list[str]:
        """The servers that serve clients."""

    def holds(self, fact: Fact, server: str) -> bool: ...

    def start(self, server: str, settings: dict[str, str]) -> None:
        """`settings` are variables that replace those of the server's configuration."""

    def start_together(self, settings: dict[str, dict[str, str]]) -> None:
        """Starts each server with its settings, and waits for none of them."""

    def stop(self, server: str) -> None: ...

    def stop_clients(self) -> None: ...

    def start_clients(self) -> None: ...

    def copy_data(self, server: str) -> None: ...

    def provide_snapshot(self, fallback: str) -> None:
        """Makes FILE the snapshot that a step saved, or else a copy of this file of a data directory."""

    def provide_kept_backup(self, path: str, command: str) -> None:
        """Makes FILE the latest backup of the side to keep: a snapshot, or this file of a copy. `command` shows a revision."""

    def provide_copied_file(self, server: str, path: str) -> None:
        """Makes FILE this file in the first copy that a step made of the server's data directory."""

    def set_variable(self, name: str, value: str) -> None: ...

    def empty_data(self, server: str, subfolder: str) -> None: ...

    def free_space(self, server: str) -> None: ...

    def raise_file_limit(self, server: str) -> None: ...

    def value(self, placeholder: str, option: str, server: str) -> str | None:
        """What an upper-case word stands for, after an option such as `--peer-urls`. None if the word is unknown."""

    def run(self, command: str, server: str | None) -> tuple[int, str]:
        """Runs a command whose tool connects to the server, or to a healthy one. Returns its exit status and its output."""
