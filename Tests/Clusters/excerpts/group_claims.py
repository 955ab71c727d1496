"""Judges claims about the voters of a group, its quorum, and whether it has a leader and accepts writes."""

from functools import partial

from excerpts.case import Case
from excerpts.claims import Claim
from excerpts.group_states import GroupStates
from excerpts.verdict import Maybe, Verdict, every, negated


def voters(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    claimed = set(claim.servers)
    known = claimed & set(case.everyone)

    def state(time: float) -> Maybe:
        real = group.voters(time)
        if real is None:
            return None
        if not known <= real or len(claimed) != len(real):
            return False
        # A server that is listed under two names is one voter too many, unless it was replaced by a member of the same name.
        if len(claim.servers) != len(claimed):
            return None if any(case.servers.has_lost_state(name, time) for name in known) else False
        return True if known == claimed else None

    real = group.voters(case.periods.of(claim)[1]) or set()
    return case.periods.at_some_time(claim, state, f"the voters were {', '.join(sorted(real))}")


def lacks_leader(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    return case.for_each_server(
        claim, lambda name: case.periods.throughout(claim, partial(group.lacks_leader, name), f"{name} knew the leader")
    )


def has_leader(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    def judge(name: str) -> Verdict:
        return case.periods.at_some_time(claim, lambda time: negated(group.lacks_leader(name, time)), f"{name} knew no leader")

    return case.for_each_server(claim, judge)


def keeps_losing_leader(claim: Claim, _case: Case, group: GroupStates) -> Verdict:
    """The truth does not know the future of a recurring fault, so only its past is judged."""
    lost = sum(each.ended is not None for each in group.all_leaderships)
    if len(group.all_leaderships) < (claim.count or 0):
        return Verdict(False, "there were fewer leaderships")
    return Verdict(True if claim.count and lost >= claim.count else None, "")


def keeps_failing(claim: Claim, case: Case, _group: GroupStates) -> Verdict:
    if not case.truth["faults"]:
        return Verdict(False, "the run had no fault")
    processes = [each for name, server in case.truth["servers"].items() if name in claim.servers for each in server["processes"]]
    crashes = sum(each.get("how") in ("killed", "exited") for each in processes)
    return Verdict(True if claim.count and crashes >= claim.count else None, "")


def no_leader(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    return case.periods.throughout(claim, group.has_no_leader, "a leader served")


def no_quorum(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    def state(time: float) -> Maybe:
        return False if group.leader(time) else is_short(claim, case, group, 0, time)

    return case.periods.throughout(claim, state, "a majority was left, a named server was not out, or the count was wrong")


def bare_majority(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    otherwise = "more than a bare majority was left, a named server was not out, or the count was wrong"
    return case.periods.throughout(claim, partial(is_short, claim, case, group, 1), otherwise)


def is_short(claim: Claim, case: Case, group: GroupStates, margin: int, time: float) -> Maybe:
    real = group.voters(time)
    has_count = None if real is None else claim.count in (None, len(real))
    are_out = [group.is_out(name, time) if name in case.everyone else None for name in claim.servers]
    return every([has_count, *are_out, group.has_margin_below(margin, time)])


def refuses_writes(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    return case.periods.throughout(claim, group.refuses_writes, "writes succeeded")


def accepts_writes(claim: Claim, case: Case, group: GroupStates) -> Verdict:
    return case.periods.throughout(claim, group.accepts_writes, "writes failed")
