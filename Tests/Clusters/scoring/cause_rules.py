"""Scores the incidents of a report, and whether its first screen names the cause of each injected fault."""

import math

from recording.faults import FAULTS
from scoring.conditions import Conditions
from scoring.leader_rules import RECENT
from scoring.quiet_logs import has_quiet_logs
from scoring.report import JSON, Names, reported_names, seconds
from scoring.score import Outcome, Score, Topic
from truth import Fault, Truth

# The causes that name each fault. A timeout cannot distinguish a pause from a partition, so NoAnswer names both.
NAMING = {
    "kill": {"Killed"},
    "kill-majority": {"Killed"},
    "pause": {"Paused", "NoAnswer"},
    "stop": {"ShutDown"},
    "rolling-restart": {"ShutDown"},
    "partition": {"NetworkPartition", "NoAnswer"},
    "wrong-address": {"NotListening"},
    "expired-certificate": {"CertificateExpired"},
    "foreign-certificate": {"CertificateAuthority"},
    "full-disk": {"DiskFull", "DiskAlarm"},
    "quota": {"QuotaExceeded"},
    "empty-data-directory": {"EmptyDataDirectory"},
    "remove-member": {"MemberRemoved"},
    "one-way-link": {"NetworkPartition", "NoAnswer"},
    "broken-link": {"NetworkPartition", "NoAnswer"},
    "wrong-permissions": {"FilePermission"},
    "too-many-open-files": {"TooManyOpenFiles"},
    "damaged-wal": {"DamagedData"},
    "sealed": {"Sealed"},
    "duplicate-id": {"DuplicateIdentity"},
    "flapping-link": {"NetworkPartition", "NoAnswer"},
    "replace-member": {"Killed"},
    "botched-replacement": {"ClusterIDMismatch"},
}

# A recovery is not a cause of errors, so a warning names it.
ANNOUNCING = {"restore-snapshot": {"RestoredFromBackup"}, "forced-recovery": {"ForcedNewCluster", "ForcedMembership"}}

# True statements about a fault that do not name it.
SYMPTOMS = {"ConnectionRefused", "ConnectionClosed", "Unreachable", "NoAnswer", "NoLeader", "NoQuorum", "RequestTimeout"}
SLOWNESS = {"SlowDisk", "SlowRequests", "LateHeartbeats", "SendBufferFull"}
UNREADABLE = {"wrong-permissions", "too-many-open-files", "damaged-wal"}
REPLACING = {"replace-member", "botched-replacement"}
RESTARTING = {
    "wrong-address",
    "expired-certificate",
    "foreign-certificate",
    "empty-data-directory",
    "remove-member",
    "full-disk",
    "wrong-permissions",
    "too-many-open-files",
    "sealed",
    "duplicate-id",
    "restore-snapshot",
    "forced-recovery",
    "botched-replacement",
}
ALSO_TRUE = {
    # The server reaches a voter, and the leader does not reach it.
    "LeftOut": {"broken-link", "one-way-link", "flapping-link", "wrong-address"},
    "SilentFormerLeader": {"pause", "kill", "partition", *REPLACING},
    "ShutDown": RESTARTING,
    "Killed": {"full-disk", "damaged-wal", "botched-replacement"},
    "FatalError": {"full-disk", "empty-data-directory", "remove-member", "duplicate-id", *UNREADABLE},
    "UnreadableData": UNREADABLE,
    "NotListening": {"sealed"},  # Vault opens its peer port only when it is unsealed
    "PeerSealed": {"sealed"},
    "CertificateRejected": {"expired-certificate", "foreign-certificate"},
    "TLSFailure": {"expired-certificate", "foreign-certificate"},
    "NotInConfiguration": {"empty-data-directory", "remove-member"},
    # Consul and Nomad remove a server that stays away.
    "MemberRemoved": {"empty-data-directory", "pause", "partition", "kill", "stop", *UNREADABLE, *REPLACING},
    "NeverBootstrapped": {"empty-data-directory"},
    "Sealed": {"empty-data-directory", "remove-member"},
}

# Seconds after the end of a fault in which servers still log its effects.
AFTERMATH = 15.0


def score_incidents(report: JSON, screen: str | None, truth: Truth, score: Score) -> None:
    if "incidents" not in report:
        return
    names = reported_names(report, truth)
    incidents = [each for each in report["incidents"] if "cause" in each]
    for incident in incidents:
        score_statement(incident, {names(name) for name in incident["servers"]}, truth, score)
    for fault in truth["faults"]:
        if not FAULTS[fault["fault"]].is_routine and "refused" not in fault:
            score_fault(fault, report, names, screen, score)
            # Such a log says that a peer does not answer, and not why.
            if has_quiet_logs(truth) and "linesShowingCause" not in fault and score.marks[-1].outcome == Outcome.MISSING:
                score.add(Topic.CAUSE, Outcome.UNDECIDED, f"{score.marks.pop().text}, which no line shows")
    score_writes(report, truth, score)


def naming_causes(fault: Fault) -> set[str]:
    lacks_reason = fault["fault"] == "damaged-wal" and fault.get("linesShowingCause") == 0
    return NAMING.get(fault["fault"], set()) | ({"UnreadableData"} if lacks_reason else set())


def is_during(incident: JSON, fault: Fault) -> bool:
    times = [seconds(line.get("time")) for finding in incident["findings"] for line in finding["evidence"]]
    known = [time for time in times if time is not None]
    return not known or (min(known) <= (fault["end"] or math.inf) + AFTERMATH and max(known) >= fault["begin"] - 1)


def score_statement(incident: JSON, servers: set[str], truth: Truth, score: Score) -> None:
    cause, says = incident["cause"], incident["says"]
    if cause in SLOWNESS and incident["impact"] == "none":
        return score.add(Topic.INCIDENT, Outcome.UNDECIDED, f"{says}; the truth does not record slowness")
    faults = [
        fault
        for fault in truth["faults"]
        if is_during(incident, fault)
        and (cause in NAMING.get(fault["fault"], ()) or fault["fault"] in ALSO_TRUE.get(cause, ()) or cause in SYMPTOMS)
    ]
    affected = {server for fault in faults for server in fault["servers"] or truth["servers"]}
    # Without a leader, nothing shows which end of a broken link is at fault.
    is_mutual = cause in ("NoLeader", "NoQuorum") or (incident["impact"] == "noLeader" and cause in NAMING["partition"])
    if not faults or not (is_mutual or servers <= affected):
        outcome = Outcome.UNDECIDED if truth["load"]["isTooHigh"] else Outcome.WRONG
        return score.add(Topic.INCIDENT, outcome, f"{says} ({', '.join(sorted(servers))}); no such fault was injected")
    lasts = any(fault["end"] is None or FAULTS[fault["fault"]].is_permanent for fault in faults)
    if incident["isOngoing"] and not lasts:
        is_recent = any((fault["end"] or 0) > truth["end"][0] - RECENT for fault in faults)
        return score.add(Topic.INCIDENT, Outcome.UNDECIDED if is_recent else Outcome.WRONG, f"{says}; really it had ended")
    score.add(Topic.INCIDENT, Outcome.RIGHT)


def has_silent_leader(report: JSON, names: Names, fault: Fault) -> bool:
    """Whether a leader that was paused or cut off is said to have fallen silent, which is all that some programs log."""
    return fault["fault"] in ("pause", "partition") and any(
        names(each["leader"]) in fault["servers"] and each.get("end", {}).get("reason") == "silent"
        for group in report.get("history", [])
        for each in group["leaderships"]
    )


def score_fault(fault: Fault, report: JSON, names: Names, screen: str | None, score: Score) -> None:
    """Adds one mark: whether the first screen names this fault."""
    if fault["fault"] in ANNOUNCING:
        warnings = [each["says"] for each in report.get("warnings", []) if each["name"] in ANNOUNCING[fault["fault"]]]
        is_named = any(screen is None or states(screen, says) for says in warnings)
        what = fault["cause"] + (", which only the details have" if warnings else "")
        return score.add(Topic.CAUSE, Outcome.RIGHT if is_named else Outcome.MISSING, what)
    incidents = [each for each in report.get("incidents", []) if "cause" in each]
    score_cause(fault, incidents, has_silent_leader(report, names, fault), screen, score)


def score_cause(fault: Fault, incidents: list[JSON], is_silent: bool, screen: str | None, score: Score) -> None:
    what = f"{fault['cause']} ({', '.join(fault['servers'])})"
    naming = [each for each in incidents if each["cause"] in naming_causes(fault) and is_during(each, fault)]
    is_silence_shown = is_silent and (screen is None or states(screen, "its heartbeats stopped arriving"))
    if is_silence_shown or any(screen is None or is_shown(each, screen) for each in naming):
        score.add(Topic.CAUSE, Outcome.RIGHT)
    elif fault.get("linesShowingCause") == 0:
        score.add(Topic.CAUSE, Outcome.UNDECIDED, f"{what}, which no line shows")
    else:
        score.add(Topic.CAUSE, Outcome.MISSING, what + (", which only the details have" if naming else ""))


def is_shown(incident: JSON, screen: str) -> bool:
    """A row names a crash or a shutdown in fewer words, several planned stops are one restart, and a removal may be a replacement."""
    briefs = {"Killed": ["crashed or killed"], "ShutDown": ["shut down", "were restarted"], "MemberRemoved": ["removed, and added in its place"]}
    brief = briefs.get(incident["cause"], [])
    return any(states(screen, text) for text in [incident.get("because") or incident["says"], incident["says"], *brief])


def states(screen: str, text: str) -> bool:
    """Whether the screen has the first sentence of a text, apart from names, pronouns, plurals and the columns beside it."""

    def stems(sentence: str) -> str:
        words = [word.strip(".,:") for word in sentence.lower().split()]
        kept = [word for word in words if word.isalpha() and len(word) > 3 and word not in ("probably", "they", "their", "them", "were")]
        return " ".join(word.removesuffix("s") for word in kept)

    wanted = stems(text.split(". ")[0])
    return bool(wanted) and wanted in stems(screen)


def score_writes(report: JSON, truth: Truth, score: Score) -> None:
    is_recent = any(last > truth["end"][0] - RECENT for _, last in Conditions(truth).changes())
    for group in report.get("history", []):
        claim, really = group["final"].get("acceptsWrites"), truth["final"]["writesSucceed"]
        if claim is not None:
            outcome = Outcome.RIGHT if claim == really else Outcome.UNDECIDED if is_recent else Outcome.WRONG
            score.add(Topic.FINAL_STATE, outcome, f"writes are {'possible' if claim else 'impossible'}; really the opposite")
