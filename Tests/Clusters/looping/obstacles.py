"""What keeps a server from starting. Each yields the command with which the server fails, and is undone afterwards."""

import os
import socket
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from recording.server import Server

Obstacle = Callable[[Server, list[str]], AbstractContextManager[list[str]]]

UNKNOWN_FLAG = "snapshot-cuont"

# Root may open any file, unless it gives up these capabilities.
WITHOUT_PRIVILEGES = ["setpriv", "--bounding-set=-dac_override,-dac_read_search", "--inh-caps=-all"]


@contextmanager
def unknown_flag(_: Server, command: list[str]) -> Iterator[list[str]]:
    yield [*command, f"--{UNKNOWN_FLAG}=5"]


@contextmanager
def wrong_permission(server: Server, command: list[str]) -> Iterator[list[str]]:
    modes = {path: path.stat().st_mode for path in [server.data, *server.data.iterdir()]}
    for path in reversed(modes):
        path.chmod(0)
    try:
        yield [*WITHOUT_PRIVILEGES, *command] if os.geteuid() == 0 else command
    finally:
        for path, mode in modes.items():
            path.chmod(mode)


def taken_port(port: int) -> Obstacle:
    @contextmanager
    def obstacle(server: Server, command: list[str]) -> Iterator[list[str]]:
        with socket.create_server((server.address, port)):
            yield command

    return obstacle
