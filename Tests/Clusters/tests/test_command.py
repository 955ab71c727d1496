"""The exit status and the messages of `score`, with scripts in place of raft-trace."""

import subprocess
import sys
from pathlib import Path

import pytest

CLUSTERS = Path(__file__).resolve().parents[1]
RECORDING = CLUSTERS / "Recordings/etcd-7-kill"


def score(folder, script, *arguments):
    binary = folder / "raft-trace"
    binary.write_text(f"#!/bin/sh\n{script}\n")
    binary.chmod(0o755)
    command = [sys.executable, CLUSTERS, "score", "--binary", binary, *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_omissions_fail_only_on_request(tmp_path):
    silent = """echo '{"verdict": "inconclusive"}'"""
    result = score(tmp_path, silent, RECORDING)
    assert result.returncode == 0
    assert "etcd-7-kill: missing leader: n1 in term 3" in result.stdout
    assert "1 of 1 runs passed, 0 of them with nothing missing." in result.stdout
    assert score(tmp_path, silent, RECORDING, "--require-all").returncode == 1


@pytest.mark.parametrize("script", ["exit 2", "echo text", "echo '{}'"])
def test_a_run_without_a_report_fails(tmp_path, script):
    result = score(tmp_path, script, RECORDING)
    assert result.returncode == 1
    assert "wrong verdict: no report" in result.stdout


def test_a_directory_without_recordings_is_an_error(tmp_path):
    result = score(tmp_path, "", tmp_path)
    assert (result.returncode, "found no truth.json" in result.stderr) == (2, True)
