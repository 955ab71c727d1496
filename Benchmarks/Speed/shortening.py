"""Measures `minimize --spec` beside TLC's breadth-first search for the same invariant."""

import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[2]
SEARCH_SECONDS = 30
SAMPLES = {
    "SmallRaft": (ROOT / "Tests/Fixtures/Verdict/SpecBehaviors/SmallRaft.tla", ROOT / "samples/tlc-stale-log/MC.out"),
    "TwoPhase": (ROOT / "Documentation/Guides/TwoPhase/TwoPhase.tla", ROOT / "Documentation/Guides/TwoPhase/MC.out"),
}


def timed(words: Sequence[str | Path], folder: Path) -> tuple[float, str]:
    """The wall time and the output of a command, which is ended after `SEARCH_SECONDS`."""
    start = time.perf_counter()
    limit = ["timeout", str(SEARCH_SECONDS)] if words[0] == "java" else []
    output = subprocess.run([*limit, *words], cwd=folder, capture_output=True, text=True, check=False).stdout
    return time.perf_counter() - start, output


def steps(output: str) -> int:
    return len(re.findall(r"(?m)^State \d+:", output)) - 1


def rows(binary: Path, models: Path | None, runs: int) -> Iterator[Sequence[str]]:
    """One row for each sample, or for each folder of `models` that has MC.tla, MC.cfg and MC.out."""
    jar = subprocess.run([ROOT / "Tests/TLC/install"], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
    cases = {path.parent.name: (path.with_suffix(".tla"), path) for path in sorted(models.glob("*/MC.out"))} if models else SAMPLES
    yield ["counterexample", "steps", "`minimize --spec`", "TLC's breadth-first search", "ratio"]
    for name, (module, trace) in cases.items():
        with tempfile.TemporaryDirectory() as scratch:
            folder = Path(shutil.copytree(module.parent, f"{scratch}/model"))
            ours = [str(binary), "minimize", "--spec", module.name, "--tla2tools", jar, "--output-format", "tlc", str(trace.resolve())]
            results = [timed(ours, folder) for _ in range(runs)]
            options = ["-XX:+UseParallelGC", "-Dtlc2.tool.impl.Tool.cdot=true", "-cp", jar]
            theirs, found = timed(["java", *options, "tlc2.TLC", "-deadlock", "-workers", "auto", module.stem], folder)
        seconds, has_found = median(seconds for seconds, _ in results), steps(found) >= 0
        yield [
            name,
            str(steps(trace.read_text())),
            f"{steps(results[0][1])} steps in {seconds:.1f} s",
            f"{f'{steps(found)} steps' if has_found else 'nothing'} in {theirs:.1f} s",
            f"{'' if has_found else 'under '}{seconds / theirs:.2f}×",
        ]
