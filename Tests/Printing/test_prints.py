"""Compiles each print of `raft-trace explain printing` into a small server, and checks what that server prints.

A server in `servers` takes one state from each line of its input, so all languages go through the same runs. In a command, | stands for a newline.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import textwrap
from pathlib import Path
from typing import NamedTuple

import pytest

HERE = Path(__file__).parent
PROGRAM = Path(os.environ.get("RAFT_TRACE") or HERE.parents[1] / ".build/release/raft-trace").resolve()

# The source file, the command that compiles it, and the command that runs it.
LANGUAGES = {
    "Go": ("server.go", "go build -o server server.go", "./server"),
    "Python": ("server.py", "python3 -m py_compile server.py", "python3 server.py"),
    "Rust": ("server.rs", "rustc --edition 2021 -D warnings server.rs", "./server"),
    "Java": ("Server.java", "javac -Werror Server.java", "java Server"),
    "C++": ("server.cpp", "g++ -std=c++14 -Wall -Werror -o server server.cpp", "./server"),
    "JavaScript": ("server.js", "node --check server.js", "node server.js"),
}
ROLES = ["follower", "candidate", "leader"]


class State(NamedTuple):
    node: int
    term: int
    role: str
    vote: int | None
    log: tuple = ()
    commit: int = 0
    applied: int = 0
    event: str = "step"

    def row(self):
        vote = -1 if self.vote is None else self.vote
        cells = [self.event, self.node, self.term, ROLES.index(self.role), vote, self.commit, self.applied]
        return "\t".join(map(str, cells + [part for entry in self.log for part in entry])) + "\n"


X, Y = (1, "set x 1"), (2, "add y 2")
CORRECT = [
    *(State(node, 0, "follower", None, event="restart") for node in range(3)),
    State(0, 1, "candidate", 0),
    State(1, 1, "follower", 0),
    State(0, 1, "leader", 0),
    State(0, 1, "leader", 0, (X,)),
    COPY := State(1, 1, "follower", 0, (X,)),
    COMMIT := State(0, 1, "leader", 0, (X,), commit=1),
    State(0, 1, "leader", 0, (X,), commit=1, applied=1),
    State(1, 1, "follower", 0, (X,), commit=1, applied=1),
    RESTART := State(1, 1, "follower", 0, (X,), event="restart"),
    State(2, 1, "follower", None, (X,), commit=1, applied=1),
    State(2, 2, "candidate", 2, (X,), commit=1, applied=1),
    State(0, 2, "follower", 2, (X,), commit=1, applied=1),
    State(2, 2, "leader", 2, (X,), commit=1, applied=1),
    State(2, 2, "leader", 2, (X, Y), commit=1, applied=1),
    State(1, 2, "follower", None, (X, Y), commit=1, applied=1),
    State(2, 2, "leader", 2, (X, Y), commit=2, applied=2),
]


def until(state):
    return CORRECT[: CORRECT.index(state)]


# In each faulty run, the last step is the wrong one.
FAULTY = {
    "forgot its vote": [*until(RESTART), RESTART._replace(vote=None)],
    "quorum": [*until(COPY), COMMIT],
    "did not store the entries": [*until(COPY), COPY._replace(log=((1, "set x 2"),))],
}


def raft_trace(*words, folder=None):
    return subprocess.run([PROGRAM, *words], cwd=folder, capture_output=True, text=True, check=False, timeout=60)


@pytest.fixture(scope="module")
def page():
    result = raft_trace("explain", "printing")
    assert result.returncode == 0, result.stderr
    return result.stdout


def prints(page):
    """The code below each heading that is one word, with or without a remark."""
    blocks = re.findall(r"^(\S+)(?: \(.*\))?\n((?:  .*\n)+)", page, re.MULTILINE)
    return {language: textwrap.dedent(code) for language, code in blocks}


def check(page, folder, *options):
    """Runs the command that the page gives."""
    [command] = re.findall(r"^  raft-trace (check .*)$", page, re.MULTILINE)
    return raft_trace(*shlex.split(command), *options, folder=folder)


@pytest.fixture(scope="module", params=LANGUAGES)
def record(request, page, tmp_path_factory):
    """A function that lets one language's server print a run, and returns the folder of its run.log."""
    source, compile_it, run_it = LANGUAGES[request.param]
    tool = compile_it.split()[0]
    if not shutil.which(tool):
        stop = pytest.fail if os.environ.get("REQUIRE_TOOLCHAINS") else pytest.skip
        stop(f"{tool} is missing; make printing-tools installs it")
    folder = tmp_path_factory.mktemp("server")
    template = (HERE / "servers" / f"{source}.in").read_text()
    code = prints(page)[request.param]
    (folder / source).write_text(re.sub(r"( *)@PRINT@\n", lambda hole: textwrap.indent(code, hole[1]), template))
    subprocess.run(compile_it.split(), cwd=folder, check=True, timeout=300)

    def record_run(states):
        with (folder / "run.log").open("w") as log:
            rows = "".join(state.row() for state in states)
            subprocess.run(run_it.split(), cwd=folder, input=rows, text=True, stderr=log, check=True, timeout=60)
        return folder

    return record_run


def test_every_print_is_tested(page):
    assert list(prints(page)) == list(LANGUAGES)


def test_every_field_is_read(record):
    converted = raft_trace("convert", "run.log", folder=record(CORRECT))
    events = [event for event in map(json.loads, converted.stdout.splitlines()) if "after" in event]
    read = [
        State(
            int(event["server"]),
            after["currentTerm"],
            after["role"],
            after["votedFor"] and int(after["votedFor"]),
            tuple((entry["term"], entry["payload"]) for entry in after.get("log", [])),
            after["commitIndex"],
            after["lastApplied"],
            "restart" if event["event"] == "start" else "step",
        )
        for event in events
        for after in [event["after"]]
    ]
    assert read == CORRECT


def test_a_correct_run_conforms(page, record):
    result = check(page, record(CORRECT), "--fail-on", "step")
    assert result.returncode == 0, result.stdout + result.stderr
    assert result.stdout.startswith("CONFORMS – no safety violation in elections or replication\n")
    assert "not read" not in result.stdout.lower()


@pytest.mark.parametrize("fault", FAULTY)
def test_the_wrong_step_is_marked(page, record, fault):
    result = check(page, record(FAULTY[fault]))
    assert result.returncode == 1, result.stdout + result.stderr
    assert fault in " ".join(result.stdout.split("\n\n")[0].split())
    assert re.findall(r"^> run\.log:(\d+)", result.stdout, re.MULTILINE) == [str(len(FAULTY[fault]))], result.stdout


def test_the_damage_follows_the_cause(page, record):
    result = check(page, record(FAULTY["did not store the entries"]))
    text = " ".join(result.stdout.split())
    assert text.startswith("VIOLATES LogMatching – server 1 probably did not store the entries as its leader sent them "), text
    assert " Damage: Two different entries have index 1 and term 1. " in text


def test_a_newline_in_a_command_stays_in_its_line(page, record):
    states = [state._replace(log=tuple((term, f"{text}|and more") for term, text in state.log)) for state in CORRECT]
    folder = record(states)
    lines = (folder / "run.log").read_text().splitlines()
    assert len(lines) == len(states)
    assert "\\nand more" in lines[-1]
    result = check(page, folder, "--fail-on", "step")
    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize("record", ["Go"], indirect=True)
def test_a_killed_server_prints_nothing(record):
    folder = record([*CORRECT, COPY._replace(event="killed")])
    assert len((folder / "run.log").read_text().splitlines()) == len(CORRECT)


def test_other_prints_may_stay(page, record):
    states = FAULTY["forgot its vote"]
    log = record(states) / "run.log"
    lines = log.read_text().splitlines(keepends=True)
    log.write_text("".join(f"S{s.node} T{s.term} is {s.role}\n{line}" for s, line in zip(states, lines, strict=True)))
    result = check(page, log.parent)
    assert result.returncode == 1, result.stdout + result.stderr
    assert f"\n> run.log:{2 * len(states)} " in result.stdout


@pytest.mark.parametrize(("term", "status"), [(1, 0), (2, 1)])
def test_the_fields_of_a_compacted_log_are_read(page, tmp_path, term, status):
    [(index_name, term_name)] = re.findall(r"Add (\w+) and (\w+), the index and the term", " ".join(page.split()))
    lines = [
        f"node={s.node} event={s.event} term={s.term} role={s.role} vote={s.vote} commit={s.commit} applied={s.applied} "
        + (f"log={list(s.log[1:])} {index_name}=1 {term_name}={term}" if s is CORRECT[-1] else
           f"log={list(s.log)} {index_name}=0 {term_name}=0")
        for s in CORRECT
    ]
    (tmp_path / "run.log").write_text("\n".join(lines) + "\n")
    result = check(page, tmp_path)
    assert result.returncode == status, result.stdout + result.stderr
