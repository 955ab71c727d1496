"""The part of a recording that a user hands to raft-trace."""

from dataclasses import dataclass, field
from pathlib import Path, PurePath

from excerpts.journal import prefix
from excerpts.logs import Line, Logs, has_zones, retimed


@dataclass
class Excerpt:
    logs: Logs  # with the recorded timestamps; `write` applies the offsets and the zones
    collected: dict[str, float]  # when each log was cut
    kind: str = "whole"
    steps: list[str] = field(default_factory=list)  # a description of each cut
    offsets: dict[str, int] = field(default_factory=dict)  # seconds by which a server's clock is ahead
    zones: dict[str, int] = field(default_factory=dict)  # seconds east of UTC
    may_be_declined: bool = False  # a cut may leave no line of a known format

    def __str__(self) -> str:
        return ", ".join(self.steps) or "whole logs"

    @property
    def first_line(self) -> float:
        return min(lines[0].earliest for lines in self.logs.values())

    @property
    def last_line(self) -> float:
        return max(line.earliest for lines in self.logs.values() for line in lines)

    @property
    def end(self) -> float:
        return max(self.collected[name] for name in self.logs)

    def owner(self, file: str) -> str | None:
        name = PurePath(file).name.removesuffix(".log")
        return name if name in self.logs else None

    def line(self, file: str, number: int) -> Line | None:
        lines = self.logs.get(self.owner(file) or "", [])
        return lines[number - 1] if 1 <= number <= len(lines) else None

    def clock_error(self, name: str) -> int:
        """Seconds by which a server's timestamps are ahead. A time zone counts only if the timestamps do not state it."""
        has_hidden_zone = name in self.zones and not has_zones(self.logs.get(name, []))
        return self.offsets.get(name, 0) + (self.zones[name] if has_hidden_zone else 0)

    def write(self, folder: Path) -> list[str]:
        """Returns the names of the files."""
        for name, lines in self.logs.items():
            offset, zone = self.offsets.get(name, 0), self.zones.get(name, 0)
            shown = (shown_text(line, offset + line.delay, zone) for line in lines)
            (folder / f"{name}.log").write_bytes("".join(shown).encode())
        return [f"{name}.log" for name in self.logs]


def shown_text(line: Line, offset: int, zone: int) -> str:
    return prefix(line, offset + zone) + (retimed(line, offset, zone) if offset or zone else line).text
