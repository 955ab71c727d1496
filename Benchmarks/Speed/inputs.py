"""Builds the benchmark's inputs: a simulated trace, and real logs whose busy period is repeated up to a size."""

import gzip
import json
import lzma
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path

LOGS = Path(__file__).parent / "logs"
SAMPLES = Path(__file__).resolve().parents[2] / "samples"
MEGABYTE = 1_000_000
INDEX = re.compile(r'(index":)(\d+)')


@dataclass(frozen=True)
class System:
    """How to lengthen the logs of one system."""

    name: str
    folder: Path
    timestamp: re.Pattern[str]
    time_format: str
    # The log is cut before the first line with this text, if it has one.
    shutdown: str | None
    # Whether a line belongs to the steady load that is repeated.
    is_load: Callable[[str], bool]
    # The repeated lines of the recorded run span less than this.
    period: timedelta = timedelta(seconds=10)


def is_etcd_load(line: str) -> bool:
    """Whether a line is about a client's write; the first entries only set up the cluster."""
    index = re.search(r'"(?:entry-)?index":(\d+)', line)
    return ('"msg":"Apply' in line or '"msg":"apply' in line or '"request stats"' in line) and (not index or int(index[1]) > 7)


def is_nats_load(line: str) -> bool:
    """Whether a line is about a client's connection or a ping."""
    return " - cid:" in line or "Ping Timer" in line


ETCD = System(
    "etcd", LOGS / "etcd", re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d"), "%Y-%m-%dT%H:%M:%S", "shutting down", is_etcd_load
)
ETCD_REQUESTS = replace(ETCD, name="etcd-requests", is_load=lambda line: '"request stats"' in line)
NATS = System("nats", LOGS / "nats", re.compile(r"\d{4}/\d\d/\d\d \d\d:\d\d:\d\d"), "%Y/%m/%d %H:%M:%S", "Trapped", is_nats_load)
NATS_DEBUG = replace(NATS, name="nats-debug", is_load=lambda line: "[DBG]" in line and "RAFT" not in line)
TLS_ERRORS = replace(
    ETCD,
    name="tls-errors",
    folder=SAMPLES / "etcd-certificate-expired",
    shutdown=None,
    is_load=lambda line: "rejected connection on peer endpoint" in line,
    period=timedelta(seconds=30),
)

# The recorded runs have fewer entries than this.
ENTRIES = 400


def repetitions(system: System, load: str) -> Iterator[str]:
    """The load again and again, each time with later timestamps and higher indices."""
    times = {text: datetime.strptime(text, system.time_format) for text in system.timestamp.findall(load)}
    # Each match leaves its two groups in the list, so every third piece is an index.
    pieces = INDEX.split(load)
    indices = [int(piece) for piece in pieces[2::3]]
    for number in count(1):
        pieces[2::3] = [str(index + number * ENTRIES) for index in indices]
        text = "".join(pieces)
        for old, time in times.items():
            text = text.replace(old, (time + number * system.period).strftime(system.time_format))
        yield text


def long_logs(system: System, megabytes: int, folder: Path) -> list[Path]:
    """Writes the logs of three servers, which together have about the given size."""
    paths = [folder / f"{system.name}-{megabytes}" / f"n{server}.log" for server in (1, 2, 3)]
    if all(path.exists() for path in paths):
        return paths
    heads: list[str] = []
    for path in paths:
        plain = system.folder / path.name
        text = plain.read_text() if plain.exists() else gzip.decompress(Path(f"{plain}.gz").read_bytes()).decode()
        end = text.find(system.shutdown) if system.shutdown else -1
        heads.append(text if end < 0 else text[: text.rindex("\n", 0, end) + 1])
    loads = ["".join(filter(system.is_load, head.splitlines(keepends=True))) for head in heads]
    rounds = megabytes * MEGABYTE // sum(map(len, loads))
    paths[0].parent.mkdir(parents=True, exist_ok=True)
    for path, head, load in zip(paths, heads, loads, strict=True):
        partial = path.with_suffix(".partial")
        with partial.open("w") as file:
            file.write(head)
            file.writelines(text for _, text in zip(range(rounds), repetitions(system, load), strict=False))
        partial.rename(path)
    return paths


def repeated_in_place(system: System, megabytes: int, folder: Path) -> list[Path]:
    """Writes the logs of three servers, in which each routine line is repeated where it stands."""
    paths = [folder / f"{system.name}-in-place-{megabytes}" / f"n{server}.log" for server in (1, 2, 3)]
    logs = [gzip.decompress((system.folder / f"{path.name}.gz").read_bytes()).decode().splitlines(keepends=True) for path in paths]
    rounds = megabytes * MEGABYTE // sum(len(line) for log in logs for line in log if system.is_load(line))
    paths[0].parent.mkdir(parents=True, exist_ok=True)
    for path, log in zip(paths, logs, strict=True):
        path.write_text("".join(line * (rounds if system.is_load(line) else 1) for line in log))
    return paths


def loaded_cluster(folder: Path) -> list[Path]:
    """Unpacks the logs of three servers under load, in which no line is repeated."""
    paths = [folder / "etcd-load" / f"n{server}.log" for server in (1, 2, 3)]
    paths[0].parent.mkdir(parents=True, exist_ok=True)
    for path in paths:
        path.write_bytes(lzma.decompress((LOGS / "etcd-load" / f"{path.name}.xz").read_bytes()))
    return paths


def compressed(paths: list[Path]) -> list[Path]:
    """Writes a gzip copy of each file."""
    copies = [path.with_name(f"{path.name}.gz") for path in paths]
    for path, copy in zip(paths, copies, strict=True):
        if not copy.exists():
            partial = copy.with_suffix(".partial")
            with path.open("rb") as source, gzip.open(partial, "wb", compresslevel=6) as target:
                shutil.copyfileobj(source, target)
            partial.rename(copy)
    return copies


def simulation(steps: int) -> list[str]:
    """The arguments of a run with faults; snapshots let the log grow without limit."""
    return ["simulate", "--seed", "1", "--features", "snapshots", "--max-steps", str(steps)]


def native_trace(binary: Path, steps: int, folder: Path) -> Path:
    """Writes a complete native trace."""
    path = folder / f"native-{steps}.ndjson"
    if not path.exists():
        folder.mkdir(parents=True, exist_ok=True)
        subprocess.run([binary, *simulation(steps), "-o", path], check=True, capture_output=True)
    return path


def election_storm(terms: int, folder: Path) -> list[Path]:
    """Writes the logs of three etcd servers that elect a new leader every second."""
    paths = [folder / f"storm-{terms}" / f"n{server}.log" for server in (1, 2, 3)]
    ids = ["a1" * 8, "b2" * 8, "c3" * 8]
    logs: list[list[str]] = [[], [], []]
    for term in range(2, terms + 2):
        time = f"{datetime(2026, 3, 2) + timedelta(seconds=term):%Y-%m-%d %H:%M:%S.%f}"
        leader, last = ids[term % 3], f"logterm: {term - 1}, index: {term}"
        for log, own in zip(logs, ids, strict=True):
            if own == leader:
                steps = [f"is starting a new election at term {term - 1}", f"became candidate at term {term}"]
                steps.append(f"became leader at term {term}")
            else:
                steps = [f"became follower at term {term}", f"[{last}, vote: 0] cast MsgVote for {leader} [{last}] at term {term}"]
            log.extend(f"{time} I | raft: {own} {step}\n" for step in steps)
            log.append(f"{time} I | raft: raft.node: {own} elected leader {leader} at term {term}\n")
    paths[0].parent.mkdir(parents=True, exist_ok=True)
    for path, log in zip(paths, logs, strict=True):
        path.write_text("".join(log))
    return paths


def fleet(groups: int, folder: Path, terms: int = 3) -> Path:
    """Writes a native trace of many groups on three servers, with one election in each term."""
    path = folder / f"fleet-{groups}.ndjson"
    folder.mkdir(parents=True, exist_ok=True)
    with path.open("w") as file:
        file.write('{"format":"raft-trace","version":1}\n')
        for term in range(1, terms + 1):
            for group in range(groups):
                leader, voter = f"n{(group + term) % 3}", f"n{(group + term + 1) % 3}"
                events: list[dict[str, object]] = [
                    {"event": "roleChanged", "server": leader, "role": "candidate"},
                    {"event": "voteGranted", "server": voter, "candidate": leader, "term": term},
                    {"event": "roleChanged", "server": leader, "role": "leader"},
                ]
                for event in events:
                    file.write(json.dumps({**event, "group": f"g{group}", "after": {"currentTerm": term}}) + "\n")
    return path
