"""Plain etcd with the certificates, paths and flags of kubeadm's static pod. There is no kubelet and no API server."""

import shutil

from recording.certificates import create_certificates
from recording.server import Server
from repairing.stores.etcd import EtcdStore, OldEtcdStore, client_url

PKI = "etc/kubernetes/pki/etcd"
# The printed commands get this port, which needs a certificate. The rig's own client keeps the plain one.
SECURE_PORT = 2382


class KubeadmStore(EtcdStore):
    def command(self, server: Server, servers: list[Server]) -> list[str]:
        pki = self.settings.folder / PKI
        if not pki.exists():
            pki.parent.mkdir(parents=True)
            create_certificates(pki, [peer.address for peer in servers])
            for made, name in [("ca.pem", "ca.crt"), ("valid.pem", "peer.crt"), ("key.pem", "peer.key")]:
                shutil.copy(pki / made, pki / name)
        if self.is_handed_over:
            # A manifest lists only the members that existed when its node joined.
            self._members_at_join[server.name] = [peer.name for peer in servers[: servers.index(server) + 1]]
        return [
            *super().command(server, servers),
            f"--initial-cluster-state={'existing' if self.is_handed_over and server is not servers[0] else 'new'}",
            f"--listen-client-urls={client_url(server)},https://{server.address}:{SECURE_PORT}",
            f"--listen-metrics-urls=http://{server.address}:2381",
            f"--cert-file={pki}/peer.crt",
            f"--key-file={pki}/peer.key",
            f"--trusted-ca-file={pki}/ca.crt",
        ]

    def connection(self, server: Server, command: str) -> dict[str, str]:
        return {"ETCDCTL_ENDPOINTS": f"https://{server.address}:{SECURE_PORT}"}

    def on_host(self, text: str, server: Server) -> str:
        text = text.replace("/var/lib/etcd", str(server.data)).replace(f"/{PKI}", str(self.settings.folder / PKI))
        return text.replace("127.0.0.1:", f"{server.address}:")


class OldKubeadmStore(KubeadmStore, OldEtcdStore):
    """With the client of etcd 3.4."""
