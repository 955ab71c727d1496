"""The ways in which users cut logs, and the seeded choice among them."""

import re
from collections.abc import Callable, Iterator
from itertools import dropwhile, takewhile
from random import Random

from excerpts.excerpt import Excerpt
from excerpts.logs import Logs
from timeline import clock
from truth import Truth

WARNING = re.compile(
    r' level=(warning|error|fatal) |'
    r'"@?level":"(warn|error|fatal|d?panic)"|\[(WARN|ERROR|WRN|ERR|FTL|warning|error|critical)\]|^\S+ \S+ ([WEC] \||WARN:)|^panic:'
    r'|"s":"[WEF]"'
)
ZONES = [-8 * 3600, -5 * 3600, 3600, 2 * 3600, 5 * 3600 + 1800, 9 * 3600]

# How often a cut is drawn again if it leaves no line or changes nothing.
ATTEMPTS = 10


def keep_one(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    name = chance.choice(list(excerpt.logs))
    excerpt.logs = {name: excerpt.logs[name]}
    return f"only {name}"


def drop_one(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    name = chance.choice(list(excerpt.logs))
    del excerpt.logs[name]
    return f"without {name}"


def window(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    end = moment_of_collection(truth, chance)
    begin = chance.uniform(min(max(excerpt.first_line, truth["formed"] - 5), end - 2), end - 2)
    for name, lines in excerpt.logs.items():
        excerpt.logs[name] = list(dropwhile(lambda line: line.latest < begin, lines))
        collect(excerpt, name, end)
    return f"from {clock(begin)} to {clock(end)}"


def end_one_earlier(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    name = chance.choice(list(excerpt.logs))
    collect(excerpt, name, moment_of_collection(truth, chance))
    return f"{name} until {clock(excerpt.collected[name])}"


def keep_warnings(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    excerpt.logs = {name: [line for line in lines if WARNING.search(line.text)] for name, lines in excerpt.logs.items()}
    return "warnings only"


def tail(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    count = chance.choice([10, 20, 50, 100, 200])
    excerpt.logs = {name: lines[-count:] for name, lines in excerpt.logs.items()}
    return f"tail -n {count}"


def shift_clock(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    name = chance.choice(list(excerpt.logs))
    # From 3 s to 10 minutes, with each order of magnitude equally likely.
    excerpt.offsets[name] = chance.choice([-1, 1]) * round(3 * 200 ** chance.random())
    return f"clock of {name} {excerpt.offsets[name]:+} s"


def change_zone(excerpt: Excerpt, truth: Truth, chance: Random) -> str:
    name = chance.choice(list(excerpt.logs))
    excerpt.zones[name] = chance.choice(ZONES)
    return f"{name} in UTC{excerpt.zones[name] / 3600:+g}"


def moment_of_collection(truth: Truth, chance: Random) -> float:
    return chance.uniform(truth["formed"], truth["end"][0])


def collect(excerpt: Excerpt, name: str, time: float) -> None:
    excerpt.logs[name] = list(takewhile(lambda line: line.latest <= time, excerpt.logs[name]))
    excerpt.collected[name] = min(time, excerpt.collected[name])


# A combination applies its cuts in this order.
CUTS: dict[str, Callable[[Excerpt, Truth, Random], str]] = {
    "one missing": drop_one,
    "one server": keep_one,
    "window": window,
    "ends earlier": end_one_earlier,
    "warnings": keep_warnings,
    "tail": tail,
    "clock": shift_clock,
    "zone": change_zone,
}
COMBINATIONS = {"two cuts": 2, "three cuts": 3}
KINDS = ["whole", *CUTS, *COMBINATIONS]
ROTATION = [*CUTS, *COMBINATIONS, *COMBINATIONS]


def whole(logs: Logs, truth: Truth) -> Excerpt:
    return Excerpt({name: lines for name, lines in logs.items() if lines}, dict.fromkeys(logs, truth["end"][1]))


def seeded_excerpts(logs: Logs, truth: Truth, seed: int, count: int) -> Iterator[Excerpt]:
    """An excerpt depends only on the seed, the recording and its position, so a larger count adds to the same excerpts."""
    original = whole(logs, truth)
    for position in range(count):
        chance = Random(f"{seed} {truth['system']} {truth['seed']} {position}")
        kind = ROTATION[(truth["seed"] + position) % len(ROTATION)]
        for _ in range(ATTEMPTS):
            excerpt = cut(whole(logs, truth), kind, truth, chance)
            if excerpt.logs and (excerpt.logs != original.logs or excerpt.offsets or excerpt.zones):
                yield excerpt
                break


def cut(excerpt: Excerpt, kind: str, truth: Truth, chance: Random) -> Excerpt:
    excerpt.kind, excerpt.may_be_declined = kind, True
    chosen = combination(COMBINATIONS[kind], chance) if kind in COMBINATIONS else {kind}
    for name, apply in CUTS.items():
        if name in chosen and excerpt.logs:
            excerpt.steps.append(apply(excerpt, truth, chance))
            excerpt.logs = {server: lines for server, lines in excerpt.logs.items() if lines}
    return excerpt


def combination(size: int, chance: Random) -> set[str]:
    while True:
        chosen = set(chance.sample(list(CUTS), size))
        # These cuts add nothing to a single log.
        if "one server" not in chosen or not chosen & {"one missing", "clock"}:
            return chosen
