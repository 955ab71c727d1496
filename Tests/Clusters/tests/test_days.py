"""Stretching a recording over days, its journal, and the search for invented servers."""

from itertools import pairwise
from pathlib import Path

import pytest

from excerpts.case import Facts
from excerpts.days import DAY, ROUTINE_INTERVAL, stretched_excerpts
from excerpts.invention import invented_servers
from excerpts.logs import STAMP, read_logs, true_time
from scoring.report import Names
from truth import read_truth

RECORDING = Path(__file__).resolve().parents[1] / "Recordings/etcd-7-kill"
TRUTH = read_truth(RECORDING)


def written(folder, kind, name):
    excerpts = stretched_excerpts(read_logs(RECORDING, TRUTH), Facts(TRUTH), 1)
    next(each for each in excerpts if each.kind == kind).write(folder)
    return (folder / f"{name}.log").read_text()


def span(text):
    times = [true_time(stamp) for line in text.splitlines() if (stamp := STAMP.match(line))]
    assert all(later > earlier - 1 for earlier, later in pairwise(times))
    return times[-1] - times[0]


def test_the_last_day_is_the_end_of_the_days(tmp_path):
    survivor = TRUTH["final"]["leader"]
    days, last_day = (written(tmp_path, kind, survivor) for kind in ("days", "last day"))
    assert span(days) > DAY >= span(last_day) > DAY - 3 * ROUTINE_INTERVAL
    assert days.endswith(last_day)
    assert "starting an etcd server" in days
    assert "starting an etcd server" not in last_day


def test_only_the_journal_of_the_killed_server_has_the_signal(tmp_path):
    killed = [name for name in TRUTH["servers"] if "status=9/KILL" in written(tmp_path, "last day as a journal", name)]
    assert killed == TRUTH["faults"][0]["servers"]


@pytest.mark.parametrize(
    ("servers", "expected"),
    [
        ([{"name": "n1", "files": ["n1.log"]}, {"name": "n2"}], []),
        ([{"name": "web"}], ["web is no server"]),
        ([{"name": name, "files": ["n1.log"]} for name in ("n1/8", "n1/9")], ["n1 is divided into n1/8, n1/9"]),
    ],
)
def test_invented_servers(servers, expected):
    assert invented_servers({"history": [{"servers": servers}]}, TRUTH, Names(TRUTH)) == expected
