"""etcd's keys, and the settings of etcdctl."""

import base64
from pathlib import Path

from recording.installation import DebianPackage, installed
from recording.server import Server
from repairing.stores.store import Store
from systems.etcd import CLIENT_PORT, Etcd
from systems.system import POLL_TIMEOUT


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def client_url(server: Server) -> str:
    return f"http://{server.address}:{CLIENT_PORT}"


class EtcdStore(Store, Etcd):
    client = DebianPackage("etcd-client", "trixie")

    def put(self, leader: Server, key: str, value: str) -> str:
        self._call(leader, "kv/put", {"key": encoded(key), "value": encoded(value)}, POLL_TIMEOUT)
        return key

    def get(self, server: Server, leader: Server, key: str) -> str | None:
        found = self._call(server, "kv/range", {"key": encoded(key)}).get("kvs")
        return base64.b64decode(found[0]["value"]).decode() if found else None

    def contents(self, server: Server) -> set[tuple[str, str]]:
        """All keys and their values."""
        found = self._call(server, "kv/range", {"key": encoded("\0"), "range_end": encoded("\0")}).get("kvs", [])
        return {(base64.b64decode(pair["key"]).decode(), base64.b64decode(pair["value"]).decode()) for pair in found}

    def member_names(self, server: Server) -> list[str]:
        return sorted(member.get("name", "") for member in self._call(server, "cluster/member/list")["members"])

    def move_leader(self, leader: Server, successor: Server) -> None:
        self._call(leader, "maintenance/transfer-leadership", {"targetID": self._identity(leader, successor)})

    def flush(self, server: Server) -> None:
        """etcd commits its database before it computes a hash."""
        self._call(server, "maintenance/hash")

    def applied(self, server: Server) -> int:
        return int(self._call(server, "maintenance/status", timeout=POLL_TIMEOUT)["raftAppliedIndex"])

    def checked_offsets(self, wal: bytes) -> list[int]:
        # Inside a record. If the length of one is damaged, etcd cuts the WAL there and may recover by itself.
        return [wal.index(self.acknowledged[10][0].encode())]

    @classmethod
    def tools(cls) -> list[Path]:
        return [installed(cls.client).prefix / "usr/bin"]

    def connection(self, server: Server, command: str) -> dict[str, str]:
        # etcdctl refuses the variable if it also has the option.
        return {} if "--endpoints" in command else {"ETCDCTL_ENDPOINTS": client_url(server)}

    def options(self, settings: dict[str, str]) -> list[str]:
        # etcd refuses a variable if it also has the option, but takes the last of two options.
        return [f"--{name.removeprefix('ETCD_').lower().replace('_', '-')}={value}" for name, value in settings.items()]

    def placeholder(self, word: str, option: str, server: Server, healthy: Server, servers: list[Server]) -> str | None:
        match word, option:
            case "URL", "--peer-urls" | "--initial-advertise-peer-urls":
                return self._peer_url(server)
            case "PEER_URL", _:
                return self._peer_url(server)
            case "URL", "--endpoints":
                return client_url(server)
            case "URLS", "--endpoints":
                return ",".join(map(client_url, servers))
            case "MEMBERS", _:
                return ",".join(f"{peer.name}={self._peer_url(peer)}" for peer in servers)
            case "KEY", _:
                return self.acknowledged[0][0]
            case "ID", _:
                return f"{int(self._identity(healthy, server)):x}"
        return None


class OldEtcdStore(EtcdStore):
    client = DebianPackage("etcd-client", "bookworm")
