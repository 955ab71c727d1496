"""Drives the six recorders through the same scripted runs. README.md describes a script."""

import re
import resource
import signal
import subprocess
from functools import cache
from pathlib import Path

import pytest
from languages import LANGUAGES, SERVERS
from traces import assert_conforms, check, environment, function, read, steps

SCRIPTS = Path(__file__).parent / "scripts"
each_language = pytest.mark.parametrize("language", LANGUAGES)

# The headline, and the function of the wrong step.
BUGS = {
    "wrong-vote": ("LeaderCompleteness – b voted for a candidate with a less up-to-date log", "vote"),
    "lost-vote": ("ElectionSafety – b forgot its vote when it restarted", "start"),
    "no-quorum": ("LeaderCompleteness – a committed an entry that no quorum had stored", "commit"),
}
CORRECT = ["correct", "odd-text"]
PLACE = r"(?: at)? \S*?([sS]erver\.\w+):(\d+)(?:-(\d+))? (\w+)"


def script(name):
    return [line for line in (SCRIPTS / f"{name}.txt").read_text(encoding="utf-8").split("\n") if line and line[0] != "#"]


def fields(line):
    return [field for field in line.split(" ") if field]


def run(command, folder, lines, limit=None, **variables):
    """Runs a server, which must succeed whatever becomes of its trace, and returns its standard error."""

    def limit_files():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))

    result = subprocess.run(
        command, input="".join(f"{line}\n" for line in lines), cwd=folder, env=environment(**variables), encoding="utf-8",
        capture_output=True, check=False, timeout=120, preexec_fn=limit_files if limit else None,
    )
    assert (result.returncode, result.stdout) == (0, ""), result.stderr
    return result.stderr


@pytest.fixture(scope="session")
def recording(server, tmp_path_factory):
    """A function that gives the folder in which a language's server has followed a script."""

    @cache
    def record(language, name):
        folder = tmp_path_factory.mktemp(f"{language}-{name}")
        assert run(server(language), folder, script(name)) == ""
        assert [path.name for path in (folder / "traces").iterdir()] == ["run.ndjson"]
        return folder

    return record


def payload(command):
    data = command.encode()
    digest = 0xCBF29CE484222325
    for byte in data:
        digest = (digest ^ byte) * 0x100000001B3 % 2**64
    return command if len(data) <= 48 else f"~{digest:016x}"


def scripted_states(lines):
    """What a trace of these lines must say: the event, function, server and whole state of each step that changes it."""
    states, latest = [], {}
    for action, name, term, vote, role, commit, applied, snapshot, voters, log in map(fields, lines):
        base, base_term = map(int, snapshot.split(":"))
        entries = [] if log == "-" else [entry.split(":", 1) for entry in log.split(",")]
        state = {
            "currentTerm": int(term),
            "votedFor": None if vote == "-" else vote,
            "role": role,
            "commitIndex": int(commit),
            "lastApplied": int(applied),
            "snapshotIndex": base,
            "snapshotTerm": base_term,
            "configuration": {"voters": sorted(voters.split(","))},
            "log": {index: {"term": int(e[0]), "payload": payload(e[1])} for index, e in enumerate(entries, base + 1)},
        }
        if action == "start" or (action != "stale" and state != latest[name]):
            states.append(("start" if action == "start" else "observed", action, name, state))
            latest[name] = state
    return states


def recorded_states(path):
    states, latest = [], {}
    for event in steps(path):
        old, changed = latest.get(event["server"], {"log": {}}), dict(event["changed"])
        state = old | changed
        start = state.pop("logFrom", float("inf"))
        state["log"] = {index: entry for index, entry in old["log"].items() if state["snapshotIndex"] < index < start}
        if "log" in changed:
            assert state["snapshotIndex"] < start <= max([state["snapshotIndex"], *old["log"]]) + 1, event
            state["log"] |= enumerate(changed["log"], start)
        states.append((event["event"], function(event), event["server"], state))
        latest[event["server"]] = state
    return states


def lines_of(language, name):
    """The lines of a function of a server: from its name to the first line that is indented no further."""
    lines = (SERVERS / LANGUAGES[language].server).read_text().split("\n")
    definition = rf"(\s*)(?:(?:def|fn|func(?: \(.*?\))?|[\w ]*(?:void|Server)) )?{name}\(.*[{{:]$"
    [(first, indent)] = [(n, match[1]) for n, line in enumerate(lines, 1) if (match := re.match(definition, line))]
    last = next(n for n, line in enumerate(lines, 1) if n > first and not line.startswith((indent + " ", indent + "\t")))
    return range(first, last + 1)


def places(text):
    """The file, lines and function of each place in a server."""
    found = re.findall(PLACE, f" {text}")
    return [(file, [int(first), int(last or first)], name) for file, first, last, name in found]


def assert_right(language, place):
    file, lines, name = place
    assert file == LANGUAGES[language].server
    assert all(line in lines_of(language, name) for line in lines), place


@each_language
@pytest.mark.parametrize("name", [*CORRECT, *BUGS])
def test_a_trace_has_the_states_of_its_script(recording, language, name):
    assert recorded_states(recording(language, name) / "traces/run.ndjson") == scripted_states(script(name))


@each_language
@pytest.mark.parametrize("name", [*CORRECT, *BUGS])
def test_the_traces_agree(recording, language, name):
    def essence(language):
        path = recording(language, name) / "traces/run.ndjson"
        # A restart may repeat the values that its server kept.
        changes = [(e["event"], e["server"], e["event"] == "start" or e["changed"]) for e in steps(path)]
        return read(path)[0] | {"producer": None}, changes

    assert essence(language) == essence("python")


@each_language
def test_the_header_begins_as_a_failure_expects(recording, language):
    beginning = '{"format":"raft-trace","version":10,"isIntact":true ,"test":"run","kind":"test","producer":'
    text = (recording(language, "correct") / "traces/run.ndjson").read_text()
    assert text.startswith(f'{beginning}"{LANGUAGES[language].recorder}",')


@each_language
def test_each_line_has_a_place_in_its_function(recording, language):
    for event in steps(recording(language, "correct") / "traces/run.ndjson"):
        [place] = places(event["caller"])
        assert_right(language, place)


@each_language
@pytest.mark.parametrize("name", CORRECT)
def test_a_correct_run_conforms(recording, language, name):
    assert_conforms(recording(language, name))


@cache
def report(folder):
    result = check(folder)
    assert result.returncode == 1, result.stdout + result.stderr
    return " ".join(result.stdout.split())


@each_language
@pytest.mark.parametrize("bug", BUGS)
def test_a_report_names_the_faulty_function(recording, language, bug):
    text = report(recording(language, bug))
    headline, faulty = BUGS[bug]
    assert f"VIOLATES {headline}" in text
    wrong_step = text.split("> run.ndjson:")[1].split("run.ndjson:")[0]
    assert [name for _, _, name in places(wrong_step)] == [faulty], text
    for place in places(text):
        assert_right(language, place)


@each_language
def test_the_report_of_a_lost_vote_names_the_function_that_wrote_it(recording, language):
    text = report(recording(language, "lost-vote"))
    assert places(text.split("b last wrote that state")[1])[0][2] == "vote", text


@each_language
@pytest.mark.parametrize("bug", BUGS)
def test_the_reports_agree(recording, language, bug):
    def essence(language):
        # Which steps have room for their place depends on its length.
        return re.sub(PLACE, "", report(recording(language, bug)))

    assert essence(language) == essence("python")


@each_language
def test_a_line_has_only_what_changed_in_a_long_log(server, language, tmp_path):
    def line(action, log):
        return f"{action} a 3 - follower 0 0 0:0 a,b,c {','.join(log)}"

    log = [f"1:x={n}" for n in range(1, 101)]
    deep = [*log[:9], "1:changed", *log[10:60]]
    lines = [line("start", log), line("append", [*log, "1:y"]), line("append", [*log[:60], *["2:z"] * 41])]
    run(server(language), tmp_path, [*lines, line("append", log[:60]), *[line("tick", deep)] * 100])
    events = steps(tmp_path / "traces/run.ndjson")[1:]
    changes = [(function(event), event["changed"]["logFrom"], len(event["changed"]["log"])) for event in events]
    assert changes == [("append", 101, 1), ("append", 61, 41), ("append", 61, 0), (None, 10, 51)]


@each_language
def test_idle_steps_are_counted(server, language, tmp_path):
    start, elect = script("correct")[0], script("correct")[3]
    run(server(language), tmp_path, [start, *[start.replace("start", "tick")] * 300, elect])
    events = read(tmp_path / "traces/run.ndjson")[2:]
    assert sum(1 + event.get("skipped", 0) for event in events) == 301
    assert 5 <= len(events) < 50


@each_language
def test_no_trace_is_replaced(server, language, tmp_path):
    folder = tmp_path / "other/folder"
    run(server(language), tmp_path, script("correct"), RAFT_TRACE_DIR="other/folder")
    first = (folder / "run.ndjson").read_bytes()
    (folder / "run-2.ndjson").write_text("not a trace")
    run(server(language), tmp_path, script("no-quorum"), RAFT_TRACE_DIR=str(folder))
    assert (folder / "run.ndjson").read_bytes() == first
    assert (folder / "run-2.ndjson").read_text() == "not a trace"
    assert recorded_states(folder / "run-3.ndjson") == scripted_states(script("no-quorum"))


@each_language
@pytest.mark.parametrize(("name", "status"), [("correct", 0), ("lost-vote", 1)])
def test_each_server_may_have_its_own_process(server, language, name, status, tmp_path):
    path = tmp_path / "traces/cluster.ndjson"
    path.parent.mkdir()
    lives = {}
    for line in script(name):
        lives.setdefault(fields(line)[1], []).append(line)
    variables = environment(RAFT_TRACE_FILE=str(path))
    processes = [subprocess.Popen(server(language), stdin=subprocess.PIPE, cwd=tmp_path, env=variables) for _ in lives]
    for process, lines in zip(processes, lives.values(), strict=True):
        process.stdin.write("".join(f"{line}\n" for line in lines).encode())
        process.stdin.close()
    assert [process.wait(120) for process in processes] == [0] * len(lives)

    assert list(path.parent.iterdir()) == [path]
    header, *events = read(path)
    assert header["dialect"]["isOrdered"] is False
    assert not any("order" in event for event in events)
    assert len({event["process"] for event in events}) == sum(line.startswith("start") for line in script(name))
    by_server = [sorted(states, key=lambda state: state[2]) for states in (recorded_states(path), scripted_states(script(name)))]
    assert by_server[0] == by_server[1]
    result = check(tmp_path)
    assert result.returncode == status, result.stdout + result.stderr


@each_language
def test_a_place_is_relative_to_the_working_directory(server, language, tmp_path):
    command = server(language)
    run(command, tmp_path.parent / language, script("no-quorum"), RAFT_TRACE_DIR=str(tmp_path))
    assert {event["caller"].split(":")[0] for event in steps(tmp_path / "run.ndjson")} == {LANGUAGES[language].server}


def assert_incomplete(folder, message):
    assert len(message.splitlines()) == 1, message
    assert "run.ndjson" in message
    assert (folder / "traces/run.ndjson").read_bytes()[36:53] == b'"isIntact":false,'
    result = check(folder)
    assert result.returncode == 2, result.stdout + result.stderr
    assert "INCONCLUSIVE – the recorder could not record all steps" in result.stdout


@each_language
def test_a_trace_whose_write_failed_cannot_conform(server, language, tmp_path):
    message = run(server(language), tmp_path, script("correct"), limit=3000)
    assert "too large" in message.lower()
    assert_incomplete(tmp_path, message)


@each_language
def test_an_unknown_role_is_a_failure_to_record(server, language, tmp_path):
    message = run(server(language), tmp_path, [*script("correct"), "tick a 2 - primary 0 0 0:0 a,b,c -"])
    assert all(word in message for word in ("primary", "follower", "candidate", "leader"))
    assert_incomplete(tmp_path, message)


@each_language
def test_a_folder_that_cannot_be_made_gives_one_message(server, language, tmp_path):
    (tmp_path / "file").write_text("")  # Permissions would not stop root.
    message = run(server(language), tmp_path, script("correct"), RAFT_TRACE_DIR="file/traces")
    assert len(message.splitlines()) == 1, message
    assert "file/traces" in message
    assert list(tmp_path.iterdir()) == [tmp_path / "file"]
