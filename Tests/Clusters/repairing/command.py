"""The subcommand `repair`, which tries each pair in a process and in namespaces of its own."""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from failure import Failure
from recording.hosts import UNSHARE, has_namespaces
from recording.installation import installed
from repairing.pairs import PAIRS, Pair
from repairing.stores import STORES
from scoring.summary import find_executable

CLUSTERS = Path(__file__).resolve().parents[1]
# The destructive sentences that repaired each pair. BuiltInAdviceTests allows no others in the advice.
FOLLOWED = Path(__file__).with_name("followed.json")
# The trials of `make test-live-etcd`, by the kind of data at risk.
LIVE_TRIALS = ["etcd:split", "etcd:lostWrites"]
TIME_LIMIT = 600


def known_pair(text: str) -> Pair:
    for pair in PAIRS:
        if pair.name == text:
            return pair
    raise argparse.ArgumentTypeError(f"unknown pair '{text}'; use {', '.join(pair.name for pair in PAIRS)}")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("pairs", type=known_pair, nargs="*", metavar="SYSTEM:FAULT", help="the pairs to try (default: all)")
    parser.add_argument(
        "--binary",
        default=os.environ.get("RAFT_TRACE") or str(CLUSTERS.parents[1] / ".build/release/raft-trace"),
        help="the executable (default: $RAFT_TRACE, or the optimized build)",
    )
    parser.add_argument("--keep", type=Path, metavar="DIR", help="save the logs, the report and a transcript of each pair")


def run(arguments: argparse.Namespace) -> int:
    """Returns the exit status: 0 if the advice repaired every cluster, and 1 otherwise."""
    binary = find_executable(arguments.binary)
    if not has_namespaces():
        raise Failure("The printed commands run only in namespaces, which need iproute2, util-linux and user namespaces.")
    pairs: list[Pair] = arguments.pairs or PAIRS
    for pair in pairs:
        installed(pair.package)
        STORES[pair.system].tools()
    repaired = sum(try_pair(pair, binary, arguments.keep) for pair in pairs)
    print(f"The advice repaired {repaired} of {len(pairs)} clusters.")
    return 0 if repaired == len(pairs) else 1


def try_pair(pair: Pair, binary: str, keep: Path | None) -> bool:
    with tempfile.TemporaryDirectory(prefix="repair-") as folder:
        command = ["setpriv", "--pdeathsig", "KILL", *UNSHARE, sys.executable, "-m", "repairing.trial", pair.name, binary, folder]
        environment = os.environ | {"PYTHONPATH": str(CLUSTERS)}
        try:
            result = subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=False, timeout=TIME_LIMIT)
            is_repaired, outcome = result.returncode == 0, result.stdout.strip() or "the trial ended without a result"
        except subprocess.TimeoutExpired:
            is_repaired, outcome = False, f"the trial took more than {TIME_LIMIT} s"
        print(f"{'repaired' if is_repaired else 'FAILED':8}  {pair.name:28}  {outcome}", flush=True)
        record(pair.name, Path(folder, "followed.txt").read_text().splitlines() if is_repaired else [])
        if keep:
            save(Path(folder), keep / pair.name.replace(":", "-"))
    return is_repaired


def record(name: str, sentences: list[str]) -> None:
    followed = json.loads(FOLLOWED.read_text()) | {name: sentences}
    kept = {known: followed[known] for known in [*(pair.name for pair in PAIRS), *LIVE_TRIALS] if followed.get(known)}
    FOLLOWED.write_text(json.dumps(kept, indent=2) + "\n")


def save(folder: Path, output: Path) -> None:
    output.mkdir(parents=True, exist_ok=True)
    for path in [*folder.glob("*.log"), *folder.glob("transcript.txt")]:
        shutil.copy(path, output)
    if (folder / "checked").exists():
        shutil.copytree(folder / "checked", output / "checked", dirs_exist_ok=True)
