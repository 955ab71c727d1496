"""The systems whose clusters can be repaired."""

from repairing.stores.consul import ConsulStore
from repairing.stores.etcd import EtcdStore, OldEtcdStore
from repairing.stores.kubeadm import KubeadmStore, OldKubeadmStore
from repairing.stores.nats import NATSStore
from repairing.stores.nomad import NomadStore
from repairing.stores.store import Store
from repairing.stores.vault import VaultStore

STORES: dict[str, type[Store]] = {
    "consul": ConsulStore,
    "etcd": EtcdStore,
    "etcd-3.4": OldEtcdStore,
    "kubeadm": KubeadmStore,
    "kubeadm-3.4": OldKubeadmStore,
    "nats": NATSStore,
    "nomad": NomadStore,
    "vault": VaultStore,
}
