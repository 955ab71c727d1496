"""Measures how long the whiteboard's server takes to answer a step, beside a static file from the same server.

Usage: python3 Tests/Browser/benchmarks/whiteboard_step.py [RAFT_TRACE]

The exit status is 1 if the median of any run exceeds the goal.
"""

import json
import statistics
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from whiteboard_server import ROOT, Whiteboard, serve

GOAL_MILLISECONDS = 50
REPETITIONS = 31
SCENARIOS = ["first-election", "split-vote", "tutorial-bug", "figure-8", "figure-7"]


def milliseconds(server: Whiteboard, method: str, path: str, body: str = "") -> float:
    start = time.perf_counter()
    status, answer = server.request(method, path, body)
    elapsed = time.perf_counter() - start
    assert status == 200, answer
    return elapsed * 1000


def measure(server: Whiteboard, scenario: str) -> float:
    """Times the scenario's last step, which is its slowest because each request executes the whole run."""
    board = json.loads(server.request("POST", "/api/board", f"scenario={scenario}")[1])["board"]
    names = [step["name"] for step in board["steps"]]
    address = f"{board['base']}&steps={','.join(names)}"
    pairs = [(milliseconds(server, "POST", "/api/board", address), milliseconds(server, "GET", "/")) for _ in range(REPETITIONS)]
    step, static = (statistics.median(times) for times in zip(*pairs, strict=True))
    print(f"{scenario:16}{len(names):6}{step:10.1f}{static:16.1f}{step / static:8.1f}")
    return float(step)


def main() -> int:
    binary = Path(sys.argv[1]).resolve() if len(sys.argv) > 1 else ROOT / ".build/release/raft-trace"
    print(f"{'run':16}{'steps':>6}{'step, ms':>10}{'static file, ms':>16}{'ratio':>8}")
    with serve(binary) as server:
        slowest = max(measure(server, scenario) for scenario in SCENARIOS)
    return int(slowest >= GOAL_MILLISECONDS)


if __name__ == "__main__":
    sys.exit(main())
