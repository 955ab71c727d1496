"""Brings a real etcd cluster into a state in which a wrong step loses acknowledged writes."""

import re
import shutil
from contextlib import suppress
from functools import partial
from pathlib import Path

from failure import Failure
from recording.cluster import Cluster
from recording.hosts import Hosts
from recording.installation import installed, run
from recording.server import Server
from repairing.stores.etcd import EtcdStore
from repairing.trial import SIZE, VARIANT
from systems import SYSTEMS
from systems.etcd import PEER_PORT
from systems.system import REQUEST_ERRORS, Settings

Writes = set[tuple[str, str]]

# Seconds after which a wait fails. A fast machine never waits that long.
LIMIT = 120
WRITE_SIZE = 16


class Scene:
    """Three members on the loopback interface, with a client for each leader."""

    def __init__(self, folder: Path) -> None:
        settings = Settings(installed(SYSTEMS["etcd"].package), folder, SIZE, uses_tls=False, has_quota=False, variant=VARIANT)
        self.folder = folder
        self.store = EtcdStore(settings)
        self.cluster = Cluster(self.store, Hosts(), folder)

    def write(self, side: list[Server], count: int) -> Writes:
        """Returns the writes that this side has acknowledged."""
        writes = {(f"{side[0].name}-{len(self.store.acknowledged)}-{number}", "value") for number in range(count)}
        for key, value in writes:
            self.cluster.insist(partial(self._put, side, key, value), LIMIT)
        self.store.acknowledged += writes
        return writes

    def contents(self, server: Server) -> Writes:
        """The read is linearizable, so the server has then applied every acknowledged write."""
        found: Writes = set()
        self.cluster.insist(lambda: found.update(self.store.contents(server)), LIMIT)
        return found

    def force_split(self, forced: Server) -> None:
        """Restarts one member with `--force-new-cluster`, and leaves that option in its configuration."""
        self.contents(forced)
        forced.stop()
        # At its usual port, it would tell the others that they are removed, and they would exit.
        forced.has_wrong_port = True
        self.store.force_membership(forced)
        self.cluster.start(forced)
        self.store.force_membership(forced)
        self.cluster.await_leader([forced])
        # A healthy member logs little. Only a line clearly after that election shows that the others went on.
        self.cluster.wait(0.5)
        sizes = {server.log: server.log.stat().st_size for server in self.cluster.members if server is not forced}
        if not self.cluster.wait(LIMIT, lambda: any(log.stat().st_size > size for log, size in sizes.items())):
            raise Failure(f"no member misses {forced.name}")

    def force_eviction(self, forced: Server) -> Writes:
        """Restarts one member with `--force-new-cluster`, so that the others exit. Returns the writes that only they have."""
        others = [server for server in self.cluster.members if server is not forced]
        self.contents(forced)
        forced.stop()
        missed = self.write(others, 5)
        self.store.force_membership(forced)
        self.cluster.start(forced)
        self.store.force_membership(forced)
        if not self.cluster.wait(LIMIT, lambda: not any(server.is_running for server in others)):
            raise Failure(f"{forced.name} does not make the others exit")
        return missed

    def wipe_majority(self, holder: Server) -> Writes:
        """The others restart empty and elect a leader before the holder is back. Returns the writes that they lost."""
        cluster, store = self.cluster, self.store
        lost = self._stop_holder(holder)
        wiped, old_term = self._wipe_others(holder)
        # In an earlier term than its own, the holder would depose their leader, and might win. And in a term that was used
        # before, the logs might not show which of two equal elections it follows.
        cluster.insist(partial(self._pass_term, wiped, old_term), LIMIT)
        store.set_clients(are_running=True)
        self.write(wiped, 1)
        size = holder.log.stat().st_size
        cluster.start(holder)
        if not cluster.wait(LIMIT, lambda: b"elected leader" in holder.log.read_bytes()[size:]):
            raise Failure(f"{holder.name} does not follow the new leader")
        return lost

    def wipe_followers(self, holder: Server) -> tuple[Writes, Writes]:
        """The others restart empty and take writes, and then elect the holder. Returns the writes that they lost, and those.

        The holder has other entries at the indices of the new ones, usually in the same term, so it never learns of them.
        """
        cluster, store = self.cluster, self.store
        store.set_clients(are_running=False)
        # With entries of later terms than the others will have, only the holder can win.
        cluster.insist(partial(self._pass_term, cluster.members, self._term(cluster.await_leader(cluster.members)) + 3), LIMIT)
        lost = self._stop_holder(holder)
        wiped, _ = self._wipe_others(holder)
        new = self.write(wiped, 5)
        for server in wiped:
            self.contents(server)
            store.flush(server)
        for server in wiped:
            server.kill()
        size = holder.log.stat().st_size
        cluster.start(holder)
        cluster.start(wiped[0])
        if not cluster.wait(LIMIT, lambda: b"became leader" in holder.log.read_bytes()[size:]):
            raise Failure(f"{holder.name} is not elected")
        cluster.start(wiped[1])
        store.set_clients(are_running=True)
        return lost, new

    def flush(self) -> None:
        """Puts the writes so far into the database files, from which `read_backup` reads a copy."""
        for server in self.cluster.members:
            with suppress(*REQUEST_ERRORS):
                self.store.flush(server)

    def unsaved(self, writes: Writes, backups: list[Path]) -> Writes:
        """The writes that are in none of the backups."""
        for backup in backups:
            if writes:
                writes = writes - self.read_backup(backup)
        return writes

    def keep_writing(self) -> None:
        """From now on, each leader gets a write whenever the rig waits, unless the clients are stopped."""
        self.cluster.chores.append(self._write_to_leaders)

    def read_backup(self, backup: Path) -> Writes:
        """Restores a snapshot, or the database in a copy of a data directory, as a cluster of its own."""
        reader = Server("reader", self.cluster.hosts.address(SIZE + 1), self.folder, [])
        url = f"http://{reader.address}:{PEER_PORT}"
        options = ["--name=reader", f"--data-dir={reader.data}", f"--initial-advertise-peer-urls={url}"]
        options.append(f"--initial-cluster=reader={url}")
        file = [backup / "member/snap/db", "--skip-hash-check"] if backup.is_dir() else [backup]
        run(self.store.program("usr/bin/etcdutl"), "snapshot", "restore", *map(str, file), *options)
        try:
            reader.start([*self.store.command(reader, [reader]), "--heartbeat-interval=10", "--election-timeout=100"], {})
            return self.contents(reader)
        finally:
            reader.kill()
            shutil.rmtree(reader.disk)

    def _stop_holder(self, holder: Server) -> Writes:
        """Returns the writes so far, all of which it has."""
        self.store.set_clients(are_running=False)
        writes = set(self.store.acknowledged)
        self.contents(holder)
        holder.stop()
        return writes

    def _wipe_others(self, holder: Server) -> tuple[list[Server], int]:
        """Returns the servers that it has restarted without their data, and the last term before that."""
        wiped = [server for server in self.cluster.members if server is not holder]
        for server in wiped:
            server.kill()
        old_logs = b"".join(server.log.read_bytes() for server in self.cluster.members)
        old_term = max(map(int, re.findall(rb"became \w+ at term (\d+)", old_logs)))
        for server in wiped:
            shutil.rmtree(server.data)
            self.cluster.start(server)
        return wiped, old_term

    def _term(self, server: Server) -> int:
        return int(self.store.status(server)["groups"]["default"].get("term", 0))

    def _put(self, side: list[Server], key: str, value: str) -> None:
        self.store.put(self.cluster.await_leader(side), key, value)

    def _pass_term(self, side: list[Server], term: int) -> None:
        """Moves the leadership between some servers until their term is later than this one."""
        while self._term(leader := self.cluster.await_leader(side)) <= term:
            self.store.move_leader(leader, next(server for server in side if server is not leader))

    def _write_to_leaders(self) -> None:
        for server in self.cluster.members:
            if (status := self.cluster.observer.latest(server)) and status["role"] == "leader":
                with suppress(*REQUEST_ERRORS):
                    self.store.write(server, WRITE_SIZE)
