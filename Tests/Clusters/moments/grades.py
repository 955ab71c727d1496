"""How a reported state compares with the true one, and which shares of the grades pass."""

from collections import Counter
from enum import StrEnum

from moments.true_states import State


class Grade(StrEnum):
    RIGHT = "right"
    VAGUE = "vague"  # no state, or a fault that says less than the truth
    FALSE_ALARM = "false alarm"  # a fault that is not there, or an outage while writes succeed
    FALSE_ALL_CLEAR = "false all-clear"


# In percent of the moments.
AT_LEAST = {Grade.RIGHT: 90}
AT_MOST = {Grade.FALSE_ALARM: 0.5, Grade.FALSE_ALL_CLEAR: 3}


def grade(really: State, reported: State | None) -> Grade:
    if reported == really:
        return Grade.RIGHT
    if reported == State.NO_FAULT:
        return Grade.FALSE_ALL_CLEAR
    if reported == State.OUTAGE or (reported and really == State.NO_FAULT):
        return Grade.FALSE_ALARM
    return Grade.VAGUE


def missed_aims(grades: Counter[Grade], *, allows_false: bool = True) -> list[str]:
    total = grades.total()
    at_most = AT_MOST if allows_false else dict.fromkeys(AT_MOST, 0.0)
    too_few = [f"at least {aim}% {each}" for each, aim in AT_LEAST.items() if 100 * grades[each] < aim * total]
    return too_few + [f"at most {aim:g}% {each}" for each, aim in at_most.items() if 100 * grades[each] > aim * total]
