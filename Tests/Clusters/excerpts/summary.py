"""Tries all recordings, prints the tables, and decides whether the test passed."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from excerpts import cuts, days
from excerpts.first_screen import Count
from excerpts.trial import Grade, Options, Trial, try_recording
from scoring.summary import find_recordings, table

COLUMNS = ["judged", "false", "right guesses", "wrong guesses", "undecided"]


def try_all(paths: list[Path], options: Options, *, jobs: int, verbose: bool) -> bool:
    trials: list[Trial] = []
    with ThreadPoolExecutor(jobs) as pool:
        for results in pool.map(partial(try_recording, options), find_recordings(paths)):
            trials += results
            for trial in results:
                print_details(trial, verbose)
    print(f"\nClaims, by kind of cut\n\n{cuts_table(trials)}\n")
    if rules := rules_table(trials):
        print(f"Rules with a false claim or a wrong guess\n\n{rules}\n")
    print("\n".join([*stability(trials), *first_screens(trials), advice(trials), agreement(trials)]))
    reasons = failures(trials)
    print(f"\nFailed: {'; '.join(reasons)}." if reasons else "\nPassed.")
    return not reasons


def print_details(trial: Trial, verbose: bool) -> None:
    details = [f"crash: {trial.crash}"] if trial.crash else trial.breaches
    if verbose:
        details += trial.errors + [f"first screen: {each}" for each in trial.omissions]
        if trial.differences:
            details.append("differs from the unshifted logs: " + "; ".join(trial.differences))
    for detail in details:
        print(f"{trial.run} ({trial.cut}): {detail}", flush=True)


def tally(trials: list[Trial], rule: str | None = None) -> Counter[Grade]:
    counts: Counter[Grade] = Counter()
    for trial in trials:
        for (own, grade), count in trial.grades.items():
            if rule in (None, own):
                counts[grade] += count
    return counts


def judged(counts: Counter[Grade]) -> int:
    return counts.total() - counts[Grade.UNDECIDED]


def cells(counts: Counter[Grade]) -> list[str]:
    grades = [Grade.FALSE, Grade.RIGHT_GUESS, Grade.WRONG_GUESS, Grade.UNDECIDED]
    return [str(judged(counts)), *(str(counts[grade]) for grade in grades)]


def cuts_table(trials: list[Trial]) -> str:
    def row(title: str, own: list[Trial]) -> list[str]:
        return [title, str(len(own)), str(sum(trial.is_declined for trial in own)), *cells(tally(own))]

    rows = [row(kind, own) for kind in cuts.KINDS + days.KINDS if (own := [trial for trial in trials if trial.kind == kind])]
    return table([["", "excerpts", "declined", *COLUMNS], *rows, row("all", trials)])


def rules_table(trials: list[Trial]) -> str | None:
    rules = {rule for trial in trials for rule, grade in trial.grades if grade in (Grade.FALSE, Grade.WRONG_GUESS)}
    counts = {rule: tally(trials, rule) for rule in rules}
    order = sorted(rules, key=lambda rule: (-counts[rule][Grade.FALSE], -counts[rule][Grade.WRONG_GUESS], rule))
    return table([["", *COLUMNS], *([rule, *cells(counts[rule])] for rule in order)]) if rules else None


def stability(trials: list[Trial]) -> list[str]:
    lines = []
    for kind, change in [("clock", "a shifted clock"), ("zone", "another time zone")]:
        own = [trial for trial in trials if trial.kind == kind]
        same = sum(trial.differences == [] for trial in own)
        lines.append(f"With {change}, {same} of {len(own)} runs have the same claims as without.")
    return lines


def first_screens(trials: list[Trial]) -> list[str]:
    counts = sum((trial.screen for trial in trials), Counter[Count]())
    guessed = counts[Count.CAUSE_GUESSED]
    return [
        f"The first screen names the servers of {counts[Count.SERVER_NAMED]} of {counts[Count.FAULTS_OF_SERVERS]} faults.",
        f"It names the cause of {counts[Count.CAUSE_NAMED]} of {counts[Count.FAULTS]} faults, {guessed} of them as a guess.",
        f"{counts[Count.QUIET]} of {counts[Count.HEALTHY]} healthy runs are quiet.",
    ]


def advice(trials: list[Trial]) -> str:
    steps = [why for trial in trials for why in trial.advice]
    return f"{steps.count(None)} of {len(steps)} steps of advice are safe."


def agreement(trials: list[Trial]) -> str:
    read = [trial for trial in trials if not trial.is_declined and not trial.crash]
    return f"The claims and the outputs agree for {sum(not trial.disagreements for trial in read)} of {len(read)} inputs."


def failures(trials: list[Trial]) -> list[str]:
    counts, crashes = tally(trials), sum(trial.crash is not None for trial in trials)
    right, guesses = counts[Grade.RIGHT_GUESS], counts[Grade.RIGHT_GUESS] + counts[Grade.WRONG_GUESS]
    reasons = [
        (crashes > 0, f"the program crashed on {crashes} of {len(trials)} excerpts"),
        (counts[Grade.FALSE] > 0, f"{counts[Grade.FALSE]} of {judged(counts)} claims are false"),
        (any(trial.unsafe_advice for trial in trials), "some advice is unsafe"),
        (any(trial.inventions for trial in trials), "a server is invented"),
        (any(trial.disagreements for trial in trials), "claims or outputs disagree"),
        (10 * right < 9 * guesses, f"{right} of {guesses} guesses are right, which is fewer than 9 of 10"),
        (judged(counts) == 0, "no claim was judged"),
    ]
    return [reason for applies, reason in reasons if applies]
