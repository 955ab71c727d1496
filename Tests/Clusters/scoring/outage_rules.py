"""Scores the periods without a leader. One lasts from the moment at which a leader stops serving to the next election."""

from collections.abc import Callable
from itertools import pairwise

from scoring.leader_rules import Matches
from scoring.leaderships import Leadership
from scoring.report import ClaimedLeadership, ClaimedOutage, latest_time
from scoring.score import TOLERANCE, Outcome, Score, Topic
from truth import Truth, Window

# If peers logged the loss of the leader, the upper bound may exceed the truth by this many seconds.
PRECISION = 1.0


def score_outages(
    outages: list[ClaimedOutage],
    matches: Matches,
    leaderships: list[Leadership],
    truth: Truth,
    peers_noticed: Callable[[Leadership], bool],
    score: Score,
) -> None:
    real = [each for each in leaderships if not each.is_alone]
    successors = {id(each): successor for each, successor in zip(real, [*real[1:], None], strict=False)}
    reported: list[Leadership] = []
    position = 0
    for outage in outages:
        title = f"the outage between {outage.previous or 'the start'} and {outage.next or 'the end'}"
        if outage.previous is None:
            continue
        position = find(outage.previous, outage.next, matches, position)
        previous = matches[position][1] if position < len(matches) else None
        following = matches[position + 1][1] if outage.next and position + 1 < len(matches) else None
        position = position + 1 if position < len(matches) else 0
        if not previous or (outage.next and not following):
            score.add(Topic.BOUND, Outcome.UNDECIDED, f"no poll saw a leader of {title}")
        elif previous.ended is None:
            is_possible = previous.was_interrupted or previous.term is None or not outage.at_least
            score.add(
                Topic.BOUND, Outcome.UNDECIDED if is_possible else Outcome.WRONG, f"{title}; really {previous} led until the end"
            )
        else:
            reported.append(previous)
            # The report may have missed a leader. Its bounds are still about the period without one.
            successor = successors[id(previous)]
            end = successor.elected if successor else truth["end"]
            score.expect_within(outage.start, [previous.ended], f"{title} began")
            score_length(outage, title, previous.ended, end, successor is not None, score)
            if successor and peers_noticed(previous):
                score_precision(outage, title, previous.ended, end, score)
    for each in real:
        if each.ended and each.ended[1] > truth["formed"] and not any(each is other for other in reported):
            score.add(Topic.BOUND, Outcome.MISSING, f"the outage after {each}")


def find(previous: ClaimedLeadership, following: ClaimedLeadership | None, matches: Matches, start: int) -> int:
    """The position of the leadership before an outage. Without terms, only the order distinguishes two of one server."""
    names = [*(str(claim) for claim, _ in matches), str(None)]
    pairs = list(pairwise(names))
    wanted = (str(previous), str(following))
    return pairs.index(wanted, start) if wanted in pairs[start:] else len(matches)


def score_length(outage: ClaimedOutage, title: str, start: Window, end: Window, has_ended: bool, score: Score) -> None:
    shortest, longest = max(0, end[0] - start[1]), max(0, end[1] - start[0])
    really = f"really {shortest:.2f} to {longest:.2f} s"
    if outage.at_least is not None:
        score.expect(
            Topic.BOUND, outage.at_least <= longest + TOLERANCE, f"{title} lasted at least {outage.at_least:.2f} s; {really}"
        )
    # For an outage that has not ended, a report can measure only up to the last line, which may be long before the logs were cut.
    if outage.at_most is not None and (has_ended or outage.start.earliest is None):
        is_right = outage.at_most >= shortest - TOLERANCE
        outcome = Outcome.RIGHT if is_right else Outcome.WRONG if has_ended else Outcome.UNDECIDED
        score.add(Topic.BOUND, outcome, f"{title} lasted at most {outage.at_most:.2f} s; {really}")


def score_precision(outage: ClaimedOutage, title: str, start: Window, end: Window, score: Score) -> None:
    # The line of the election is more precise than the polls, provided that they agree with it.
    logged = end[1] if outage.end is None else latest_time(outage.end)
    elected = logged if end[0] <= logged <= end[1] else end[1]
    longest = max(0, elected - start[0])
    really = f"really at most {longest:.2f} s, and peers logged the loss of the leader"
    if outage.at_most is None:
        score.add(Topic.PRECISION, Outcome.WRONG, f"{title} has no upper bound; {really}")
    else:
        score.expect(
            Topic.PRECISION, outage.at_most <= longest + PRECISION, f"{title} lasted at most {outage.at_most:.2f} s; {really}"
        )
