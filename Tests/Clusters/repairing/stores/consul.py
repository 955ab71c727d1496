"""Consul's keys, and the settings of its command line."""

from recording.server import Server
from repairing.stores.store import Store
from systems.consul import HTTP_PORT, Consul
from systems.system import OPERATION_TIMEOUT, POLL_TIMEOUT, Refusal, exchange, name_at, request


class ConsulStore(Store, Consul):
    def command(self, server: Server, servers: list[Server]) -> list[str]:
        # Otherwise the leader removes a dead server before the printed command can.
        return [*super().command(server, servers), "-hcl", "autopilot { cleanup_dead_servers = false }"]

    def put(self, leader: Server, key: str, value: str) -> str:
        exchange(leader, HTTP_PORT, f"PUT /v1/kv/{key}", value.encode(), timeout=POLL_TIMEOUT)
        return key

    def get(self, server: Server, leader: Server, key: str) -> str | None:
        try:
            return exchange(server, HTTP_PORT, f"GET /v1/kv/{key}?stale&raw", timeout=OPERATION_TIMEOUT).decode()
        except Refusal as refusal:
            if ": 404 " in str(refusal):
                return None
            raise

    def applied(self, server: Server) -> int:
        return int(request(server, HTTP_PORT, "GET /v1/agent/self")["Stats"]["raft"]["applied_index"])

    def connection(self, server: Server, command: str) -> dict[str, str]:
        return {"CONSUL_HTTP_ADDR": f"{server.address}:{HTTP_PORT}"}

    def placeholder(self, word: str, option: str, server: Server, healthy: Server, servers: list[Server]) -> str | None:
        match word:
            case "HOST":  # the server to join
                return healthy.address
            case "ID":
                members = request(healthy, HTTP_PORT, "GET /v1/operator/raft/configuration")["Servers"]
                return next((member["ID"] for member in members if name_at(member["Address"]) == server.name), None)
        return None
