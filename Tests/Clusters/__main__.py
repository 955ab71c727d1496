"""Records real clusters under faults, and scores raft-trace against what really happened. See README.md."""

import argparse
import os
import shutil
import signal
import sys
from pathlib import Path
from types import FrameType

from excerpts.summary import try_all
from excerpts.trial import Options
from failure import Failure
from moments.summary import judge_all
from recording.batch import Order, record_all
from recording.faults import FAULTS
from recording.hosts import Hosts, IsolatedHosts, has_namespaces
from recording.installation import installed
from recording.run import record
from recording.schedule import plan
from repairing import command as repair
from scoring.summary import find_executable, score_all
from systems import ROTATION, SYSTEMS
from systems.system import REQUEST_ERRORS
from timeline import timeline
from truth import read_truth

ROOT = Path(__file__).resolve().parents[2]


def system_list(text: str) -> list[str]:
    for name in text.split(","):
        if name not in SYSTEMS:
            raise argparse.ArgumentTypeError(f"unknown system '{name}'; use {', '.join(SYSTEMS)}")
    return text.split(",")


def fault_list(text: str) -> list[str]:
    return [] if text == "none" else text.split(",")


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"expected a positive number, found '{text}'")
    return int(text)


def record_command(options: argparse.Namespace) -> bool:
    for program, package in [("setpriv", "util-linux"), ("openssl", "openssl")]:
        if not shutil.which(program):
            raise Failure(f"{program} is missing. Recording needs Linux with the package {package}.")
    isolated = not options.no_namespaces and has_namespaces()
    systems = options.systems or [name for name in ROTATION if isolated or not SYSTEMS[name].kind.needs_namespaces]
    if not isolated:
        if not options.no_namespaces:
            print("Namespaces are unavailable; they need iproute2, util-linux and permission to create user namespaces.")
        print("The servers run on this machine's loopback interface, without partitions, full disks and RabbitMQ.", flush=True)
        for name in systems:
            if SYSTEMS[name].kind.needs_namespaces:
                raise Failure(f"{name} needs namespaces")
    orders = []
    for seed in range(options.seed, options.seed + options.runs):
        system = systems[seed % len(systems)]
        schedule = plan(system, seed, has_namespaces=isolated, faults=options.faults, hold=options.hold)
        orders.append(Order(system, seed, schedule, options.faults))
    for order in orders:
        installed(SYSTEMS[order.system].package)
    options.output.mkdir(parents=True, exist_ok=True)
    return record_all(orders, options.output, options.jobs, has_namespaces=isolated)


def record_one_command(options: argparse.Namespace) -> bool:
    schedule = plan(options.system, options.seed, has_namespaces=options.isolated, faults=options.faults, hold=options.hold)
    record(
        options.system, options.seed, schedule, IsolatedHosts() if options.isolated else Hosts(), options.folder, options.output
    )
    return True


def score_command(options: argparse.Namespace) -> bool:
    return score_all(options.recordings, options.binary, requires_all=options.require_all, verbose=options.verbose)


def excerpts_command(options: argparse.Namespace) -> bool:
    settings = Options(find_executable(options.binary), options.seed, options.count, options.keep, options.days, options.outputs_every)
    return try_all(options.recordings, settings, jobs=options.jobs, verbose=options.verbose)


def moments_command(options: argparse.Namespace) -> bool:
    return judge_all(options.recordings, find_executable(options.binary), allows_false=not options.none_false, verbose=options.verbose)


def repair_command(options: argparse.Namespace) -> bool:
    return repair.run(options) == 0


def show_command(options: argparse.Namespace) -> bool:
    print(timeline(read_truth(options.recording)))
    return True


def add_inputs(command: argparse.ArgumentParser) -> None:
    command.add_argument("recordings", type=Path, nargs="+", help="recordings, or directories of recordings")
    command.add_argument(
        "--binary",
        default=os.environ.get("RAFT_TRACE") or str(ROOT / ".build/release/raft-trace"),
        help="the executable (default: $RAFT_TRACE, or the debug build)",
    )


def parser() -> argparse.ArgumentParser:
    main = argparse.ArgumentParser(prog="python3 Tests/Clusters", description=__doc__)
    commands = main.add_subparsers(required=True, metavar="COMMAND")

    command = commands.add_parser("record", help="run clusters, and record their logs with the truth")
    command.set_defaults(run=record_command)
    command.add_argument("output", type=Path, help="the directory for the recordings; runs that it already has are skipped")
    command.add_argument("--runs", type=positive, default=len(ROTATION), help="the number of runs (default: %(default)s)")
    command.add_argument("--seed", type=int, default=1, help="the seed of the first run; each run takes the next (default: 1)")
    usual = ",".join(dict.fromkeys(ROTATION))
    command.add_argument("--systems", type=system_list, help=f"some of {','.join(SYSTEMS)} (default: {usual})")
    command.add_argument(
        "--faults",
        type=fault_list,
        help="faults instead of the seeded ones, such as kill:leader,pause:follower, or none. With A/B, B begins while A lasts. "
        f"A last :lasting or :undone says how a fault ends. They are: {', '.join(FAULTS)}",
    )
    command.add_argument("--hold", type=positive, default=0, metavar="SECONDS", help="wait at least this long after each change")
    command.add_argument("--jobs", type=positive, default=2, help="the number of clusters at a time (default: 2)")
    command.add_argument("--no-namespaces", action="store_true", help="use this machine's loopback interface")

    command = commands.add_parser("score", help="compare the reports of raft-trace with the truth")
    command.set_defaults(run=score_command)
    add_inputs(command)
    command.add_argument("--require-all", action="store_true", help="also fail if a report omits something that happened")
    command.add_argument("--verbose", action="store_true", help="also list the statements that the truth cannot decide")

    command = commands.add_parser("excerpts", help="cut the recordings as users do, and compare each claim with the truth")
    command.set_defaults(run=excerpts_command)
    add_inputs(command)
    command.add_argument("--seed", type=int, default=1, help="the seed of the cuts (default: 1)")
    command.add_argument("--count", type=positive, default=12, help="the number of excerpts per recording (default: 12)")
    command.add_argument("--jobs", type=positive, default=2, help="the number of recordings at a time (default: 2)")
    command.add_argument("--verbose", action="store_true", help="list false claims, wrong guesses, differences and omissions")
    command.add_argument(
        "--outputs-every", type=positive, default=1, metavar="N", help="compare the screen and the picture of only every Nth excerpt"
    )
    command.add_argument("--days", action="store_true", help="also stretch each recording over days, and cut its last day")
    command.add_argument("--keep", type=Path, metavar="DIR", help="save each excerpt with an error, and its first screen")

    command = commands.add_parser("moments", help="cut the recordings at every other second, and compare the state with the truth")
    command.set_defaults(run=moments_command)
    add_inputs(command)
    command.add_argument("--none-false", action="store_true", help="also fail on a single false alarm or false all-clear")
    command.add_argument("--verbose", action="store_true", help="list the misses by run and time")

    command = commands.add_parser("repair", help="follow the printed advice on real clusters, and check that it repairs them")
    command.set_defaults(run=repair_command)
    repair.add_arguments(command)

    command = commands.add_parser("show", help="print the truth of a recording as a timeline")
    command.set_defaults(run=show_command)
    command.add_argument("recording", type=Path)

    # `record` starts this command once for each run.
    command = commands.add_parser("record-one")
    command.set_defaults(run=record_one_command)
    command.add_argument("system")
    command.add_argument("seed", type=int)
    command.add_argument("folder", type=Path)
    command.add_argument("output", type=Path)
    command.add_argument("--faults", type=fault_list)
    command.add_argument("--hold", type=float, default=0)
    command.add_argument("--isolated", action="store_true")
    return main


def leave(number: int, _: FrameType | None) -> None:
    """Unwinds the stack, which stops the servers."""
    sys.exit(128 + number)


if __name__ == "__main__":
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, leave)
    arguments = parser().parse_args()
    try:
        sys.exit(0 if arguments.run(arguments) else 1)
    except (Failure, *REQUEST_ERRORS) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
