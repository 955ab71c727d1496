"""The word for the state is compared with the truth, and a cause counts as shown only if the screen states it."""

import example
import pytest

from scoring.cause_rules import is_shown
from scoring.score import Score
from scoring.state_rules import score_word


@pytest.mark.parametrize(
    ("fault", "writes", "expected"),
    [
        (("partition", "n3", 5, 10), True, "wrong wrong wrong right"),
        (("add-member", "n3", 5, None), True, "wrong wrong wrong right"),
        (("partition", "n3", 5, None), True, "wrong right right missing"),
        (("partition", "n3", 5, None), False, "right missing right missing"),
        (("partition", "n3", 5, 29.5), True, "undecided undecided undecided right"),
    ],
)
def test_word(fault, writes, expected):
    truth, score = example.healthy_truth() | {"faults": [example.fault(*fault)]}, Score()
    truth["final"]["writesSucceed"] = writes
    for word in ("OUTAGE", "DEGRADED", "FAULT", "NO FAULT"):
        score_word({"state": word}, truth, score)
    assert [mark.outcome for mark in score.marks] == expected.split()


def test_a_cause_is_shown_by_its_words():
    incident = {"cause": "DiskFull", "says": "n1 was down, because its disk was full", "because": "The disk of n1 was full."}
    assert is_shown(incident, "  2 h ago  n1 failed, because its disk  n1.log:3\n           was full.")
    assert not is_shown(incident, "n1 was down. Other incidents: DiskFull")
