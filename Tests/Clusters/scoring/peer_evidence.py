"""Decides whether peers logged the loss of a leader at once. This is the only question for which the scorer reads the logs."""

import gzip
import re
from datetime import datetime
from pathlib import Path

from scoring.leaderships import Leadership
from truth import Truth

# Nomad and Vault log nothing until their timers expire.
LOST_CONNECTION = re.compile(r"lost (the )?TCP streaming connection|Router connection closed(?!: Dup)|Leader monitor down")
TIME = re.compile(r"(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d\.\d+)")


def lost_connections(recording: Path, truth: Truth) -> dict[str, list[float]]:
    """The times at which each server logged that a connection to a peer was closed."""
    times: dict[str, list[float]] = {}
    for name, server in truth["servers"].items():
        with gzip.open(recording / server["log"], "rt", errors="replace") as log:
            stamps = [TIME.search(line) for line in log if LOST_CONNECTION.search(line)]
        times[name] = [datetime.fromisoformat(stamp.expand(r"\1-\2-\3T\4Z")).timestamp() for stamp in stamps if stamp]
    return times


def peers_noticed(leadership: Leadership, lost: dict[str, list[float]]) -> bool:
    if leadership.ended is None or leadership.cause not in ("killed", "stopped", "exited"):
        return False
    first, last = leadership.ended
    return any(first <= time <= last + 0.5 for name, times in lost.items() if name != leadership.server for time in times)
