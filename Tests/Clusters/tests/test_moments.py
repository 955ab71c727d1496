"""The true state at a moment, the grade of a reported one, and the exit status of `moments`."""

import subprocess
import sys
from collections import Counter
from pathlib import Path

import example
import pytest
from example import at

from excerpts.logs import read_logs
from moments.grades import Grade, grade, missed_aims
from moments.summary import collected_at
from moments.true_states import State, TrueStates
from truth import read_truth

CLUSTERS = Path(__file__).resolve().parents[1]
RECORDING = CLUSTERS / "Recordings/etcd-105-partition+quota"


@pytest.mark.parametrize(
    ("really", "expected"),
    [
        (State.OUTAGE, "right, vague, vague, false all-clear, vague"),
        (State.DEGRADED, "false alarm, right, vague, false all-clear, vague"),
        (State.NO_FAULT, "false alarm, false alarm, false alarm, right, vague"),
    ],
)
def test_grades(really, expected):
    reported = [State.OUTAGE, State.DEGRADED, State.FAULT, State.NO_FAULT, None]
    assert [grade(really, each) for each in reported] == expected.split(", ")


@pytest.mark.parametrize(
    ("counts", "missed"),
    [
        ((900, 65, 5, 30), []),
        ((899, 66, 5, 30), ["at least 90% right"]),
        ((900, 64, 6, 30), ["at most 0.5% false alarm"]),
        ((900, 64, 5, 31), ["at most 3% false all-clear"]),
    ],
)
def test_each_aim_includes_its_limit(counts, missed):
    assert missed_aims(Counter(dict(zip(Grade, counts, strict=True)))) == missed


@pytest.mark.parametrize("false", [Grade.FALSE_ALARM, Grade.FALSE_ALL_CLEAR])
def test_one_false_moment_fails_only_if_none_is_allowed(false):
    grades = Counter({Grade.RIGHT: 999, false: 1})
    assert missed_aims(grades) == []
    assert missed_aims(grades, allows_false=False) == [f"at most 0% {false}"]


def states(truth, *times):
    return [TrueStates(truth).at(at(time)) for time in times]


def test_the_true_state_follows_a_kill_an_election_and_a_restart():
    assert states(example.truth(), 1, 5, 11, 15, 23) == [None, "NO FAULT", "OUTAGE", "DEGRADED", "NO FAULT"]


def test_a_moment_is_judged_only_five_seconds_after_a_change():
    assert list(TrueStates(example.truth()).settled()) == [(at(8), "NO FAULT"), (at(18), "DEGRADED"), (at(20), "DEGRADED")]


def test_a_dead_server_is_no_fault_once_an_operator_has_removed_it():
    truth = example.truth()
    assert states(truth, 28) == [None]  # it still runs
    truth["servers"]["n3"]["processes"][0] |= {"signal": at(22), "exit": at(22), "how": "killed", "exitStatus": -9}
    truth["faults"].pop()
    assert states(truth, 24, 28) == ["DEGRADED", "NO FAULT"]
    truth["actions"] = []  # the cluster dropped it by itself
    assert states(truth, 24, 28) == ["DEGRADED", None]


def test_failing_writes_under_a_leader_are_an_outage_only_with_an_alarm():
    truth = example.healthy_truth() | {"writes": [example.writes(1.5, 29.9, False)]}
    assert states(truth, 20) == [None]
    truth["servers"]["n1"]["statuses"][-1]["status"]["problem"] = "NOSPACE"
    assert states(truth, 20) == ["OUTAGE"]


def test_a_link_flaps_from_its_second_break_and_stays_suspect_afterwards():
    link = {"servers": ["n2", "n3"]}
    changes = [("break link", 5), ("mend link", 8), ("break link", 11), ("mend link", 14)]
    truth = example.healthy_truth() | {
        "faults": [example.fault("flapping-link", "n2", 5, 17) | link],
        "actions": [example.action(name, "n2", time) | link for name, time in changes],
    }
    assert states(truth, 4, 6, 9, 12, 16, 29) == ["NO FAULT", None, None, "DEGRADED", "DEGRADED", None]


@pytest.mark.parametrize("operation", ["defragment", "promote-learner"])
def test_maintenance_without_downtime_is_no_fault(operation):
    assert states(example.healthy_truth() | {"faults": [example.fault(operation, "n1", 5, 20)]}, 10) == ["NO FAULT"]


def test_the_logs_end_at_the_moment():
    truth = read_truth(RECORDING)
    logs, time = read_logs(RECORDING, truth), truth["formed"] + 10
    for name, lines in collected_at(time, logs, truth).logs.items():
        assert lines == logs[name][: len(lines)]
        assert lines[-1].latest <= time < logs[name][len(lines)].latest


def moments(folder, script, recording, *arguments):
    binary = folder / "raft-trace"
    binary.write_text(f"#!/bin/sh\n{script}\n")
    binary.chmod(0o755)
    command = [sys.executable, CLUSTERS, "moments", "--binary", binary, recording, *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_the_exit_status_says_whether_the_aims_are_met(tmp_path):
    calm = """echo '{"state": "NO FAULT"}'"""
    result = moments(tmp_path, calm, CLUSTERS / "Recordings/etcd-101-healthy")
    assert (result.returncode, "100.0% right" in result.stdout) == (0, True)
    result = moments(tmp_path, calm, RECORDING, "--verbose")
    assert (result.returncode, "100.0% false all-clear" in result.stdout) == (1, True)
    assert f"{RECORDING.name}: false all-clear: NO FAULT at 6 moments from " in result.stdout


def test_a_report_without_a_state_is_vague(tmp_path):
    result = moments(tmp_path, "echo '{}'", RECORDING)
    assert (result.returncode, "100.0% vague" in result.stdout) == (1, True)


@pytest.mark.parametrize("script", ["kill -9 $$", """echo '{"state": "UNKNOWN"}'"""])
def test_a_crash_or_another_word_is_an_error(tmp_path, script):
    result = moments(tmp_path, script, RECORDING)
    assert (result.returncode, f"{RECORDING.name} until " in result.stderr) == (2, True)
