"""The traces that the tests of diagrams draw."""

import json
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

HOSTILE_NAMES = [
    "</text><script>alert(1)</script>",
    "a;b #35; %%{init: {}}%%",
    "end",
    "\"q\" & 'r' \\N\u0007",
    "日本語のサーバー🙂",
    "W" * 200,
]


def samples():
    """The arguments for each sample, by a name: its logs together, and each trace or behavior alone."""
    found = {}
    for folder in sorted(path for path in (ROOT / "samples").iterdir() if path.is_dir()):
        if logs := sorted(folder.glob("*.log")):
            found[folder.name] = logs
        for trace in sorted([*folder.glob("*.ndjson"), *folder.glob("*.out")]):
            found[f"{folder.name}/{trace.stem}"] = [trace]
    return found


def stories():
    """The samples, and the correct runs whose turning points are hardest to draw."""
    turns = sorted((ROOT / "Tests/Fixtures/Output/RunsToDraw").glob("turns-*"))
    return {**samples(), **{path.stem: [path] for path in turns}}


def write_two_leaders(path, names):
    """Writes a trace in which the first and the last server both win term 1 with the votes of all others."""
    events = [{"format": "raft-trace", "version": 1}]
    for candidate in (names[0], names[-1]):
        events.append({"event": "roleChanged", "server": candidate, "role": "candidate", "after": {"currentTerm": 1}})
        for voter in names[1:-1]:
            request = {"type": "RequestVoteRequest", "from": candidate, "to": voter, "term": 1}
            reply = {"type": "RequestVoteResponse", "from": voter, "to": candidate, "term": 1, "voteGranted": True}
            events += [
                {"event": "messageSent", "server": candidate, "message": request},
                {"event": "messageReceived", "server": voter, "message": request},
                {"event": "voteGranted", "server": voter, "candidate": candidate, "term": 1},
                {"event": "messageSent", "server": voter, "message": reply},
                {"event": "messageReceived", "server": candidate, "message": reply},
            ]
        events.append({"event": "roleChanged", "server": candidate, "role": "leader", "after": {"currentTerm": 1}})
    path.write_text("".join(json.dumps(event) + "\n" for event in events), encoding="utf-8")
    return path
