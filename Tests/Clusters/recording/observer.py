"""Polls the servers' status, writes as a client, and measures how busy the machine is."""

import os
import threading
import time
from collections.abc import Callable

from recording.server import Server, now
from systems.system import POLL_TIMEOUT, REQUEST_ERRORS, System
from truth import GroupStatus, Load, Polling, Status, StatusSpan, WriteSpan

POLL_INTERVAL = 0.2
WRITE_INTERVAL = 0.4

# A delay of this length can make a healthy server complain: etcd sends a heartbeat every 0.1 s.
TOLERATED_STALL = 0.25
TOLERATED_ANSWER = 0.5
START_UP = 5


class Observer:
    def __init__(self, system: System) -> None:
        self.statuses: dict[str, list[StatusSpan]] = {}
        self.writes: list[WriteSpan] = []
        self.write_size = 16
        self.error: Exception | None = None
        self._system = system
        self._servers: list[Server] = []
        self._stopped = threading.Event()
        self._threads: list[threading.Thread] = []
        self._longest_stall = 0.0
        self._slowest_answer = 0.0
        self._is_formed = False
        self._repeat(self._measure_stall, 0)

    @property
    def polling(self) -> Polling:
        return {"interval": POLL_INTERVAL, "timeout": POLL_TIMEOUT, "lag": self._system.status_lag}

    def watch(self, server: Server) -> None:
        self.statuses[server.name] = []
        self._servers.append(server)
        self._repeat(lambda: self._poll(server), POLL_INTERVAL)

    def start_writing(self) -> None:
        self._is_formed = True
        self._repeat(self._write, WRITE_INTERVAL)

    def stop(self) -> None:
        self._stopped.set()
        for thread in self._threads:
            thread.join(2 * POLL_TIMEOUT)

    def latest(self, server: Server, group: str | None = None) -> GroupStatus | None:
        """The current process's latest answer about a group, by default the first one."""
        spans = self.statuses[server.name]
        if not spans or not server.is_running or server.is_paused or spans[-1]["last"][0] < server.processes[-1]["start"]:
            return None
        return spans[-1]["status"]["groups"].get(group or next(iter(self._system.groups)))

    def is_ready(self, server: Server) -> bool:
        """Whether the server has finished starting, and knows the leader of some group."""
        knows_leader = any("leader" in status for group in self._system.groups if (status := self.latest(server, group)))
        return knows_leader and "problem" not in self.statuses[server.name][-1]["status"]

    def leader(self, group: str | None = None) -> Server | None:
        """The server that says it leads, and that most servers name as their leader."""
        answers = [(server, status) for server in self._servers if (status := self.latest(server, group))]
        named = [status.get("leader") for _, status in answers]
        leaders = [(server, status) for server, status in answers if status["role"] == "leader"]
        return max(leaders, key=lambda pair: (named.count(pair[0].name), pair[1].get("term", 0)))[0] if leaders else None

    def has_written_since(self, moment: float) -> bool:
        return bool(self.writes) and self.writes[-1]["succeeded"] and self.writes[-1]["last"][0] >= moment

    def load(self, *, expects_answers: bool) -> Load:
        is_slow = expects_answers and self._slowest_answer > TOLERATED_ANSWER
        return {
            "longestStall": round(self._longest_stall, 3),
            "slowestAnswer": round(self._slowest_answer, 3),
            "loadAverage": round(os.getloadavg()[0], 1),
            "isTooHigh": is_slow or self._longest_stall > TOLERATED_STALL,
        }

    def _repeat(self, step: Callable[[], None], interval: float) -> None:
        def loop() -> None:
            try:
                while not self._stopped.is_set():
                    due = time.monotonic() + interval
                    step()
                    self._stopped.wait(due - time.monotonic())
            except Exception as error:  # noqa: BLE001 - `Cluster.wait` raises it on the main thread
                self.error = error

        self._threads.append(threading.Thread(target=loop, daemon=True))
        self._threads[-1].start()

    def _measure_stall(self) -> None:
        before = time.monotonic()
        time.sleep(0.05)
        self._longest_stall = max(self._longest_stall, time.monotonic() - before - 0.05)

    def _poll(self, server: Server) -> None:
        asked = now()
        status: Status = {"groups": {}, "problem": "down"}
        if server.is_running:
            process = server.processes[-1]
            try:
                status = self._system.status(server)
            except REQUEST_ERRORS:
                status = {"groups": {}, "problem": "no answer"}
            if self._is_formed and asked > process["start"] + START_UP and "signal" not in process:
                self._slowest_answer = max(self._slowest_answer, now() - asked)
        window, spans = (asked, now()), self.statuses[server.name]
        if spans and spans[-1]["status"] == status:
            spans[-1]["last"] = window
            spans[-1]["polls"] += 1
        else:
            spans.append({"status": status, "first": window, "last": window, "polls": 1})

    def _write(self) -> None:
        asked, succeeded = now(), False
        if server := self.leader():
            try:
                self._system.write(server, self.write_size)
                succeeded = True
            except REQUEST_ERRORS:
                pass
        window = (asked, now())
        if self.writes and self.writes[-1]["succeeded"] == succeeded:
            self.writes[-1]["last"] = window
        else:
            self.writes.append({"succeeded": succeeded, "first": window, "last": window})
