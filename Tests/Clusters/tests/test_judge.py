"""True and false claims of each kind. Each log has one line per second, so line N was logged N seconds after noon."""

import example
import pytest
from example import action, at, fault, follows, leads, span, writes

from excerpts.case import Case, Facts
from excerpts.excerpt import Excerpt
from excerpts.judge import ABOUT_GROUPS, ABOUT_SERVERS, judge
from excerpts.logs import Line
from excerpts.trial import claims_of

SECOND = 10**9
NOW = ()


def claim(kind, servers="", lines=NOW, others="", **keys):
    return {
        "group": "default",
        "kind": kind,
        "servers": servers.split(),
        "others": others.split(),
        "isCurrent": not lines,
        "basis": "inferred",
        "says": "text",
        "evidence": [{"file": "n2.log", "line": number, "time": example.stamp(-500)} for number in lines],
    } | keys


def holds(truth, *claims, end=30, stamp="12:00:00", **clocks):
    """The verdict on the last claim."""
    lines = [Line(f"2026-01-01 {stamp} text\n", at(second), at(second)) for second in range(1, end + 1)]
    excerpt = Excerpt(dict.fromkeys(truth["servers"], lines), dict.fromkeys(truth["servers"], at(end)), **clocks)
    facts = Facts(truth)
    report = {"claims": [{"id": number} | each for number, each in enumerate(claims)]}
    return judge(claims_of(report, {}, excerpt, facts)[-1], Case(facts, excerpt)).holds


def failover():
    """n1 leads term 2 and is killed at 10, n2 leads term 3 from 11.5, n1 restarts at 20, and n3 is removed at 25."""
    return example.truth()


def healthy():
    return example.healthy_truth()


def with_fault(name):
    """The follower n3 has a fault from 20 until the end."""
    truth = healthy()
    truth["faults"] = [fault(name, "n3", 20, None)]
    truth["actions"] = [action(name, "n3", 20)]
    truth["servers"]["n3"]["statuses"][-1:] = [span(1.2, 20, follows("n1", 2)), span(21, 29.9, follows(None, 2))]
    return truth


def with_broken_link():
    """The leader n1 and n3 cannot reach each other from 20 until the end."""
    truth = with_fault("broken-link")
    truth["faults"][0]["servers"] = ["n1", "n3"]
    truth["actions"] = [action("break link", "n1", 20) | {"servers": ["n1", "n3"]}]
    return truth


def lost_majority():
    """n1 and n3 are killed at 10, and n2 is stopped at 25."""
    truth = healthy()
    truth["faults"] = [fault("kill-majority", "n1", 10, None) | {"servers": ["n1", "n3"]}, fault("stop", "n2", 25, None)]
    truth["writes"] = [writes(1.5, 9.9), writes(10.3, 29.9, False)]
    for name, status in [("n1", leads("n1", 2)), ("n3", follows("n1", 2))]:
        truth["servers"][name]["statuses"][-1:] = [span(1.2, 9.8, status), span(10.1, 29.9)]
        truth["servers"][name]["processes"][0] |= {"signal": at(10), "exit": at(10.01), "how": "killed"}
    truth["servers"]["n2"]["statuses"][-1:] = [
        span(1.2, 11, follows("n1", 2)),
        span(11.2, 24.9, follows(None, 2)),
        span(25.2, 29.9),
    ]
    truth["servers"]["n2"]["processes"][0] |= {"signal": at(25), "exit": at(25.1), "how": "stopped"}
    return truth


def quota():
    truth = failover()
    truth["faults"][1] = fault("quota", "", 25, None) | {"servers": []}
    truth["writes"][-1:] = [writes(11.9, 25), writes(25.2, 29.9, False)]
    return truth


CASES = [
    (True, healthy(), claim("clocksAgree", "n1 n2")),
    (False, healthy(), claim("clockOffset", "n1", others="n2", nanoseconds=5 * SECOND)),
    (True, failover(), claim("voters", "n1 n2 n3", [5])),
    (False, failover(), claim("voters", "n1 n2", [5])),
    (True, failover(), claim("voters", "n1 n2")),
    (False, failover(), claim("voters", "n1 n2 n3")),
    (None, failover(), claim("voters", "n1 stranger")),
    (True, failover(), claim("elected", "n2", [12], term=3)),
    (True, failover(), claim("elected", "n2", [12])),
    (False, failover(), claim("elected", "n3", [12], term=3)),
    (False, failover(), claim("elected", "n3", [18])),
    (False, healthy(), claim("elected", "n1", [18], term=7)),
    (True, failover(), claim("leadershipEnded", "n1", [10], term=2, reason="killed")),
    (False, failover(), claim("leadershipEnded", "n1", [10], term=2, reason="shutdown")),
    (False, healthy(), claim("leadershipEnded", "n1", [10], term=2, reason="silent")),
    (True, failover(), claim("outage", "n2", [10, 12], "n1", term=3, atLeast=SECOND, atMost=2 * SECOND)),
    (False, failover(), claim("outage", "n2", [10, 12], "n1", term=3, atLeast=3 * SECOND)),
    (False, failover(), claim("outage", "n2", [10, 12], "n1", term=3, atMost=SECOND // 2)),
    (True, lost_majority(), claim("outage", "", [10, 24], "n1", atLeast=14 * SECOND)),
    (False, healthy(), claim("outage", "", [10, 24], "n1", atLeast=14 * SECOND)),
    (True, failover(), claim("leads", "n2", term=3)),
    (False, failover(), claim("leads", "n2", term=2)),
    (False, failover(), claim("leads", "n1")),
    (False, lost_majority(), claim("leads", "n1")),
    (True, failover(), claim("started", "n1", [20])),
    (False, failover(), claim("started", "n2", [20])),
    (True, failover(), claim("runs", "n1")),
    (False, with_fault("pause"), claim("runs", "n3")),
    (True, failover(), claim("down", "n1", [4, 20])),
    (True, failover(), claim("down", "127.0.0.11:2380", [12])),
    (True, failover(), claim("down", "file:n1.log", [12])),
    (False, failover(), claim("down", "n1", [12, 29])),
    (False, failover(), claim("down", "n1")),
    (False, failover(), claim("down", "n3")),
    (False, with_fault("pause"), claim("down", "n3")),
    (False, with_fault("partition"), claim("down", "n3")),
    (True, with_fault("wrong-address"), claim("down", "n3")),
    (None, failover(), claim("down", "stranger")),
    (True, with_fault("pause"), claim("absent", "n3")),
    (False, healthy(), claim("absent", "n3")),
    (True, lost_majority(), claim("allStopped", "n1 n2 n3", [26, 29])),
    (False, failover(), claim("allStopped", "n1 n2 n3", [10, 20])),
    (True, failover(), claim("removed", "n3")),
    (False, failover(), claim("removed", "n1")),
    (True, with_fault("empty-data-directory"), claim("lostState", "n3", [22])),
    (False, failover(), claim("lostState", "n1", [20])),
    (True, with_fault("full-disk"), claim("failing", "n3")),
    (False, with_fault("full-disk"), claim("failing", "n2")),
    (True, with_fault("foreign-certificate"), claim("cannotJoin", "n3")),
    (False, with_fault("foreign-certificate"), claim("cannotJoin", "n2")),
    (True, with_fault("partition"), claim("unreachable", "n3", others="n1")),
    (False, with_fault("partition"), claim("unreachable", "n1", others="n3")),
    (False, failover(), claim("unreachable", "n1", others="n2")),
    (True, with_fault("partition"), claim("cutOff", "n1", others="n2 n3")),
    (False, with_fault("partition"), claim("cutOff", "n1", others="n2")),
    (True, with_fault("partition"), claim("lacksLeader", "n3")),
    (False, with_fault("partition"), claim("lacksLeader", "n2")),
    (True, with_fault("partition"), claim("hasLeader", "n2")),
    (False, with_fault("partition"), claim("hasLeader", "n3")),
    (True, failover(), claim("keepsLosingLeader", count=1)),
    (None, failover(), claim("keepsLosingLeader", count=2)),
    (False, failover(), claim("keepsLosingLeader", count=3)),
    (True, failover(), claim("keepsFailing", "n1", count=1)),
    (None, failover(), claim("keepsFailing", "n1", count=3)),
    (False, healthy(), claim("keepsFailing", "n1", count=3)),
    (True, lost_majority(), claim("noLeader")),
    (True, failover(), claim("noLeader", "", [11])),
    (False, with_fault("partition"), claim("noLeader")),
    (True, lost_majority(), claim("noQuorum", "n1 n3", [11, 20], count=3)),
    (False, lost_majority(), claim("noQuorum", "n1 n2", [11, 20], count=3)),
    (False, lost_majority(), claim("noQuorum", "n1 n3", [11, 20], count=4)),
    (False, with_fault("partition"), claim("noQuorum", "n1 n2", count=3)),
    (True, with_fault("pause"), claim("bareMajority", "n3", count=3)),
    (False, with_fault("pause"), claim("bareMajority", "n2", count=3)),
    (True, quota(), claim("refusesWrites")),
    (False, failover(), claim("refusesWrites")),
    (True, failover(), claim("acceptsWrites")),
    (False, quota(), claim("acceptsWrites")),
    (True, failover(), claim("suffers", "n1", [11], cause="Killed")),
    (False, failover(), claim("suffers", "n1", [11], cause="ShutDown")),
    (False, failover(), claim("suffers", "n1", cause="Killed")),
    (True, lost_majority(), claim("suffers", "n2", cause="ShutDown")),
    (False, lost_majority(), claim("suffers", "n2", cause="Killed")),
    (True, with_fault("expired-certificate"), claim("suffers", "n3", others="n1", cause="CertificateExpired")),
    (False, with_fault("expired-certificate"), claim("suffers", "n1", others="n3", cause="CertificateExpired")),
    (False, with_fault("pause"), claim("suffers", "n3", others="n1", cause="NetworkPartition")),
    (True, with_fault("pause"), claim("suffers", "n1", others="n3", cause="NoAnswer")),
    (False, with_fault("pause"), claim("suffers", "n1", others="n2", cause="NoAnswer")),
    (True, quota(), claim("suffers", cause="QuotaExceeded")),
    (False, healthy(), claim("suffers", "stranger", cause="DiskFull")),
    (None, healthy(), claim("suffers", "n1", cause="SlowDisk")),
    (True, with_broken_link(), claim("unreachable", "n3", others="n1")),
    (False, with_broken_link(), claim("unreachable", "n3", others="n2")),
    (True, with_broken_link(), claim("cutOff", "n3", others="n1")),
    (False, with_broken_link(), claim("cutOff", "n3", others="n2")),
    (True, with_broken_link(), claim("suffers", "n3", others="n1", cause="NoAnswer")),
    (False, with_broken_link(), claim("suffers", "n3", others="n2", cause="NoAnswer")),
    (True, with_broken_link(), claim("suffers", "n3", others="n2", cause="LeftOut")),
    (False, with_fault("pause"), claim("suffers", "n3", others="n2", cause="LeftOut")),
    (True, with_fault("sealed"), claim("suffers", "n3", cause="Sealed")),
    (False, with_fault("wrong-permissions"), claim("suffers", "n3", cause="Sealed")),
    (True, with_fault("wrong-permissions"), claim("suffers", "n3", cause="FilePermission")),
    (False, with_fault("wrong-permissions"), claim("suffers", "n3", cause="DamagedData")),
    (True, with_fault("damaged-wal"), claim("suffers", "n3", cause="DamagedData")),
    (True, with_fault("too-many-open-files"), claim("suffers", "n3", cause="TooManyOpenFiles")),
]

KILLED = claim("suffers", "n1", [11], cause="Killed")
EXPLANATIONS = [
    (True, failover(), KILLED, claim("outage", "n2", [10, 12], "n1", term=3)),
    (True, lost_majority(), KILLED, claim("noLeader", "", [11, 20])),
    (False, lost_majority(), claim("suffers", "n2", [25], cause="ShutDown"), claim("noLeader")),
    (False, failover(), claim("suffers", "n3", [25], cause="MemberRemoved"), claim("leadershipEnded", "n1", [10], term=2)),
    (False, quota(), KILLED, claim("refusesWrites")),
    (True, quota(), claim("suffers", cause="QuotaExceeded"), claim("refusesWrites")),
    (False, failover(), claim("suffers", "n1", [11], cause="DiskFull"), claim("down", "n1", [11])),
]


@pytest.mark.parametrize(("expected", "truth", "value"), CASES, ids=[f"{each[2]['kind']}-{each[0]}" for each in CASES])
def test_claim(expected, truth, value):
    assert holds(truth, value) is expected


@pytest.mark.parametrize(("expected", "truth", "cause", "effect"), EXPLANATIONS)
def test_explanation(expected, truth, cause, effect):
    assert holds(truth, cause, effect, claim("explains", **{"from": [0, 1]})) is expected


def test_each_kind_has_a_true_and_a_false_case():
    for expected in (True, False):
        tested = {value["kind"] for result, _, value in CASES if result is expected}
        assert tested | {"explains", "clocksAgree", "clockOffset"} == {*ABOUT_SERVERS, *ABOUT_GROUPS}


def test_clocks():
    agree, ahead = claim("clocksAgree", "n1 n2"), claim("clockOffset", "n1", others="n2", nanoseconds=3601 * SECOND)
    for clocks in [{"offsets": {"n1": 3600}}, {"offsets": {"n2": -3600}}, {"zones": {"n1": 3600}}]:
        assert (holds(healthy(), agree, **clocks), holds(healthy(), ahead, **clocks)) == (False, True)
    stated = {"zones": {"n1": 3600}, "stamp": "12:00:00Z"}
    assert (holds(healthy(), agree, **stated), holds(healthy(), ahead, **stated)) == (True, False)


def test_a_current_claim_is_about_the_end_of_the_excerpt():
    assert [holds(failover(), claim("leads", "n1"), end=end) for end in (8, 12, 16)] == [True, True, False]


def test_a_claim_without_lines_has_those_of_its_premises():
    derived = claim("down", "n1", isCurrent=False, **{"from": [0]})
    assert [holds(failover(), claim("reported", "n1", [line]), derived) for line in (12, 5)] == [True, False]


def test_only_claims_about_servers_are_judged_in_an_unknown_group():
    truth = healthy() | {"groups": {"default": "^default$"}}
    assert holds(truth, claim("noLeader", group="other")) is None
    assert holds(truth, claim("down", "n1", group="other")) is False


@pytest.mark.parametrize(
    "claims",
    [
        [claim("logShows", "n1", [31])],
        [claim("runs", "n1", **{"from": [0]})],
        [claim("runs", "n1"), claim("runs", "n1", id=0)],
        [claim("runs", "n1", basis="guessed")],
        [claim("runs", "n1", basis="guessed", says="n1 probably runs"), claim("runs", "n1", **{"from": [0]})],
        [claim("flies", "n1")],
    ],
)
def test_a_breach_of_the_rules_of_the_ledger_is_false(claims):
    assert holds(healthy(), *claims) is False
