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

    def wipe_majority(self, holder: Server) -> Writes:
        """The others restart empty and elect a leader before the holder is back. Returns the writes that they lost."""
        cluster, store = self.cluster, self.store
        wiped = [server for server in cluster.members if server is not holder]
        store.set_clients(are_running=False)
        lost = set(store.acknowledged)
        self.contents(holder)
        holder.stop()
        for server in wiped:
            server.kill()
        old_logs = b"".join(server.log.read_bytes() for server in cluster.members)
        old_term = max(map(int, re.findall(rb"became \w+ at term (\d+)", old_logs)))
        for server in wiped:
            shutil.rmtree(server.data)
            cluster.start(server)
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

    def _put(self, side: list[Server], key: str, value: str) -> None:
        self.store.put(self.cluster.await_leader(side), key, value)

    def _pass_term(self, pair: list[Server], term: int) -> None:
        """Moves the leadership between two servers until their term is later than this one."""
        while self.store.status(leader := self.cluster.await_leader(pair))["groups"]["default"].get("term", 0) <= term:
            self.store.move_leader(leader, next(server for server in pair if server is not leader))

    def _write_to_leaders(self) -> None:
        for server in self.cluster.members:
            if (status := self.cluster.observer.latest(server)) and status["role"] == "leader":
                with suppress(*REQUEST_ERRORS):
                    self.store.write(server, WRITE_SIZE)
