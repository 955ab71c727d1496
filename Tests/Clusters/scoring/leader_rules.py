"""Scores the leaders, their terms, why they ended, and who leads when the logs end."""

import math

from scoring.conditions import Conditions
from scoring.leaderships import Leadership
from scoring.report import ClaimedGroup, ClaimedLeadership, latest_time
from scoring.score import TOLERANCE, Outcome, Score, Topic, between
from timeline import clock
from truth import Truth

# The reasons that are true of a leader to which the recorder did this. "silent" says only that its followers heard nothing.
TRUE_REASONS = {
    "killed": {"killed", "silent"},
    "stopped": {"shutdown", "transfer", "steppedDown", "silent"},
    "exited": {"fatalError", "killed", "shutdown", "steppedDown", "silent"},
    "removed": {"removed", "shutdown", "transfer", "steppedDown"},
    "paused": {"stalled", "silent"},
    "partitioned": {"quorumLost", "steppedDown", "silent"},
    "left without a majority": {"quorumLost", "steppedDown", "silent"},
}

# The logs may not show yet what happened in their last seconds.
RECENT = 2.0

Matches = list[tuple[ClaimedLeadership, Leadership | None]]


class LeaderRules:
    def __init__(self, truth: Truth, group: str, leaderships: list[Leadership], score: Score) -> None:
        self._truth = truth
        self._group = group
        self._real = [each for each in leaderships if not each.is_alone]
        self._alone = [each for each in leaderships if each.is_alone]
        self._conditions = Conditions(truth)
        self._score = score

    def score(self, claimed: ClaimedGroup) -> Matches:
        """Returns each leadership of the report with the true one that it describes."""
        matches: Matches = []
        for claim in claimed.leaderships:
            real = self._find(claim, self._real)
            matches.append((claim, None if any(real is other for _, other in matches) else real))
        unreported = [real for real in self._real if not any(real is other for _, other in matches)]
        for position, (claim, real) in enumerate(matches):
            if real:
                self._score_match(claim, real)
            else:
                self._score_unmatched(claim, unreported)
            following = matches[position + 1][0].start if position + 1 < len(matches) else None
            self._score_end(claim, real, following)
        for real in unreported:
            self._score.add(Topic.LEADER, Outcome.MISSING, f"{real} was elected within {between(real.elected)}")
        self._score_final(claimed)
        return matches

    def score_separate_cluster(self, claimed: ClaimedGroup) -> None:
        """A second group of the same name is right only for a server that had not joined the others."""
        for claim in claimed.leaderships:
            if self._find(claim, self._alone):
                self._score.add(Topic.LEADER, Outcome.RIGHT)
            elif (
                (real := self._find(claim, self._real))
                and real.last_seen > self._truth["formed"]
                and self._began_with(claim, real)
            ):
                self._score.add(Topic.LEADER, Outcome.WRONG, f"{claim} led the cluster, not the separate '{claimed.name}'")
            else:
                self._score.add(Topic.LEADER, Outcome.UNDECIDED, f"no poll saw {claim} lead '{claimed.name}'")

    @staticmethod
    def _began_with(claim: ClaimedLeadership, real: Leadership) -> bool:
        """Whether the report's first line for a leadership was logged during the true one."""
        if claim.start is None:
            return True
        return real.elected[0] - TOLERANCE <= latest_time(claim.start) and claim.start <= real.left_office + TOLERANCE

    def _find(self, claim: ClaimedLeadership, candidates: list[Leadership]) -> Leadership | None:
        own = [real for real in candidates if real.server == claim.server]
        same_term = [real for real in own if claim.term is not None and real.term == claim.term]
        possible = same_term or [real for real in own if claim.term is None or real.term is None]
        timely = [real for real in possible if self._began_with(claim, real)]
        return timely[-1] if timely else same_term[0] if same_term else None

    def _score_match(self, claim: ClaimedLeadership, real: Leadership) -> None:
        text = f"{claim} began at {clock(claim.start or 0)}; really within {between(real.elected)}"
        self._score.expect(Topic.LEADER, self._began_with(claim, real), text)
        if claim.term is not None:
            self._score.add(
                Topic.TERM, Outcome.UNDECIDED if real.term is None else Outcome.RIGHT, f"the status has no term for {real}"
            )

    def _score_unmatched(self, claim: ClaimedLeadership, unreported: list[Leadership]) -> None:
        for real in unreported:
            if real.server == claim.server and claim.start is not None and self._began_with(claim, real):
                unreported.remove(real)
                return self._score.add(Topic.TERM, Outcome.WRONG, f"{claim}; really in term {real.term}")
        objection = self._objection(claim)
        for real in unreported:
            # The report names another server in place of the one that was elected at that time.
            if not objection and claim.start is not None and real.elected[0] <= claim.start <= real.elected[1]:
                objection = f"{real} was elected at that time"
        if objection:
            self._score.add(Topic.LEADER, Outcome.WRONG, f"{claim} did not lead: {objection}")
        else:
            self._score.add(Topic.LEADER, Outcome.UNDECIDED, f"no poll saw {claim} lead, but it may have led between two polls")

    def _objection(self, claim: ClaimedLeadership) -> str | None:
        """Why a leadership that no poll saw cannot have fallen between two polls."""
        if claim.server not in self._truth["servers"]:
            return "there is no such server"
        if self._find(claim, self._alone):
            return "it led a cluster of its own, which it left to join this one"
        for real in self._real:
            if claim.term is not None and real.term == claim.term:
                return "the report lists it twice" if real.server == claim.server else f"{real.server} led that term"
        if claim.start is None:
            return None
        time, lag = latest_time(claim.start), self._truth["polling"]["lag"]
        if not self._conditions.is_running(claim.server, time) and not self._conditions.is_running(claim.server, claim.start):
            return f"it was down at {clock(time)}"
        for real in self._real:
            serving = min(real.last_seen, real.ended[0] if real.ended else math.inf)
            # Without terms, a server that is elected again between two polls seems to have led all the time.
            if real.elected[1] < claim.start and time < serving - lag and (real.server != claim.server or real.term is not None):
                return f"{real} was leading at {clock(time)}"
        return self._objection_of_own_status(claim, time + lag)

    def _objection_of_own_status(self, claim: ClaimedLeadership, time: float) -> str | None:
        """A leader seldom leaves office within one poll, and then only for a higher term or because something was done to it."""
        polling = self._truth["polling"]
        if any(first - polling["interval"] - 1 <= time <= last + 1 for first, last in self._conditions.changes()):
            return None
        for span in self._truth["servers"][claim.server]["statuses"]:
            if span["last"][0] >= time:
                status = span["status"]["groups"].get(self._group)
                if not status or status["role"] == "leader" or self._conditions.is_impaired(claim.server, time):
                    return None
                if claim.term is not None and status.get("term", 0) > claim.term:
                    return None
                # A Vault leader becomes active only by committing an entry, which impaired followers may prevent.
                is_hindered = any(self._conditions.is_impaired(name, time) for name in self._truth["servers"])
                if "term" not in status and (is_hindered or span["first"][0] > time - polling["lag"]):
                    return None
                return f"its role just afterward was '{status['role']}'"
        return None

    def _score_end(self, claim: ClaimedLeadership, real: Leadership | None, following: float | None) -> None:
        if claim.end is None:
            return
        reason = claim.end.how
        if real and real.ended is None:
            # The report may know of a later term between two polls, or after the last one.
            if real.term is None or real.was_interrupted or (claim.end.moment.latest or following or 0) > real.last_seen:
                return self._score.add(Topic.REASON, Outcome.UNDECIDED, f"no poll saw the end of {claim} ({reason})")
            return self._score.add(Topic.REASON, Outcome.WRONG, f"{claim} ended ({reason}); really it led until the logs end")
        if real and real.ended and not self._may_hide_election(real, following):
            self._score.expect_within(claim.end.moment, [real.ended], f"{claim} ended")
            if real.cause and reason != "unknown":
                text = f"{claim} ended with the reason '{reason}'; really it was {real.cause}"
                return self._score.expect(Topic.REASON, reason in TRUE_REASONS[real.cause], text)
        if reason in ("killed", "fatalError", "shutdown") and claim.start is not None:
            process = self._conditions.process(claim.server, claim.start)
            replaced = following or self._truth["end"][1]
            kept_running = process and process.get("signal", process.get("exit", math.inf)) > replaced + RECENT
            # A server whose disk is full may shut down its Raft groups and keep running.
            if kept_running and not self._conditions.is_impaired(claim.server, replaced):
                text = f"{claim} ended with the reason '{reason}'; really it kept running"
                return self._score.add(Topic.REASON, Outcome.WRONG, text)
        if reason != "unknown":
            self._score.add(Topic.REASON, Outcome.UNDECIDED, f"the truth has no reason for the end of {claim} ({reason})")

    @staticmethod
    def _may_hide_election(real: Leadership, following: float | None) -> bool:
        return real.term is None and following is not None and real.ended is not None and following < real.ended[0] - TOLERANCE

    def _score_final(self, claimed: ClaimedGroup) -> None:
        if not self._real:
            return
        last, end = self._real[-1], self._truth["end"][0]
        really = f"really {last} leads" if last.ended is None else f"really there is none since {between(last.ended)}"
        if claimed.final is None and claimed.has_leader is None:
            return self._score.add(Topic.FINAL_STATE, Outcome.MISSING, f"the leader when the logs end is not stated; {really}")
        claim = claimed.final if claimed.has_leader is not False else None
        stated = "there is no leader" if claimed.has_leader is False else f"{claim or 'some server'} leads"
        is_last = claim is None or (claim.server == last.server and (None in (claim.term, last.term) or claim.term == last.term))
        if last.ended if claimed.has_leader is False else last.ended is None and is_last:
            return self._score.add(Topic.FINAL_STATE, Outcome.RIGHT)
        changed = last.ended[1] if last.ended else last.elected[1]
        # A leader without a majority may still call itself the leader, and one with impaired followers may be unable to serve.
        is_in_office = last.ended is not None and is_last and last.last_seen > end - RECENT
        is_unsupported = (
            claimed.has_leader is False and not self._truth["final"]["writesSucceed"] and not self._has_majority(last)
        )
        is_doubtful = changed > end - RECENT or is_in_office or is_unsupported
        if last.ended and claim and claimed.leaderships and str(claim) == str(claimed.leaderships[-1]):
            # The same holds for a later leader that no poll could see.
            latest = claimed.leaderships[-1]
            is_unseen = not self._find(latest, self._real) and not self._objection(latest) and (latest.start or 0) > last.ended[0]
            is_doubtful |= is_unseen and self._truth["final"]["servers"][claim.server]["process"] == "running"
        if last.ended and claimed.has_leader is not False:
            is_doubtful |= any(self._leads_unseen(name) for name in ([claim.server] if claim else self._truth["servers"]))
        outcome = Outcome.UNDECIDED if is_doubtful else Outcome.WRONG
        self._score.add(Topic.FINAL_STATE, outcome, f"when the logs end, {stated}; {really}")

    def _leads_unseen(self, name: str) -> bool:
        """Whether most servers follow this one when the logs end, although its own status shows nothing."""
        end = self._truth["end"][0]
        if not self._conditions.is_running(name, end) or self._conditions.is_paused(name, end):
            return False
        status = self._conditions.status(name, end)
        is_silent = not status or self._group not in status["groups"]
        return is_silent and 2 * (len(self._conditions.supporters(name, self._group, end)) + 1) > len(
            self._truth["final"]["voters"]
        )

    def _has_majority(self, leadership: Leadership) -> bool:
        voters = leadership.voters[-1][1] if leadership.voters else set(self._truth["founders"])
        return 2 * len(self._conditions.supporters(leadership.server, self._group, self._truth["end"][0]) & voters) > len(voters)
