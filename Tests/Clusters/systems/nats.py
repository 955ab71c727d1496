"""NATS JetStream with one replicated stream. Its status has terms only from version 2.10 on."""

import json
import socket
from typing import Any, ClassVar

from recording.server import Server
from systems.system import POLL_TIMEOUT, Refusal, System, request
from truth import GroupStatus, Status

CLIENT_PORT = 4222
ROUTE_PORT = 6222
MONITOR_PORT = 8222


class NATS(System):
    # It cannot force a membership, and its backups hold a stream's messages instead of a Raft group's state.
    lacks = System.lacks | {"restore-snapshot", "forced-recovery"}
    groups: ClassVar[dict[str, str]] = {"orders": r"orders$|^S-R\d", "meta": r"^_meta_"}
    largest_size = 5  # of a stream
    status_lag = 0.25
    failover = 8.0
    patience = 30.0
    wal = "jetstream/SYS/_js_/S-R*/msgs/*.blk"
    too_few_files = 10

    def command(self, server: Server, servers: list[Server]) -> list[str]:
        cluster: dict[str, object] = {
            "name": "test",
            "listen": f"{server.address}:{server.peer_port(ROUTE_PORT)}",
            "advertise": f"{server.address}:{ROUTE_PORT}",
            "routes": [f"nats://{peer.address}:{ROUTE_PORT}" for peer in servers if peer is not server],
        }
        if self.settings.uses_tls:
            cluster["tls"] = {"cert_file": f"tls/{server.certificate}.pem", "key_file": "tls/key.pem", "ca_file": "tls/ca.pem"}
        configuration = {
            "server_name": server.identity,
            "listen": f"{server.address}:{CLIENT_PORT}",
            "http": f"{server.address}:{MONITOR_PORT}",
            "jetstream": {"store_dir": f"{server.name}/data"},
            "cluster": cluster,
            "accounts": {
                "APP": {"jetstream": "enabled", "users": [{"user": "app", "password": "app"}]},
                "SYS": {"users": [{"user": "sys", "password": "sys"}]},
            },
            "system_account": "SYS",
        }
        text = json.dumps(configuration, indent=1)
        return [self.program("usr/sbin/nats-server"), "-c", self.configuration(server, "conf", text)]

    def environment(self, server: Server) -> dict[str, str]:
        # In 2.10.27, the goroutine that sends Raft messages races with the start of the server for the system account.
        # If it wins, the process drops every Raft message that it sends. With one thread, it starts after the account is set.
        return {"GOMAXPROCS": "1"}

    def status(self, server: Server) -> Status:
        if self.settings.installation.version.startswith("2.9."):
            return self._status_without_terms(server)
        groups: dict[str, GroupStatus] = {}
        for name, account in [("orders", "APP"), ("meta", "SYS")]:
            answer = request(server, MONITOR_PORT, f"GET /raftz?acc={account}") or {}
            for raft in answer.get(account, {}).values():
                names = {identity: peer.get("name") for identity, peer in raft["peers"].items()} | {raft["id"]: server.name}
                groups[name] = {"role": raft["state"].lower(), "term": raft["term"]}
                if leader := names.get(raft.get("leader")):
                    groups[name]["leader"] = leader
                if raft["state"] == "LEADER" and all(names.values()):
                    groups[name]["members"] = {peer: {"identity": peer, "isVoter": True} for peer in names.values()}
        return {"groups": groups}

    def _status_without_terms(self, server: Server) -> Status:
        answer = request(server, MONITOR_PORT, "GET /jsz?acc=APP&accounts=true&streams=true")
        clusters = {"meta": answer.get("meta_cluster")}
        for account in answer.get("account_details") or []:
            clusters |= {stream["name"]: stream.get("cluster") for stream in account.get("stream_detail") or []}
        groups: dict[str, GroupStatus] = {}
        for name, cluster in clusters.items():
            # A stream whose group has not started yet has no replicas, and names the server itself as its leader.
            if cluster and (name == "meta" or cluster.get("replicas")):
                groups[name] = {"role": "leader" if cluster.get("leader") == server.name else "follower"}
                if cluster.get("leader"):
                    groups[name]["leader"] = cluster["leader"]
                peers = [server.name, *(replica["name"] for replica in cluster.get("replicas") or [])]
                if groups[name]["role"] == "leader" and all(peer[1:].isdigit() for peer in peers):
                    groups[name]["members"] = {peer: {"identity": peer, "isVoter": True} for peer in peers}
        return {"groups": groups}

    def _ask(self, server: Server, user: str, subject: str, payload: str, timeout: float = 5) -> Any:
        with socket.create_connection((server.address, CLIENT_PORT), timeout) as connection, connection.makefile("rb") as answers:
            answers.readline()
            options = json.dumps({"user": user, "pass": user, "verbose": False})
            inbox = f"inbox.{server.name}.{connection.getsockname()[1]}"
            message = f"CONNECT {options}\r\nSUB {inbox} 1\r\nPUB {subject} {inbox} {len(payload)}\r\n{payload}\r\n"
            connection.sendall(message.encode())
            while not (line := answers.readline()).startswith(b"MSG"):
                if not line or line.startswith(b"-ERR"):
                    raise Refusal(f"{subject}: {line.decode().strip() or 'the connection was closed'}")
            answer = json.loads(answers.readline())
        if "error" in answer:
            raise Refusal(f"{subject}: {answer['error'].get('description')}")
        return answer

    def prepare(self, servers: list[Server]) -> None:
        self._configure_stream(servers[0], "CREATE", len(servers))

    def admit(self, leader: Server, server: Server) -> None:
        self._configure_stream(leader, "UPDATE", self.settings.size + 1)

    def _configure_stream(self, server: Server, operation: str, replicas: int) -> None:
        stream = {"name": "orders", "subjects": ["orders"], "storage": "file", "num_replicas": replicas}
        self._ask(server, "app", f"$JS.API.STREAM.{operation}.orders", json.dumps(stream), 2)

    def write(self, leader: Server, size: int) -> None:
        self._ask(leader, "app", "orders", "x" * size, POLL_TIMEOUT)

    def remove(self, leader: Server, server: Server) -> None:
        self._ask(leader, "sys", "$JS.API.SERVER.REMOVE", json.dumps({"peer": server.name}))
