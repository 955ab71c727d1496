"""Every output of raft-trace gives the same state for a recording. `RAFT_TRACE` names the executable."""

import gzip
import html
import json
import os
import re
import subprocess
from contextlib import ExitStack
from pathlib import Path

import pytest

from excerpts.agreement import UNKNOWN, WORDS
from scoring.report import seconds
from scoring.summary import TIME_LIMIT, find_executable, find_recordings

CLUSTERS = Path(__file__).resolve().parents[1]
BINARY = os.environ.get("RAFT_TRACE") or str(CLUSTERS.parents[1] / ".build/release/raft-trace")
RECORDINGS = find_recordings([CLUSTERS / "Recordings"])

# For `--fail-on degraded` and `--fail-on outage`.
EXIT_STATUSES = {"OUTAGE": (1, 1), "DEGRADED": (1, 0), "FAULT": (1, 2), "NO FAULT": (0, 0), UNKNOWN: (2, 2)}


class Logs:
    def __init__(self, folder, contents):
        self.folder, self.names = folder, sorted(contents)
        for name, content in contents.items():
            (folder / name).write_bytes(content)

    def run(self, *arguments, folder=None, **options):
        command = [find_executable(BINARY), *arguments, *self.names]
        return subprocess.run(
            command, cwd=folder or self.folder, capture_output=True, encoding="utf-8", check=False, timeout=TIME_LIMIT, **options
        )

    def follow(self, *arguments):
        """Each log is a pipe under its own name, so the command ends when it has read every line."""
        with ExitStack() as stack:
            pipes = self.folder / f"pipes{''.join(arguments)}"
            pipes.mkdir()
            descriptors = []
            for name in self.names:
                writer = stack.enter_context(subprocess.Popen(["cat", self.folder / name], stdout=subprocess.PIPE))
                descriptors.append(writer.stdout.fileno())
                (pipes / name).symlink_to(f"/dev/fd/{descriptors[-1]}")
            return self.run("check", "--follow", *arguments, folder=pipes, pass_fds=descriptors).stdout

    def page(self):
        self.run("render", "-o", "page.html")
        return (self.folder / "page.html").read_text(encoding="utf-8")


def first_word(pattern, text):
    """None if the text has no such word, which differs from every state."""
    match = re.search(pattern, text)
    return match[1] if match else None


def word_in(value):
    assert value.get("state") != UNKNOWN, "JSON omits the key if there is no state"
    return value.get("state", UNKNOWN)


def states(logs, check, stats):
    """The word of each output."""
    followed = re.findall(rf"^\d\d:\d\d:\d\d  ({WORDS})  ", logs.follow(), re.MULTILINE)
    changes = [line for line in map(json.loads, logs.follow("--json").splitlines()) if line["type"] == "state"]
    title = html.unescape(re.search(r"<title>(.*?)</title>", logs.page(), re.DOTALL)[1])
    return {
        "check": first_word(rf"\A(?:.+\n)+\n({WORDS})  ", logs.run("check").stdout),
        "stats": first_word(rf"(?m)^({WORDS})  ", logs.run("stats").stdout),
        "check --json": word_in(check),
        "stats --json": word_in(stats),
        "the last phase of check --json": word_in((check.get("phases") or [{}])[-1]),
        "the last phase of stats --json": word_in((stats.get("phases") or [{}])[-1]),
        "check --follow": followed[-1] if followed else UNKNOWN,
        "check --follow --json": word_in(changes[-1]) if changes else UNKNOWN,
        "the viewer": first_word(rf"\A({WORDS})\b", title) or UNKNOWN,
    }


def are_in_order(phases):
    times = [seconds(phase[key]) for phase in phases for key in ("begin", "end") if key in phase]
    return times == sorted(times)


def agreed_state(logs):
    """Compares all outputs, and returns their word. A violation has none."""
    check, stats = (json.loads(logs.run(command, "--json").stdout) for command in ("check", "stats"))
    statuses = tuple(logs.run("check", "--fail-on", level).returncode for level in ("degraded", "outage"))
    if check["verdict"] == "violates":
        assert statuses == (1, 1)
        return None
    word, found = word_in(check), states(logs, check, stats)
    assert found == dict.fromkeys(found, word)
    assert statuses == EXIT_STATUSES[word]
    for phases in (check.get("phases", []), stats.get("phases", [])):
        assert are_in_order(phases)
        assert all(word_in(phase) in EXIT_STATUSES for phase in phases)
        assert all({"name", "condition"} <= server.keys() for phase in phases for server in phase["servers"])
    return word


@pytest.mark.parametrize("recording", RECORDINGS, ids=lambda path: path.name)
def test_all_outputs_give_one_state(tmp_path, recording):
    agreed_state(Logs(tmp_path, {path.stem: gzip.decompress(path.read_bytes()) for path in recording.glob("*.log.gz")}))


def test_no_output_gives_a_state_for_a_paste_without_a_fault(tmp_path):
    lines = gzip.decompress((CLUSTERS / "Recordings/etcd-101-healthy/n1.log.gz").read_bytes()).splitlines(keepends=True)
    election = next(number for number, line in enumerate(lines) if b"elected leader" in line)
    assert agreed_state(Logs(tmp_path, {"n1.log": b"".join(lines[election - 2 : election + 3])})) == UNKNOWN


@pytest.mark.parametrize(
    ("periods", "expected"),
    [
        ([(None, 1), (1, 2), (3, None)], True),
        ([(0, 2), (1, 3)], False),
        ([(2, 3), (0, 1)], False),
        ([(2, 1)], False),
    ],
)
def test_phases_that_overlap_or_run_backwards_are_found(periods, expected):
    keyed = (zip(("begin", "end"), period, strict=True) for period in periods)
    phases = [{key: f"2026-01-01T12:00:0{second}Z" for key, second in each if second is not None} for each in keyed]
    assert are_in_order(phases) == expected
