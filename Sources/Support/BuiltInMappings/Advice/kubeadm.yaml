# The steps for the etcd that kubeadm runs as a static pod. Other causes get the steps of etcd.yaml.
# Documentation/Mappings.md describes the keys.
#
# kubectl needs a working etcd, so the steps that confirm a cause use crictl and the plain HTTP port 2381 where they can.

backup: Set ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY to ca.crt, peer.crt and peer.key in /etc/kubernetes/pki/etcd. Run `etcdctl snapshot save NEW_FILE` if a member answers.
data: the directory /var/lib/etcd

advice:
  # Storage

  QuotaExceeded:
    source: https://etcd.io/docs/v3.6/op-guide/maintenance/
    confirm: Look for NOSPACE in `curl 127.0.0.1:2381/health` on a control plane node.
    repair:
      - step: Read the revision from `etcdctl endpoint status -w json`, and run `etcdctl compaction --physical REVISION`, `etcdctl defrag --cluster` and `etcdctl alarm disarm`.
        requires: dataIsSaved

  DiskFull:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: On {subject}, run `df -h /var/lib/etcd`.
    repair:
      - Enlarge the volume, or free space outside /var/lib/etcd, such as old logs. The kubelet then restarts etcd.

  InconsistentData:
    source: https://etcd.io/docs/v3.6/op-guide/data_corruption/
    confirm: With the certificates in /etc/kubernetes/pki/etcd, take the revision from `etcdctl endpoint status -w json`, and run `etcdctl endpoint hashkv --cluster --rev=REVISION -w json`. Hashes with the same compact_revision must be equal.
    repair:
      - step: To replace the member that differs from the majority, stop it by moving etcd.yaml out of /etc/kubernetes/manifests, remove it, and add it again with an empty data directory. Do not restore the whole cluster. For the rest, follow https://etcd.io/docs/v3.6/op-guide/data_corruption/#replace-member
        destructive: true
        requires: quorumWithoutSubject
      - Then run `etcdctl alarm disarm`.

  EmptyDataDirectory:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Check with `findmnt -T /var/lib/etcd` that {subject} uses its original volume. If it does not, its data may still exist.
    repair:
      - &replace
        step: Replace {subject} with an empty member, which gets its data from the others.
        destructive: true
        requires: quorumWithoutSubject
        details:
          - On {subject}, move etcd.yaml out of /etc/kubernetes/manifests, and wait until `crictl ps` shows no etcd.
          - Run `etcdctl member list` on a healthy node. It shows the ID, NAME and peer URL of {subject}.
          - On that node, run `etcdctl member remove ID` and `etcdctl member add NAME --peer-urls=URL`.
          - On {subject}, empty /var/lib/etcd, add or replace `--initial-cluster` and `--initial-cluster-state` in etcd.yaml with the printed values, and move it back.
      - &restore
        step: Rebuild all members with a snapshot restore, which loses the writes after the snapshot.
        destructive: true
        requires: quorumLost
        details:
          - On each control plane host, move all files out of /etc/kubernetes/manifests, and wait until `crictl ps` shows no etcd or API server.
          - FILE is the newest snapshot or intact member/snap/db, and never that of a member that started empty. Copy the same FILE to each host. FILE, NEW_DIR and all backups must be outside /var/lib/etcd.
          - If FILE is a member/snap/db, add `--skip-hash-check` to the next command. With etcd 3.4, use `etcdctl` for `etcdutl`. If its help lacks `--bump-revision`, omit that and `--mark-compacted`.
          - On each host, run `etcdutl snapshot restore FILE --name=NAME --initial-advertise-peer-urls=URL --initial-cluster=MEMBERS --initial-cluster-token=NEW_WORD --bump-revision=1000000000 --mark-compacted --data-dir=NEW_DIR`. NAME and URL are that member's own. MEMBERS is NAME=URL of every member, joined by commas; etcd.yaml may list only some. MEMBERS and NEW_WORD are the same on all hosts.
          - When that has succeeded on all hosts, empty each /var/lib/etcd. On each host, run `mv NEW_DIR/member /var/lib/etcd`.
          - On each host, move the manifests back. Then run `systemctl restart kubelet` on every node.

  DamagedData:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Check that the other members are healthy, with `curl 127.0.0.1:2381/health` on each control plane node.
    repair:
      - *replace
      - *restore

  UnreadableData:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: On {subject}, check the owners and sizes in `ls -lR /var/lib/etcd/member`.
    repair:
      - Copy /var/lib/etcd, and check the image, `--data-dir` and the hostPath in /etc/kubernetes/manifests/etcd.yaml.

  DataDirectoryLocked:
    source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
    confirm: On {subject}, run `fuser -v /var/lib/etcd/member/snap/db` to find the process that holds the database.
    repair:
      - Stop the second etcd, such as a systemd service or a leftover container. Keep no copy of etcd.yaml in /etc/kubernetes/manifests.

  FilePermission:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare `namei -l FILE`, for the path in the message, with the securityContext in /etc/kubernetes/manifests/etcd.yaml.
    repair:
      - Give the pod's user access to /var/lib/etcd and /etc/kubernetes/pki/etcd, and check the SELinux labels. The kubelet then restarts etcd.

  TooManyOpenFiles:
    source: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
    confirm: Compare `ls /proc/PID/fd | wc -l` for etcd on {subject} with `prlimit --nofile --pid PID`.
    repair:
      - Raise `LimitNOFILE` in the unit of the container runtime, and restart the runtime.
      - Restart etcd with `crictl stop ID`.

  OutOfMemory:
    source: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
    confirm: Look for OOMKilled in `crictl inspect ID`, for an exited container in `crictl ps -a --name etcd`.
    repair:
      - Give the node more memory, or raise the memory limit in /etc/kubernetes/manifests/etcd.yaml if it has one.

  # Addresses and identities

  AddressInUse:
    source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
    confirm: Find the process on the ports 2379 to 2381 of {subject}, with `ss -ltnp`.
    repair:
      - Stop it if it is a second etcd, such as a systemd service or a leftover container. The kubelet then restarts etcd.

  AddressNotLocal:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare `ip -brief address` on {subject} with the URLs in /etc/kubernetes/manifests/etcd.yaml.
    repair:
      - Give the node its former address, which the manifests, the certificates and the membership all contain. The kubelet then restarts etcd.

  AddressChanged:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare `ip -brief address` on {subject} with the URLs in /etc/kubernetes/manifests/etcd.yaml.
    repair:
      - Give the node its former address, which the manifests, the certificates and the membership all contain. The kubelet then restarts etcd.

  SplitCluster:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    first: Back up each side with `etcdctl snapshot save NEW_FILE` and etcd's certificates, and copy the data directory of every member. Wipe no server. Leave {subject} as it is, and do not restart or reconnect it.
    confirm: Look for two leaders, with `curl -s 127.0.0.1:2381/metrics | grep is_leader` on each control plane node. The cluster IDs can be equal.
    repair: &keepOneSide
      - step: Rebuild all members from one side's data.
        details:
          - Set ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY to ca.crt, peer.crt and peer.key in /etc/kubernetes/pki/etcd. On each control plane host, move kube-apiserver.yaml out of /etc/kubernetes/manifests, and wait until `crictl ps` shows no API server.
          - For each member that answers, run `etcdctl snapshot save NEW_FILE --endpoints=URL`, to keep its latest writes. On each control plane host, move all files out of /etc/kubernetes/manifests, and wait until `crictl ps` shows no etcd.
      - step: Choose the side to keep. Among the backups of its members, FILE is the snapshot or member/snap/db with the highest revision in `etcdutl snapshot status`.
        requires: dataIsSaved
      - &restoreOptions Add `--bump-revision=1000000000 --mark-compacted` to the guide's command, and `--skip-hash-check` for a member/snap/db.
      - step: To restore all members from FILE as one cluster, run only the guide's `etcdutl snapshot restore` on each host, and put the result in place of /var/lib/etcd. Take no new snapshot in place of FILE, and leave out `--force-new-cluster`. Move the manifests back when all hosts are done. For the rest, follow https://etcd.io/docs/v3.6/op-guide/recovery/#restoring-with-updated-membership
        destructive: true
        requires: dataIsSaved

  ForcedBesideQuorum:
    source: https://etcd.io/docs/v3.6/op-guide/recovery/
    confirm: Look for the last changes before the forced start, with `kubectl get KIND NAME -o yaml`.
    repair: *keepOneSide

  LostWrites:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: On {subject}, check with `findmnt -T /var/lib/etcd` and `lsblk` whether the original volume still exists. Keep it if it does. Check that {reporter} has the old data.
    repair:
      - step: Rebuild all members from the old data.
        details:
          - Set ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY to ca.crt, peer.crt and peer.key in /etc/kubernetes/pki/etcd. On each control plane host, move kube-apiserver.yaml out of /etc/kubernetes/manifests, and wait until `crictl ps` shows no API server.
          - For each member that answers, run `etcdctl snapshot save NEW_FILE --endpoints=URL`, to keep its latest writes. On each control plane host, move all files out of /etc/kubernetes/manifests, and wait until `crictl ps` shows no etcd.
      - step: FILE is member/snap/db in the first copy from {reporter}, or on an original volume. It can lack the last writes before a crash, which are only in member/wal.
        requires: dataIsSaved
      - *restoreOptions
      - step: To restore all members from FILE as one cluster, run only the guide's `etcdutl snapshot restore` on each host, and put the result in place of /var/lib/etcd. Take no new snapshot in place of FILE, and leave out `--force-new-cluster`. Move the manifests back when all hosts are done. For the rest, follow https://etcd.io/docs/v3.6/op-guide/recovery/#restoring-with-updated-membership
        destructive: true
        requires: dataIsSaved

  ClusterIDMismatch:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare the cluster IDs in `crictl logs ID` for etcd on each control plane node.
    repair:
      - Find out which cluster has the data that you need. On the nodes of the other, move etcd.yaml out of /etc/kubernetes/manifests, and keep the data.
      - If the wrong volume is at /var/lib/etcd, mount the right one, and put etcd.yaml back.

  MemberRemoved:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Check that {subject} is missing from `etcdctl member list`, with the certificates in /etc/kubernetes/pki/etcd.
    repair:
      - Move etcd.yaml out of /etc/kubernetes/manifests on {subject}.
      - To bring it back, run `etcdctl member add NAME --peer-urls=URL`, and put etcd.yaml back with the printed settings and a new hostPath for its data.

  DuplicateIdentity:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Look for the name or peer URL in `etcdctl member list`, with the certificates in /etc/kubernetes/pki/etcd.
    repair:
      - Join the new node with its own address and `--node-name`.

  MembershipMismatch:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare `--initial-cluster` in the manifest etcd.yaml with `etcdctl member list` on a healthy node.
    repair:
      - List every member in `--initial-cluster` in /etc/kubernetes/manifests/etcd.yaml on {subject}, and set `--initial-cluster-state=existing`.

  NeverStarted:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Check with `crictl ps -a --name etcd` on the node that was joining whether its etcd has ever started.
    repair:
      - Correct what `journalctl -u kubelet` reports there, and open its port 2380.
      - step: To remove it if it is not wanted, run `etcdctl member remove ID` for the member that has no name, and for no other. For the rest, follow https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#remove-a-member
        destructive: true
        requires: quorumWithoutSubject
      - step: To recover without it, stop all members, and start only the one with the latest data, once, with `--force-new-cluster`. Restore no snapshot, which would lose the later writes. Add the others as new members without data. For the rest, follow https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#restart-cluster-from-majority-failure
        destructive: true
        requires: quorumLost

  Downgrade:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare the version in the message with `grep image /etc/kubernetes/manifests/etcd.yaml` on each node.
    repair:
      - Set the image in the manifest of {subject} to the version of the cluster. After a failed upgrade, /etc/kubernetes/tmp has the earlier manifest.

  VersionMismatch:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Compare the version in the message with `grep image /etc/kubernetes/manifests/etcd.yaml` on each node.
    repair:
      - Set the image in the manifest of {subject} to the version of the cluster. After a failed upgrade, /etc/kubernetes/tmp has the earlier manifest.

  # Certificates

  CertificateExpired:
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
    confirm: On {subject}, run `kubeadm certs check-expiration`.
    repair:
      - Run `kubeadm certs renew all` on each control plane node.
      - Move the files in /etc/kubernetes/manifests away for 20 seconds and back, one node at a time, to restart the pods.

  CertificateName:
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
    confirm: Look for the address in the message in `openssl x509 -noout -text -in /etc/kubernetes/pki/etcd/peer.crt`.
    repair:
      - Move peer.crt and peer.key out of /etc/kubernetes/pki/etcd, and run `kubeadm init phase certs etcd-peer --config FILE`. Do the same for server.crt with `etcd-server`.
      - Restart etcd with `crictl stop ID`.

  CertificateAuthority:
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
    confirm: Compare `sha256sum /etc/kubernetes/pki/etcd/ca.crt` on all control plane nodes.
    repair:
      - Copy ca.crt and ca.key in that directory from a healthy node to the one that differs, and run `kubeadm certs renew all` there.
      - Restart its etcd and API server with `crictl stop ID`.

  CertificateRejected:
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
    confirm: On {subject}, run `kubeadm certs check-expiration`, and look at the lines for etcd.
    repair:
      - If one has expired, run `kubeadm certs renew all`, and restart etcd and the API server with `crictl stop ID`.

  CertificateUsage:
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
    confirm: On {subject}, run `openssl x509 -noout -ext extendedKeyUsage -in /etc/kubernetes/pki/etcd/peer.crt`.
    repair:
      - Move peer.crt and peer.key out of /etc/kubernetes/pki/etcd, and run `kubeadm init phase certs etcd-peer --config FILE`.
      - Restart etcd with `crictl stop ID`.

  TLSMismatch:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Check that the client and peer URLs use https, with `grep urls /etc/kubernetes/manifests/etcd.yaml`.
    repair:
      - Use https in those URLs, in `--etcd-servers` of the API server, and in `--endpoints` of etcdctl.

  InvalidConfiguration:
    source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
    confirm: Compare the message with the flags and volumes in `cat /etc/kubernetes/manifests/etcd.yaml` on {subject}.
    repair:
      - Correct that file, and the kubelet restarts etcd. Keep backup copies outside its directory, because the kubelet reads them too.

  MissingFile:
    source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
    confirm: Compare the message with the flags and volumes in `cat /etc/kubernetes/manifests/etcd.yaml` on {subject}.
    repair:
      - Correct that file, and the kubelet restarts etcd. Keep backup copies outside its directory, because the kubelet reads them too.

  # Processes and the network

  Killed:
    source: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
    confirm: On {subject}, run `crictl ps -a --name etcd`, and read the exit code and reason in `crictl inspect ID`.
    repair:
      - step: Check that /etc/kubernetes/manifests/etcd.yaml exists on {subject}, and run `systemctl restart kubelet`.
        requires: subjectNotRunning

  ShutDown:
    source: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
    confirm: Check whether etcd is back with `crictl ps -a --name etcd` on {subject}. `journalctl -u kubelet` may show why it stopped.
    repair:
      - step: Check that /etc/kubernetes/manifests/etcd.yaml exists on {subject}, and run `systemctl restart kubelet`.
        requires: subjectNotRunning

  StoppedAfterStart:
    source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
    confirm: Look for a failed probe or a changed pod sandbox in `journalctl -u kubelet` on {subject}.
    repair:
      - If the sandbox changes, give the kubelet and containerd the same cgroup driver (`SystemdCgroup = true` for systemd), and restart both.
      - If a probe fails, start a majority of the members, or raise its failureThreshold in the manifest etcd.yaml.

  NotListening:
    source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
    confirm: Compare `ss -ltnp` on {subject} with the address in its peers' messages.
    repair:
      - Put that address in `--listen-peer-urls` in /etc/kubernetes/manifests/etcd.yaml. If they agree, open port 2380 in the firewall.

  ConnectionRefused:
    source: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
    confirm: Check whether etcd runs on {subject} with `crictl ps -a --name etcd`. If it has exited, read `crictl logs ID`.
    repair:
      - step: Check that /etc/kubernetes/manifests/etcd.yaml exists on {subject}, and run `systemctl restart kubelet`.
        requires: subjectNotRunning

  NoAnswer:
    source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
    confirm: Run `nc -vz -w 5 HOST 2380` for {subject} from another control plane node.
    repair:
      - Start or resume the node if it is down. Otherwise open the TCP ports 2379 and 2380 between the control plane nodes.

  Unreachable:
    source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
    confirm: Run `nc -vz -w 5 HOST 2380` for {subject} from another control plane node.
    repair:
      - Start or resume the node if it is down. Otherwise open the TCP ports 2379 and 2380 between the control plane nodes.

  NetworkPartition:
    source: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
    confirm: Run `nc -vz -w 5 HOST 2380` from {subject} to each other control plane node, and back.
    repair:
      - Restore the route or open the TCP ports 2379 and 2380 in both directions. The members reconnect without a restart.

  # Slowness and symptoms

  SlowDisk:
    source: https://etcd.io/docs/v3.6/op-guide/hardware/
    confirm: On {subject}, run `curl -s 127.0.0.1:2381/metrics | grep wal_fsync`. 99% of the syncs should take less than 10 ms.
    repair:
      - Move busy pods off the node, or put /var/lib/etcd on a dedicated SSD while etcd is stopped, one node at a time.

  LateHeartbeats:
    source: https://etcd.io/docs/v3.6/op-guide/hardware/
    confirm: On {subject}, run `curl -s 127.0.0.1:2381/metrics | grep wal_fsync`. 99% of the syncs should take less than 10 ms.
    repair:
      - Move busy pods off the node, or put /var/lib/etcd on a dedicated SSD while etcd is stopped, one node at a time.

  SlowRequests:
    source: https://etcd.io/docs/v3.6/op-guide/performance/
    confirm: On {subject}, run `curl -s 127.0.0.1:2381/metrics | grep backend_commit`. 99% of the commits should take less than 25 ms.
    repair:
      - If they are slower, put /var/lib/etcd on a dedicated SSD. Otherwise give the node more CPU, or find the client that lists many objects.

  NoQuorum:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: See where etcd runs, with `crictl ps -a --name etcd` on each control plane node.
    repair:
      - Start control plane nodes and their kubelets until a majority of the members runs, and open port 2380 between them.

  NoLeader:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: See where etcd runs, with `crictl ps -a --name etcd` on each control plane node.
    repair:
      - Start control plane nodes and their kubelets until a majority of the members runs, and open port 2380 between them.

  RequestTimeout:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Run `curl 127.0.0.1:2381/health` on each control plane node.

  DatastoreUnavailable:
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    confirm: Run `curl 127.0.0.1:2381/health` on each control plane node.
