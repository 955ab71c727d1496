# The steps for etcd. Documentation/Mappings.md describes the keys.
#
# Since etcd 3.5, `etcdctl member list` and the option `--cluster` need a leader. So a step that must work without one names
# the endpoints, or asks the peer port, which answers even before a restarted member serves clients.

backup: Run `etcdctl snapshot save NEW_FILE` if a member answers.

advice:
  # Storage

  QuotaExceeded:
    source: https://etcd.io/docs/v3.6/op-guide/maintenance/
    confirm: Look for NOSPACE in `etcdctl alarm list`.
    repair:
      # Compaction discards the earlier values of all keys.
      - step: Take the revision from `etcdctl endpoint status -w json`, and run `etcdctl compaction --physical REVISION`.
        requires: dataIsSaved
      - Run `etcdctl defrag --cluster`, then `etcdctl alarm disarm`.
      - If it returns, restart each member with a larger `--quota-backend-bytes`, and disarm again.

  DiskFull:
    source: https://etcd.io/docs/v3.6/op-guide/maintenance/
    confirm: On {subject}, run `df -h DATA_DIR`.
    repair:
      - Free space outside the data directory, or enlarge the volume. Keep every file in member/wal and member/snap.
      - step: Start {subject} with its data directory.
        requires: subjectNotRunning

  InconsistentData:
    source: https://etcd.io/docs/v3.6/op-guide/data_corruption/
    confirm: Take the revision from `etcdctl endpoint status -w json`, and run `etcdctl endpoint hashkv --cluster --rev=REVISION -w json`. Hashes with the same compact_revision must be equal.
    repair:
      - step: To replace the member that differs from the majority, stop it, remove it, and add it again with an empty data directory. Do not restore the whole cluster. For the rest, follow https://etcd.io/docs/v3.6/op-guide/data_corruption/#replace-member
        destructive: true
        requires: quorumWithoutSubject
      - Then run `etcdctl alarm disarm`.

  EmptyDataDirectory:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Check with `findmnt -T DATA_DIR` that {subject} uses its original volume, where its data may still exist, and that no other host runs with its ID.
    repair:
      - &replace
        step: Stop {subject}, run `etcdctl member remove ID`, empty its data directory, run `etcdctl member add NAME --peer-urls=URL`, and start it with the printed settings.
        destructive: true
        requires: quorumWithoutSubject
      - &restore
        step: Rebuild all members with a snapshot restore, which loses the writes after the snapshot.
        destructive: true
        requires: quorumLost
        details:
          - These steps are not for members with a `--wal-dir`. Stop the clients and all members.
          - FILE is the newest snapshot or intact member/snap/db, and never that of a member that started empty. Copy the same FILE to each host. FILE, NEW_DIR and all backups must be outside DATA_DIR.
          - If FILE is a member/snap/db, add `--skip-hash-check` to the next command. With etcd 3.4, use `etcdctl` for `etcdutl`. If its help lacks `--bump-revision`, omit that and `--mark-compacted`.
          - On each host, run `etcdutl snapshot restore FILE --name=NAME --initial-advertise-peer-urls=URL --initial-cluster=MEMBERS --initial-cluster-token=NEW_WORD --bump-revision=1000000000 --mark-compacted --data-dir=NEW_DIR`. NAME and URL are that member's own. MEMBERS is NAME=URL of every member, joined by commas. MEMBERS and NEW_WORD are the same on all hosts.
          - When that has succeeded on all hosts, empty each DATA_DIR. On each host, run `mv NEW_DIR/member DATA_DIR` and `chown -R USER DATA_DIR`.
          - Start all members together, and then the clients.

  DamagedData:
    source: https://etcd.io/docs/v3.6/op-guide/data_corruption/
    confirm: Check that the other members are healthy, with `etcdctl endpoint health --endpoints=URLS`.
    repair:
      - *replace
      - *restore

  UnreadableData:
    source: https://etcd.io/docs/v3.6/learning/persistent-storage-files/
    confirm: On {subject}, check the owners and sizes in `ls -lR DATA_DIR/member`.
    repair:
      - Copy the data directory, and correct its owner, its mount or the version of etcd, as the message suggests.
      - step: Start {subject} with its data directory.
        requires: subjectNotRunning

  DataDirectoryLocked:
    source: https://etcd.io/docs/v3.6/op-guide/configuration/
    confirm: On {subject}, run `fuser -v DATA_DIR/member/snap/db` to find the process that holds the database.
    repair:
      - Stop that process if it is a leftover, and start {subject} again. Two members need a `--data-dir` each.

  FilePermission:
    source: https://etcd.io/docs/v3.6/op-guide/configuration/
    confirm: Compare the user that runs {subject} with the owners in `namei -l FILE`, for the path in the message.
    repair:
      - Run `chown -R USER DATA_DIR` and `chmod -R u+rwX DATA_DIR`. USER must also be able to read the certificates and keys.
      - step: Start {subject} with its data directory.
        requires: subjectNotRunning

  TooManyOpenFiles:
    source: https://etcd.io/docs/v3.6/op-guide/monitoring/
    confirm: On {subject}, run `systemctl show -p LimitNOFILE UNIT`, or read /proc/PID/limits if it is running.
    repair:
      - Raise `LimitNOFILE` in the unit of etcd, or `ulimit -n` where it is started, and restart {subject}.

  # Addresses and identities

  AddressNotLocal:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Compare `ip -brief address` on {subject} with its `--listen-peer-urls` and `--listen-client-urls`.
    repair:
      - Give the host its former address, or put the new one in the URL flags. Then start {subject}.
      - If the peer URL changed, run `etcdctl member update ID --peer-urls=URL` on another member, which needs a leader.

  SplitCluster:
    source: https://etcd.io/docs/v3.6/op-guide/recovery/
    first: Back up each side with `etcdctl snapshot save NEW_FILE --endpoints=URL`, and copy the data directory of every member. Wipe no server. Leave {subject} as it is, and do not restart or reconnect it.
    confirm: Look for two leaders in `etcdctl endpoint status --endpoints=URLS -w table`, or compare the member lists. The cluster IDs can be equal.
    repair: &keepOneSide
      - step: Rebuild all members from one side's data.
        details:
          - These steps are not for members with a `--wal-dir`. Each DATA_DIR must be on a volume that outlasts its process. Stop the clients.
          - For each member that answers, run `etcdctl snapshot save NEW_FILE --endpoints=URL`, to keep its latest writes. Stop all members.
      - step: Choose the side to keep. Among the backups of its members, FILE is the snapshot or member/snap/db with the highest revision in `etcdutl snapshot status`.
        requires: dataIsSaved
        details:
          - Copy the same FILE to each host. FILE, NEW_DIR, OLD_DIR and all backups must be outside DATA_DIR.
          - If FILE is a member/snap/db, add `--skip-hash-check` to the next command. With etcd 3.4, use `etcdctl` for `etcdutl`. If its help lacks `--bump-revision`, omit that and `--mark-compacted`.
      - step: On each host, run `etcdutl snapshot restore FILE --name=NAME --initial-advertise-peer-urls=URL --initial-cluster=MEMBERS --initial-cluster-token=NEW_WORD --bump-revision=1000000000 --mark-compacted --data-dir=NEW_DIR`. NAME and URL are that member's own. MEMBERS is NAME=URL of every member, joined by commas. MEMBERS and NEW_WORD are the same on all hosts.
        destructive: true
        requires: dataIsSaved
        details:
          - When that has succeeded on all hosts, run `mv DATA_DIR/member OLD_DIR` on each host. On each host, run `mv NEW_DIR/member DATA_DIR` and `chown -R USER DATA_DIR`.
          - Start all members together, each listening at its URL and without `--force-new-cluster`, and then the clients.
          - Keep all backups, because any of them may have writes that FILE lacks. To read one, restore it on an isolated host.

  ForcedBesideQuorum:
    source: https://etcd.io/docs/v3.6/op-guide/recovery/
    confirm: On {subject}, look for the last writes before the forced start, with `etcdctl get KEY`.
    repair: *keepOneSide

  LostWrites:
    source: https://etcd.io/docs/v3.6/op-guide/recovery/
    confirm: On {subject}, check with `findmnt -T DATA_DIR` and `lsblk` whether the original volume still exists. Keep it if it does. Check that {reporter} has the old data.
    repair:
      - step: Rebuild all members from the old data.
        details:
          - These steps are not for members with a `--wal-dir`. Each DATA_DIR must be on a volume that outlasts its process. Stop the clients.
          - For each member that answers, run `etcdctl snapshot save NEW_FILE --endpoints=URL`, to keep its latest writes. Stop all members.
      - step: FILE is member/snap/db in the first copy from {reporter}, or on an original volume. It can lack the last writes before a crash, which are only in member/wal.
        requires: dataIsSaved
        details:
          - With etcd 3.4, use `etcdctl` for `etcdutl`. Run `etcdutl snapshot status FILE`. If it finds damage, take the second copy. Of several files, take the one with the highest revision.
          - Copy the same FILE to each host. FILE, NEW_DIR, OLD_DIR and all backups must be outside DATA_DIR.
          - Add `--skip-hash-check` to the next command. With etcd 3.4, use `etcdctl` for `etcdutl`. If its help lacks `--bump-revision`, omit that and `--mark-compacted`.
      - step: On each host, run `etcdutl snapshot restore FILE --name=NAME --initial-advertise-peer-urls=URL --initial-cluster=MEMBERS --initial-cluster-token=NEW_WORD --bump-revision=1000000000 --mark-compacted --data-dir=NEW_DIR`. NAME and URL are that member's own. MEMBERS is NAME=URL of every member, joined by commas. MEMBERS and NEW_WORD are the same on all hosts.
        destructive: true
        requires: dataIsSaved
        details:
          - When that has succeeded on all hosts, run `mv DATA_DIR/member OLD_DIR` on each host. On each host, run `mv NEW_DIR/member DATA_DIR` and `chown -R USER DATA_DIR`.
          - Start all members together, each listening at its URL and without `--force-new-cluster`, and then the clients.
          - Keep all backups, because any of them may have writes that FILE lacks. To read one, restore it on an isolated host.

  ClusterIDMismatch:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Run `curl -i PEER_URL/members` for each server, and compare X-Etcd-Cluster-ID. Check for a wrong volume, or a start without data and with `--initial-cluster-state=new`.
    repair:
      - Find out which cluster has the data that you need. Stop the servers of the other one, and keep their data.
      - If one of them ran with the wrong volume or `--data-dir`, start it with the right one.
      # Only for a single server that began without data, beside a cluster that has a leader.
      - step: Stop {subject}, empty its data directory, and start it with `--initial-cluster-state existing` and the `--initial-cluster` that `etcdctl member add` printed.
        destructive: true
        requires: [quorumWithoutSubject, subjectWasAdded]
      - *replace

  MemberRemoved:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Check that `etcdctl member list` on another member no longer shows the ID of {subject}.
    repair:
      - If the removal was intended, keep {subject} stopped.
      - Otherwise run `etcdctl member add NAME --peer-urls=URL`, and start it with the printed settings and a new `--data-dir`.

  DuplicateIdentity:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Look for the member that already has the name or peer URL, with `curl PEER_URL/members`.
    repair:
      - Give the new server its own `--name` and peer URL. If it is already listed as unstarted, start it without adding it again.

  AddressChanged:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Compare the peer URLs in `curl PEER_URL/members` with `--initial-advertise-peer-urls` of {subject}.
    repair:
      - Give {subject} its former address. Or, while there is a leader, run `etcdctl member update ID --peer-urls=URL`.
      - Restart it with that URL in `--listen-peer-urls`, `--initial-advertise-peer-urls` and `--initial-cluster`.

  JoinFailed:
    source: https://etcd.io/docs/v3.6/op-guide/clustering/
    confirm: Check whether any member answers `curl PEER_URL/members` from the host of {subject}.
    repair:
      - If the cluster has run before, start the members that have data first, and open their peer ports. If none has data, look for their volumes.
      - Only if it has never run, start all members with `--initial-cluster-state=new`.

  MembershipMismatch:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Compare `--name` and `--initial-cluster` of {subject} with `curl PEER_URL/members` for a running member.
    repair:
      - If the cluster runs and does not list {subject}, run `etcdctl member add NAME --peer-urls=URL`.
      - Start it with every member in `--initial-cluster`, and with `--initial-cluster-state=existing` if the cluster runs.

  NotInConfiguration:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Check in `etcdctl member list -w table` whether {subject} is missing or is a learner.
    repair:
      - If it is a learner, run `etcdctl member promote ID` when it has caught up.
      - If it is missing, run `etcdctl member add NAME --peer-urls=URL`, and start it with the printed settings and a new `--data-dir`.

  NeverStarted:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Look for a member without a name in `curl PEER_URL/members`, and check its peer URL.
    repair:
      - step: Start {subject} with that URL, `--initial-cluster-state=existing` and the full `--initial-cluster`.
        requires: subjectNotRunning
      - step: To remove it if it is not wanted, run `etcdctl member remove ID` for the member that has no name, and for no other. For the rest, follow https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#remove-a-member
        destructive: true
        requires: quorumWithoutSubject
      - step: To recover without it, stop all members, and start only the one with the latest data, once, with `--force-new-cluster`. Restore no snapshot, which would lose the later writes. Add the others as new members without data. For the rest, follow https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#restart-cluster-from-majority-failure
        destructive: true
        requires: quorumLost

  MembershipChangeRefused:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Look for a member that is down or is a learner, with `etcdctl endpoint status --cluster -w table`.
    repair:
      - Start the members that are down, and run `etcdctl member promote ID` for a learner that has caught up.
      - Wait until all have been connected for 5 seconds, and repeat the change.

  LoopbackAddress:
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
    confirm: Look for localhost or 127.0.0.1 among the peer URLs in `curl PEER_URL/members`.
    repair:
      - While there is a leader, run `etcdctl member update ID --peer-urls=URL` with an address that the peers can reach.
      - Restart that member with the URL in `--listen-peer-urls` and `--initial-advertise-peer-urls`.

  Downgrade:
    source: https://etcd.io/docs/v3.6/downgrades/downgrading-etcd/
    confirm: Compare `etcd --version` on {subject} with the version in the message.
    repair:
      - Start {subject} with the version that it ran before, and the same data directory.

  VersionMismatch:
    source: https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/
    confirm: Compare `etcd --version` on all members.
    repair:
      - Run {subject} with the minor version of the cluster. Upgrade one member and one minor version at a time.

  # Certificates

  CertificateExpired:
    source: https://etcd.io/docs/v3.6/op-guide/security/
    confirm: Run `openssl x509 -noout -dates -in FILE` for `--peer-cert-file` and `--cert-file` of {subject}, and compare with `date -u`.
    repair:
      - If the clock is right, replace the certificate with a new one from the same CA, and restart {subject}.

  CertificateName:
    source: https://etcd.io/docs/v3.6/op-guide/security/
    confirm: Look for the address in the message in `openssl x509 -noout -ext subjectAltName -in FILE`, for the certificate of {subject}.
    repair:
      - Issue a certificate that names the hosts of its URLs and the IP address that it connects from, and restart {subject}.

  CertificateAuthority:
    source: https://etcd.io/docs/v3.6/op-guide/security/
    confirm: Run `openssl verify -CAfile CA_FILE FILE`. FILE is the `--peer-cert-file` of {subject}, and CA_FILE is a peer's `--peer-trusted-ca-file`. For a client's certificate, use `--trusted-ca-file`.
    repair:
      - Give {subject} the same CA file as its peers and a certificate that this CA signed, and restart it.

  CertificateUsage:
    source: https://etcd.io/docs/v3.6/op-guide/security/
    confirm: Run `openssl x509 -noout -ext extendedKeyUsage -in FILE` for `--peer-cert-file` and `--cert-file` of {subject}.
    repair:
      - Issue the certificate for both serverAuth and clientAuth, and restart {subject}.

  CertificateRejected:
    source: https://etcd.io/docs/v3.6/op-guide/security/
    confirm: Run `openssl verify -purpose sslclient -CAfile CA_FILE FILE` with a peer's CA and the certificate of {subject}.
    repair:
      - Set `--peer-cert-file` and `--peer-key-file` of {subject} to a current certificate that names it and that this CA signed, and restart it.

  TLSMismatch:
    source: https://etcd.io/docs/v3.6/op-guide/security/
    confirm: Compare http and https in `--listen-peer-urls` of {subject} with its URL in `etcdctl member list`.
    repair:
      - Restart {subject} with the stored scheme, or store the new one with `etcdctl member update ID --peer-urls=URL`. For a client, correct its `--endpoints`.

  # Processes and the network

  Killed:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: On {subject}, look for an OOM kill in `dmesg -T`. Run `etcdctl endpoint status --endpoints=URL` to see whether the server is back.
    repair:
      - step: Start {subject} with its data directory.
        requires: subjectNotRunning

  ShutDown:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: On {subject}, run `journalctl -u etcd` or `kubectl describe pod NAME` to see who sent the signal, and whether etcd is back.
    repair:
      - step: Start {subject} with its data directory.
        requires: subjectNotRunning

  StoppedAfterStart:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: Look for a start timeout or a failed probe in `journalctl -u etcd` or `kubectl describe pod NAME`.
    repair:
      - etcd is not ready until it has a quorum. Start a majority together, and raise `TimeoutStartSec` or the limit of the probe.

  NotListening:
    source: https://etcd.io/docs/v3.6/op-guide/clustering/
    confirm: Compare `ss -ltnp` on {subject} with its peer URL in `curl PEER_URL/members` for another member.
    repair:
      - Put the address and port of that URL in `--listen-peer-urls`, and restart {subject}. If the address was right, look for a firewall that rejects the port.

  ConnectionRefused:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: On {subject}, run `ss -ltnp` to see whether etcd listens on its peer port, by default 2380.
    repair:
      - step: Start {subject} with its data directory.
        requires: subjectNotRunning

  NoAnswer:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: Run `curl -m 5 PEER_URL/version` for {subject} from a peer's host and from its own.
    repair:
      - If it answers only on its own host, open its peer port, by default 2380. If it does not answer there either, resume or start its host and etcd.

  Unreachable:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: Run `curl -m 5 PEER_URL/version` for {subject} from a peer's host and from its own.
    repair:
      - If it answers only on its own host, open its peer port, by default 2380. If it does not answer there either, resume or start its host and etcd.

  NetworkPartition:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: Run `curl -m 5 PEER_URL/version` from {subject} to each peer, and from each peer to it.
    repair:
      - Restore the route or open the peer port, by default 2380, in both directions. The members reconnect without a restart.

  # Slowness and symptoms

  SlowDisk:
    source: https://etcd.io/docs/v3.6/tuning/
    confirm: Run `curl -s URL/metrics | grep wal_fsync` for {subject}. 99% of the syncs should take less than 10 ms.
    repair:
      - If it leads, run `etcdctl move-leader ID --endpoints=URL` with the ID of a faster member.
      - Stop what competes for its disk and CPU, or move its data directory to a dedicated SSD while it is stopped.

  LateHeartbeats:
    source: https://etcd.io/docs/v3.6/tuning/
    confirm: Run `curl -s URL/metrics | grep wal_fsync` for {subject}. 99% of the syncs should take less than 10 ms.
    repair:
      - If it leads, run `etcdctl move-leader ID --endpoints=URL` with the ID of a faster member.
      - Stop what competes for its disk and CPU, or move its data directory to a dedicated SSD while it is stopped.

  SlowRequests:
    source: https://etcd.io/docs/v3.6/op-guide/performance/
    confirm: Run `curl -s URL/metrics | grep backend_commit` for {subject}. 99% of the commits should take less than 25 ms.
    repair:
      - If they are slower, give it a dedicated SSD. Otherwise give it more CPU, or limit the large range requests that its log names.

  NoQuorum:
    source: https://etcd.io/docs/v3.6/op-guide/recovery/
    confirm: See which members answer, with `etcdctl endpoint status --endpoints=URLS -w table`.
    repair:
      - Start any stopped members with their data directories until a majority runs, and open the peer ports between them.

  NoLeader:
    source: https://etcd.io/docs/v3.6/op-guide/recovery/
    confirm: See which members answer, with `etcdctl endpoint status --endpoints=URLS -w table`.
    repair:
      - Start any stopped members with their data directories until a majority runs, and open the peer ports between them.

  RequestTimeout:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: Check that a majority answers and one member leads, with `etcdctl endpoint status --endpoints=URLS -w table`.

  DatastoreUnavailable:
    source: https://etcd.io/docs/v3.6/op-guide/failures/
    confirm: Check that a majority answers and one member leads, with `etcdctl endpoint status --endpoints=URLS -w table`.
