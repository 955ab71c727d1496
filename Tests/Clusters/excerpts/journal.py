"""A server's log as `journalctl -u UNIT` prints it."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from heapq import merge

from excerpts.logs import Line
from truth import Process, Truth

# The systems whose program has another name.
PROGRAMS = {"incus": "incusd", "mongodb": "mongod", "nats": "nats-server", "ovn": "ovsdb-server", "rabbitmq": "rabbitmq-server"}


def as_journal(name: str, lines: list[Line], truth: Truth) -> list[Line]:
    """Gives each line the prefix of its process, and adds what systemd would have logged."""
    system = truth["system"].split("-")[0]
    program, processes = PROGRAMS.get(system, system), truth["servers"][name]["processes"]

    def process_id(line: Line) -> int:
        return 800 + 137 * max(1, sum(process["start"] <= line.latest for process in processes))

    own = [replace(line, tag=f"{name} {program}[{process_id(line)}]", text=line.text.rstrip("\n") + "\n") for line in lines]
    supervisor = [
        Line(f"{text}\n", time, time, tag=f"{name} systemd[1]")
        for process in processes
        for time, text in notices(f"{program}.service", process)
        if time <= truth["end"][0]
    ]
    return list(merge(supervisor, own, key=lambda line: line.latest))


def notices(unit: str, process: Process) -> Iterator[tuple[float, str]]:
    yield process["start"], f"Started {unit}."
    if process.get("how") == "stopped":
        yield process["signal"], f"Stopping {unit}..."
    if "exit" not in process:
        return
    if process["how"] == "stopped":
        texts = [f"{unit}: Deactivated successfully.", f"Stopped {unit}."]
    elif process["how"] == "killed":
        texts = [f"{unit}: Main process exited, code=killed, status=9/KILL", f"{unit}: Failed with result 'signal'."]
    elif process["exitStatus"] == 0:
        texts = [f"{unit}: Deactivated successfully."]
    else:
        texts = [f"{unit}: Main process exited, code=exited, status=1/FAILURE", f"{unit}: Failed with result 'exit-code'."]
    for text in texts:
        yield process["exit"], text


def prefix(line: Line, offset: int) -> str:
    """What the journal prints before a line, on a clock that is `offset` seconds ahead."""
    if not line.tag:
        return ""
    return f"{datetime.fromtimestamp(line.latest + offset, UTC):%b %d %H:%M:%S} {line.tag}: "
