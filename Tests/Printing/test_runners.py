"""Runs a suite of four tests with the print of `raft-trace explain printing` under real test runners, and checks the output.

Each test of a suite in `suites` takes its states from a file, so all runners go through the same runs.
"""

import os
import re
import shutil
import subprocess
import sys
import textwrap

import pytest

from test_prints import CORRECT, HERE, State, check, prints, raft_trace

# The language, the suite's source, and the other files of its project.
GO = ("Go", "raft_test.go", {"go.mod": "module suite\n\ngo 1.19\n"})
PYTHON = ("Python", "test_raft.py", {"pytest.ini": ""})
RUST = ("Rust", "lib.rs", {"Cargo.toml": '[package]\nname="suite"\nversion="0.1.0"\nedition="2021"\n[lib]\npath="lib.rs"\n'})
RUNNERS = {
    "go test": GO,
    "go test -v": GO,
    "go test -json": GO,
    "pytest -s": PYTHON,
    "pytest -sv": PYTHON,
    "cargo test -- --nocapture --test-threads=1": RUST,
}
NAME_ONLY_FAILURES = ["go test", "pytest -s"]
REASON = "the entry was lost"


def agreement(size, leader, command, copies=None):
    """A new cluster elects a leader, who commits one entry after so many followers have stored it."""
    followers = [node for node in range(size) if node != leader]
    log = ((1, command),)
    return [
        *(State(node, 0, "follower", None, event="restart") for node in range(size)),
        State(leader, 1, "candidate", leader),
        *(State(node, 1, "follower", leader) for node in followers),
        State(leader, 1, "leader", leader),
        State(leader, 1, "leader", leader, log),
        *(State(node, 1, "follower", leader, log) for node in followers[:copies]),
        State(leader, 1, "leader", leader, log, commit=1),
    ]


def rows(states):
    return "".join(state.row() for state in states)


# `go test -json` splits the lines with the long command.
SUITE = {
    "agree": rows(agreement(3, 0, "set x 1")),
    "five": rows(agreement(5, 4, "set x " + "long" * 600)),
    "quorum": rows(agreement(3, 1, "set x wanted")),
    "restart": rows(CORRECT),
}
EARLY_COMMIT = rows(agreement(3, 1, "set x wanted", copies=0))


@pytest.fixture(scope="module")
def page():
    return raft_trace("explain", "printing").stdout


@pytest.fixture(scope="module", params=RUNNERS)
def runner(request):
    return request.param


@pytest.fixture(scope="module")
def run_suite(runner, page, tmp_path_factory):
    """A function that runs the suite with some tests replaced, and returns the folder of its run.log."""
    language, source, project = RUNNERS[runner]
    command = runner.split()
    if language == "Python":
        command = [sys.executable, "-m", *command]
    if not shutil.which(command[0]):
        stop = pytest.fail if os.environ.get("REQUIRE_TOOLCHAINS") else pytest.skip
        stop(f"{command[0]} is missing; make printing-tools installs it")
    folder = tmp_path_factory.mktemp("suite")
    template = (HERE / "suites" / f"{source}.in").read_text()
    code = prints(page)[language]
    suite = re.sub(r"( *)@PRINT@\n", lambda hole: textwrap.indent(code, hole[1]), template)
    for name, text in {**project, source: suite}.items():
        (folder / name).write_text(text)

    def run(*options, **replaced):
        tests = SUITE | replaced
        for name, text in tests.items():
            (folder / f"{name}.tsv").write_text(text)
        with (folder / "run.log").open("w") as log:
            result = subprocess.run([*command, *options], cwd=folder, stdout=log, stderr=log, check=False, timeout=300)
        fails = any(REASON in text for text in tests.values())
        assert (result.returncode != 0) == fails, (folder / "run.log").read_text()
        return folder

    return run


def expect_early_commit(result, folder):
    """Returns the report as one line."""
    text = " ".join(result.stdout.split())
    assert result.returncode == 1, result.stdout + result.stderr
    assert text.startswith("VIOLATES CommitQuorum – server 1 committed an entry that no quorum had stored"), text
    lines = (folder / "run.log").read_text().splitlines()
    [wrong] = [number for number, line in enumerate(lines, 1) if "commit=1" in line and "wanted" in line]
    assert re.findall(r"^> run\.log:(\d+)", result.stdout, re.MULTILINE) == [str(wrong)], result.stdout
    return text


def test_a_correct_suite_conforms(runner, page, run_suite):
    result = check(page, run_suite(), "--fail-on", "step")
    text = " ".join(result.stdout.split())
    assert result.returncode == 0, result.stdout + result.stderr
    assert text.startswith("CONFORMS – no safety violation in elections or replication"), text
    assert "4 groups" in text
    assert "guess" not in text
    assert ("If this is one run" in text) == (runner == "go test"), text


def test_a_failed_test_is_named_with_its_wrong_step(page, run_suite):
    folder = run_suite(quorum=f"{EARLY_COMMIT}fail\t{REASON}\n")
    text = expect_early_commit(check(page, folder), folder)
    assert re.search(f"est_quorum failed. The tester says “[^”]*{REASON}", text), text


def test_a_wrong_step_is_found_in_a_test_that_passes(runner, page, run_suite):
    folder = run_suite(quorum=EARLY_COMMIT)
    text = expect_early_commit(check(page, folder), folder)
    assert ("est_quorum)" in text) == (runner not in NAME_ONLY_FAILURES), text


@pytest.mark.parametrize("is_parallel", [True, False])
@pytest.mark.parametrize("marks_starts", [True, False])
def test_mixed_tests_are_not_accused(runner, page, run_suite, is_parallel, marks_starts):
    if RUNNERS[runner] != GO:
        pytest.skip("only the Go suite can run its tests in parallel")

    def test(size, leader):
        states = [state for state in agreement(size, leader, f"set x {leader}") if marks_starts or state.term > 0]
        return ("parallel\n" if is_parallel else "") + "".join(state.row() + "pause\n" for state in states)

    folder = run_suite("-parallel", "4", agree=test(3, 0), five=test(5, 4), quorum=test(3, 1), restart=test(3, 2))
    result = check(page, folder)
    assert result.returncode in (0, 2), result.stdout + result.stderr


def test_servers_that_persist_nothing_do_not_conform(page, run_suite):
    result = check(page, run_suite(restart=f"{SUITE['agree']}{SUITE['quorum']}fail\t{REASON}\n"))
    assert result.returncode == 2, result.stdout + result.stderr
    assert "If this is one run, the servers lost term 1 and committed entries" in " ".join(result.stdout.split())
