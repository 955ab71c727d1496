"""OVN's Northbound database on clustered ovsdb-server, without ovn-northd."""

import json
import re
import secrets
import socket
from pathlib import Path
from typing import Any

from recording.installation import run
from recording.server import Server
from systems.system import OPERATION_TIMEOUT, POLL_TIMEOUT, Refusal, System, name_at
from truth import GroupStatus, Status

CLIENT_PORT = 6641
PEER_PORT = 6643
DATABASE = "OVN_Northbound"
FILE = "ovnnb_db.db"

# The schema, and the libraries that a Debian system may lack.
COMPANIONS = ("ovn-central", "libbpf1", "libelf1", "libevent-2.1-7", "libnuma1", "libunbound8", "libxdp1")


def call(connection: socket.socket, method: str, *parameters: object) -> Any:
    """One request of JSON-RPC, whose messages have no delimiter."""
    connection.sendall(json.dumps({"method": method, "params": parameters, "id": 0}).encode())
    received = b""
    while chunk := connection.recv(1 << 16):
        received += chunk
        try:
            answer, _ = json.JSONDecoder().raw_decode(received.decode())
        except ValueError:
            continue
        if answer.get("error") or answer.get("id") != 0:
            raise Refusal(f"{method}: {answer.get('error') or 'no answer'}")
        return answer["result"]
    raise Refusal(f"{method}: the connection was closed")


class OVN(System):
    # A server's address is part of its database. Both recoveries create another cluster, whose terms start again.
    lacks = System.lacks | {"wrong-address", "duplicate-id", "restore-snapshot", "forced-recovery"}
    starts_in_turn = True
    wal = FILE
    too_few_files = 12

    def _peer_address(self, server: Server) -> str:
        return f"{'ssl' if self.settings.uses_tls else 'tcp'}:{server.address}:{PEER_PORT}"

    def _control_socket(self, server: Server) -> Path:
        return self.settings.folder / f"{server.name}.ctl"

    def _control(self, server: Server, command: str, *arguments: str, timeout: float = POLL_TIMEOUT) -> str:
        """What `ovs-appctl` does."""
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(timeout)
            connection.connect(str(self._control_socket(server)))
            return str(call(connection, command, DATABASE, *arguments))

    def _transact(self, server: Server, operation: dict[str, object]) -> Any:
        with socket.create_connection((server.address, CLIENT_PORT), POLL_TIMEOUT) as connection:
            results = call(connection, "transact", DATABASE, {"table": "NB_Global"} | operation)
        if errors := [result["error"] for result in results if result and "error" in result]:
            raise Refusal(f"transact: {errors[0]}")
        return results[0]

    def _create_database(self, server: Server, servers: list[Server]) -> None:
        server.data.mkdir(exist_ok=True)
        tool = ["env", f"LD_LIBRARY_PATH={self.environment(server)['LD_LIBRARY_PATH']}", self.program("usr/bin/ovsdb-tool")]
        file, address = server.data / FILE, self._peer_address(server)
        if server is servers[0] and not server.processes:
            run(*tool, "create-cluster", file, self.program("usr/share/ovn/ovn-nb.ovsschema"), address)
        else:
            peers = [self._peer_address(peer) for peer in servers if peer is not server and peer.processes]
            run(*tool, "join-cluster", file, DATABASE, address, *peers)

    def command(self, server: Server, servers: list[Server]) -> list[str]:
        if not (server.data / FILE).exists():
            self._create_database(server, servers)
        options = [
            "-vconsole:off",
            "-vsyslog:off",
            "-vfile:info",
            f"--log-file={server.log.name}",
            f"--unixctl={self._control_socket(server)}",
            f"--remote=ptcp:{CLIENT_PORT}:{server.address}",
        ]
        if self.settings.uses_tls:
            options += ["--private-key=tls/key.pem", f"--certificate=tls/{server.certificate}.pem", "--ca-cert=tls/ca.pem"]
        return [self.program("usr/sbin/ovsdb-server"), *options, f"{server.name}/data/{FILE}"]

    def environment(self, server: Server) -> dict[str, str]:
        return {"LD_LIBRARY_PATH": ":".join(map(str, self.settings.installation.prefix.glob("usr/lib/*-linux-*")))}

    def status(self, server: Server) -> Status:
        text = self._control(server, "cluster/status")
        fields = dict(re.findall(r"^(\w[\w ]*): (.*)$", text, re.MULTILINE))
        if fields["Status"] == "joining cluster":
            return {"groups": {}, "problem": "joining"}
        names = {identity: name_at(address) for identity, address in re.findall(r"\((\w{4}) at \w+:([\d.:]+)\)", text)}
        group: GroupStatus = {"role": fields["Role"], "term": int(fields["Term"])}
        if leader := (names | {"self": server.name}).get(fields["Leader"]):
            group["leader"] = leader
        if group["role"] == "leader":
            group["members"] = {name: {"identity": identity, "isVoter": True} for identity, name in names.items()}
        return {"groups": {"default": group}}

    def prepare(self, servers: list[Server]) -> None:
        if not self._transact(servers[0], {"op": "select", "where": [], "columns": ["_uuid"]})["rows"]:
            self._transact(servers[0], {"op": "insert", "row": {}})

    def write(self, leader: Server, size: int) -> None:
        # A transaction that changes nothing succeeds without Raft.
        self._transact(leader, {"op": "update", "where": [], "row": {"name": secrets.token_hex(size // 2)}})

    def remove(self, leader: Server, server: Server) -> None:
        self._control(leader, "cluster/kick", self._peer_address(server), timeout=OPERATION_TIMEOUT)
