"""Lines that a healthy server logs again and again. A recording is too short to have them."""

from datetime import UTC, datetime

NATS = ["[23] {slashed} [ERR] 127.0.0.1:41234 - cid:{count} - authentication error"]

ROUTINE = {
    "consul": ["    {milli}Z [INFO]  agent: Synced check: check=service:web"],
    "etcd": [
        '{{"level":"info","ts":"{micro}Z","caller":"mvcc/index.go:214","msg":"compact tree index","revision":{count}}}',
        '{{"level":"info","ts":"{micro}Z","caller":"mvcc/hash.go:151","msg":"storing new hash","hash":7,"revision":{count}}}',
    ],
    "etcd-3.4": ["{spaced} I | mvcc: store.index: compact {count}"],
    "incus": ['time="{whole}Z" level=info msg="Pruning expired backups"'],
    "mongodb": [
        (
            '{{"t":{{"$date":"{milli}+00:00"}},"s":"I",  "c":"NETWORK",  "id":22943,   "ctx":"listener",'
            '"msg":"Connection accepted","attr":{{"remote":"127.0.0.1:41234","connectionId":{count}}}}}'
        )
    ],
    "nats": NATS,
    "nats-2.9": NATS,
    "nomad": ["    {milli}Z [ERROR] nomad.rpc: unrecognized RPC byte: byte=71"],
    "ovn": ["{milli}Z|{count:05}|memory|INFO|atoms:27 cells:34 monitors:0 raft-connections:4 raft-log:{count}"],
    "rabbitmq": ["{spaced}+00:00 [info] <0.{count}.0> accepting AMQP connection 127.0.0.1:41234 -> 127.0.0.1:5672"],
    "vault": ["{milli}Z [INFO]  expiration: revoked lease: lease_id=auth/approle/login/h{count}"],
}


def routine_lines(system: str, time: float) -> list[str]:
    moment = datetime.fromtimestamp(time, UTC)
    micro = f"{moment:%Y-%m-%dT%H:%M:%S.%f}"
    spaced = micro.replace("T", " ")
    stamps = {"micro": micro, "milli": micro[:-3], "whole": micro[:-7], "spaced": spaced, "slashed": spaced.replace("-", "/")}
    return [line.format(count=int(time) // 60 % 100_000, **stamps) + "\n" for line in ROUTINE[system]]
