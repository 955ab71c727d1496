"""One server of a cluster, and its processes."""

import os
import signal
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path

from recording.certificates import Certificate
from truth import Process

# The recorder is root in its namespace, and root may open any file. In a further one, the same files belong to a plain user.
AS_PLAIN_USER = ["unshare", "--user", "--map-user=1000", "--map-group=1000"]


def now() -> float:
    return round(time.time(), 4)


class Server:
    def __init__(self, name: str, address: str, folder: Path, enter: list[str]) -> None:
        self.name = name
        self.identity = name  # the name in its configuration
        self.address = address
        self.disk = folder / name
        self.data = self.disk / "data"
        self.log = folder / f"{name}.log"
        self.certificate: Certificate = "valid"
        self.has_wrong_port = False
        self.is_unprivileged = False
        self.open_files_limit: int | None = None
        self.stays_sealed = False
        self.founds_cluster = False  # although it was added to one
        self.is_paused = False
        self.processes: list[Process] = []
        self._enter = enter
        self._child: subprocess.Popen[bytes] | None = None
        self._exited = threading.Event()

    @property
    def is_running(self) -> bool:
        return self._child is not None and not self._exited.is_set()

    def peer_port(self, usual: int) -> int:
        """The port on which the server listens for its peers. They always dial the usual one."""
        return usual + 100 if self.has_wrong_port else usual

    def start(self, command: list[str], environment: dict[str, str]) -> None:
        """Must be called on the main thread, because the kernel kills the process when the calling thread ends."""
        folder = self.disk.parent
        base = {"PATH": os.environ["PATH"], "HOME": str(folder), "LANG": "C.UTF-8", "TZ": "UTC"}
        user = AS_PLAIN_USER if self.is_unprivileged else []
        limit = ["prlimit", f"--nofile={self.open_files_limit}"] if self.open_files_limit else []
        process: Process = {"start": now()}
        with open(self.log, "ab") as log:
            child = subprocess.Popen(
                [*self._enter, *user, "setpriv", "--pdeathsig", "KILL", *limit, *command],
                cwd=folder,
                env=base | environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        # The observer's threads read the last process as soon as the server counts as running.
        self.processes.append(process)
        self._child = child
        self._exited = threading.Event()
        threading.Thread(target=self._await_exit, args=(child, process, self._exited), daemon=True).start()

    @staticmethod
    def _await_exit(child: subprocess.Popen[bytes], process: Process, exited: threading.Event) -> None:
        process["exitStatus"] = child.wait()
        process["exit"] = now()
        process.setdefault("how", "exited")
        exited.set()

    def _send(self, number: signal.Signals) -> None:
        if self._child and self.is_running:
            with suppress(ProcessLookupError):
                os.kill(self._child.pid, number)

    def kill(self) -> None:
        if self.is_running:
            self.processes[-1].setdefault("signal", now())
            self.processes[-1]["how"] = "killed"
            self._send(signal.SIGKILL)
            self._exited.wait()
        self.is_paused = False

    def stop(self) -> None:
        """Asks the server to shut down, and kills it if that takes too long, as a service manager does."""
        if self.is_running:
            self.processes[-1]["signal"] = now()
            self.processes[-1]["how"] = "stopped"
            self._send(signal.SIGTERM)
            self._exited.wait(30)
            self.kill()

    def pause(self) -> None:
        self._send(signal.SIGSTOP)
        self.is_paused = True

    def resume(self) -> None:
        self._send(signal.SIGCONT)
        self.is_paused = False
