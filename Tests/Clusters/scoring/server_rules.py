"""Scores each server's restarts, how its processes ended, and its state when the logs end."""

from scoring.conditions import Conditions, end_window
from scoring.leader_rules import RECENT
from scoring.quiet_logs import has_quiet_logs, reset
from scoring.report import ClaimedServer, End, latest_time
from scoring.score import TOLERANCE, Outcome, Score, Topic
from timeline import clock
from truth import Process, ServerTruth, Truth


def score_processes(claimed: ClaimedServer, truth: Truth, score: Score) -> set[int]:
    """Returns the positions of the true processes whose start the report shows."""
    name, server = claimed.name, truth["servers"][claimed.name]
    processes = server["processes"]
    positions: list[int] = []
    unseen = reset(name, truth)
    if any(claim.start and unseen[0] <= latest_time(claim.start) <= unseen[1] for claim in claimed.processes):
        score.add(Topic.RESTART, Outcome.UNDECIDED, f"{name} restarted within its process when it was removed")
        return set(range(len(processes)))
    for claim in claimed.processes:
        if claim.start is None:
            position = positions[-1] + 1 if positions else 0
        else:
            position = max(0, sum(process["start"] <= latest_time(claim.start) + 0.002 for process in processes) - 1)
        if positions:
            when = "" if claim.start is None else f" at {clock(claim.start)}"
            is_new = positions[-1] < position < len(processes)
            score.expect(Topic.RESTART, is_new, f"{name} restarted{when}; really it did not")
        positions.append(min(position, len(processes) - 1))
    for claim, first, following in zip(claimed.processes, positions, [*positions[1:], len(processes)], strict=False):
        # If the report missed a restart, its process stands for several. One that it invented has been counted already.
        if claim.end and first < following:
            # Such a log has no message about a shutdown either, so that "killed" tells nothing.
            is_moot = claim.end.how == "killed" and has_quiet_logs(truth)
            score_end(name, End("unknown", claim.end.moment) if is_moot else claim.end, processes[first:following], server, score)
    return set(positions)


def score_end(name: str, claim: End, processes: list[Process], server: ServerTruth, score: Score) -> None:
    ended = [process for process in processes if "exit" in process]
    if not ended:
        return score.add(Topic.PROCESS_END, Outcome.WRONG, f"{name} ended ({claim.how}); really it ran until the logs end")
    score.expect_within(claim.moment, [end_window(process) for process in ended], f"the process of {name} ended")
    if claim.how != "unknown":
        is_right = any(claim.how in true_endings(process, server) for process in ended)
        really = "exited by itself" if ended[-1]["how"] == "exited" else f"was {ended[-1]['how']}"
        score.expect(Topic.PROCESS_END, is_right, f"{name} ended ({claim.how}); really it {really} at {clock(ended[-1]['exit'])}")


def true_endings(process: Process, server: ServerTruth) -> set[str]:
    """In a report, "killed" means that the process ended without a message about it."""
    if process["how"] == "exited":
        return {"shutdown", "fatalError"} if process["exitStatus"] == 0 else {"shutdown", "fatalError", "killed"}
    if process["how"] == "killed":
        ignored_request_to_stop = process["exit"] - process["signal"] > 10
        return {"killed", "shutdown"} if ignored_request_to_stop else {"killed"}
    # A server that has not finished starting may have no handler for SIGTERM yet.
    was_ready = any(
        process["start"] < span["first"][1] < process["signal"] and span["status"]["groups"] and "problem" not in span["status"]
        for span in server["statuses"]
    )
    return {"shutdown"} if was_ready else {"shutdown", "killed"}


def score_missing_restarts(shown: dict[str, set[int]], truth: Truth, score: Score) -> None:
    for name, server in truth["servers"].items():
        for position, process in enumerate(server["processes"]):
            if position > 0 and position not in shown.get(name, set()):
                score.add(Topic.RESTART, Outcome.MISSING, f"{name} restarted at {clock(process['start'])}")


def score_state(claimed: ClaimedServer, members: set[str], truth: Truth, score: Score, end: float) -> None:
    name, state = claimed.name, claimed.state
    if state == "unknown":
        return
    conditions, final = Conditions(truth), truth["final"]["servers"][name]
    really = " with ".join([final["process"], *final["faults"]]) + ("" if name in members else ", and no member")
    is_right = {
        "up": final["process"] == "running",
        "down": final["process"] == "down",
        "unreachable": final["process"] != "running" or bool(final["faults"]) or name not in members,
        "failing": bool(final["faults"]) or name not in members,
        "removed": name not in members,
    }.get(state, False)
    is_recent = any(last > end - RECENT - TOLERANCE for _, last in conditions.changes())
    # A server can be unreachable for a minority that is cut off, and one with a full disk may have stopped its Raft groups.
    is_relative = state == "unreachable" and not truth["final"]["writesSucceed"]
    is_partly_down = state == "down" and "full-disk" in final["faults"]
    # Nomad may add a removed server again, as a learner that is never promoted.
    is_readded = state == "removed" and "remove-member" in final["faults"] and name not in truth["final"]["voters"]
    is_doubtful = is_recent or is_relative or is_partly_down or is_readded
    outcome = Outcome.RIGHT if is_right else Outcome.UNDECIDED if is_doubtful else Outcome.WRONG
    score.add(Topic.FINAL_STATE, outcome, f"when the logs end, {name} is {state}; really it is {really}")
