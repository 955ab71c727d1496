"""Consul servers, without clients."""

import json
import re

from recording.server import Server
from systems.hashicorp import HashiCorpSystem
from systems.system import OPERATION_TIMEOUT, POLL_TIMEOUT, Settings, exchange, name_at, request
from truth import GroupStatus, Status

RPC_PORT = 8300
LAN_PORT = 8301
WAN_PORT = 8302
HTTP_PORT = 8500


class Consul(HashiCorpSystem):
    # A server always advertises the port on which it listens.
    lacks = HashiCorpSystem.lacks | {"wrong-address"}
    patience = 30.0
    wal = "raft/raft.db"
    too_few_files = 10
    identity_files = ("node-id",)
    dialed_ports = (RPC_PORT, LAN_PORT, WAN_PORT)

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        # The factor of Raft's timeouts is 5 by default, and 1 is the advice for production.
        self._multiplier = 5 if settings.variant >= 0.6 else 1
        self.failover = 2.0 + 2 * self._multiplier

    def command(self, server: Server, servers: list[Server]) -> list[str]:
        configuration = {
            "server": True,
            "node_name": server.identity,
            "data_dir": str(server.data),
            "bind_addr": server.address,
            "client_addr": server.address,
            "bootstrap_expect": self.settings.size,
            "retry_join": [peer.address for peer in servers if peer is not server],
            "retry_interval": "1s",
            "performance": {"raft_multiplier": self._multiplier},
            "disable_update_check": True,
            "log_json": self.settings.variant < 0.25,
        }
        if self.settings.uses_tls:
            configuration |= {
                "verify_incoming_rpc": True,
                "verify_outgoing": True,
                "verify_server_hostname": True,
                "ca_file": "tls/ca.pem",
                "cert_file": f"tls/{server.certificate}.pem",
                "key_file": "tls/key.pem",
            }
        return [self.program("usr/bin/consul"), "agent", "-config-file", self.configuration(server, "json", json.dumps(configuration))]

    def environment(self, server: Server) -> dict[str, str]:
        return {"CHECKPOINT_DISABLE": "1"}

    def status(self, server: Server) -> Status:
        statistics = request(server, HTTP_PORT, "GET /v1/agent/self")["Stats"]
        raft = statistics["raft"]
        group: GroupStatus = {"role": raft["state"].lower(), "term": int(raft["term"])}
        if leader := statistics["consul"].get("leader_addr"):
            group["leader"] = name_at(leader)
        if group["role"] == "leader":
            members = re.findall(r"Suffrage:(\w+) ID:(\S+) Address:([^}\s]+)", raft["latest_configuration"])
            group["members"] = {
                name_at(address): {"identity": identity, "isVoter": suffrage == "Voter"}
                for suffrage, identity, address in members
            }
        return {"groups": {"default": group}}

    def write(self, leader: Server, size: int) -> None:
        exchange(leader, HTTP_PORT, "PUT /v1/kv/key", b"x" * size, timeout=POLL_TIMEOUT)

    def remove(self, leader: Server, server: Server) -> None:
        for member in request(leader, HTTP_PORT, "GET /v1/operator/raft/configuration")["Servers"]:
            if name_at(member["Address"]) == server.name:
                request(leader, HTTP_PORT, f"DELETE /v1/operator/raft/peer?id={member['ID']}", timeout=OPERATION_TIMEOUT)

    def save_snapshot(self, leader: Server) -> bytes:
        return exchange(leader, HTTP_PORT, "GET /v1/snapshot", timeout=OPERATION_TIMEOUT)

    def restore_snapshot(self, server: Server, servers: list[Server], snapshot: bytes) -> None:
        exchange(server, HTTP_PORT, "PUT /v1/snapshot", snapshot, timeout=OPERATION_TIMEOUT)

    def force_membership(self, survivor: Server) -> None:
        identity = (survivor.data / "node-id").read_text().strip()
        self.write_peers(survivor.data / "raft", identity, f"{survivor.address}:{RPC_PORT}")
