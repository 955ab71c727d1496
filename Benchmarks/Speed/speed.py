"""Measures raft-trace beside ripgrep, jq, lnav and orjson on the same files, and prints Markdown tables."""

import argparse
import json
import os
import platform
import re
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from importlib.metadata import version
from pathlib import Path
from statistics import median

import shortening
from inputs import (
    ETCD,
    ETCD_REQUESTS,
    MEGABYTE,
    NATS,
    NATS_DEBUG,
    TLS_ERRORS,
    compressed,
    election_storm,
    fleet,
    loaded_cluster,
    long_logs,
    native_trace,
    repeated_in_place,
    simulation,
)
from measure import Command, Cost, first_run, measure, ratio
from runs import lab_prints, membership_changes, printed_states

ROOT = Path(__file__).resolve().parents[2]
STEPS = 200_000
LOG_MEGABYTES = 60
PARSE = "import orjson, sys\nfor line in open(sys.argv[1], 'rb'): orjson.loads(line)"

Row = Sequence[str]


@dataclass(frozen=True)
class Setup:
    """What is measured, how often, and where the inputs are kept."""

    binary: Path
    baseline: Path | None
    runs: int
    folder: Path
    models: Path | None

    @property
    def few_runs(self) -> int:
        """The runs of a slow command."""
        return min(self.runs, 5)

    def measure(self, commands: Sequence[Command], runs: int) -> tuple[list[Cost], list[str]]:
        """The costs of the commands, and a cell with our CPU times relative to the baseline's, if one is given."""
        if self.baseline is None:
            return measure(commands, runs), []
        own = [place for place, command in enumerate(commands) if command.words[0] == self.binary]
        twins = [replace(commands[place], words=[self.baseline, *commands[place].words[1:]]) for place in own]
        costs = measure([*commands, *twins], runs)
        ratios = [ratio(costs[place].cpu, twin.cpu) for place, twin in zip(own, costs[len(commands) :], strict=True)]
        return costs[: len(commands)], [", ".join(f"{value:.2f}×" for value in ratios)]

    def titles(self, *titles: str) -> Row:
        """The first row of a table whose rows end with the cell of `measure`."""
        return [*titles, *(["to the baseline"] if self.baseline else [])]

    def native(self, steps: int = STEPS) -> list[Path]:
        return [native_trace(self.binary, steps, self.folder)]

    def etcd(self, megabytes: int = LOG_MEGABYTES) -> list[Path]:
        return long_logs(ETCD, megabytes, self.folder)

    def nats(self, megabytes: int = LOG_MEGABYTES) -> list[Path]:
        return long_logs(NATS, megabytes, self.folder)


def size(paths: Iterable[Path]) -> str:
    return f"{sum(path.stat().st_size for path in paths) / MEGABYTE:,.0f} MB"


def milliseconds(seconds: Sequence[float]) -> str:
    return f"{median(seconds) * 1000:,.0f} ms"


def peers(setup: Setup) -> Iterator[Row]:
    """CPU time beside a tool that only searches or parses the same files."""
    native, etcd, nats = setup.native(), setup.etcd(), setup.nats()
    requests, debug, errors = (
        long_logs(system, LOG_MEGABYTES, setup.folder) for system in (ETCD_REQUESTS, NATS_DEBUG, TLS_ERRORS)
    )
    loaded = loaded_cluster(setup.folder)
    in_place = repeated_in_place(NATS_DEBUG, LOG_MEGABYTES, setup.folder)
    sample = sorted((ROOT / "samples/etcd-two-leaders").glob("n?.log"))
    search = ["rg", "-ci", "term|vote|leader|commit"]
    cases: list[tuple[str, str, list[Path], int, str, list[str]]] = [
        ("check", f"native trace, {size(native)}", native, 0, "orjson", [sys.executable, "-c", PARSE]),
        ("check", f"etcd under load, no line repeated, {size(loaded)}", loaded, 0, "rg", search),
        ("check", f"etcd debug logs, {size(etcd)}", etcd, 0, "rg", search),
        ("stats", f"etcd debug logs, {size(etcd)}", etcd, 0, "rg", search),
        ("check", f"etcd without applied entries, {size(requests)}", requests, 0, "rg", search),
        ("check", f"NATS debug logs, {size(nats)}", nats, 0, "rg", search),
        ("check", f"NATS, all debug lines repeated, {size(debug)}", debug, 0, "rg", search),
        ("check", f"NATS, each debug line repeated in place, {size(in_place)}", in_place, 0, "rg", search),
        ("check", f"etcd, one repeated TLS error, {size(errors)}", errors, 0, "rg", search),
        ("check", "the 500-line sample", sample, 1, "jq", ["jq", "-c", "."]),
    ]
    yield setup.titles("work", "CPU time", "peak memory", "peer", "peer's CPU time", "ratio")
    for subcommand, title, paths, status, name, peer in cases:
        commands = [Command([setup.binary, subcommand, *paths], status), Command([*peer, *paths])]
        (ours, theirs), change = setup.measure(commands, setup.runs)
        yield [
            f"`{subcommand}`, {title}",
            milliseconds(ours.cpu),
            f"{ours.memory:.0f} MiB",
            name,
            milliseconds(theirs.cpu),
            f"{ratio(ours.cpu, theirs.cpu):.2f}×",
            *change,
        ]


def viewer(setup: Setup) -> Iterator[Row]:
    """CPU time and memory beside lnav, which merges the same logs by time and prints them."""
    yield setup.titles("input", "lnav", "`check`", "`view`", "`view --redact`", "peak memory of `view`")
    cases = {"etcd debug logs": ETCD, "NATS, all debug lines repeated": NATS_DEBUG, "etcd, one repeated TLS error": TLS_ERRORS}
    for title, system in cases.items():
        paths = long_logs(system, LOG_MEGABYTES, setup.folder)
        view: list[str | Path] = [setup.binary, "view", "--no-open", "--force", "-o", setup.folder / "viewer.html", *paths]
        commands: list[list[str | Path]] = [["lnav", "-n", *paths], [setup.binary, "check", *paths], view, [*view, "--redact"]]
        (peer, *ours), change = setup.measure([Command(words) for words in commands], setup.few_runs)
        ratios = [f"{ratio(cost.cpu, peer.cpu):.2f}×" for cost in ours]
        memory = max(cost.memory for cost in ours[1:])
        yield [f"{title}, {size(paths)}", milliseconds(peer.cpu), *ratios, f"{memory:.0f} MiB", *change]


def prints(setup: Setup) -> Iterator[Row]:
    """CPU time beside lnav for a log whose meaning is guessed."""
    path = lab_prints(18 * MEGABYTE, setup.folder)
    (ours, peer), change = setup.measure([Command([setup.binary, "check", path], 2), Command(["lnav", "-n", path])], setup.few_runs)
    yield setup.titles("input", "lnav", "`check`")
    yield [f"a lab's debug prints, {size([path])}", milliseconds(peer.cpu), f"{ratio(ours.cpu, peer.cpu):.2f}×", *change]


def states(setup: Setup) -> Iterator[Row]:
    """CPU time beside orjson for printed states."""
    path = printed_states(32 * MEGABYTE, setup.folder)
    commands = [Command([setup.binary, "check", path]), Command([sys.executable, "-c", PARSE, path])]
    (ours, peer), change = setup.measure(commands, setup.runs)
    yield setup.titles("input", "orjson", "`check`")
    yield [f"states with up to 50 entries each, {size([path])}", milliseconds(peer.cpu), f"{ratio(ours.cpu, peer.cpu):.2f}×", *change]


def minimizing(setup: Setup) -> Iterator[Row]:
    """Wall time of `minimize` on each faulty run of a library, beside `check` of the same run."""
    folder = ROOT / "Tests/Fixtures/Verdict/LibraryRuns"
    setup.folder.mkdir(parents=True, exist_ok=True)
    yield setup.titles("run", "events", "left", "`minimize`", "ratio to `check`")
    for name, run in json.loads((folder / "truth.json").read_text()).items():
        if run["truth"] == "correct":
            continue
        words = [*(f"--allow={rule}" for rule in run.get("allow", [])), folder / name]
        minimize = Command([setup.binary, "minimize", "--json", "-o", setup.folder / "small.ndjson", *words])
        (ours, check), change = setup.measure([minimize, Command([setup.binary, "check", *words], status=1)], setup.few_runs)
        sizes = [f"{json.loads(ours.output)[key]['events']:,}" for key in ("before", "after")]
        yield [name.split(".")[0], *sizes, milliseconds(ours.wall), f"{ratio(ours.wall, check.wall):.1f}×", *change]


def scaling(setup: Setup) -> Iterator[Row]:
    """CPU time at ten times the changes of membership, and at ten times the groups."""

    def changes(*, elects: bool, renames: bool) -> list[Command]:
        traces = [membership_changes(count, setup.folder, elects=elects, renames=renames) for count in (500, 5000)]
        return [Command([setup.binary, "check", trace]) for trace in traces]

    fleets = [fleet(count, setup.folder) for count in (1000, 10_000)]
    cases = {
        "`check`, 500 changes of membership, each after an election": changes(elects=True, renames=False),
        "`check`, 500 changes of membership, with new names": changes(elects=False, renames=True),
        "`diff`, 1,000 groups": [Command([setup.binary, "diff", trace, trace]) for trace in fleets],
    }
    yield setup.titles("work", "CPU time", "ten times as many", "ratio")
    for title, commands in cases.items():
        (few, many), change = setup.measure(commands, setup.few_runs)
        yield [title, milliseconds(few.cpu), milliseconds(many.cpu), f"{ratio(many.cpu, few.cpu):.1f}×", *change]


def groups(setup: Setup) -> Iterator[Row]:
    """CPU time for 30,000 elections in many groups and in one."""
    yield setup.titles("work", "10,000 groups", "one group", "ratio")
    traces = [fleet(10_000, setup.folder), fleet(1, setup.folder, terms=30_000)]
    for subcommand in ("check", "stats"):
        (many, one), change = setup.measure([Command([setup.binary, subcommand, trace]) for trace in traces], setup.few_runs)
        yield [f"`{subcommand}`", milliseconds(many.cpu), milliseconds(one.cpu), f"{ratio(many.cpu, one.cpu):.2f}×", *change]


def cores(setup: Setup) -> Iterator[Row]:
    """Wall time on one and on two processors; the reports must be identical."""
    if len(os.sched_getaffinity(0)) < 2:
        raise SystemExit("The table 'cores' needs two processors.")
    yield ["`check`", "one core", "two cores", "speed-up"]
    cases = {
        "native trace": setup.native(),
        "native trace, gzip": compressed(setup.native()),
        "etcd under load": loaded_cluster(setup.folder),
        "etcd debug logs": setup.etcd(),
        "etcd debug logs, gzip": compressed(setup.etcd()),
        "NATS debug logs": setup.nats(),
    }
    for title, paths in cases.items():
        one, two = measure([Command([setup.binary, "check", "--details", *paths], processors=n) for n in (1, 2)], setup.runs)
        if one.output != two.output:
            raise SystemExit(f"{title}: the report depends on the number of processors")
        yield [title, milliseconds(one.wall), milliseconds(two.wall), f"{ratio(one.wall, two.wall):.2f}×"]


def growth(setup: Setup) -> Iterator[Row]:
    """Time and memory at ten times the input."""
    yield ["`check`", "input", "CPU time", "peak memory"]
    cases = {
        "native trace": (setup.native(), setup.native(10 * STEPS)),
        "etcd debug logs": (setup.etcd(), setup.etcd(10 * LOG_MEGABYTES)),
    }
    for title, inputs in cases.items():
        costs = measure([Command([setup.binary, "check", *paths]) for paths in inputs], setup.few_runs)
        for paths, cost in zip(inputs, costs, strict=True):
            yield [title, size(paths), milliseconds(cost.cpu), f"{cost.memory:.0f} MiB"]


def sizes(setup: Setup) -> Iterator[Row]:
    """Peak memory for many terms and many groups, and the size of a large viewer."""
    yield ["work", "size"]
    for title, paths in {"20,000 terms": election_storm(20_000, setup.folder), "10,000 groups": [fleet(10_000, setup.folder)]}.items():
        memory, _ = first_run(Command([setup.binary, "check", *paths]))
        yield [f"peak memory of `check`, {title}", f"{memory:.0f} MiB"]
    trace, page = setup.native(STEPS * 3 // 4), setup.folder / "viewer.html"
    first_run(Command([setup.binary, "view", "--no-open", "--force", "-o", page, *trace]))
    yield [f"the file of `view`, native trace, {size(trace)}", f"{page.stat().st_size / MEGABYTE:.1f} MB"]


def model(setup: Setup) -> Iterator[Row]:
    """Steps and distinct states per CPU second, beside another build if one is given."""
    binaries = [setup.binary, *([setup.baseline] if setup.baseline else [])]
    yield ["work", "per CPU second", "peak memory", *(["baseline", "speed-up"] if setup.baseline else [])]
    for words in (simulation(STEPS), ["explore", "--restarts", "0", "--no-symmetry"]):
        costs = measure([Command([binary, *words]) for binary in binaries], setup.few_runs)
        states = re.search(rb"([\d,]+) distinct", costs[0].output) if words[0] == "explore" else None
        amount, unit = (int(states[1].replace(b",", b"")), "states") if states else (STEPS, "steps")
        rates = [f"{round(amount / median(cost.cpu), -3):,.0f} {unit}" for cost in costs]
        comparison = [rates[1], f"{ratio(costs[1].cpu, costs[0].cpu):.1f}×"] if setup.baseline else []
        yield [f"`{' '.join(words)}`", rates[0], f"{costs[0].memory:.0f} MiB", *comparison]


TABLES: dict[str, Callable[[Setup], Iterator[Row]]] = {
    "peers": peers,
    "viewer": viewer,
    "prints": prints,
    "states": states,
    "scaling": scaling,
    "groups": groups,
    "cores": cores,
    "growth": growth,
    "sizes": sizes,
    "model": model,
    "minimizing": minimizing,
    "shortening": lambda setup: shortening.rows(setup.binary, setup.models, setup.few_runs),
}


def machine() -> str:
    """The processor and the versions of the peers."""
    processor = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    tools = [subprocess.run([tool, "-V"], capture_output=True, text=True, check=True).stdout for tool in ("rg", "jq", "lnav")]
    names = [*(text.splitlines()[0] for text in tools), f"orjson {version('orjson')} on Python {platform.python_version()}"]
    return f"{processor[1] if processor else platform.machine()}, {len(os.sched_getaffinity(0))} cores; {', '.join(names)}."


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path, help="an optimized raft-trace")
    parser.add_argument("--table", action="append", choices=TABLES, help="print only this table; can be repeated")
    parser.add_argument("--baseline", type=Path, help="another build, whose CPU time is measured in the same run")
    parser.add_argument("--runs", type=int, default=11, help="timed runs of each command (default: %(default)s)")
    parser.add_argument("--inputs", type=Path, default=ROOT / ".build-benchmark/inputs", help="where to keep the inputs")
    parser.add_argument("--models", type=Path, help="folders with MC.tla, MC.cfg and MC.out, for the table 'shortening'")
    arguments = parser.parse_args()
    if arguments.runs < 1:
        parser.error("--runs must be at least 1")
    for path in filter(None, (arguments.binary, arguments.baseline)):
        if not os.access(path, os.X_OK):
            parser.error(f"{path} is not an executable")
    baseline = arguments.baseline and arguments.baseline.resolve()
    setup = Setup(arguments.binary.resolve(), baseline, arguments.runs, arguments.inputs, arguments.models)
    print(machine())
    for name in arguments.table or TABLES:
        print()
        for number, row in enumerate(TABLES[name](setup)):
            print(f"| {' | '.join(row)} |", flush=True)
            if number == 0:
                print("|---" * len(row) + "|")


if __name__ == "__main__":
    main()
