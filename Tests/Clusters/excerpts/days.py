"""Stretches a recording over days, by inserting hours of routine lines at moments at which the cluster was calm.

Lines keep their true times, by which claims are judged. Only their timestamps are delayed.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from random import Random

from excerpts.case import Facts
from excerpts.cuts import whole
from excerpts.excerpt import Excerpt
from excerpts.journal import as_journal
from excerpts.logs import Line, Logs
from excerpts.periods import moments
from excerpts.routine import routine_lines

HOUR = 3600
DAY = 24 * HOUR
ROUTINE_INTERVAL = 300

# Seconds before and after a pause in which the cluster must be calm.
MARGIN = 0.3

KINDS = ["days", "last day", "last day as a journal"]


@dataclass(frozen=True)
class Pause:
    time: float
    seconds: int


def stretched_excerpts(logs: Logs, facts: Facts, seed: int) -> Iterator[Excerpt]:
    truth = facts.truth
    pauses = seeded_pauses(facts, Random(f"{seed} {truth['system']} {truth['seed']}"))
    if not pauses:
        return
    days = {name: with_routine(name, lines, pauses, facts) for name, lines in logs.items()}
    journal = {name: as_journal(name, lines, truth) for name, lines in days.items()}
    last_day = truth["end"][0] + sum(pause.seconds for pause in pauses) - DAY
    for kind, source, begin in zip(KINDS, [days, days, journal], [0, last_day, last_day], strict=True):
        kept = {
            name: [line for line in delayed(lines, pauses) if line.latest + line.delay >= begin] for name, lines in source.items()
        }
        yield replace(whole(kept, truth), kind=kind, steps=[kind])


def seeded_pauses(facts: Facts, chance: Random) -> list[Pause]:
    """At the last calm moment before each fault and before the end. The first is longer than a day, which hides the start."""
    truth = facts.truth
    ends = [*(fault["begin"] for fault in truth["faults"]), truth["end"][0]]
    pauses: list[Pause] = []
    for begin, end in zip([truth["formed"], *ends], ends, strict=False):
        if time := next((each for each in reversed(moments((begin + MARGIN, end - MARGIN))) if is_calm(facts, each)), None):
            pauses.append(Pause(time, chance.randrange(HOUR, 16 * HOUR) + (0 if pauses else DAY)))
    return pauses


def is_calm(facts: Facts, time: float) -> bool:
    started = [name for name, server in facts.truth["servers"].items() if server["processes"][0]["start"] <= time]
    return all(
        facts.servers.knows_leaders(name, each) and not facts.servers.kinds(name, each)
        for name in started
        for each in (time - MARGIN, time, time + MARGIN / 2)
    )


def with_routine(name: str, lines: list[Line], pauses: list[Pause], facts: Facts) -> list[Line]:
    result = list(lines)
    for pause in pauses:
        if facts.servers.runs(name, pause.time):
            position = next((index for index, line in enumerate(result) if line.latest > pause.time), len(result))
            result[position:position] = [
                Line(text, pause.time, pause.time, delay=delay)
                for delay in range(ROUTINE_INTERVAL, pause.seconds, ROUTINE_INTERVAL)
                for text in routine_lines(facts.truth["system"], pause.time)
            ]
    return result


def delayed(lines: list[Line], pauses: list[Pause]) -> Iterator[Line]:
    for line in lines:
        yield replace(line, delay=line.delay + sum(pause.seconds for pause in pauses if pause.time < line.latest))
