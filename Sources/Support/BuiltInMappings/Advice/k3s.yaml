# The steps for the etcd that is embedded in k3s. Other causes get the steps of etcd.yaml.
# Documentation/Mappings.md describes the keys.
#
# k3s does not ship etcdctl, and it manages the membership itself. A server with an empty database and without `--server`
# begins a new cluster, so every step that joins a server names that option.

backup: Run `k3s etcd-snapshot save` on a healthy server.
data: the directory /var/lib/rancher/k3s/server

advice:
  # Storage

  QuotaExceeded:
    source: https://docs.k3s.io/cli/server
    confirm: Look for NOSPACE in `curl 127.0.0.1:2381/health` on a server.
    repair:
      - Restart k3s on each server in turn, with a larger `--etcd-arg=quota-backend-bytes=BYTES`. At its start, k3s defragments the database and clears the alarm.

  DiskFull:
    source: https://docs.k3s.io/installation/requirements
    confirm: On {subject}, run `df -h /var/lib/rancher/k3s/server/db`.
    repair:
      - Enlarge the volume, or free space outside db/etcd, for example with `k3s crictl rmi --prune`.
      - Run `systemctl restart k3s`.

  InconsistentData:
    source: https://docs.k3s.io/advanced
    confirm: Install etcdctl. With the certificates of k3s, take the revision from `etcdctl endpoint status -w json`, and run `etcdctl endpoint hashkv --cluster --rev=REVISION -w json`. Hashes with the same compact_revision must be equal.
    repair:
      - step: To replace the member that differs from the majority, stop k3s on it, run `k3s kubectl delete node NAME` on another server, move its db directory away, and start it with `--server URL` and without `--cluster-init`. Keep its address. For the rest, follow https://github.com/k3s-io/k3s/issues/10362
        destructive: true
        requires: quorumWithoutSubject
      - Then run `etcdctl alarm disarm`.

  EmptyDataDirectory:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Check with `findmnt -T /var/lib/rancher/k3s/server/db` that {subject} uses its original volume.
    repair:
      - &replace
        step: To replace {subject}, stop k3s on it, run `k3s kubectl delete node NAME` on another server, move its db directory away, and start it with `--server URL` and without `--cluster-init`. Keep its address. For the rest, follow https://github.com/k3s-io/k3s/issues/10362
        destructive: true
        requires: quorumWithoutSubject
      - &restore
        step: To recover from an intact server, stop k3s on all, and run `k3s server --cluster-reset` on it without `--cluster-reset-restore-path` and `--server`. Add the path of a snapshot only if no server is intact, because that loses the later writes. Then start it, and join the others with `--server URL` and an empty db directory. For the rest, follow https://docs.k3s.io/cli/etcd-snapshot
        destructive: true
        requires: quorumLost

  DamagedData:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Check that the other members are healthy, with `curl 127.0.0.1:2381/health` on each server.
    repair:
      - *replace
      - *restore

  UnreadableData:
    source: https://docs.k3s.io/cli/etcd-snapshot
    confirm: Check the owners and sizes of the files, with `ls -lR /var/lib/rancher/k3s/server/db/etcd`.
    repair:
      - Copy that directory, and correct its owner, its mount or the version of k3s, as the message suggests.
      - step: Run `systemctl start k3s` on {subject}.
        requires: subjectNotRunning

  DataDirectoryLocked:
    source: https://docs.k3s.io/cli/server
    confirm: Look for a second k3s server on {subject}, with `pgrep -a k3s`.
    repair:
      - Stop the one that systemd did not start, and run `systemctl restart k3s`.

  FilePermission:
    source: https://docs.k3s.io/installation/requirements
    confirm: Check the owners in `namei -l FILE` on {subject}, for the path in the message.
    repair:
      - Run k3s as root, and check the mount and the SELinux labels of /var/lib/rancher/k3s.
      - step: Run `systemctl start k3s` on {subject}.
        requires: subjectNotRunning

  TooManyOpenFiles:
    source: https://docs.k3s.io/advanced
    confirm: On {subject}, run `systemctl show -p LimitNOFILE UNIT`, or read /proc/PID/limits if it is running.
    repair:
      - If it is near the limit, raise `LimitNOFILE` with `systemctl edit k3s`. Otherwise raise the sysctl `fs.inotify.max_user_instances`.
      - Run `systemctl restart k3s`.

  # Addresses and identities

  AddressNotLocal:
    source: https://docs.k3s.io/cli/server
    confirm: Compare `ip -brief address` on {subject} with the addresses in the message.
    repair:
      - Give the host its former address, set `--node-ip` to it, and run `systemctl restart k3s`.

  AddressChanged:
    source: https://docs.k3s.io/cli/server
    confirm: Compare `ip -brief address` on {subject} with the addresses in the message.
    repair:
      - Give the host its former address, set `--node-ip` to it, and run `systemctl restart k3s`.

  SplitCluster:
    source: https://docs.k3s.io/cli/etcd-snapshot
    first: Back up each side with `k3s etcd-snapshot save`, and copy the data directory of every member. Wipe no server. Leave {subject} as it is, and do not restart or reconnect it.
    confirm: Compare `k3s kubectl get nodes` on each server. The cluster IDs can be equal.
    repair: &keepOneSide
      - step: Rebuild all servers from one side's data.
        details:
          - On every server, run `systemctl stop k3s`.
          - Choose the side to keep, and take the server that led it.
      - step: To reset the cluster to that server, run `k3s server --cluster-reset` on it without `--cluster-reset-restore-path` and `--server`. The guide's commands have that path, which would replace its data with a snapshot. Then start it, and join the others with `--server URL` and an empty db directory. For the rest, follow https://docs.k3s.io/cli/etcd-snapshot
        destructive: true
        requires: dataIsSaved

  ForcedBesideQuorum:
    source: https://docs.k3s.io/cli/etcd-snapshot
    confirm: On {subject}, look for the last changes before the reset, with `k3s kubectl get KIND NAME -o yaml`.
    repair: *keepOneSide

  LostWrites:
    source: https://docs.k3s.io/cli/etcd-snapshot
    confirm: On {subject}, check with `findmnt -T /var/lib/rancher/k3s` and `lsblk` whether the original volume still exists. Keep it if it does. Check that {reporter} has the old data.
    repair:
      - step: Rebuild all servers from the old data.
        details:
          - On every server, run `systemctl stop k3s`.
      - step: Take the server with the latest old data, from {reporter} or one whose original volume you can mount again. If it has followed the new leader since the first copy, put that copy back.
        requires: dataIsSaved
      - step: To reset the cluster to that server, run `k3s server --cluster-reset` on it without `--cluster-reset-restore-path` and `--server`. The guide's commands have that path, which would replace its data with a snapshot. Then start it, and join the others with `--server URL` and an empty db directory. For the rest, follow https://docs.k3s.io/cli/etcd-snapshot
        destructive: true
        requires: dataIsSaved

  ClusterIDMismatch:
    source: https://docs.k3s.io/cli/etcd-snapshot
    confirm: Compare the cluster IDs in `journalctl -u k3s` on each server. A restore on one server leaves the others with the old ID.
    repair:
      - Find out which cluster has the data that you need. Run `systemctl stop k3s` on the servers of the other one, and keep their data.

  MemberRemoved:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Check whether {subject} is missing from `k3s kubectl get nodes` on another server.
    repair:
      - If the removal was intended, run `systemctl disable --now k3s` on {subject}.
      - Otherwise restart k3s there with `--server URL` of another server. It keeps its old database in a backup directory, and joins as a new member.

  DuplicateIdentity:
    source: https://docs.k3s.io/installation/requirements
    confirm: Look for the name of the joining server in `k3s kubectl get nodes -o wide` on another server.
    repair:
      - Start the joining server with its own `--node-name`, or with `--with-node-id`.

  MembershipMismatch:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Look for a server that is missing or not ready, with `k3s kubectl get nodes -o wide` on a healthy one.
    repair:
      - Start the servers that are down, and then join one at a time with `--server URL`. k3s promotes a learner when it has caught up.

  NotInConfiguration:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Look for a server that is missing or not ready, with `k3s kubectl get nodes -o wide` on a healthy one.
    repair:
      - Start the servers that are down, and then join one at a time with `--server URL`. k3s promotes a learner when it has caught up.

  MembershipChangeRefused:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Look for a server that is missing or not ready, with `k3s kubectl get nodes -o wide` on a healthy one.
    repair:
      - Start the servers that are down, and then join one at a time with `--server URL`. k3s promotes a learner when it has caught up.

  NeverStarted:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Read why the joining server does not start, with `journalctl -u k3s` on it.
    repair:
      - Open the TCP ports 2379 and 2380 between the servers, and restart k3s on {subject}.
      - step: To reset the cluster to the server with the latest data, stop k3s on all, and run `k3s server --cluster-reset` on it without `--cluster-reset-restore-path` and `--server`. The guide's commands have that path, which would replace its data with a snapshot. Then start it, and join the others with `--server URL` and an empty db directory. For the rest, follow https://docs.k3s.io/cli/etcd-snapshot
        destructive: true
        requires: quorumLost

  LoopbackAddress:
    source: https://docs.k3s.io/cli/server
    confirm: Check the internal addresses of the servers in `k3s kubectl get nodes -o wide`.

  Downgrade:
    source: https://docs.k3s.io/upgrades/manual
    confirm: Compare `k3s --version` on all servers with the version that {subject} ran before.
    repair:
      - Install the version of the cluster on {subject}, and run `systemctl restart k3s`. Do not skip a minor version in an upgrade.

  VersionMismatch:
    source: https://docs.k3s.io/upgrades/manual
    confirm: Compare `k3s --version` on all servers with the version that {subject} ran before.
    repair:
      - Install the version of the cluster on {subject}, and run `systemctl restart k3s`. Do not skip a minor version in an upgrade.

  # Certificates and credentials

  CertificateExpired:
    source: https://docs.k3s.io/cli/certificate
    confirm: On {subject}, run `k3s certificate check`.
    repair:
      - If its clock is right, run `systemctl restart k3s`. k3s renews expired certificates at its start, except those of its CAs.

  CertificateName:
    source: https://docs.k3s.io/cli/certificate
    confirm: Compare the message with `openssl x509 -noout -text -in FILE`, for the files in /var/lib/rancher/k3s/server/tls/etcd.
    repair:
      - On {subject}, run `systemctl stop k3s`, `k3s certificate rotate --service etcd` and `systemctl start k3s`.

  CertificateUsage:
    source: https://docs.k3s.io/cli/certificate
    confirm: Compare the message with `openssl x509 -noout -text -in FILE`, for the files in /var/lib/rancher/k3s/server/tls/etcd.
    repair:
      - On {subject}, run `systemctl stop k3s`, `k3s certificate rotate --service etcd` and `systemctl start k3s`.

  CertificateAuthority:
    source: https://docs.k3s.io/cli/certificate
    confirm: Compare `sha256sum /var/lib/rancher/k3s/server/tls/etcd/peer-ca.crt` on all servers.

  CertificateRejected:
    source: https://docs.k3s.io/cli/certificate
    confirm: On {subject}, run `k3s certificate check`.
    repair:
      - On {subject}, run `systemctl stop k3s`, `k3s certificate rotate --service etcd` and `systemctl start k3s`.

  TLSMismatch:
    source: https://docs.k3s.io/cli/server
    confirm: Look for http URLs under server and etcd-arg, with `grep http /etc/rancher/k3s/config.yaml`.
    repair:
      - Use https in those URLs and in every client of the ports 2379 and 6443, and restart what you changed.

  ClusterCredentials:
    source: https://docs.k3s.io/cli/token
    confirm: Compare the token that {subject} is given with `cat /var/lib/rancher/k3s/server/token` on a healthy server.
    repair:
      - Give {subject} that token in `--token` or K3S_TOKEN, and run `systemctl restart k3s`.

  JoinFailed:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: On {subject}, run `curl -k https://HOST:6443/ping` for the host in its `--server`.
    repair:
      - Point `--server` at a running server, open the TCP ports 6443, 2379 and 2380, and run `systemctl restart k3s`.

  # Processes and the network

  Killed:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: See how k3s ended on {subject} with `systemctl status k3s`, and look for an OOM kill in `dmesg -T`.
    repair:
      - step: Run `systemctl start k3s` on {subject}.
        requires: subjectNotRunning

  ShutDown:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Check whether k3s is back on {subject}, with `systemctl status k3s`.
    repair:
      - step: Run `systemctl start k3s` on {subject}.
        requires: subjectNotRunning

  StoppedAfterStart:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Look for a start timeout or a stop request in `journalctl -u k3s` on {subject}.
    repair:
      - k3s is not ready until etcd has a quorum. Run `systemctl start --no-block k3s` on a majority of the servers together.

  NotListening:
    source: https://docs.k3s.io/cli/server
    confirm: Compare the address of port 2380 in `ss -ltnp` on {subject} with the one in its peers' messages.
    repair:
      - Set `--node-ip` to the address that its peers use, and run `systemctl restart k3s`. If they agree, open the port in the firewall.

  ConnectionRefused:
    source: https://docs.k3s.io/datastore/ha-embedded
    confirm: Check whether k3s runs on {subject}, with `systemctl status k3s`.
    repair:
      - step: Run `systemctl start k3s` on {subject}.
        requires: subjectNotRunning

  NoAnswer:
    source: https://docs.k3s.io/installation/requirements
    confirm: Run `nc -vz -w 5 HOST 2380` for {subject} from another server.
    repair:
      - Start or resume its host if it is down. Otherwise open the TCP ports 2379 and 2380 between the servers.

  Unreachable:
    source: https://docs.k3s.io/installation/requirements
    confirm: Run `nc -vz -w 5 HOST 2380` for {subject} from another server.
    repair:
      - Start or resume its host if it is down. Otherwise open the TCP ports 2379 and 2380 between the servers.

  NetworkPartition:
    source: https://docs.k3s.io/installation/requirements
    confirm: Run `nc -vz -w 5 HOST 2380` from {subject} to each other server, and back.
    repair:
      - Restore the route or open the TCP ports 2379 and 2380 in both directions.

  # Slowness and symptoms

  SlowDisk:
    source: https://docs.k3s.io/installation/requirements
    confirm: On {subject}, run `curl -s 127.0.0.1:2381/metrics | grep wal_fsync`. 99% of the syncs should take less than 10 ms.
    repair:
      - Move busy pods off the server, or put /var/lib/rancher/k3s/server/db on an SSD while k3s is stopped. SD cards are too slow for etcd.

  LateHeartbeats:
    source: https://docs.k3s.io/installation/requirements
    confirm: On {subject}, run `curl -s 127.0.0.1:2381/metrics | grep wal_fsync`. 99% of the syncs should take less than 10 ms.
    repair:
      - Move busy pods off the server, or put /var/lib/rancher/k3s/server/db on an SSD while k3s is stopped. SD cards are too slow for etcd.

  SlowRequests:
    source: https://docs.k3s.io/installation/requirements
    confirm: On {subject}, run `curl -s 127.0.0.1:2381/metrics | grep backend_commit`. 99% of the commits should take less than 25 ms.
    repair:
      - If they are slower, put /var/lib/rancher/k3s/server/db on an SSD. Otherwise give the server more CPU, or move pods off it.

  NoQuorum:
    source: https://docs.k3s.io/cli/etcd-snapshot
    confirm: See where k3s runs, with `systemctl status k3s` on each server.
    repair:
      - Run `systemctl start --no-block k3s` on stopped servers until a majority runs, and open port 2380 between them.

  NoLeader:
    source: https://docs.k3s.io/cli/etcd-snapshot
    confirm: See where k3s runs, with `systemctl status k3s` on each server.
    repair:
      - Run `systemctl start --no-block k3s` on stopped servers until a majority runs, and open port 2380 between them.

  RequestTimeout:
    source: https://docs.k3s.io/installation/requirements
    confirm: Run `curl 127.0.0.1:2381/health` on each server.

  DatastoreUnavailable:
    source: https://docs.k3s.io/installation/requirements
    confirm: Run `curl 127.0.0.1:2381/health` on each server.

  LeaseLost:
    source: https://docs.k3s.io/installation/requirements
    confirm: Run `curl 127.0.0.1:2381/health` on each server.
