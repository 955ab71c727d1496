"""What is special to the Go recorder. The tests in go/ record under the real test runner, with the race detector."""

import json
import os
import resource
import shutil
import subprocess
from pathlib import Path

import pytest
from traces import PROGRAM

HERE = Path(__file__).resolve().parent
RECORDER = HERE.parents[1] / "Sources/Support/Recorders/Languages/recorder.go"


@pytest.fixture(scope="module")
def package(tmp_path_factory):
    folder = tmp_path_factory.mktemp("go")
    for source in [RECORDER, *(HERE / "go").glob("*.go")]:
        shutil.copy(source, folder)
    # MIT's labs declare this version, which has no generics.
    (folder / "go.mod").write_text("module 6.5840/raft\n\ngo 1.15\n")
    subprocess.run(["go", "vet", "."], cwd=folder, check=True)
    subprocess.run(["go", "test", "-race", "-c", "-o", "raft.test"], cwd=folder, check=True)
    return folder


class Run:
    def __init__(self, result, folder):
        self.status = result.returncode
        self.errors = result.stderr
        self.folder = folder
        self.names = sorted(path.stem for path in folder.glob("*"))

    def header(self, name):
        return json.loads(self.path(name).read_text().splitlines()[0])

    def path(self, name):
        return self.folder / f"{name}.ndjson"

    def lines(self, name):
        return [json.loads(line) for line in self.path(name).read_text().splitlines()[1:]]

    def events(self, name, event):
        return [line for line in self.lines(name) if line.get("event") == event]

    def changes(self, name):
        return [line for line in self.events(name, "observed") if line["changed"]]

    def terms(self, name):
        return [line["changed"]["currentTerm"] for line in self.changes(name)]

    def starts(self, name):
        return "".join(line["server"] for line in self.events(name, "start"))

    def check(self, name):
        command = [PROGRAM, "check", self.path(name)]
        result = subprocess.run(command, capture_output=True, text=True, check=False)
        return " ".join((result.stdout + result.stderr).split())


@pytest.fixture
def record(package, tmp_path):
    def run(tests, *options, status=0, complains=False, before=None, folder_of_run=package, **variables):
        folder = tmp_path / "traces"
        result = subprocess.run(
            [package / "raft.test", f"-test.run=^({tests})$", "-test.parallel=4", "-test.timeout=1m", *options],
            cwd=folder_of_run,
            env={**os.environ, "RAFT_TRACE_DIR": str(folder), "GORACE": "atexit_sleep_ms=0", **variables},
            preexec_fn=before,
            capture_output=True,
            text=True,
            check=False,
        )
        assert result.returncode == status, result.stdout + result.stderr
        assert "DATA RACE" not in result.stderr
        assert ("raft-trace:" in result.stderr) == complains, result.stderr
        return Run(result, folder)

    return run


def line_of(comment):
    lines = (HERE / "go/node.go").read_text().splitlines()
    return next(number for number, line in enumerate(lines, 1) if line.endswith(comment))


def test_the_recorder_is_fit_for_a_production_package(package):
    command = ["go", "list", "-f", "{{join .Imports `\n`}}", "."]
    imports = subprocess.run(command, cwd=package, check=True, capture_output=True, text=True).stdout.split()
    assert "os" in imports
    assert not {"testing", "unsafe"} & set(imports)


def test_each_subtest_and_repetition_has_its_file(record):
    run = record("TestNames", "-test.count=2")
    assert run.names == ["TestNames", "TestNames-2", "namedSubtest", "namedSubtest-2"]
    assert run.header("TestNames-2")["test"] == "TestNames"
    assert [run.terms(name) for name in run.names] == [[1] * 3, [1] * 3, [2] * 3, [2] * 3]


def test_a_long_name_is_cut_at_its_end(record):
    run = record("TestWithAVeryLongName.*")
    (name,) = run.names
    assert len(name) == 80 < len(run.header(name)["test"])
    assert run.header(name)["test"].startswith(name)


def test_parallel_tests_stay_apart(record):
    run = record("TestParallel")
    assert sorted(run.terms(name) for name in run.names) == [[1] * 3, [2] * 3, [3] * 3]
    assert {run.starts(name) for name in run.names} == {"0121"}


def test_a_server_on_another_goroutine_belongs_to_the_running_test(record):
    run = record("TestOtherGoroutines")
    assert run.names == ["TestOtherGoroutines"]
    assert sorted(run.starts("TestOtherGoroutines")) == ["0", "1", "2"]


def test_a_goroutine_belongs_to_the_parallel_test_that_created_it(record):
    run = record("TestSpawnsFirst|TestSpawnsSecond")
    assert [run.lines(name)[0]["changed"]["currentTerm"] for name in run.names] == [1, 2]


def test_a_server_of_an_unknown_test_spoils_the_traces_that_may_lack_it(record):
    run = record("TestUnknownParent", complains=True)
    assert "-parallel 1" in run.errors
    assert {run.header(name)["isIntact"] for name in run.names} == {False}


def test_a_subtest_restarts_a_server_of_its_parent(record):
    run = record("TestRestartInSubtest")
    assert run.names == ["TestRestartInSubtest"]
    assert run.starts("TestRestartInSubtest") == "0120"


@pytest.mark.parametrize(
    ("test", "first", "second"),
    [
        ("TestOneAfterTheOther", "012", "0120"),
        ("TestOneAfterTheOtherWithoutKilled", "012", "012"),
        ("TestSideBySide", "0121", "012"),
        ("TestSideBySideThroughOtherFunctions", "0121", "012"),
        ("TestSameFunctionsDuringACrash", "0120", "012"),
        ("TestSideBySideByName", "012", "012"),
        ("TestSideBySideWithOtherIDs", "012", "345"),
    ],
)
def test_two_clusters_of_a_test_stay_apart(record, test, first, second):
    run = record(test)
    assert [(run.starts(name), run.terms(name)) for name in run.names] == [(first, [1] * 3), (second, [2] * 3)]


@pytest.mark.parametrize(
    "test",
    [
        "TestUnknownCluster",
        "TestNewClusterOrLostState",
        "TestInterleaved",
        "TestNewClusterDuringACrash",
        "TestSavedStateBesideARunningServer",
        "TestAllRestartBlankWithoutKilled",
    ],
)
def test_an_unknown_cluster_is_not_guessed(record, test):
    run = record(test, complains=True)
    assert "set Cluster" in run.errors
    assert {run.header(name)["isIntact"] for name in run.names} == {False}


def test_a_cluster_in_which_the_server_runs_stays_intact(record):
    run = record("TestUnknownClusterBesideAKnownOne", complains=True)
    assert [run.header(name)["isIntact"] for name in run.names] == [False, False, True]


def test_lone_servers_of_a_loop_stay_apart(record):
    run = record("TestLoneServers")
    assert [run.terms(name) for name in run.names] == [[1], [2]]


def test_a_blank_server_between_running_ones_has_lost_its_state(record):
    assert "server 1 lost persistent state" in record("TestOneLosesItsState").check("TestOneLosesItsState")


def test_servers_that_all_lose_their_state_are_no_new_cluster(record):
    run = record("TestAllLoseTheirState")
    assert run.starts("TestAllLoseTheirState") == "012012"
    assert "server 0 probably forgot term 1" in run.check("TestAllLoseTheirState")


def test_files_are_closed_with_their_tests(record):
    run = record("TestMany", before=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (32, 32)))
    assert len(run.names) == 200


def assert_shared(run, name):
    assert run.header(name)["dialect"]["isOrdered"] is False
    starts = run.events(name, "start")
    assert len({line["process"] for line in starts}) == 6
    assert all("logFrom" in line["changed"] and "order" not in line for line in starts)


def test_processes_share_the_trace_of_their_cluster(record):
    run = record("TestProcesses")
    assert run.names == ["TestProcesses", "TestProcesses-2"]
    for term, name in enumerate(run.names, 1):
        assert_shared(run, name)
        assert run.header(name)["test"] == "TestProcesses"
        assert run.terms(name) == [term] * 3


def test_the_first_process_creates_a_given_file(record, tmp_path):
    run = record("TestGivenFile", RAFT_TRACE_FILE=str(tmp_path / "traces/given.ndjson"))
    assert run.names == ["given"]
    assert_shared(run, "given")


def test_a_step_is_ordered_by_its_beginning(record):
    run = record("TestSendUnderTheLock")
    voter, candidate, _ = run.changes("TestSendUnderTheLock")
    assert (voter["server"], candidate["server"]) == ("1", "0")
    assert candidate["order"] < voter["order"]
    assert not run.check("TestSendUnderTheLock").startswith("VIOLATES")


def test_concurrent_steps_are_all_written_in_order(record):
    steps = sorted(record("TestConcurrentSteps").changes("TestConcurrentSteps"), key=lambda line: line["order"])
    for server in "012":
        assert [line["changed"]["currentTerm"] for line in steps if line["server"] == server] == list(range(1, 401))


def test_the_caller_is_no_helper(record):
    callers = [line["caller"] for line in record("TestCallers").changes("TestCallers")]
    assert [caller.split()[1] for caller in callers] == ["throughHelpers", "inClosure", "waiting", "waiting", "add"]
    first = line_of("// closure begins")
    assert callers[1] == f"node.go:{first}-{first + 2} inClosure"


def test_recording_can_begin_under_the_lock(record):
    (start,) = record("TestRecordUnderTheLock").lines("TestRecordUnderTheLock")
    assert (start["event"], start["changed"]["currentTerm"]) == ("start", 2)


def test_a_panic_is_no_state(record):
    run = record("TestPanic", status=2)
    assert run.terms("TestPanic") == [1]
    (panic,) = run.events("TestPanic", "troubleReported")
    assert (panic["trouble"], panic["caller"]) == ("panic", f"node.go:{line_of('// panics here')} termAt")


def test_a_step_of_a_deferred_function_is_no_panic(record):
    assert record("TestStepInRecovery").terms("TestStepInRecovery") == [1]


def test_a_held_lock_is_reported_once_unless_its_server_was_killed(record):
    run = record("TestHeldLocks")
    held = run.events("TestHeldLocks", "troubleReported")
    assert sorted((line["server"], line["trouble"], line["caller"].split()[1]) for line in held) == [
        ("0", "lockHeld", "leak"),
        ("1", "lockHeld", "leakReader"),
    ]
    assert [line["server"] for line in run.events("TestHeldLocks", "crash")] == ["2"]
    assert [line["server"] for line in run.events("TestHeldLocks", "observed")] == ["1"]


def test_a_lock_that_a_finished_test_has_leaked_is_not_reported(record):
    run = record("TestLeaksLock|TestOutlastsLeak")
    assert [line["event"] for line in run.lines("TestLeaksLock")] == ["start"]


# What the checker says of a step in which a server becomes candidate and keeps its term.
PRE_VOTE = "was taken to ask for pre-votes"


@pytest.mark.parametrize("test", ["TestSetsUnderTheLock", "TestSetsWithoutTheLock"])
def test_state_that_a_test_sets_is_no_step_of_the_server(record, test):
    run = record(test)
    assert [line["changed"] for line in run.changes(test) if line.get("summarizes") == "steps"] == [{"role": "candidate"}]
    assert run.check(test).startswith(("CONFORMS", "INCONCLUSIVE"))
    assert PRE_VOTE not in run.check(test)


def test_the_same_change_by_the_server_is_judged(record):
    run = record("TestServerSets")
    assert [line for line in run.changes("TestServerSets") if "summarizes" in line] == []
    assert PRE_VOTE in run.check("TestServerSets")


def test_a_place_outside_the_working_directory_is_relative_to_the_module(record, tmp_path):
    (start, *_) = record("TestKilled", folder_of_run=tmp_path).lines("TestKilled")
    assert start["caller"].startswith("node.go:")


def test_a_killed_or_replaced_server_is_silent(record):
    run = record("TestKilled|TestReplaced")
    lines = run.lines("TestKilled")[3:] + run.lines("TestReplaced")[3:]
    assert [line["event"] + line["server"] for line in lines] == ["crash1", "start1", "start2"]


@pytest.mark.parametrize(
    "test",
    [
        "TestKilledInAStep",
        "TestKilledFollowerStores",
        "TestKilledFollowerVotes",
        "TestKilledLeaderCommits",
        "TestKilledCandidateWins",
        "TestKilledWithItsOwnRole",
        "TestKilledFollowerSaves",
        "TestKilledFollowerStoresInVain",
        "TestKilledLeaderAppendsInVain",
        "TestKilledFollowerVotesInVain",
    ],
)
def test_a_step_after_the_kill_raises_no_suspicion(record, test):
    report = record(test).check(test)
    assert report.startswith("CONFORMS – no safety violation")
    assert "The check found no wrong step" in report


def test_a_failed_write_is_said_once_and_cannot_conform(record):
    run = record("TestFullDisk", complains=True)
    assert run.errors.count("TestFullDisk.ndjson: file too large") == 1
    assert run.header("TestFullDisk")["isIntact"] is False
    assert run.check("TestFullDisk").startswith("INCONCLUSIVE")


def test_a_folder_that_cannot_be_created_fails_no_test(record, tmp_path):
    (tmp_path / "file").touch()
    run = record("TestKilled", complains=True, RAFT_TRACE_DIR=str(tmp_path / "file/traces"))
    assert run.errors.count("raft-trace:") == 1


def test_natural_mistakes_are_loud(record):
    run = record("TestMistakes", complains=True)
    messages = [
        "none of [follower preCandidate candidate leader learner]",
        "add 1 to each index",
        "returns a placeholder",
        "SnapshotIndex must be set",
        "index out of range",
        "Entry are required",
        "if it is no slice",
        "not a ptr",
        "lacks the server itself",
        "must be a string or an integer",
        "broken",
        "must not lock",
    ]
    for message, said in zip(messages, run.errors.splitlines(), strict=True):
        assert message in said
    assert len(run.names) == len(messages)
    for name in run.names:
        assert run.header(name)["isIntact"] is False
        assert run.lines(name) == []


def test_the_types_of_a_library_need_no_conversion(record):
    run = record("TestLibraryTypes")
    start, vote = run.lines("TestLibraryTypes")
    assert start["changed"] == {
        "currentTerm": 3,
        "votedFor": None,
        "role": "preCandidate",
        "commitIndex": 5,
        "snapshotIndex": 5,
        "configuration": {"voters": ["n1", "n2"], "learners": ["n3"]},
        "logFrom": 6,
        "log": [{"term": 2, "payload": "eD0x"}],
    }
    assert vote["changed"] == {"votedFor": "n1"}
    state = run.lines("TestLibraryTypes-2")[0]["changed"]
    assert state["votedFor"] is None
    assert state["configuration"] == {"voters": ["1", "10", "2"]}
    assert state["log"] == [{"term": 2, "payload": "6"}]


def test_commands_are_written_by_value(record):
    (step,) = record("TestPayloads").changes("TestPayloads")
    put, same_put, time, same_time, mapping, number, cycle, binary, long = (
        entry.get("payload") for entry in step["changed"]["log"]
    )
    assert put == same_put == '{"Key":"k","Tags":null,"Value":1}'
    assert time == same_time is not None
    assert (mapping, number, cycle, binary) == ('{"a":1,"b":2}', "7", None, "~af64724c8602eb6e")
    assert long[:-16] == "set key~"


def test_a_command_reads_the_same_after_json(record):
    run = record("TestThroughJSON")
    appends = [line for line in run.changes("TestThroughJSON") if "log" in line["changed"]]
    sent, received = ([line["changed"]["log"][0]["payload"] for line in appends if line["server"] == id] for id in "01")
    assert sent == received
    assert len(set(sent)) == 10
    assert run.check("TestThroughJSON").startswith("CONFORMS")


def test_a_change_in_place_is_seen_and_a_late_one_blames_nobody(record):
    recent, old = record("TestChangesInPlace").changes("TestChangesInPlace")[100:]
    assert (recent["changed"]["logFrom"], recent["changed"]["log"][0]["payload"]) == (98, "Yg==")
    assert "caller" in recent
    assert (old["changed"]["logFrom"], old["changed"]["log"][0]["payload"]) == (3, "c")
    assert "caller" not in old
