"""Finds the claims of one report that cannot both hold. This needs no truth, and a guess is no excuse."""

from collections.abc import Iterator
from datetime import datetime
from itertools import permutations

from scoring.report import JSON

# Pairs of kinds that cannot both hold when the logs end: in one group, and for one server.
IN_GROUP = {("leads", "noLeader"), ("leads", "noQuorum")} | {
    ("acceptsWrites", k) for k in ("noLeader", "noQuorum", "refusesWrites")
}
IN_GROUP |= {("hasLeader", "noLeader")}
FOR_SERVER = {("down", "runs"), ("down", "leads"), ("down", "lacksLeader"), ("leads", "lacksLeader"), ("leads", "removed")}
FOR_SERVER |= {("hasLeader", "down"), ("hasLeader", "lacksLeader")}


def contradictions(claims: list[JSON], *, clocks_agree: bool) -> Iterator[str]:
    """Takes the claims of one group."""
    pairs = [pair for pair in permutations([each for each in claims if each["isCurrent"]], 2) if clash_at_end(*pair)]
    # Evidence has the time of each server's own clock.
    if clocks_agree:
        pairs += [
            (each, election)
            for election in claims
            if election["kind"] == "elected" and not is_hearsay(election, claims)
            for each in claims
            if prevents(each, election)
        ]
    for first, second in pairs:
        yield f"“{first['says']}” contradicts “{second['says']}”"
    known = {each["id"] for each in claims}
    yield from (f"“{each['says']}” rests on a withdrawn claim" for each in claims if not known.issuperset(each.get("from", [])))


def clash_at_end(first: JSON, second: JSON) -> bool:
    kinds, share_server = (first["kind"], second["kind"]), bool(set(first["servers"]) & set(second["servers"]))
    if kinds in (("leads", "leads"), ("leads", "voters")):
        return not share_server
    return kinds in IN_GROUP or (share_server and kinds in FOR_SERVER)


def is_hearsay(election: JSON, claims: list[JSON]) -> bool:
    """Whether only another server names the leader, without a term. It does so until its timeout, even if the leader has died."""
    logs = [each for each in claims if each["kind"] == "logShows" and each["servers"] == election["servers"]]
    own = {line.get("file") for each in logs for line in each.get("evidence", [])}
    return bool(logs) and "term" not in election and own.isdisjoint(line.get("file") for line in election.get("evidence", []))


def prevents(claim: JSON, election: JSON) -> bool:
    """Whether the winner was down, or the quorum lost, from before an election until after it."""
    if claim["kind"] != "noQuorum" and (claim["kind"], claim["servers"]) != ("down", election["servers"]):
        return False
    period, won = times(claim), times(election)
    return bool(period and won) and period[0] < won[0] and (claim["isCurrent"] or won[0] < period[-1])


def times(claim: JSON) -> list[float]:
    return [datetime.fromisoformat(line["time"]).timestamp() for line in claim.get("evidence", []) if "time" in line]
