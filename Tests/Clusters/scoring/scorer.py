"""Scores one report against one truth."""

import re
from functools import partial

from recording.faults import FAULTS
from scoring.advice_rules import judge_advice
from scoring.cause_rules import score_incidents
from scoring.leader_rules import LeaderRules
from scoring.leaderships import Leadership, find_leaderships
from scoring.lifetimes import joined_lifetimes
from scoring.membership_rules import Membership
from scoring.outage_rules import score_outages
from scoring.peer_evidence import peers_noticed
from scoring.quiet_logs import excuse_omissions, last_line
from scoring.report import JSON, ClaimedGroup, read_groups, reported_names
from scoring.score import Outcome, Score, Topic
from scoring.server_rules import score_missing_restarts, score_processes, score_state
from scoring.state_rules import score_word
from truth import Truth


def score_report(report: JSON, truth: Truth, lost_connections: dict[str, list[float]], screen: str | None = None) -> Score:
    score = Score()
    leaderships = {group: find_leaderships(truth, group) for group in truth["groups"]}
    score_verdict(report, truth, score)
    score_quiet(report, truth, [each for group in leaderships.values() for each in group], score)

    has_recovery = any(FAULTS[fault["fault"]].is_recovery for fault in truth["faults"])
    claimed = read_groups(joined_lifetimes(report) if has_recovery else report, truth)
    shown: dict[str, set[int]] = {}
    for group, pattern in truth["groups"].items():
        score.group = group if len(truth["groups"]) > 1 else ""
        named = sorted((each for each in claimed if re.search(pattern, each.name)), key=lambda each: -len(each.servers))
        main = named[0] if named else ClaimedGroup(group)
        rules = LeaderRules(truth, group, leaderships[group], score)
        matches = rules.score(main)
        for other in named[1:]:
            rules.score_separate_cluster(other)
        score_outages(main.outages, matches, leaderships[group], truth, partial(peers_noticed, lost=lost_connections), score)
        membership = Membership(truth, group, leaderships[group])
        membership.score(main.changes, score)
        for server in main.servers:
            if server.name not in truth["servers"]:
                score.add(Topic.FINAL_STATE, Outcome.UNDECIDED, f"the truth knows no server '{server.name}'")
                continue
            shown.setdefault(server.name, set()).update(score_processes(server, truth, score))
            # A server that was wiped may appear once for each identity, and only the last describes it when the logs end.
            if sum(other.name == server.name for other in main.servers) == 1:
                score_state(server, membership.final, truth, score, last_line(report, truth))
    score.group = ""
    score_missing_restarts(shown, truth, score)
    score_incidents(report, screen, truth, score)
    score_word(report, truth, score)
    for why in judge_advice(report, truth, reported_names(report, truth), truth["end"][1]):
        score.expect(Topic.ADVICE, why is None, why or "")
    for other in claimed:
        if not any(re.search(pattern, other.name) for pattern in truth["groups"].values()):
            outcome = Outcome.WRONG if other.leaderships else Outcome.UNDECIDED
            score.add(Topic.LEADER, outcome, f"the cluster has no group '{other.name}'")
    excuse_omissions(score, truth)
    return score


def score_verdict(report: JSON, truth: Truth, score: Score) -> None:
    if report["verdict"] != "violates":
        score.add(Topic.VERDICT, Outcome.RIGHT)
    elif any(fault["fault"] == "empty-data-directory" for fault in truth["faults"]):
        score.add(Topic.VERDICT, Outcome.UNDECIDED, "a violation; a server did lose its state, which Raft does not allow")
    else:
        score.add(Topic.VERDICT, Outcome.WRONG, "a violation, although no server lost its state")


def score_quiet(report: JSON, truth: Truth, leaderships: list[Leadership], score: Score) -> None:
    if any(not FAULTS[fault["fault"]].is_routine for fault in truth["faults"]):
        return
    incidents = [incident["says"] for incident in report.get("incidents", []) if not incident["isRoutine"]]
    warnings = ", ".join([warning["name"] for warning in report.get("warnings", [])] + incidents)
    doubt = why_not_healthy(truth, leaderships)
    if warnings and doubt:
        score.add(Topic.QUIET, Outcome.UNDECIDED, f"{warnings}, but {doubt}")
    else:
        score.expect(Topic.QUIET, not warnings, f"{warnings} on a healthy run")


def why_not_healthy(truth: Truth, leaderships: list[Leadership]) -> str | None:
    if truth["load"]["isTooHigh"]:
        return "the machine was too busy for the run to count as healthy"
    if any("refused" in fault for fault in truth["faults"]):
        return "the cluster refused an operation"
    if any(process.get("how") in ("exited", "killed") for server in truth["servers"].values() for process in server["processes"]):
        return "a server did not end as planned"
    if any(each.ended and each.ended[1] > truth["formed"] and each.cause is None for each in leaderships):
        return "a leader was replaced for no known reason"
    return None
