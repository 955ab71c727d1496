"""Runs `minimize --spec` with the real TLC. `make test-tlc` installs it."""

import contextlib
import gzip
import json
import os
import re
import shutil
import signal
import subprocess
import time
import zipfile
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
BEHAVIORS = ROOT / "Tests/Fixtures/Verdict/SpecBehaviors"
BINARY = Path(os.environ.get("RAFT_TRACE", ROOT / ".build/release/raft-trace")).resolve()
JAR = os.environ["TLA2TOOLS"]
FAST = "INIT Init\nNEXT Next\n"


def tlc(folder, module, *options):
    command = ["java", "-XX:TieredStopAtLevel=1", "-cp", JAR, "tlc2.TLC", *options, module]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=120, check=False).stdout


def environment(folder, **changes):
    (folder / "tmp").mkdir(exist_ok=True)
    values = os.environ | {"TMPDIR": str(folder / "tmp"), "HOME": str(folder), "CLASSPATH": ""} | changes
    return {name: value for name, value in values.items() if value}


def run(folder, *arguments, **changes):
    variables = environment(folder, **changes)
    result = subprocess.run([BINARY, *arguments], cwd=folder, env=variables, capture_output=True, text=True, timeout=120, check=False)
    assert list((folder / "tmp").iterdir()) == []
    return result


def minimize(folder, module, *options, trace="MC.out", **changes):
    words = ["minimize", "--spec", f"{module}.tla", "--output-format", "tlc", "-o", "small.out"]
    return run(folder, *words, *options, trace, **changes)


def actions(folder):
    return re.findall(r"(?m)^State \d+: <(\w+)", (folder / "small.out").read_text())[1:]


def is_confirmed(folder, module, invariant):
    """Whether TLC reaches the invariant's failure in a specification that may take only the result's steps."""
    states = re.findall(r"(?ms)^State \d+: <.*?>\n(.*?)\n\n", (folder / "small.out").read_text())
    cases = "\n".join(f"  \\/ step = {i} /\\ " + " ".join(state.split()).removeprefix("/\\ ") for i, state in enumerate(states))
    configuration = (folder / f"{module}.cfg").read_text()
    values = sorted(set(re.findall(r"\b[sp]\d\b|\b[xy]\b", configuration)))
    (folder / "Follow.tla").write_text(
        f"---- MODULE Follow ----\nEXTENDS {module}, TLC\nCONSTANTS {', '.join(values)}\nVARIABLE step\nOnPath ==\n{cases}\n"
        "First == Init /\\ step = 0 /\\ OnPath\nThen == Next /\\ step' = step + 1 /\\ OnPath'\n====\n"
    )
    kept = re.sub(r"(?m)^(INIT|NEXT|SPECIFICATION) .*", "", configuration)
    (folder / "Follow.cfg").write_text(kept + "".join(f"\nCONSTANT {v} = {v}" for v in values) + "\nINIT First\nNEXT Then\n")
    output = tlc(folder, "Follow", "-deadlock")
    return f"Invariant {invariant} is violated" in output and len(re.findall(r"(?m)^State \d+:", output)) == len(states)


@pytest.fixture(scope="session")
def climbs(tmp_path_factory):
    """TLC's output for each kind of failure."""
    folder = tmp_path_factory.mktemp("climb")
    shutil.copy(Path(__file__).parent / "specifications/Climb.tla", folder)
    outputs = {}
    for name, line in {"Low": "INVARIANT Low", "Gentle": "PROPERTY Gentle", "Returns": "PROPERTY Returns", "deadlock": ""}.items():
        (folder / "Climb.cfg").write_text(f"SPECIFICATION Spec\n{line}\n")
        # TLC names its folder of states after the current second, and refuses one that exists.
        outputs[name] = tlc(folder, "Climb", "-metadir", f"states-{name}", *(["-deadlock"] if line else []))
    return outputs


@pytest.fixture
def climb(tmp_path, climbs):
    shutil.copy(Path(__file__).parent / "specifications/Climb.tla", tmp_path)
    (tmp_path / "Climb.cfg").write_text(FAST + "INVARIANT Low\n")
    (tmp_path / "MC.out").write_text(climbs["Low"])
    return tmp_path


@pytest.fixture
def raft(tmp_path):
    for name in ("SmallRaft.tla", "SmallRaft.cfg"):
        shutil.copy(BEHAVIORS / name, tmp_path)
    for name, form in {"MC.out": "out", "MC.json": "json"}.items():
        (tmp_path / name).write_bytes(gzip.decompress((BEHAVIORS / f"stale-log.{form}.gz").read_bytes()))
    return tmp_path


def test_a_constraint_can_read_the_level(raft):
    # FewElections allows a second term only from level 30 on.
    assert minimize(raft, "SmallRaft").returncode == 0
    assert 30 < len(actions(raft)) < 52
    if b"Implementation-Version: 2.0 2020-01" in zipfile.Path(JAR, "META-INF/MANIFEST.MF").read_bytes():
        pytest.skip("the confirmation needs a newer TLC: that of January 2020 gives a constraint another level")
    assert is_confirmed(raft, "SmallRaft", "LeaderHasCommittedEntries")


@pytest.mark.parametrize("trace", ["MC.out", "MC.json"])
def test_raft_keeps_its_invariant_and_its_wrong_step(raft, trace):
    (raft / "SmallRaft.cfg").write_text((raft / "SmallRaft.cfg").read_text().replace("CONSTRAINT FewElections", ""))
    result = minimize(raft, "SmallRaft", trace=trace)
    assert result.returncode == 0, result.stderr
    assert result.stdout.startswith("MINIMIZED")
    assert len(actions(raft)) <= 26
    assert is_confirmed(raft, "SmallRaft", "LeaderHasCommittedEntries")
    behavior = json.loads(run(raft, "check", "--json", "small.out").stdout)["behavior"]
    assert behavior["failure"]["name"] == "LeaderHasCommittedEntries"
    assert (behavior["wrongStep"]["rule"], behavior["wrongStep"]["action"]["name"]) == ("voteLogUpToDate", "HandleVoteRequest")


@pytest.mark.parametrize(("name", "status"), [("nickname", 0), ("password", 2)])
def test_the_text_of_tlc_is_not_written_with_a_secret(tmp_path, name, status):
    (tmp_path / "Login.tla").write_text(
        f'---- MODULE Login ----\nEXTENDS Naturals\nVARIABLES n, user\nInit == n = 0 /\\ user = [{name} |-> "Quokka7x9"]\n'
        "Next == n' = n + 1 /\\ UNCHANGED user\nLow == n < 2\n====\n"
    )
    (tmp_path / "Login.cfg").write_text(FAST + "INVARIANT Low\n")
    (tmp_path / "MC.out").write_text(tlc(tmp_path, "Login"))
    result = minimize(tmp_path, "Login")
    assert (result.returncode, (tmp_path / "small.out").exists()) == (status, status == 0)
    assert "Quokka7x9" not in result.stderr
    assert run(tmp_path, "minimize", "--spec", "Login.tla", "-o", "small.ndjson", "MC.out").returncode == 0
    assert status == 0 or "Quokka7x9" not in (tmp_path / "small.ndjson").read_text()


def test_another_system_gets_a_native_trace(tmp_path):
    shutil.copytree(ROOT / "Documentation/Guides/TwoPhase", tmp_path, dirs_exist_ok=True)
    command = "raft-trace minimize --spec TwoPhase.tla -o small.ndjson MC.out"  # as in Documentation/Minimizing.md
    report = json.loads(run(tmp_path, *command.split()[1:], "--json").stdout)
    # Each participant works, votes and is counted; then one gives up, and another commits after the decision.
    assert (report["before"]["steps"], report["after"]["steps"]) == (18, 12)
    assert (report["confirmedByTLC"], report["oneMinimal"], report["violation"]["property"]) == (True, True, "Agreement")
    assert run(tmp_path, "check", "small.ndjson").stdout.startswith("INCONCLUSIVE – Agreement fails in state 13")
    for picture in ("small.svg", "small.html"):
        assert run(tmp_path, "render", "-o", picture, "small.ndjson").returncode == 0
        assert "GiveUp" in (tmp_path / picture).read_text()


@pytest.mark.parametrize(
    ("failure", "lines", "expected"),
    [
        ("Low", "INVARIANT Low", "Step Step Leap"),
        ("Gentle", "PROPERTY Gentle", "Step Step Leap"),
        ("Low", "INVARIANT Low\nCONSTRAINT Roped", "Tie Step Step Leap"),
        ("Low", "INVARIANTS Low Roped", "Tie Step Step Leap"),
        ("Low", "INVARIANT Low\nACTION_CONSTRAINT Rested", "Rest Rest Step Step Leap"),
        ("deadlock", "", "Rest " * 40 + "Tie Step Step Leap"),
    ],
)
def test_the_configuration_decides_what_must_stay(climb, climbs, failure, lines, expected):
    (climb / "other.config").write_text(FAST + lines + "\n")
    (climb / "MC.out").write_text(climbs[failure])
    result = minimize(climb, "Climb", "--config", "other.config")
    assert result.returncode == 0, result.stderr
    assert actions(climb) == expected.split()


def test_an_assumption_may_set_a_register(climb):
    text = (climb / "Climb.tla").read_text().replace("Naturals", "Naturals, TLC")
    (climb / "Climb.tla").write_text(text.replace("Low == height < 9", "ASSUME TLCSet(1, 9)\nLow == height < TLCGet(1)"))
    assert minimize(climb, "Climb").returncode == 0
    assert actions(climb) == ["Step", "Step", "Leap"]


def test_a_temporal_property_is_refused(climb, climbs):
    (climb / "MC.out").write_text(climbs["Returns"])
    result = minimize(climb, "Climb")
    assert (result.returncode, "does not support" in result.stderr, "temporal" in result.stderr) == (2, True, True)


@pytest.mark.parametrize(
    ("file", "old", "new", "status", "says"),
    [
        ("MC.out", "rests = 7\n", "rests = 70\n", 65, "no action leads from state 7 to state 8"),
        ("Climb.tla", "Naturals", "Naturals, Ropes", 66, "cannot find the module Ropes"),
        ("Climb.tla", "Low == height", "Low == hight", 65, "hight"),
        ("Climb.tla", "height < 9", "height < 99", 3, "Low holds in state 45"),
        ("Climb.cfg", "INVARIANT Low", "", 3, "does not check Low"),
    ],
)
def test_a_wrong_model_gets_its_cause(climb, file, old, new, status, says):
    (climb / file).write_text((climb / file).read_text().replace(old, new))
    result = minimize(climb, "Climb")
    assert (result.returncode, says in result.stderr) == (status, True), result.stderr
    assert not (climb / "small.out").exists()


def test_missing_tools_get_a_remedy(climb):
    with zipfile.ZipFile(climb / "other.jar", "w") as jar:
        jar.writestr("readme", "no TLC")
    for changes, says in [
        ({"PATH": str(climb), "JAVA_HOME": ""}, "Install Java"),
        ({"TLA2TOOLS": ""}, "no tla2tools.jar was found"),
        ({"TLA2TOOLS": "other.jar"}, "other.jar does not have the API of TLC"),
    ]:
        result = minimize(climb, "Climb", **changes)
        assert (result.returncode, says in result.stderr) == (66, True), result.stderr


@pytest.mark.parametrize("place", ["", "lib", ".vscode/extensions/tlaplus.vscode-ide-2025.1.1/tools"])
def test_the_jar_is_found(climb, place):
    (climb / place).mkdir(parents=True, exist_ok=True)
    (climb / place / "tla2tools.jar").symlink_to(JAR)
    assert minimize(climb, "Climb", TLA2TOOLS="", CLASSPATH="lib/tla2tools.jar").returncode == 0


def test_the_specification_is_neither_run_unasked_nor_overwritten(climb):
    result = run(climb, "minimize", "MC.out", PATH=str(climb))
    assert (result.returncode, "--spec" in result.stderr) == (3, True)
    assert run(climb, "minimize", "--spec", "Climb.tla", "--force", "-o", "Climb.cfg", "MC.out").returncode == 64


def test_an_earlier_result_is_replaced_but_not_the_output_of_tlc(climb):
    assert [minimize(climb, "Climb").returncode for _ in range(2)] == [0, 0]
    shutil.copy(climb / "MC.out", climb / "small.out")
    assert minimize(climb, "Climb").returncode == 64
    assert (climb / "small.out").read_text() == (climb / "MC.out").read_text()


def processes_in(folder):
    found = []
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            found += [path] * (str(folder / "tmp").encode() in path.read_bytes())
        except OSError:
            continue
    return found


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def reaches_endless_step(process, folder):
    while process.poll() is None:
        with contextlib.suppress(FileNotFoundError):
            if any("7654321" in path.read_text() for path in folder.glob("tmp/*/output")):
                return True
        time.sleep(0.05)
    return False


@pytest.mark.parametrize("ending", ["budget", signal.SIGINT, signal.SIGKILL])
def test_an_endless_evaluation_is_ended(climb, ending):
    # Only a shorter run leaps without a rope, and TLC then does not return.
    endless = r"Leap == (IF rope \/ height < 2 THEN TRUE ELSE PrintT(7654321) /\ \A a, b \in 1..999999 : a + b > 0) /\ "
    text = (climb / "Climb.tla").read_text().replace("Naturals", "Naturals, TLC").replace("Leap == ", endless)
    (climb / "Climb.tla").write_text(text)
    # On a slow machine, a budget can end before TLC has reached that step.
    for seconds in ["15", "60", "240"] if ending == "budget" else ["600"]:
        words = ["--spec", "Climb.tla", "--max-seconds", seconds, "--output-format", "tlc", "-o", "small.out", "MC.out"]
        command = [BINARY, "minimize", *words]
        with subprocess.Popen(command, cwd=climb, env=environment(climb), stdout=subprocess.PIPE, text=True) as process:
            is_endless = reaches_endless_step(process, climb)
            if ending != "budget":
                process.send_signal(ending)
            report = process.communicate(timeout=300)[0]
        if is_endless:
            break
    assert is_endless
    wait_until(lambda: not processes_in(climb))
    assert list((climb / "tmp").iterdir()) == []
    if ending != signal.SIGKILL:
        assert (process.returncode, "not proven" in report, actions(climb)[-1]) == (0, True, "Leap")
        assert ending == "budget" or len(actions(climb)) < 44
