"""Runs a printed command, which may use only known programs and the rig's own files."""

import os
import shlex
import subprocess
from itertools import groupby
from pathlib import Path

from failure import Failure

PROGRAMS = {"consul", "etcdctl", "etcdutl", "nomad", "vault", "curl"}
PROGRAMS |= {"chmod", "chown", "df", "findmnt", "grep", "ls", "mv", "namei", "prlimit", "wc"}
TIME_LIMIT = 60


def pipeline(command: str, folder: Path) -> list[list[str]]:
    """The arguments of each program. There is no shell, so `|` is the only operator."""
    stages = [list(words) for is_pipe, words in groupby(shlex.split(command), lambda word: word == "|") if not is_pipe]
    for program, *arguments in stages:
        if program not in PROGRAMS:
            raise Failure(f"the rig does not run {program}")
        for argument in arguments:
            path = Path(os.path.normpath(folder / argument.rpartition("=")[2]))
            if not path.is_relative_to(folder) and not (program in ("ls", "grep") and path.is_relative_to("/proc")):
                raise Failure(f"{argument} is not one of the rig's files")
    return stages


def execute(command: str, folder: Path, environment: dict[str, str], typed: str) -> tuple[int, str]:
    """Returns the first exit status other than 0, and the output. `typed` is the answer if the command prompts."""
    keyboard, terminal = os.openpty()
    try:
        os.write(keyboard, f"{typed}\n".encode())
        output = None
        for arguments in pipeline(command, folder):
            result = subprocess.run(
                arguments,
                cwd=folder,
                env=environment,
                stdin=terminal if output is None else None,
                input=output,
                capture_output=True,
                text=True,
                check=False,
                timeout=TIME_LIMIT,
            )
            output = result.stdout
            if result.returncode != 0:
                return result.returncode, output + result.stderr
        return 0, output or ""
    except (FileNotFoundError, subprocess.TimeoutExpired) as error:
        raise Failure(f"cannot run `{command}`: {error}") from error
    finally:
        os.close(keyboard)
        os.close(terminal)
