"""The systems that can be recorded, and where each comes from."""

from dataclasses import dataclass

from recording.debian_tree import DebianTree
from recording.installation import CondaPackage, DebianPackage
from systems.consul import Consul
from systems.etcd import Etcd
from systems.incus import COMPANIONS as INCUS_COMPANIONS
from systems.incus import Incus
from systems.mongodb import MongoDB
from systems.nats import NATS
from systems.nomad import Nomad
from systems.ovn import COMPANIONS as OVN_COMPANIONS
from systems.ovn import OVN
from systems.rabbitmq import RabbitMQ
from systems.system import System
from systems.vault import Vault


@dataclass(frozen=True)
class Distribution:
    kind: type[System]
    package: DebianPackage | CondaPackage
    lacks: frozenset[str] = frozenset()  # besides the faults that no version of the system has


SYSTEMS = {
    "consul": Distribution(Consul, DebianPackage("consul", "bullseye")),
    "etcd": Distribution(Etcd, DebianPackage("etcd-server", "trixie")),
    # This package has no etcdutl.
    "etcd-3.4": Distribution(Etcd, DebianPackage("etcd-server", "bookworm"), frozenset({"restore-snapshot"})),
    "incus": Distribution(Incus, DebianTree("incus-base", "trixie", INCUS_COMPANIONS)),
    "mongodb": Distribution(MongoDB, CondaPackage("mongodb", "8.0.23", companions=("pymongo=4",))),
    "nats": Distribution(NATS, DebianPackage("nats-server", "trixie")),
    "nats-2.9": Distribution(NATS, DebianPackage("nats-server", "bookworm")),
    "nomad": Distribution(Nomad, CondaPackage("nomad", "1.11.3")),
    "ovn": Distribution(OVN, DebianPackage("openvswitch-common", "bookworm", OVN_COMPANIONS)),
    "rabbitmq": Distribution(RabbitMQ, CondaPackage("rabbitmq-server", "4.2.5")),
    "vault": Distribution(Vault, CondaPackage("vault", "2.0.1")),
}

# The seed selects the system from this list. Its length is prime, so that every system gets its share of healthy runs.
ROTATION = ["etcd", "nomad", "vault", "nats", "etcd-3.4", "rabbitmq", "nomad", "etcd", "vault", "nats-2.9", "etcd"]
