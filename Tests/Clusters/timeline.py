"""The truth of a recording as text, in the order of time."""

from datetime import UTC, datetime

from truth import Status, Truth


def clock(time: float) -> str:
    return datetime.fromtimestamp(time, UTC).strftime("%H:%M:%S.%f")[:-3]


def describe(status: Status) -> str:
    parts = []
    for name, group in status["groups"].items():
        words = ["LEADER" if group["role"] == "leader" else group["role"]]
        if "term" in group:
            words.append(f"in term {group['term']}")
        if "leader" in group and group["role"] != "leader":
            words.append(f"of {group['leader']}")
        if "members" in group:
            members = sorted(group["members"].items())
            words.append(f"({' '.join(peer + ('' if member['isVoter'] else ':learner') for peer, member in members)})")
        parts.append(("" if name == "default" else f"{name}: ") + " ".join(words))
    if "problem" in status:
        parts.append(status["problem"])
    return "; ".join(parts) or "no groups"


def timeline(truth: Truth) -> str:
    lines = [(truth["formed"], "the cluster has formed"), (truth["end"][0], "the logs end")]
    for fault in truth["faults"]:
        title = " ".join([fault["fault"], *fault["servers"]])
        lines.append((fault["begin"], f"* FAULT {title}" + (f" (refused: {fault['refused']})" if "refused" in fault else "")))
        if fault["end"] is not None:
            lines.append((fault["end"], f"* END of {title}"))
    for action in truth["actions"]:
        lines.append(
            (action["time"][0], f"* {' '.join([action['action'], *action['servers']])} (until {clock(action['time'][1])})")
        )
    for name, server in truth["servers"].items():
        for process in server["processes"]:
            lines.append((process["start"], f"* start {name}"))
            if "signal" in process:
                lines.append((process["signal"], f"* {'kill' if process['how'] == 'killed' else 'stop'} {name}"))
            if "exit" in process:
                lines.append((process["exit"], f"{name} exited with status {process['exitStatus']}"))
        lines += [(span["first"][1], f"{name}: {describe(span['status'])}") for span in server["statuses"]]
    lines += [(span["first"][1], f"writes {'succeed' if span['succeeded'] else 'fail'}") for span in truth["writes"]]
    final, load = truth["final"], truth["load"]
    writes = "writes succeed" if final["writesSucceed"] else "writes fail"
    states = [f"{name} {' '.join([server['process'], *server['faults']])}" for name, server in final["servers"].items()]
    return "\n".join(
        [
            f"{truth['system']} {truth['version']}, seed {truth['seed']}. Times are UTC, and * marks what the recorder did.",
            f"Each server was polled every {truth['polling']['interval']} s. The longest stall was {load['longestStall']} s"
            + (", and the machine was too busy for the run to count as healthy." if load["isTooHigh"] else "."),
            *(f"{clock(time)}  {text}" for time, text in sorted(lines)),
            f"At the end: leader {final['leader'] or 'none'}; voters {' '.join(final['voters'])}; {writes}; {', '.join(states)}",
        ]
    )
