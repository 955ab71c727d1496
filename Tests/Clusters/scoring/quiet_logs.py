"""What the truth cannot demand of a system whose default log has only warnings and errors."""

import math

from scoring.report import JSON, seconds
from scoring.score import Mark, Outcome, Score, Topic
from systems import SYSTEMS
from truth import Truth, Window

# Elections and changes of membership are routine, and so have no line.
UNLOGGED = {Topic.LEADER, Topic.BOUND, Topic.FINAL_STATE, Topic.ADDITION, Topic.REMOVAL}

# Seconds in which a removed server has started anew.
RESET = 5.0


def has_quiet_logs(truth: Truth) -> bool:
    return truth["system"] in SYSTEMS and SYSTEMS[truth["system"]].kind.logs_only_problems


def last_line(report: JSON, truth: Truth) -> float:
    """When the logs end for a reader, who cannot know for how long the servers were silent afterwards."""
    shown = [claim for claim in report.get("claims", []) if claim["kind"] == "logShows"] if has_quiet_logs(truth) else []
    times = [seconds(line.get("time")) for claim in shown for line in claim["evidence"]]
    return max(filter(None, times), default=truth["end"][0])


def reset(name: str, truth: Truth) -> Window:
    """When a removed server replaced its program within the same process, which the recorder does not see."""
    if truth["system"] in SYSTEMS and SYSTEMS[truth["system"]].kind.restarts_when_removed:
        for action in truth["actions"]:
            if action["action"] == "remove" and name in action["servers"]:
                return (action["time"][0], action["time"][1] + RESET)
    return (math.inf, math.inf)


def excuse_omissions(score: Score, truth: Truth) -> None:
    if has_quiet_logs(truth):
        score.marks = [
            Mark(mark.topic, Outcome.UNDECIDED, f"{mark.text}, which no line shows")
            if mark.outcome == Outcome.MISSING and mark.topic in UNLOGGED
            else mark
            for mark in score.marks
        ]
