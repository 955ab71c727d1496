"""Judges one claim of any kind."""

from collections.abc import Callable

from excerpts import cause_claims, clock_claims, explanations, group_claims, leader_claims, server_claims
from excerpts.case import Case
from excerpts.claims import Claim
from excerpts.group_states import GroupStates
from excerpts.verdict import UNDECIDED, Verdict

# The truth has nothing to say about these.
ABOUT_LINES = {"logShows", "reported", "termRose", "tally", "lacksEntries"}

ABOUT_SERVERS: dict[str, Callable[[Claim, Case], Verdict]] = {
    "clocksAgree": clock_claims.clocks_agree,
    "clockOffset": clock_claims.clock_offset,
    "started": server_claims.started,
    "runs": server_claims.runs,
    "down": server_claims.down,
    "absent": server_claims.unreachable,
    "allStopped": server_claims.all_stopped,
    "removed": server_claims.removed,
    "lostState": server_claims.lost_state,
    "failing": server_claims.failing,
    "cannotJoin": server_claims.cannot_join,
    "unreachable": server_claims.unreachable,
    "cutOff": server_claims.cut_off,
    "suffers": cause_claims.suffers,
    "explains": explanations.explains,
}

ABOUT_GROUPS: dict[str, Callable[[Claim, Case, GroupStates], Verdict]] = {
    "elected": leader_claims.elected,
    "leads": leader_claims.leads,
    "leadershipEnded": leader_claims.leadership_ended,
    "outage": leader_claims.outage,
    "voters": group_claims.voters,
    "hasLeader": group_claims.has_leader,
    "keepsLosingLeader": group_claims.keeps_losing_leader,
    "keepsFailing": group_claims.keeps_failing,
    "lacksLeader": group_claims.lacks_leader,
    "noLeader": group_claims.no_leader,
    "noQuorum": group_claims.no_quorum,
    "bareMajority": group_claims.bare_majority,
    "refusesWrites": group_claims.refuses_writes,
    "acceptsWrites": group_claims.accepts_writes,
}


def breach(claim: Claim) -> str | None:
    """Why a claim is false whatever the truth is. An unknown kind counts, so that no new kind goes unjudged."""
    is_known = claim.kind in ABOUT_LINES or claim.kind in ABOUT_SERVERS or claim.kind in ABOUT_GROUPS
    return claim.breach if is_known else f"the judge does not know the kind '{claim.kind}'"


def judge(claim: Claim, case: Case) -> Verdict:
    if why := breach(claim):
        return Verdict(False, why)
    if claim.kind in ABOUT_SERVERS:
        return ABOUT_SERVERS[claim.kind](claim, case)
    if claim.kind in ABOUT_GROUPS and claim.group:
        return ABOUT_GROUPS[claim.kind](claim, case, case.groups[claim.group])
    return UNDECIDED
