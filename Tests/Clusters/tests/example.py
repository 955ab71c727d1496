"""A small truth and a right report for it. Times are seconds after noon.

n1 leads term 2 from 1.1, and is killed at 10. n2 leads term 3 from 11.5. n1 restarts at 20, n3 is removed at 25, and the logs
end at 30.
"""

from datetime import UTC, datetime

NOON = datetime(2026, 1, 1, 12, tzinfo=UTC).timestamp()


def at(seconds):
    return NOON + seconds


def stamp(seconds):
    return datetime.fromtimestamp(at(seconds), UTC).isoformat()


def line(seconds):
    return {"file": "n1.log.gz", "line": 1, "time": stamp(seconds)}


def moment(earliest, latest):
    return {"earliest": stamp(earliest), "latest": stamp(latest)}


def span(first, last, group=None):
    status = {"groups": {"default": group}} if group else {"groups": {}, "problem": "no answer"}
    return {"status": status, "first": [at(first), at(first + 0.01)], "last": [at(last), at(last + 0.01)], "polls": 2}


def leads(name, term, members=("n1", "n2", "n3")):
    return {
        "role": "leader",
        "term": term,
        "leader": name,
        "members": {m: {"identity": f"id-{m}", "isVoter": True} for m in members},
    }


def follows(leader, term):
    return {"role": "follower", "term": term} | ({"leader": leader} if leader else {})


def action(name, server, time):
    return {"action": name, "servers": [server], "time": [at(time), at(time + 0.01)]}


def fault(name, server, begin, end):
    return {"fault": name, "servers": [server], "begin": at(begin), "end": end and at(end)}


def writes(first, last, succeeded=True):
    return {"succeeded": succeeded, "first": [at(first), at(first + 0.01)], "last": [at(last), at(last + 0.01)]}


def server(number, statuses):
    start = [span(0.2, 1, follows(None, 1))]
    return {
        "address": f"127.0.0.1{number}",
        "log": f"n{number}.log.gz",
        "processes": [{"start": at(0)}],
        "statuses": start + statuses,
    }


def healthy_truth():
    return {
        "system": "etcd",
        "groups": {"default": ""},
        "founders": ["n1", "n2", "n3"],
        "formed": at(2),
        "end": [at(30), at(30)],
        "faults": [],
        "actions": [],
        "final": {
            "servers": {f"n{n}": {"process": "running", "faults": []} for n in (1, 2, 3)},
            "writesSucceed": True,
            "voters": ["n1", "n2", "n3"],
        },
        "polling": {"interval": 0.2, "timeout": 1, "lag": 0.05},
        "load": {"isTooHigh": False},
        "writes": [writes(1.5, 29.9)],
        "servers": {
            "n1": server(1, [span(1.2, 29.9, leads("n1", 2))]),
            "n2": server(2, [span(1.2, 29.9, follows("n1", 2))]),
            "n3": server(3, [span(1.2, 29.9, follows("n1", 2))]),
        },
    }


def truth():
    result = healthy_truth()
    result["faults"] = [fault("kill", "n1", 10, 20), fault("remove-member", "n3", 25, None)]
    result["actions"] = [action("remove", "n3", 25)]
    result["writes"] = [writes(1.5, 9.9), writes(10.3, 11.5, False), writes(11.9, 29.9)]
    result["final"]["voters"] = ["n1", "n2"]
    result["final"]["servers"]["n3"]["faults"] = ["remove-member"]
    waiting = span(1.2, 11.4, follows("n1", 2))
    result["servers"] = {
        "n1": server(1, [span(1.2, 9.8, leads("n1", 2)), span(10.1, 20.2), span(20.4, 29.9, follows("n2", 3))]),
        "n2": server(2, [waiting, span(11.6, 24.9, leads("n2", 3)), span(25.1, 29.9, leads("n2", 3, ["n1", "n2"]))]),
        "n3": server(3, [dict(waiting), span(11.6, 29.9, follows("n2", 3))]),
    }
    killed = {"start": at(0), "signal": at(10), "exit": at(10.01), "how": "killed", "exitStatus": -9}
    result["servers"]["n1"]["processes"] = [killed, {"start": at(20)}]
    return result


def report():
    loss = moment(9.9, 10.02)

    def claimed(name, state, *processes):
        return {"name": name, "names": [], "files": [f"{name}.log.gz"], "processes": list(processes), "state": state}

    group = {
        "group": "default",
        "servers": [
            claimed("n1", "up", {"start": line(0.1), "end": {"how": "killed", **loss}}, {"start": line(20.1)}),
            claimed("n2", "up", {"start": line(0.1)}),
            claimed("n3", "removed", {"start": line(0.1)}),
        ],
        "membership": [{"server": "n3", "change": "removed", "evidence": [line(25.005)]}],
        "leaderships": [
            {"leader": "n1", "term": 2, "start": line(1.1), "end": {"reason": "killed", **loss}},
            {"leader": "n2", "term": 3, "start": line(11.5)},
        ],
        "outages": [
            {
                "previous": {"leader": "n1", "term": 2},
                "next": {"leader": "n2", "term": 3},
                "start": dict(loss),
                "end": line(11.5),
                "atLeast": 1_480_000_000,
                "atMost": 1_600_000_000,
            }
        ],
        "final": {"leader": "n2", "term": 3, "hasLeader": True},
    }
    return {"verdict": "conforms", "warnings": [], "history": [group]}
