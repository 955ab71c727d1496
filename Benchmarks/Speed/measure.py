"""Measures whole processes with the operating system's accounting."""

import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Command:
    """A command line, the exit status that shows that it did its work, and the processors that it may use."""

    words: Sequence[str | Path]
    status: int = 0
    processors: int | None = None

    def line(self) -> list[str]:
        """The words, after those that limit the processors."""
        allowed = sorted(os.sched_getaffinity(0))[: self.processors]
        limit = [] if self.processors is None else ["taskset", "-c", ",".join(map(str, allowed))]
        return [*limit, *map(str, self.words)]


@dataclass(frozen=True)
class Cost:
    """The seconds that each run took, the peak resident memory in MiB, and what the command printed."""

    cpu: Sequence[float]
    wall: Sequence[float]
    memory: float
    output: bytes


def ratio(times: Sequence[float], others: Sequence[float]) -> float:
    """The median ratio of runs that followed each other, which varies less with the machine's load than a ratio of medians."""
    return statistics.median(time / other for time, other in zip(times, others, strict=True))


def timed(command: Command) -> tuple[float, float]:
    """The CPU time and the wall time of one run."""
    # Some programs stop early if their output is /dev/null.
    with tempfile.TemporaryFile() as output:
        start = time.perf_counter()
        process = subprocess.Popen(command.line(), stdout=output, stderr=output)
        _, _, usage = os.wait4(process.pid, 0)
        wall = time.perf_counter() - start
        process.returncode = 0
    return usage.ru_utime + usage.ru_stime, wall


def first_run(command: Command) -> tuple[float, bytes]:
    """Checks the exit status, and returns the peak memory and the output.

    GNU time starts the command, because a direct child of Python would be charged with Python's memory.
    """
    with tempfile.NamedTemporaryFile("r") as report:
        run = subprocess.run(["time", "-q", "-f", "%M", "-o", report.name, *command.line()], capture_output=True, check=False)
        if run.returncode != command.status:
            raise SystemExit(f"{' '.join(command.line())} exited with {run.returncode}:\n{run.stderr.decode()}")
        return int(report.read()) / 1024, run.stdout


def measure(commands: Sequence[Command], runs: int) -> list[Cost]:
    """Runs the commands in turn, so that a change in the machine's load affects all of them."""
    first = [first_run(command) for command in commands]
    rounds = [[timed(command) for command in commands] for _ in range(runs)]
    return [
        Cost([cpu for cpu, _ in times], [wall for _, wall in times], memory, output)
        for (memory, output), times in zip(first, zip(*rounds, strict=True), strict=True)
    ]
