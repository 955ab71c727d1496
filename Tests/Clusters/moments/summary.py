"""Asks raft-trace about each moment, and prints the misses and the shares."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

from excerpts import program
from excerpts.cuts import collect, whole
from excerpts.excerpt import Excerpt
from excerpts.logs import Logs, read_logs
from failure import Failure
from moments.grades import Grade, grade, missed_aims
from moments.true_states import State, TrueStates
from scoring.summary import find_recordings, table
from timeline import clock
from truth import Truth, read_truth


@dataclass(frozen=True)
class Answer:
    time: float
    really: State
    reported: State | None

    @property
    def grade(self) -> Grade:
        return grade(self.really, self.reported)


def collected_at(time: float, logs: Logs, truth: Truth) -> Excerpt:
    excerpt = whole(logs, truth)
    for name in list(excerpt.logs):
        collect(excerpt, name, time)
    excerpt.logs = {name: lines for name, lines in excerpt.logs.items() if lines}
    excerpt.may_be_declined = True
    return excerpt


def reported_state(binary: str, excerpt: Excerpt) -> State | None:
    word = (program.report(binary, excerpt) or {}).get("state")
    if word is not None and word not in list(State):
        raise program.Crash(f"unexpected state {word!r}")
    return None if word is None else State(word)


def ask(binary: str, recording: Path) -> Iterator[Answer]:
    truth = read_truth(recording)
    logs = read_logs(recording, truth)
    asked: Logs = {}
    reported = None
    for time, really in TrueStates(truth).settled():
        excerpt = collected_at(time, logs, truth)
        # A calm cluster logs nothing, so many moments have the same lines.
        if excerpt.logs != asked:
            try:
                asked, reported = excerpt.logs, reported_state(binary, excerpt)
            except program.Crash as crash:
                raise Failure(f"{recording.name} until {clock(time)}: {crash}") from crash
        yield Answer(time, really, reported)


def misses(answers: list[Answer]) -> Iterator[str]:
    """One line for consecutive moments with the same miss."""
    for (really, reported), same in groupby(answers, lambda each: (each.really, each.reported)):
        times = [clock(each.time) for each in same]
        when = f"at {times[0]}" if len(times) == 1 else f"at {len(times)} moments from {times[0]} to {times[-1]}"
        if really != reported:
            yield f"{grade(really, reported)}: {reported or 'no state'} {when}; really {really}"


def judge_all(paths: list[Path], binary: str, *, allows_false: bool, verbose: bool) -> bool:
    """Returns whether the shares meet the aims."""
    recordings = find_recordings(paths)
    answers: list[Answer] = []
    for recording in recordings:
        own = list(ask(binary, recording))
        answers += own
        for miss in misses(own) if verbose else []:
            print(f"{recording.name}: {miss}", flush=True)
    if not answers:
        raise Failure("the recordings have no moment whose state is plain")
    counts = Counter((each.really, each.grade) for each in answers)
    rows = [[state, *(str(counts[state, each]) for each in Grade)] for state in State if state != State.FAULT]
    print(f"\n{table([['really', *Grade], *rows])}\n")
    grades = Counter(each.grade for each in answers)
    shares = ", ".join(f"{grades[each] / len(answers):.1%} {each}" for each in Grade)
    print(f"{len(answers)} moments of {len(recordings)} runs: {shares}")
    missed = missed_aims(grades, allows_false=allows_false)
    for aim in missed:
        print(f"The aim of {aim} is missed.")
    return not missed
