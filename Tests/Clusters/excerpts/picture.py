"""Reads the viewer's timeline, and compares it with the history. `ConditionAgreementTests` compares the other pictures with it."""

import base64
import gzip
import json
import re
from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from scoring.report import JSON

# The conditions for which the picture and the history have the same word.
SHARED = {"leader", "down", "removed", "unreachable"}
INCIDENT = "problem"


class Bar(NamedTuple):
    begin: int
    end: int
    condition: str
    is_guess: bool


Picture = dict[str, list[Bar]]


def read(page: str) -> dict[str, Picture]:
    """The bars of each row, by group, without the incidents, which are drawn over the conditions."""
    data = re.search(r'<script id="data" type="application/(json|gzip)">(.*?)</script>', page, re.DOTALL)
    if not data:
        return {}
    runs = json.loads(data[2] if data[1] == "json" else gzip.decompress(base64.b64decode(data[2])))["traces"][0]["runs"]
    pictures: dict[str, Picture] = {}
    for run in runs:
        for row in (run.get("timeline") or {}).get("rows", []):
            bars = pictures.setdefault(run["group"], {}).setdefault(row["name"], [])
            drawn = [Bar(begin, end, condition, bool(guess)) for begin, end, condition, guess, *_ in row["bars"]]
            bars += [bar for bar in drawn if bar.condition != INCIDENT]
    return pictures


def compare(picture: Picture, history: JSON) -> Iterator[str]:
    outages = [bar for bars in picture.values() for bar in bars if bar.condition == "outage" and not bar.is_guess]
    rows = [(server, picture[name]) for server in history["servers"] for name in labels(server) if picture.get(name)]
    end = max((bars[-1].end for _, bars in rows), default=0)
    final = history.get("final", {})
    for server, bars in rows:
        name, last = server["name"], bars[-1]
        if any(first.end > second.begin for first, second in pairwise(bars)):
            yield f"{name} is drawn in two conditions at once"
        if not final or history.get("isReplaced"):
            continue
        stated = (server.get("state"), "state" in server.get("guessed", []))
        if name == final.get("leader"):
            stated = ("leader", "leader" in final.get("guessed", []))
            if any(each.end > last.begin for each in outages):
                yield f"{name} is drawn as the leader during an outage"
        drawn = (last.condition, last.is_guess) if last.end == end else ("unknown", False)
        if SHARED & {stated[0], drawn[0]} and stated != drawn:
            yield f"{name} ends as {words(*drawn)} in the picture, and as {words(*stated)} in the history"


def labels(server: JSON) -> list[str]:
    """A row has one of the server's names, or that of its log."""
    return sorted({server["name"], *server.get("names", []), *(file.removesuffix(".log") for file in server.get("files", []))})


def words(condition: str, is_guess: bool) -> str:
    return f"probably {condition}" if is_guess else condition
