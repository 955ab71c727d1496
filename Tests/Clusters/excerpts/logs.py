"""The lines of a recording with their true times, and how a line looks under another clock or time zone."""

import gzip
import re
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from pathlib import Path

from truth import Truth

# A line's own timestamp is a JSON field, or follows a short prefix such as a process ID.
STAMP = re.compile(
    r'(?:.*?"(?:ts|@timestamp|\$date)":"|.{0,12}?)'
    r"(?P<date>\d{4}[-/]\d\d[-/]\d\d)(?P<gap>[T ])(?P<time>\d\d:\d\d:\d\d)(?P<fraction>(?:\.\d+)?)(?P<zone>Z|\+00:00|)"
)


@dataclass(frozen=True)
class Line:
    """A line was logged between `earliest` and `latest`. They differ if it has no timestamp, or only whole seconds."""

    text: str
    earliest: float
    latest: float
    delay: int = 0  # seconds that stretching the recording adds to its timestamp
    tag: str = ""  # its host and process, if it is in a journal


Logs = dict[str, list[Line]]


def read_logs(recording: Path, truth: Truth) -> Logs:
    logs = {}
    for name, server in truth["servers"].items():
        with gzip.open(recording / server["log"], "rt", encoding="utf-8", errors="replace", newline="\n") as log:
            processes = server["processes"]
            logs[name] = with_times(list(log), processes[0]["start"], processes[-1].get("exit", truth["end"][1]))
    return logs


def with_times(texts: list[str], start: float, end: float) -> list[Line]:
    """Bounds each line that has no exact time by its neighbors."""
    stamps = [STAMP.match(text) for text in texts]
    earliest = []
    for stamp in stamps:
        if stamp:
            start = true_time(stamp) if stamp["fraction"] else max(start, true_time(stamp))
        earliest.append(start)
    lines = []
    for text, stamp, first in reversed(list(zip(texts, stamps, earliest, strict=True))):
        if stamp:
            end = first if stamp["fraction"] else min(end, true_time(stamp) + 1)
        lines.append(Line(text, first, max(first, end)))
    return lines[::-1]


def whole_seconds(stamp: re.Match[str]) -> datetime:
    return datetime.fromisoformat(f"{stamp['date'].replace('/', '-')}T{stamp['time']}Z")


def true_time(stamp: re.Match[str]) -> float:
    return whole_seconds(stamp).timestamp() + float(stamp["fraction"] or 0)


def has_zones(lines: list[Line]) -> bool:
    return any(stamp["zone"] for line in lines if (stamp := STAMP.match(line.text)))


def retimed(line: Line, offset: int, zone: int) -> Line:
    """The line of a server whose clock is `offset` seconds ahead, and whose time zone is `zone` seconds east of UTC."""
    stamp = STAMP.match(line.text)
    if not stamp:
        return line
    local = whole_seconds(stamp) + timedelta(seconds=offset + zone)
    suffix = stamp["zone"]
    if suffix and zone:
        colon = ":" if ":" in suffix or '"@timestamp"' in stamp[0] else ""
        suffix = f"{'+' if zone > 0 else '-'}{abs(zone) // 3600:02}{colon}{abs(zone) // 60 % 60:02}"
    date = f"{local:%Y-%m-%d}".replace("-", stamp["date"][4])
    text = f"{date}{stamp['gap']}{local:%H:%M:%S}{stamp['fraction']}{suffix}"
    return replace(line, text=line.text[: stamp.start("date")] + text + line.text[stamp.end() :])
