"""Scores the word for the state of the cluster."""

from recording.faults import FAULTS
from scoring.conditions import Conditions
from scoring.leader_rules import RECENT
from scoring.report import JSON
from scoring.score import Outcome, Score, Topic
from truth import Truth


def true_word(truth: Truth) -> str:
    if not truth["final"]["writesSucceed"]:
        return "OUTAGE"
    lasting = {each["fault"] for each in truth["faults"] if each["end"] is None and "refused" not in each} - {"remove-member"}
    return "DEGRADED" if any(not FAULTS[name].is_routine and not FAULTS[name].is_recovery for name in lasting) else "NO FAULT"


def score_word(report: JSON, truth: Truth, score: Score) -> None:
    """FAULT says less than OUTAGE or DEGRADED, and is right for both. A word that is too mild is an omission."""
    word, really = report.get("state"), true_word(truth)
    if word is None:
        return
    changes = [last for _, last in Conditions(truth).changes()] + [each["end"] or each["begin"] for each in truth["faults"]]
    if word == really or word == "FAULT" and really != "NO FAULT":
        outcome = Outcome.RIGHT
    elif truth["load"]["isTooHigh"] or any(time > truth["end"][0] - RECENT for time in changes):
        outcome = Outcome.UNDECIDED
    else:
        outcome = Outcome.MISSING if word == "NO FAULT" or really == "OUTAGE" else Outcome.WRONG
    score.add(Topic.FINAL_STATE, outcome, f"the state is {word}; really it is {really}")
