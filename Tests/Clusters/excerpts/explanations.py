"""Judges claims that a cause explains an effect, by tracing both to the faults that can have produced them."""

from functools import partial

from excerpts.case import Case
from excerpts.cause_claims import sources, suffers
from excerpts.claims import Claim
from excerpts.leader_claims import meant_leaderships, meant_outages
from excerpts.periods import NOTICE, State, onset
from excerpts.troubles import Trouble
from excerpts.verdict import UNDECIDED, Verdict
from scoring.cause_rules import AFTERMATH
from scoring.leaderships import Leadership
from timeline import clock

# Effects that only a fault of the named servers produces.
OWN_EFFECTS = {"started", "down", "absent", "removed", "lostState", "failing", "unreachable", "noQuorum", "bareMajority"}


def explains(claim: Claim, case: Case) -> Verdict:
    if len(claim.premises) < 2 or claim.premises[0].kind != "suffers":
        return Verdict(False, "its premises are not a cause and an effect")
    cause, effect = claim.premises[:2]
    verdict = suffers(cause, case)
    if verdict.holds is False:
        return Verdict(False, f"the cause is false: {verdict.why}")
    blamed = {each.origin for each in sources(cause, case)}
    if not blamed:
        return UNDECIDED
    began, earliest = onset_of(effect, case), min(time for _, time in blamed)
    if began is not None and began < earliest - NOTICE:
        return Verdict(False, f"the effect began by {clock(began)}, and the cause at {clock(earliest)}")
    possible = possible_sources(effect, case)
    if not possible:
        return UNDECIDED
    if not any(each.origin in blamed for each in possible):
        return Verdict(False, "the effect came from " + " or ".join(sorted({str(each) for each in possible})))
    # If several faults overlap, the truth does not show whether an earlier one contributed.
    return verdict if max(possible, key=lambda each: each.origin[1]).origin in blamed else UNDECIDED


def possible_sources(effect: Claim, case: Case) -> list[Trouble]:
    if effect.kind == "suffers":
        return sources(effect, case)
    if effect.kind in ("leadershipEnded", "outage"):
        return [each for leadership in ended_leaderships(effect, case) for each in sources_of_end(leadership, case)]
    names = effect.servers if effect.kind in OWN_EFFECTS and effect.servers else case.everyone
    if effect.kind == "cutOff" and effect.others:
        names = effect.servers + effect.others
    if not case.knows(names):
        return []
    period = case.periods.of(effect, AFTERMATH if effect.kind in ("unreachable", "cutOff") else NOTICE)
    # A removal lasts longer than the fault that led to it.
    began = case.periods.cited(effect)[0] if effect.kind == "removed" else onset_of(effect, case)
    # A group may lack a leader for a while after the fault that deposed the last one.
    troubles = case.servers.troubles(names, period if began is None else (min(period[0], began), period[1]))
    return [each for each in troubles if each.kind != "quota" or effect.kind in ("refusesWrites", "failing")]


def ended_leaderships(effect: Claim, case: Case) -> list[Leadership]:
    if effect.group is None:
        return []
    group = case.groups[effect.group]
    if effect.kind == "outage":
        return [each for reading in meant_outages(effect, case, group) for each in reading[:-1] if each]
    return meant_leaderships(effect, case, group.leaderships)


def sources_of_end(leadership: Leadership, case: Case) -> list[Trouble]:
    if leadership.ended is None:
        return []
    is_own_fault = leadership.cause not in (None, "left without a majority")
    first, last = leadership.ended
    return case.servers.troubles([leadership.server] if is_own_fault else case.everyone, (first - NOTICE, last))


def onset_of(effect: Claim, case: Case) -> float | None:
    state = state_of(effect, case)
    return onset(state, case.periods.of(effect), case.truth["formed"]) if state else None


def state_of(effect: Claim, case: Case) -> State | None:
    states: dict[str, State] = {}
    group = case.groups[effect.group] if effect.group else None
    if group:
        states["noLeader"] = group.has_no_leader
        states["refusesWrites"] = group.refuses_writes
        states["noQuorum"] = partial(group.has_margin_below, 0)
    if len(effect.servers) == 1 and case.knows(effect.servers):
        name = effect.servers[0]
        states["down"] = lambda time: not case.servers.conditions.is_running(name, time)
        if group:
            states["lacksLeader"] = partial(group.lacks_leader, name)
    return states.get(effect.kind)
