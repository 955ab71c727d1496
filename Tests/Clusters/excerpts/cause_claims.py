"""Judges claims that a server suffers from a cause."""

from functools import partial

from excerpts.case import Case
from excerpts.claims import Claim
from excerpts.clock_claims import AGREEMENT
from excerpts.periods import NOTICE
from excerpts.server_claims import was_removed
from excerpts.troubles import Trouble
from excerpts.verdict import UNDECIDED, Maybe, Verdict, best, some
from scoring.cause_rules import AFTERMATH, ALSO_TRUE, NAMING, SLOWNESS, SYMPTOMS, UNREADABLE
from scoring.score import between

# For each cause that ends a process: how the truth calls that end, and how a log shows it.
ENDINGS = {"Killed": ("killed", "killed"), "ShutDown": ("stopped", "shutdown"), "FatalError": ("exited", "fatalError")}

# Symptoms that a fault of any server can produce.
GROUP_SYMPTOMS = {"NoLeader", "NoQuorum", "RequestTimeout", "LeaseLost", "DatastoreUnavailable"}

# Causes that hold for both ends of a link.
MUTUAL = {"NetworkPartition", "TLSFailure"}

# States that the truth does not record, and that a server may pass through during its start or any fault.
UNRECORDED = {
    "GroupMissing",
    "JoinFailed",
    "LeaderSetupFailed",
    "MembershipChangeRefused",
    "NeverBootstrapped",
    "NoRoute",
    "NoStoredState",
    "NotCurrent",
    "NotInConfiguration",
    "PeerSealed",
    "RejectedByPeers",
    "ReplicaDiverged",
    "Sealed",
    "SnapshotTransfer",
    "StaleMember",
    "UnknownMember",
}

# Further causes that a fault may or may not produce.
SIDE_EFFECTS = {
    "empty-data-directory": {"ClusterIDMismatch", "DamagedData", "DuplicateIdentity", "MembershipMismatch", "SplitCluster"},
    "full-disk": {"DamagedData", "Killed", "ShutDown"},
    "partition": {"GossipBlocked"},
    "one-way-link": {"GossipBlocked"},
    "broken-link": {"GossipBlocked"},
    "wrong-address": {"AddressChanged", "GossipBlocked"},
}

NOT_PROBLEMS = {"Harmless", "Connected", "Led"}


def suffers(claim: Claim, case: Case) -> Verdict:
    if claim.cause in SLOWNESS | NOT_PROBLEMS:
        return UNDECIDED
    if claim.cause == "ClockOffset":
        errors = [case.excerpt.clock_error(name) for name in case.everyone]
        return Verdict(max(errors) - min(errors) > AGREEMENT, "the clocks agree")
    if is_symptom(claim):
        return judge_symptom(claim, case)
    judge = partial(judge_cause, claim, case)
    if claim.servers and case.knows(claim.servers):
        return case.for_each_server(claim, judge)
    # The claim is false if it holds for no server at all.
    anyone = best(map(judge, case.everyone))
    return anyone if not claim.servers or anyone.holds is False else case.for_each_server(claim, judge)


def is_symptom(claim: Claim) -> bool:
    return claim.cause in SYMPTOMS | GROUP_SYMPTOMS


def ends(claim: Claim, case: Case) -> list[str]:
    """The servers whose faults can produce a symptom."""
    names = [*claim.servers, *(claim.others or claim.authors)]
    # If the claim names no peer, the names are only those of its reporters.
    is_link = bool(claim.servers) and claim.cause not in GROUP_SYMPTOMS and len(set(names)) > 1 and case.knows(names)
    return names if is_link else case.everyone


def judge_symptom(claim: Claim, case: Case) -> Verdict:
    names = ends(claim, case)

    def state(time: float) -> Maybe:
        values = [case.servers.is_troubled(name, time, among=frozenset(names)) for name in names]
        if any("quota" in case.servers.kinds(name, time) for name in names):
            values.append(None)
        if claim.cause in GROUP_SYMPTOMS:
            values += [group.has_no_leader(time) for group in case.groups_of(claim)]
        return some(values)

    verdict = case.periods.at_some_time(claim, state, f"no fault or downtime concerned {', '.join(names)}", AFTERMATH)
    return UNDECIDED if verdict.holds is False and case.truth["load"]["isTooHigh"] else verdict


def judge_cause(claim: Claim, case: Case, name: str) -> Verdict:
    if claim.cause == "MemberRemoved":
        return was_removed(claim, case, name)
    troubles = candidates(claim, case, name)
    holds = some(produces(each, claim.cause or "") for each in troubles)
    # A server that cannot open its storage exits, so it never waits to be unsealed.
    is_excluded = claim.cause == "Sealed" and any(each.kind in UNREADABLE for each in troubles)
    if holds is False and claim.cause in UNRECORDED and not is_excluded and judge_symptom(claim, case).holds is not False:
        return UNDECIDED
    if holds is False and claim.cause == "Paused" and case.truth["load"]["isTooHigh"]:
        return UNDECIDED
    if holds is False and claim.cause == "NotListening":
        # A process runs without listening while it starts or stops.
        def is_between_states(time: float) -> bool:
            return case.servers.is_down(name, time) is None

        if not claim.is_current and case.periods.at_some_time(claim, is_between_states, "", delay=0).holds:
            return UNDECIDED
    really = " and ".join(sorted({str(each) for each in troubles})) or "no fault"
    return Verdict(holds, f"{really} concerned {name} from {between(case.periods.of(claim, delay(claim)))}")


def delay(claim: Claim) -> float:
    return NOTICE if claim.cause in ENDINGS else AFTERMATH


def candidates(claim: Claim, case: Case, name: str) -> list[Trouble]:
    """The troubles that can be the cause of a claim about this server."""
    names = [name, *(claim.others or claim.authors)] if claim.cause in MUTUAL else [name]
    if claim.cause == "DuplicateIdentity" and name in claim.authors:
        names = case.everyone  # the claim says only that this server logged the conflict
    return case.servers.troubles(names, case.periods.of(claim, delay(claim)))


def produces(trouble: Trouble, cause: str) -> Maybe:
    if cause in SIDE_EFFECTS.get(trouble.kind, ()):
        return None
    if cause in ENDINGS and trouble.is_downtime:
        how, shown = ENDINGS[cause]
        return True if trouble.kind == how else None if shown in trouble.endings else False
    if cause in ("Killed", "ShutDown"):
        # A removed server may stop its Raft groups and keep running.
        return None if (cause, trouble.kind) == ("ShutDown", "remove-member") else False
    return cause in NAMING.get(trouble.kind, ()) or trouble.kind in ALSO_TRUE.get(cause, ())


def sources(claim: Claim, case: Case) -> list[Trouble]:
    """The troubles that a claim can describe."""
    if is_symptom(claim) or claim.cause in UNRECORDED | {"MemberRemoved"}:
        names = ends(claim, case) if is_symptom(claim) or not claim.servers else claim.servers
        return case.servers.troubles(names, case.periods.of(claim, AFTERMATH))
    return [
        each
        for name in claim.servers or case.everyone
        for each in candidates(claim, case, name)
        if produces(each, claim.cause or "") is not False
    ]
