"""Judges claims about single servers and their links."""

import math
from functools import partial

from excerpts.case import Case
from excerpts.claims import Claim
from excerpts.periods import NOTICE, overlap
from excerpts.troubles import ready_time
from excerpts.verdict import UNDECIDED, Maybe, Verdict, some
from scoring.cause_rules import AFTERMATH
from scoring.quiet_logs import has_quiet_logs, reset
from scoring.score import TOLERANCE, between
from truth import Process, ServerTruth


def end_of_start(process: Process, server: ServerTruth) -> float:
    """When a process had started its members of all Raft groups, which RabbitMQ does one by one."""
    own = [span for span in server["statuses"] if process["start"] <= span["first"][1] <= process.get("exit", math.inf)]
    return max(ready_time(process, server), next((span["first"][1] for span in own if "problem" not in span["status"]), 0))


def started(claim: Claim, case: Case) -> Verdict:
    def judge(name: str) -> Verdict:
        server, cited = case.truth["servers"][name], case.periods.cited(claim)
        starts = [(process["start"] - TOLERANCE, end_of_start(process, server) + NOTICE) for process in server["processes"]]
        starts.append(reset(name, case.truth))
        return Verdict(any(overlap(start, cited) for start in starts), f"no process of {name} was starting from {between(cited)}")

    return case.for_each_server(claim, judge)


def runs(claim: Claim, case: Case) -> Verdict:
    return case.for_each_server(
        claim, lambda name: case.periods.throughout(claim, partial(case.servers.runs, name), f"{name} was down or paused")
    )


def down(claim: Claim, case: Case) -> Verdict:
    def state(name: str, time: float) -> Maybe:
        first, last = reset(name, case.truth)
        if first <= time <= last:
            return None
        # The last line before a downtime may be one of the start, and its whole second begins before the process does.
        if has_quiet_logs(case.truth) and claim.cited and not claim.is_current and time < claim.cited[0] + 1:
            return None if case.servers.is_down(name, time) else False
        return case.servers.is_down(name, time)

    return case.for_each_server(
        claim, lambda name: case.periods.throughout(claim, partial(state, name), f"{name} ran at its address")
    )


def all_stopped(claim: Claim, case: Case) -> Verdict:
    def state(time: float) -> Maybe:
        return not any(case.servers.conditions.is_running(name, time) for name in case.everyone)

    return case.periods.at_some_time(claim, state, "a server was running")


def removed(claim: Claim, case: Case) -> Verdict:
    return case.for_each_server(claim, partial(was_removed, claim, case))


def was_removed(claim: Claim, case: Case, name: str) -> Verdict:
    def state(time: float) -> Maybe:
        return some(group.is_removed(name, time) for group in case.groups_of(claim))

    return case.periods.at_some_time(claim, state, f"{name} was not removed")


def lost_state(claim: Claim, case: Case) -> Verdict:
    return case.for_each_server(
        claim, lambda name: case.periods.at_some_time(claim, partial(case.servers.has_lost_state, name), f"{name} had its data")
    )


def failing(claim: Claim, case: Case) -> Verdict:
    def state(name: str, time: float) -> Maybe:
        return "quota" in case.servers.kinds(name, time) or case.servers.is_troubled(name, time)

    return case.for_each_server(
        claim, lambda name: case.periods.at_some_time(claim, partial(state, name), f"no fault concerned {name}")
    )


def cannot_join(claim: Claim, case: Case) -> Verdict:
    def state(name: str, time: float) -> Maybe:
        is_troubled = case.servers.is_troubled(name, time)
        if case.servers.knows_leaders(name, time):
            return False if is_troubled is False else None
        return True if is_troubled else None

    return case.for_each_server(
        claim, lambda name: case.periods.at_some_time(claim, partial(state, name), f"{name} took part in the cluster")
    )


def unreachable(claim: Claim, case: Case) -> Verdict:
    def judge(name: str) -> Verdict:
        peers = claim.others if claim.others and case.knows(claim.others) else case.everyone
        state = partial(case.servers.is_troubled, name, among=frozenset([name, *peers]))
        return case.periods.at_some_time(claim, state, f"no fault or downtime concerned {name}", AFTERMATH)

    return case.for_each_server(claim, judge)


def cut_off(claim: Claim, case: Case) -> Verdict:
    def judge(name: str) -> Verdict:
        # A peer that the truth cannot identify may be any of the servers.
        peers = claim.others if claim.others and case.knows(claim.others) else case.everyone

        def state(time: float) -> Maybe:
            return some(case.servers.is_link_broken(name, peer, time) for peer in peers if peer != name)

        verdict = case.periods.at_some_time(claim, state, f"the links from {name} to {', '.join(peers)} worked", AFTERMATH)
        return verdict if case.knows(claim.others) or not verdict.holds else UNDECIDED

    return case.for_each_server(claim, judge)
