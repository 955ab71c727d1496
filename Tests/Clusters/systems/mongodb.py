"""A MongoDB replica set. Its driver is installed beside the server, and is loaded only when a run is recorded."""

import importlib
import sys
import threading
from typing import Any

from recording.server import Server
from systems.system import OPERATION_TIMEOUT, POLL_TIMEOUT, Refusal, Settings, System, name_at
from truth import GroupStatus, Status

PORT = 27017


class MongoDB(System):
    lacks = System.lacks | {"damaged-wal", "duplicate-id", "restore-snapshot"}
    too_few_files = 24
    dialed_ports = (PORT,)
    forces_offline = False
    share_of_five = 0.15
    # A secondary waits for ten seconds and a random offset before it calls an election.
    failover = 12.0
    patience = 40.0

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        # The driver works without its C extensions, which are built for another version of Python.
        sys.path.append(str(max(settings.installation.prefix.glob("lib/python3.*/site-packages"))))
        self._driver = importlib.import_module("pymongo")
        self._clients: dict[tuple[str, int], Any] = {}
        self._lock = threading.Lock()

    def command(self, server: Server, servers: list[Server]) -> list[str]:
        server.data.mkdir(exist_ok=True)
        options = f"--replSet rs0 --bind_ip {server.address} --port {server.peer_port(PORT)} --nounixsocket"
        # With a checkpoint only once a minute, a server would rarely notice a full disk.
        options += " --wiredTigerCacheSizeGB 0.25 --oplogSize 50 --syncdelay 15"
        options += " --setParameter diagnosticDataCollectionEnabled=false"
        options += " --setParameter shutdownTimeoutMillisForSignaledShutdown=3000"
        if self.settings.uses_tls:
            parts = [(self.settings.folder / f"tls/{name}.pem").read_text() for name in (server.certificate, "key")]
            bundle = self.configuration(server, "pem", "".join(parts))
            # In this mode the servers use TLS among themselves, and the recorder need not.
            options += f" --tlsMode preferTLS --tlsCAFile tls/ca.pem --tlsCertificateKeyFile {bundle}"
        return [self.program("bin/mongod"), "--dbpath", str(server.data), *options.split()]

    def status(self, server: Server) -> Status:
        answer = self._run(server, {"replSetGetStatus": 1})
        own = next(member for member in answer["members"] if member.get("self"))
        role = own["stateStr"].lower()
        group: GroupStatus = {"role": "leader" if role == "primary" else role, "term": int(answer["term"])}
        primaries = [member for member in [own, *answer["members"]] if member["stateStr"] == "PRIMARY"]
        if primaries:
            group["leader"] = name_at(primaries[0]["name"])
        if role == "primary":
            # The stored configuration, unlike `replSetGetConfig`, shows which members are too new to vote.
            stored = self._run(server, {"find": "system.replset"}, database="local")["cursor"]["firstBatch"][0]
            group["members"] = {
                name_at(member["host"]): {
                    "identity": str(member["_id"]),
                    "isVoter": member["votes"] > 0 and not member.get("newlyAdded"),
                }
                for member in stored["members"]
            }
        return {"groups": {"default": group}}

    def prepare(self, servers: list[Server]) -> None:
        for server in servers:
            self._run(server, {"ping": 1})
        host = servers[int(self.settings.variant * len(servers))]
        if "setName" not in self._run(host, {"hello": 1}):
            configuration = {"_id": "rs0", "members": [member_of(server) for server in servers]}
            self._run(host, {"replSetInitiate": configuration}, timeout=OPERATION_TIMEOUT)

    def write(self, leader: Server, size: int) -> None:
        command = {"insert": "values", "documents": [{"value": "x" * size}], "writeConcern": {"w": "majority"}}
        answer = self._run(leader, command, database="test")
        if error := answer.get("writeErrors") or answer.get("writeConcernError"):
            raise Refusal(f"insert: {error}")

    def announce(self, leader: Server, server: Server) -> None:
        self._reconfigure(leader, server, [member_of(server)])

    def remove(self, leader: Server, server: Server) -> None:
        if leader is server:
            self._run(leader, {"replSetStepDown": 60}, timeout=OPERATION_TIMEOUT)
            raise Refusal("a primary cannot remove itself")
        self._reconfigure(leader, server, [])

    def force_membership(self, survivor: Server) -> None:
        configuration = self._run(survivor, {"replSetGetConfig": 1})["config"] | {"members": [member_of(survivor)]}
        self._run(survivor, {"replSetReconfig": configuration, "force": True}, timeout=OPERATION_TIMEOUT)

    def _reconfigure(self, leader: Server, server: Server, replacement: list[dict[str, object]]) -> None:
        configuration = self._run(leader, {"replSetGetConfig": 1})["config"]
        others = [member for member in configuration["members"] if name_at(member["host"]) != server.name]
        configuration |= {"version": configuration["version"] + 1, "members": others + replacement}
        self._run(leader, {"replSetReconfig": configuration}, timeout=OPERATION_TIMEOUT)

    def _run(self, server: Server, command: dict[str, Any], *, database: str = "admin", timeout: float = POLL_TIMEOUT) -> Any:
        address = (server.address, server.peer_port(PORT))
        with self._lock:
            if address not in self._clients:
                self._clients[address] = self._driver.MongoClient(*address, directConnection=True, serverMonitoringMode="poll")
        try:
            with self._driver.timeout(timeout):
                return self._clients[address][database].command(command)
        except self._driver.errors.PyMongoError as error:
            raise Refusal(f"{next(iter(command))}: {str(error)[:300]}") from error


def member_of(server: Server) -> dict[str, object]:
    return {"_id": int(server.name[1:]), "host": f"{server.address}:{PORT}"}
