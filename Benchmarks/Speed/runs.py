"""Writes correct runs of any length: a lab's debug prints, printed states, and a recording in which the membership keeps changing."""

import json
import random
from collections.abc import Iterator
from itertools import count
from pathlib import Path

Event = dict[str, object]


def printed_election(leader: int, followers: list[int], term: int) -> Iterator[str]:
    yield f"TERM S{leader} Converting to Candidate, calling election T:{term}"
    for follower in followers:
        yield f"TERM S{follower} Converting to Follower in T{term}"
        yield f"VOTE S{follower} Granting vote to S{leader} at T{term}"
        yield f"VOTE S{leader} <- S{follower} Got vote for T{term}"
    yield f"LEAD S{leader} Achieved Majority for T{term}, converting to Leader"


def printed_run(chance: random.Random) -> Iterator[str]:
    """Three servers exchange heartbeats, and about every third round has a command."""
    index = 0
    last_term = 0
    for term in count(1):
        leader = chance.randrange(3)
        followers = [server for server in range(3) if server != leader]
        yield from printed_election(leader, followers, term)
        for _ in range(chance.randrange(20, 200)):
            entries = int(chance.randrange(3) == 0)
            for follower in followers:
                yield f"LOG1 S{leader} -> S{follower} Sending PLI: {index} PLT: {last_term} N: {entries} LC: {index}"
                yield f"TIMR S{follower} Resetting ELT, received AppEnt from S{leader} T{term}"
                yield f"LOG1 S{leader} <- S{follower} OK Append MI: {index + entries}"
            if not entries:
                continue
            index += 1
            last_term = term
            command = chance.randrange(10**9)
            for server in (leader, *followers):
                yield f"CMIT S{server} Updating commitIndex to {index} at T{term}"
                yield f"CMIT S{server} Applying index {index} cmd {command}"


def lab_prints(size: int, folder: Path) -> Path:
    """Writes about so many bytes of prints, which no mapping knows."""
    path = folder / f"lab-{size}.log"
    folder.mkdir(parents=True, exist_ok=True)
    chance = random.Random(1)
    time = 0
    written = 0
    with path.open("w") as file:
        for line in printed_run(chance):
            time += chance.randrange(5)
            written += file.write(f"{time:06} {line}\n")
            if written >= size:
                break
    return path


def exchange(leader: str, peer: str, term: int, request: Event, response: Event) -> Iterator[Event]:
    for source, destination, body in ((leader, peer, request), (peer, leader, response)):
        message = {**body, "from": source, "to": destination, "term": term}
        yield {"event": "messageSent", "server": source, "message": message}
        yield {"event": "messageReceived", "server": destination, "message": message}


def changing_run(changes: int, *, elects: bool, renames: bool) -> Iterator[Event]:
    """A fourth voter is added and removed again and again, each change after an ordinary entry."""
    founders = ["a", "b", "c"]
    for server in founders:
        yield {"event": "start", "server": server, "after": {"currentTerm": 0, "lastLogIndex": 0, "configuration": {"voters": founders}}}
    term = 0
    index = 0
    last_term = 0
    for change in range(changes):
        leader = founders[change % 3 if elects else 0]
        peers = [server for server in founders if server != leader]
        if elects or term == 0:
            term += 1
            request: Event = {"type": "RequestVoteRequest", "lastLogIndex": index, "lastLogTerm": last_term}
            for peer in peers:
                yield from exchange(leader, peer, term, request, {"type": "RequestVoteResponse", "voteGranted": True})
        added = [] if change % 2 else [f"d{change}" if renames else "d"]
        for is_change in (False, True):
            if is_change:
                yield {"event": "configurationProposed", "server": leader, "index": index + 1, "configuration": {"voters": founders + added}}
            request = {"type": "AppendEntriesRequest", "prevLogIndex": index, "prevLogTerm": last_term, "leaderCommit": index}
            index += 1
            last_term = term
            request["entries"] = [{"index": index, "term": term}]
            for peer in peers:
                yield from exchange(leader, peer, term, request, {"type": "AppendEntriesResponse", "success": True, "matchIndex": index})
            yield {"event": "committed", "server": leader, "index": index, "term": term}


def state_records(chance: random.Random) -> Iterator[Event]:
    """Three servers print their state after each step. Each run ends at 50 entries, and has a seed of its own."""
    for seed in count(1):
        logs: list[list[Event]] = [[], [], []]
        commits = [0, 0, 0]
        term = 0
        while len(logs[0]) < 50:
            term += 1
            leader = chance.randrange(3)
            followers = [server for server in range(3) if server != leader]
            steps = [(leader, "candidate", "elect"), *((server, "follower", "elect") for server in followers), (leader, "leader", "elect")]
            for _ in range(min(chance.randrange(5, 30), 50 - len(logs[0]))):
                for action in ("append", "commit"):
                    steps += [(leader, "leader", action), *((server, "follower", action) for server in followers)]
            for server, role, action in steps:
                if action == "append":
                    entry: Event = {"term": term, "command": f"x={chance.randrange(10**6)}"}
                    logs[server].append(entry if server == leader else logs[leader][-1])
                if action == "commit":
                    commits[server] = len(logs[server])
                state: Event = {"seed": seed, "node": f"n{server}", "term": term, "role": role, "votedFor": f"n{leader}"}
                yield state | {"log": logs[server], "commitIndex": commits[server]}


def printed_states(size: int, folder: Path) -> Path:
    """Writes about so many bytes of states, as JSON lines."""
    path = folder / f"states-{size}.jsonl"
    folder.mkdir(parents=True, exist_ok=True)
    written = 0
    with path.open("w") as file:
        for record in state_records(random.Random(1)):
            written += file.write(json.dumps(record) + "\n")
            if written >= size:
                break
    return path


def membership_changes(changes: int, folder: Path, *, elects: bool, renames: bool) -> Path:
    """Writes a native trace with every message."""
    path = folder / f"changes-{changes}{'-elections' * elects}{'-names' * renames}.ndjson"
    folder.mkdir(parents=True, exist_ok=True)
    dialect = {"showsMessages": True, "coverage": "whole", "isOrdered": True, "isComplete": False}
    with path.open("w") as file:
        file.write(json.dumps({"format": "raft-trace", "version": 7, "dialect": dialect}) + "\n")
        file.writelines(json.dumps(event) + "\n" for event in changing_run(changes, elects=elects, renames=renames))
    return path
