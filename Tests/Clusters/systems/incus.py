"""Incus servers without instances. Their database is cowsql, a fork of dqlite, and no interface shows its terms."""

import base64
import http.client
import json
import socket
import ssl
from contextlib import closing
from typing import Any

from recording.server import Server
from systems.system import OPERATION_TIMEOUT, POLL_TIMEOUT, Refusal, Settings, System, name_at
from truth import GroupStatus, Status

# Incus takes the first four for granted. The last keeps apt from choosing all of systemd.
COMPANIONS = ("coreutils", "dash", "gzip", "tar", "systemd-standalone-sysusers")

PORT = 8443
VOTER = 0
NO_UPDATES = {"images.auto_update_interval": "0"}

# Incus manages the machine that it runs on, so it gets a root of its own. It can write only to that root, which is in
# memory, and to its disk. It sees no control groups and no real devices, and cannot change the kernel's settings.
CONFINE = """set -e
tree=$1 root=$2 disk=$3
mount -t tmpfs tmpfs "$root"
cd "$root"
mkdir -p usr etc srv proc sys dev tmp run var/log var/cache
for name in bin sbin lib lib64; do ln -s usr/$name $name; done
echo root:x:0:0::/tmp:/bin/sh > etc/passwd
echo root:x:0: > etc/group
echo nameserver 127.0.0.1 > etc/resolv.conf
echo 127.0.0.1 localhost "$(uname -n)" > etc/hosts
mount -t tmpfs tmpfs dev
for name in null zero random urandom; do touch dev/$name; mount --bind /dev/$name dev/$name; done
mount --bind -o ro "$tree/usr" usr
mount --bind "$disk" srv
mount -t proc -o ro proc proc
mount -t sysfs -o ro sysfs sys
exec unshare --root=. env PATH=/usr/libexec/incus:/usr/sbin:/usr/bin HOME=/tmp /usr/libexec/incus/incusd
"""


class Incus(System):
    lacks = System.lacks | {
        "wrong-address",
        "expired-certificate",
        "foreign-certificate",
        "wrong-permissions",
        "duplicate-id",
        "restore-snapshot",
        "forced-recovery",
    }
    needs_namespaces = True
    starts_in_turn = True
    # Further members would only stand by, and replace voters that fail.
    share_of_five = 0.0
    failover = 12.0  # the leader asks for a sign of life every ten seconds
    patience = 40.0
    wal = "database/global/open-1"
    too_few_files = 20
    dialed_ports = (PORT,)
    logs_only_problems = True
    restarts_when_removed = True

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self._founder: Server | None = None
        self._members: set[str] = set()  # the servers that have been in the cluster
        self._connections: dict[str, http.client.HTTPSConnection] = {}
        self._writes = 0

    def command(self, server: Server, servers: list[Server]) -> list[str]:
        root = self.settings.folder / f"{server.name}.root"
        root.mkdir(exist_ok=True)
        return ["unshare", "--mount", "--ipc", "sh", "-c", CONFINE, "sh", self.program(""), str(root), str(server.disk)]

    def environment(self, server: Server) -> dict[str, str]:
        return {"INCUS_DIR": "/srv/data", "INCUS_SKIP_INSTANCE_TYPES": "1", "INCUS_SECURITY_APPARMOR": "false"}

    def initialize(self, first: Server) -> None:
        call(first, "PATCH /1.0", {"config": NO_UPDATES | {"core.https_address": f"{first.address}:{PORT}"}})
        call(first, "PUT /1.0/cluster", {"server_name": first.name, "enabled": True})
        self._members.add(first.name)
        self._founder = first

    def announce(self, leader: Server, server: Server) -> None:
        self._founder = leader

    def status(self, server: Server) -> Status:
        if server.name not in self._members or not (server.data / "cluster.crt").exists():
            self._configure(server)
            return {"groups": {}, "problem": "not in a cluster"}
        leader = self._leader(server)
        group: GroupStatus = {"role": "leader" if leader == server.name else "follower", "leader": leader}
        if leader == server.name:
            query = {"database": "local", "query": "SELECT id, address, role FROM raft_nodes"}
            rows = call(server, "POST /internal/sql", query, timeout=POLL_TIMEOUT)["Results"][0]["rows"]
            group["members"] = {name_at(address): {"identity": str(key), "isVoter": role == VOTER} for key, address, role in rows}
        return {"groups": {"default": group}}

    def write(self, leader: Server, size: int) -> None:
        self._writes += 1
        call(leader, "PATCH /1.0/profiles/default", {"description": f"{self._writes:x>{size}}"}, timeout=POLL_TIMEOUT)

    def remove(self, leader: Server, server: Server) -> None:
        call(leader, f"DELETE /1.0/cluster/members/{server.name}")

    def _configure(self, server: Server) -> None:
        """Turns off the updates of a server that is on its own, and lets it join unless it has been a member."""
        # Two changes of the first server's configuration at once would undo each other.
        if not self._founder:
            return
        if not NO_UPDATES.items() <= call(server, "GET /1.0")["config"].items():
            call(server, "PATCH /1.0", {"config": NO_UPDATES})
        if server.name in self._members:
            return
        invitation = call(self._founder, "POST /1.0/cluster/members", {"server_name": server.name})["metadata"]
        token = {key: invitation[key] for key in ("fingerprint", "addresses", "secret")}
        token |= {"server_name": server.name, "expires_at": invitation["expiresAt"]}
        request = {
            "enabled": True,
            "server_name": server.name,
            "server_address": f"{server.address}:{PORT}",
            "cluster_address": f"{self._founder.address}:{PORT}",
            "cluster_certificate": (self._founder.data / "cluster.crt").read_text(),
            "cluster_token": base64.b64encode(json.dumps(token).encode()).decode(),
        }
        call(server, "PUT /1.0/cluster", request, timeout=self.patience)
        self._members.add(server.name)

    def _leader(self, server: Server) -> str:
        """Asks as another member does, which needs no quorum. A server that knows no leader waits for one."""
        connection = self._connections.pop(server.name, None)
        if not connection:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname = False
            context.load_verify_locations(server.data / "cluster.crt")
            context.load_cert_chain(server.data / "server.crt", server.data / "server.key")
            connection = http.client.HTTPSConnection(server.address, PORT, timeout=POLL_TIMEOUT, context=context)
        address = answer(connection, "GET /internal/database", None, {"X-Dqlite-Version": "1"}).get("leader")
        if not address:
            raise Refusal("no leader")
        self._connections[server.name] = connection
        return name_at(address)


def call(server: Server, line: str, body: object = None, *, timeout: float = OPERATION_TIMEOUT) -> Any:
    """Sends a request to the server's Unix socket, waits for the task that it starts, and returns the result."""
    with closing(http.client.HTTPConnection("incus")) as connection:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(timeout)
        connection.sock.connect(str(server.data / "unix.socket"))
        reply = answer(connection, line, body, {})
    result = reply["metadata"]
    if reply["type"] == "async" and result["class"] == "task":
        result = call(server, f"GET {reply['operation']}/wait", timeout=timeout)
        if result["err"]:
            raise Refusal(f"{line}: {result['err']}")
    return result


def answer(connection: http.client.HTTPConnection, line: str, body: object, headers: dict[str, str]) -> Any:
    method, path = line.split()
    connection.request(method, path, None if body is None else json.dumps(body), headers)
    response = connection.getresponse()
    text = response.read().decode(errors="replace")
    if response.status >= 300:
        raise Refusal(f"{line}: {response.status} {text.strip()[:300]}")
    try:
        return json.loads(text)
    except ValueError as error:
        raise Refusal(f"{line}: the answer is not JSON") from error
