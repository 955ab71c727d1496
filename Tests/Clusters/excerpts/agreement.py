"""Compares the headline, the warnings, the exit status, the history and the picture of one input with its claims, exactly."""

import re
from collections.abc import Iterator

from excerpts import picture
from excerpts.contradictions import contradictions
from scoring.report import JSON

# The first screen is requested with `--fail-on` for this warning.
FAILING = "Leaderless"

# The screen has this word where JSON omits the state.
UNKNOWN = "UNKNOWN"
WORDS = f"OUTAGE|DEGRADED|FAULT|NO FAULT|{UNKNOWN}"

# The states of a server in the history, each with its kinds of claims. The first that is claimed counts.
STATES = {"removed": ["removed"], "down": ["down"], "unreachable": ["unreachable"], "failing": ["failing", "cannotJoin"]}


def state_paragraph(screen: str) -> tuple[str | None, str]:
    """The word for the state and the sentences after it. Nothing else here reads the screen."""
    match = re.search(rf"^({WORDS})  (.+(\n .+)*)", screen, re.MULTILINE)
    return (match[1], " ".join(match[2].split())) if match else (None, "")


def kinds_in_headline(paragraph: str) -> set[str]:
    """The kinds of claims that the sentences state in the present tense, before they turn to a cause."""
    headline = ". ".join(re.split(": |because", each)[0] for each in paragraph.replace("probably ", "").split(". "))
    phrases = {
        "noLeader": r"cluster has (had )?no leader",
        "lacksLeader": r"(?<!cluster) ha(s|ve) no leader(?! when (its|their) log)",
        "noQuorum": r"cluster has (had )?no quorum",
        "refusesWrites": r"cluster refuses writes",
        "down": r" (is|are) down",
        "unreachable": r" (is|are) unreachable",
    }
    return {kind for kind, phrase in phrases.items() if re.search(phrase, headline)}


def compare_word(word: str | None, report: JSON) -> Iterator[str]:
    claims = report.get("claims", [])
    outages = current(claims, "noLeader", "noQuorum", "refusesWrites")
    absent = servers(current(claims, "down", "absent", "unreachable", "failing", "cannotJoin"))
    absent -= servers(current(claims, "removed"))
    if word and word != report.get("state", UNKNOWN):
        yield f"the screen says {word}, and JSON {report.get('state')}"
    if report.get("state") == "NO FAULT" and (outages or absent or current(claims, "keepsFailing", "keepsLosingLeader")):
        yield "the state is NO FAULT, and a fault is claimed"
    if report.get("state") == "OUTAGE" and not outages and current(claims, "leads", "runs"):
        yield "the state is OUTAGE, and no outage is claimed"


def disagreements(report: JSON, screen: str = "", status: int | None = None, page: str | None = None) -> Iterator[str]:
    """Compares the parts of the report with each other, and with those other outputs that are given."""
    claims, warnings = report.get("claims", []), report.get("warnings", [])
    word, paragraph = state_paragraph(screen)
    yield from compare_word(word, report)
    for kind in sorted(kinds_in_headline(paragraph) - {each["kind"] for each in claims if each["isCurrent"]}):
        yield f"the headline says {kind}, and no claim does"
    fails = report.get("verdict") == "violates" or any(each["name"] == FAILING for each in warnings)
    if status is not None and (status == 1) != fails:
        yield f"--fail-on {FAILING} exits with {status}"
    pictures = picture.read(page or "")
    if page is not None and not pictures and any(len(each.get("leaderships", [])) > 1 for each in report.get("history", [])):
        yield "the leader changed, and the viewer has no timeline"
    for group in sorted({each["group"] for each in claims}):
        own = [each for each in claims if each["group"] == group]
        yield from contradictions(own, clocks_agree=all(each["kind"] != "clockOffset" for each in claims))
        for history in (each for each in report.get("history", []) if each["group"] == group):
            yield from compare_history(history, own)
            yield from compare_warnings([each for each in warnings if each["group"] == group], own, history)
            if group in pictures:
                yield from picture.compare(pictures[group], history)


def current(claims: list[JSON], *kinds: str) -> list[JSON]:
    return [each for each in claims if each["isCurrent"] and each["kind"] in kinds]


def servers(claims: list[JSON]) -> set[str]:
    return {name for each in claims for name in each["servers"]}


def compare_history(history: JSON, claims: list[JSON]) -> Iterator[str]:
    final, leaders = history.get("final", {}), servers(current(claims, "leads"))
    if leaders != {final.get("leader")} - {None}:
        yield f"the history ends with the leader {final.get('leader')}, and the claims with {sorted(leaders)}"
    if (final.get("hasLeader") is False) != bool(current(claims, "noLeader")):
        yield f"hasLeader is {final.get('hasLeader')}, unlike the claims"
    if (final.get("acceptsWrites") is False) != bool(current(claims, "noLeader", "noQuorum", "refusesWrites")):
        yield f"acceptsWrites is {final.get('acceptsWrites')}, unlike the claims"
    sealed = servers(current(claims, "absent")) & servers([each for each in claims if each.get("cause") == "Sealed"])
    for server in history["servers"]:
        name, state = server["name"], server.get("state")
        claimed = [each for each, kinds in STATES.items() if name in servers(current(claims, *kinds)) - leaders]
        if name in sealed:
            claimed.append("unreachable")
        if claimed[:1] != ([state] if state in STATES else []):
            yield f"{name} is {state} in the history, and {claimed} in the claims"


def compare_warnings(warnings: list[JSON], claims: list[JSON], history: JSON) -> Iterator[str]:
    named = {each["name"]: each for each in warnings}
    required = {"lacksLeader": "Leaderless", "refusesWrites": "WritesRefused"}
    # A cluster that was shut down as a whole needs no leader.
    if not all(each.get("state") in ("down", "removed") for each in history["servers"] if each.get("files")):
        required |= {"noLeader": "Leaderless", "noQuorum": "NoQuorum"}
    for claim in current(claims, *required):
        if required[claim["kind"]] not in named:
            yield f"“{claim['says']}” raises no {required[claim['kind']]}"
    grounds = {
        "Leaderless": [each for each in claims if each["kind"] in ("lacksLeader", "noLeader")],
        "WritesRefused": [each for each in claims if each["kind"] == "refusesWrites"],
        "ServerUnavailable": current(claims, "down", "absent", "unreachable", "cutOff"),
    }
    for name in sorted(grounds.keys() & named.keys()):
        if not grounds[name]:
            yield f"no claim is behind {name}"
        elif all(each["basis"] == "guessed" for each in grounds[name]) and "probably" not in named[name]["says"]:
            yield f"{name} states a guess as a fact"
