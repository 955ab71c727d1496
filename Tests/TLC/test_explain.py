"""Runs `minimize --spec` with the real TLC, for the explanation in the specification's own words."""

import json
import shutil
from pathlib import Path

import pytest

from test_minimize import actions, minimize, run, tlc

FIT = "NEXT Next\nINVARIANT Fit"
SHORT = ["Leave", "Run", "Run", "Run"]


def relay(folder, lines, *options):
    shutil.copy(Path(__file__).parent / "specifications/Relay.tla", folder)
    (folder / "Relay.cfg").write_text(f"INIT Init\n{lines}\nCONSTRAINT Detour\n")
    (folder / "MC.out").write_text(tlc(folder, "Relay", *options))
    (folder / "Relay.cfg").write_text(f"INIT Init\n{lines}\n")


def test_the_next_command_gives_the_conjunct_and_the_actions(tmp_path):
    relay(tmp_path, FIT)
    command = run(tmp_path, "check", "MC.out").stdout.split("Next: raft-trace")[1].split()
    report = run(tmp_path, *command).stdout
    without_java = run(tmp_path, "check", "small.ndjson", PATH=str(tmp_path)).stdout
    for text in (" ".join(report.split()), " ".join(without_java.split())):
        assert "In Fresh (module Relay, line 11), this is false: laps[r] < 3 where r = b and laps[r] = 3" in text
        assert (text.count("Leave(b)"), text.count("Run(b)")) == (1, 3)
    conjunct = json.loads(run(tmp_path, "check", "--json", "small.ndjson").stdout)["behavior"]["failure"]["conjunct"]
    assert (conjunct["bindings"], conjunct["operands"]) == ({"r": "b"}, {"laps[r]": "3"})
    for picture in ("small.svg", "small.html"):
        assert run(tmp_path, "render", "-o", picture, "small.ndjson").returncode == 0
        assert "Fresh" in (tmp_path / picture).read_text()


@pytest.mark.parametrize(
    ("lines", "says"),
    [
        ("NEXT Watched", 'Assertion: “<<"b is tired at", 4>>” It arises in: Watched'),
        ("NEXT Timed", "It arises in: Timed"),
        ("NEXT Next\nINVARIANT Ranked", "In Ranked (module Relay, line 14), this cannot be evaluated"),
    ],
)
def test_an_exception_is_quoted_and_shortened(tmp_path, lines, says):
    # The TLC of January 2020 prints the states before a failed assertion only in a simulation.
    relay(tmp_path, lines, *(["-simulate", "-seed", "1", "-deadlock"] if "Watched" in lines else []))
    result = minimize(tmp_path, "Relay")
    assert says in " ".join(result.stdout.split()), result.stderr
    assert actions(tmp_path) == SHORT


def test_both_commands_take_the_same_of_several_behaviors(tmp_path):
    relay(tmp_path, FIT)
    (tmp_path / "MC.out").write_text((tmp_path / "MC.out").read_text() * 2)
    for result in (run(tmp_path, "check", "MC.out"), minimize(tmp_path, "Relay")):
        assert "Of 2 behaviors, this is behavior 1." in result.stdout


@pytest.mark.parametrize("changes", [{"JAVA_TOOL_OPTIONS": "-DTLA-Library=lib"}, {"TLA_LIBRARY": "lib"}, {}])
def test_a_library_and_a_configuration_inside_the_module(tmp_path, changes):
    relay(tmp_path, FIT)
    (tmp_path / "lib").mkdir()
    (tmp_path / "Relay.tla").rename(tmp_path / "lib/Relay.tla")
    (tmp_path / "Top.tla").write_text(f"---- MODULE Top ----\nEXTENDS Relay\n====\n---- CONFIG Top ----\nINIT Init\n{FIT}\n====\n")
    if not changes:
        (tmp_path / ".vscode").mkdir()
        (tmp_path / ".vscode/settings.json").write_text('{"tlaplus.java.options": "-DTLA-Library=${workspaceFolder}/lib"}')
    result = minimize(tmp_path, "Top", **changes)
    assert result.returncode == 0, result.stderr
    assert actions(tmp_path) == SHORT


def test_reading_the_options_of_the_search_is_named(tmp_path):
    relay(tmp_path, FIT)
    module = tmp_path / "Relay.tla"
    module.write_text(module.read_text().replace("clock >= 0", 'TLCGet("config").depth # 0'))
    assert "the options of a running search" in minimize(tmp_path, "Relay").stderr


@pytest.mark.parametrize("wrapper", ["Work /\\ UNCHANGED <<p, q, r>>", "UNCHANGED p /\\ Up /\\ UNCHANGED <<q, r>>"])
def test_an_action_that_only_wraps_others_is_looked_through(tmp_path, wrapper):
    (tmp_path / "Wrap.tla").write_text(
        "---- MODULE Wrap ----\nEXTENDS Naturals\nVARIABLES x, y, p, q, r\n"
        "Init == x = 0 /\\ y = 0 /\\ p = 0 /\\ q = 0 /\\ r = 0\n"
        "Up == x' = x + 1 /\\ UNCHANGED y\nFlip == y' = 1 - y /\\ UNCHANGED x\nWork == Up \\/ Flip\n"
        f"Protocol == {wrapper}\nSmall == x < 2\n====\n"
    )
    (tmp_path / "Wrap.cfg").write_text("INIT Init\nNEXT Protocol\nINVARIANT Small\n")
    (tmp_path / "MC.out").write_text(tlc(tmp_path, "Wrap"))
    assert minimize(tmp_path, "Wrap").returncode == 0
    assert actions(tmp_path) == ["Up", "Up"]
