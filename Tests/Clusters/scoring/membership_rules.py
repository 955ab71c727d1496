"""Scores the changes of a group's membership against the configurations that its leaders reported."""

import math
from dataclasses import dataclass

from scoring.leaderships import Leadership
from scoring.report import ClaimedChange
from scoring.score import Outcome, Score, Topic
from timeline import clock
from truth import Member, Truth


@dataclass(frozen=True)
class Change:
    server: str
    change: str  # "added", "promoted", "demoted" or "removed"
    seen: float


class Membership:
    def __init__(self, truth: Truth, group: str, leaderships: list[Leadership]) -> None:
        self.changes: list[Change] = []
        self._truth = truth
        self._members: dict[str, Member] = {}
        real = [each for each in leaderships if not each.is_alone]
        for leadership, successor in zip(real, [*real[1:], None], strict=False):
            # A leader that has been replaced may still report an old configuration.
            replaced = min(
                successor.elected[1] if successor else math.inf, leadership.last_seen + truth["polling"]["timeout"] * 3
            )
            for span in truth["servers"][leadership.server]["statuses"]:
                status = span["status"]["groups"].get(group)
                if status and "members" in status and leadership.elected[1] <= span["first"][1] < replaced:
                    self._observe(status["members"], span["first"][1])

    @property
    def final(self) -> set[str]:
        return set(self._members)

    def _observe(self, members: dict[str, Member], time: float) -> None:
        for name in sorted({*self._members, *members}) if self._members else []:
            old, new = self._members.get(name), members.get(name)
            is_same = old is not None and new is not None and old["identity"] == new["identity"]
            if old and not is_same:
                self.changes.append(Change(name, "removed", time))
            if new and not is_same:
                self.changes.append(Change(name, "added", time))
            if old and new and is_same and old["isVoter"] != new["isVoter"]:
                self.changes.append(Change(name, "promoted" if new["isVoter"] else "demoted", time))
        self._members = members

    def score(self, claims: list[ClaimedChange], score: Score) -> None:
        unreported = list(self.changes)
        earlier: list[tuple[str, str]] = []
        for claim in claims:
            change = "added" if claim.change == "addedAsLearner" else claim.change
            topic = Topic.REMOVAL if change in ("removed", "demoted") else Topic.ADDITION
            text = f"{claim.server} was {change}" + ("" if claim.time is None else f" at {clock(claim.time)}")
            is_early = claim.time is not None and claim.time < self._truth["formed"]
            candidates = [real for real in unreported if (real.server, real.change) == (claim.server, change)]
            if real := next((real for real in candidates if not is_early or real.seen < self._truth["formed"]), None):
                unreported.remove(real)
                score.add(topic, Outcome.RIGHT)
            elif self._is_possible(claim, change, is_repeated=(claim.server, change) in earlier):
                score.add(topic, Outcome.UNDECIDED, f"no poll saw that {text}")
            else:
                score.add(topic, Outcome.WRONG, f"{text}; no leader's configuration shows that")
            earlier.append((claim.server, change))
        for real in unreported:
            if real.seen > self._truth["formed"]:
                topic = Topic.REMOVAL if real.change in ("removed", "demoted") else Topic.ADDITION
                score.add(topic, Outcome.MISSING, f"{real.server} was {real.change} by {clock(real.seen)}")

    def _is_possible(self, claim: ClaimedChange, change: str, *, is_repeated: bool) -> bool:
        """Whether the change can have happened, or been reverted, between two polls or before the first."""
        faults = {fault["fault"] for fault in self._truth["faults"] if claim.server in fault["servers"]}
        if "empty-data-directory" in faults and (claim.time is None or claim.time > self._truth["formed"]):
            return True
        if is_repeated or claim.server not in self._truth["servers"]:
            return False
        if change in ("removed", "demoted"):
            return "remove-member" in faults
        was_added = any(real.server == claim.server and real.change == "added" for real in self.changes)
        is_founding = claim.time is None or claim.time < self._truth["formed"]
        return was_added or is_founding or bool(faults & {"add-member", "remove-member"})
