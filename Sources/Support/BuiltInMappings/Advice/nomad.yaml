# The steps for Nomad. Documentation/Mappings.md describes the keys.
#
# With `-stale`, a server answers from its own state, so the command works without a leader. The leader adds every server that
# gossip shows alive to the Raft configuration, so joining the gossip pool is enough to become a member.

backup: Run `nomad operator snapshot save -stale FILE` on a healthy server.

advice:
  # Storage

  DiskFull:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: On {subject}, run `df -h DATA_DIR`.
    repair:
      - Enlarge the volume, or free space outside DATA_DIR/server/raft. Keep raft.db and the snapshots.
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  EmptyDataDirectory:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Check with `findmnt -T DATA_DIR` that {subject} uses its original volume, where its data may still exist, and that no other host runs with its ID.
    repair:
      - &replace
        step: Stop {subject}, run `nomad operator raft remove-peer -peer-id=ID` if listed, empty DATA_DIR/server, start it, and run `nomad server join HOST` on it.
        destructive: true
        requires: quorumWithoutSubject
      - &recover
        step: To recover from the intact servers, stop all, and list only the intact ones in their raft/peers.json. Only if none is intact, restore an existing snapshot into a new cluster, which loses the later writes. For the rest, follow https://developer.hashicorp.com/nomad/docs/manage/outage-recovery or https://developer.hashicorp.com/nomad/commands/operator/snapshot/restore
        destructive: true
        requires: quorumLost

  DamagedData:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Check that the other servers have a leader, with `nomad operator raft list-peers -stale` on one of them.
    repair:
      - *replace
      - *recover

  UnreadableData:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: On {subject}, check the owners and sizes in `ls -lR DATA_DIR/server/raft`.
    repair:
      - Copy the data directory, and correct its owner, its mount or the version of Nomad, as the message suggests.
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  DataDirectoryLocked:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: On {subject}, look for a second agent with `pgrep -a nomad`.
    repair:
      - Stop that agent if it is a leftover, and start {subject} again. Two agents need a `data_dir` each.

  FilePermission:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: Compare the user that runs {subject} with the owners in `namei -l FILE`, for the path in the message.
    repair:
      - Run `chown -R USER DATA_DIR/server` and `chmod -R u+rwX DATA_DIR/server`. USER must also be able to read the certificates and keys.
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  TooManyOpenFiles:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: On {subject}, run `systemctl show -p LimitNOFILE UNIT`, or read /proc/PID/limits if it is running.
    repair:
      - Raise `LimitNOFILE` in the unit of Nomad, or `ulimit -n` where it is started, and restart {subject}.

  # Addresses and identities

  SplitCluster:
    source: https://developer.hashicorp.com/nomad/commands/operator/raft/remove-peer
    first: Back up each side with `nomad operator snapshot save NEW_FILE`, and copy the data directory of every member. Wipe no server. Leave {subject} as it is, and do not restart or reconnect it.
    confirm: Look for different leaders or members in `nomad operator raft list-peers -stale` on each server.
    repair:
      - step: Keep one side, and join the others to it.
        details:
          - Stop all writes. Run `nomad operator snapshot save NEW_FILE` again on each leader, to keep its latest writes.
          - Choose the side to keep, which must have a quorum without the other. Stop all servers of the other side.
      - step: On each stopped server, move the contents of DATA_DIR/server away. Raft cannot merge two logs, so none of them may rejoin with its data.
        requires: dataIsSaved
      - step: To add the stopped servers again, run `nomad operator raft remove-peer -peer-id=ID` on the kept side for each that it still lists. Then start one at a time without data, and run `nomad server join HOST` on it with a kept server. Remove no server of the kept side. For the rest, follow https://developer.hashicorp.com/nomad/commands/operator/raft/remove-peer and then https://developer.hashicorp.com/nomad/commands/server/join
        destructive: true
        requires: dataIsSaved

  LostWrites:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: On {subject}, check with `findmnt -T DATA_DIR` and `lsblk` whether the original volume still exists. Keep it if it does. Check that {reporter} has the old data.
    repair:
      - step: Rebuild all servers from the old data.
        details:
          - Stop all writes. Run `nomad operator snapshot save NEW_FILE` on the leader, if there is one.
          - Stop all servers.
      - step: On each server, move the contents of DATA_DIR/server away. Take the latest old data, which is the first copy from {reporter} or an original volume. Copy it back to its own server, with the same owner.
        requires: dataIsSaved
      - step: To recover from that server alone, list only it in its raft/peers.json, and start it. Restore no snapshot. When it leads, join the others without data, one at a time. For the rest, follow https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
        destructive: true
        requires: dataIsSaved

  RecoveryFailed:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: On {subject}, run `python3 -m json.tool FILE` for the recovery file. It must be an array of objects with "id" and "address". Validating the configuration does not read it.
    repair:
      - Copy the data directory. If the other servers have a leader, move that file away, because it could split the cluster. Otherwise correct it as the guide says.

  MemberRemoved:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Look for the ID and address of {subject} in `nomad operator raft list-peers -stale` on another server.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning
      - To make it a member, run `nomad server join HOST` on it. A leader adds it, and makes it a voter once it is stable.

  NotInConfiguration:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Look for the ID and address of {subject} in `nomad operator raft list-peers -stale` on another server.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning
      - To make it a member, run `nomad server join HOST` on it. A leader adds it, and makes it a voter once it is stable. If the cluster has no leader, restart the server at the address that `list-peers` shows for it.

  DuplicateIdentity:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: Compare the names, addresses and id tags in `nomad server members -verbose` on each server.
    repair:
      - Give each server its own `name` and address, and restart the one that you changed.
      - If two have the same DATA_DIR/server/node-id, stop the one whose data directory is a copy.

  AddressChanged:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Compare the addresses in `nomad operator raft list-peers -stale` with those in `nomad server members`.
    repair:
      - If the others have a leader, run `nomad server join HOST` on {subject}, and the leader stores the new address.
      - Otherwise give it its former address, also in `advertise`, and restart it.

  LoopbackAddress:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Look for 127.0.0.1 in `nomad operator raft list-peers -stale`.
    repair:
      - Set `bind_addr` and `advertise` of that server to an address that its peers can reach, and restart it. Only a leader can store the new address.

  NoAdvertiseAddress:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: Compare `ip -brief address` on {subject} with its `bind_addr` and `advertise`.
    repair:
      - Set both to an address of the host that its peers can reach, and start {subject}.

  AddressNotLocal:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: Compare `ip -brief address` on {subject} with its `bind_addr` and `advertise`.
    repair:
      - Set both to an address of the host that its peers can reach, and start {subject}.

  NeverStarted:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Look for a voter in `nomad operator raft list-peers -stale` that is not alive in `nomad server members`.
    repair:
      - step: Start {subject} at that address, and run `nomad server join HOST` on it.
        requires: subjectNotRunning
      - step: To remove it if it is not wanted, run `nomad operator raft remove-peer -peer-id=ID` for it alone. Write no peers.json. For the rest, follow https://developer.hashicorp.com/nomad/commands/operator/raft/remove-peer
        destructive: true
        requires: quorumWithoutSubject
      - step: To recover without it, stop all servers, and list only those that have data in their raft/peers.json. Keep their data, and restore no snapshot. For the rest, follow https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
        destructive: true
        requires: quorumLost

  NeverBootstrapped:
    source: https://developer.hashicorp.com/nomad/docs/deploy/clusters/connect-nodes
    confirm: Compare the number of servers in `nomad server members` on {subject} with its `bootstrap_expect`.
    repair:
      - If the volume of {subject} is missing, mount it, and restart the server.
      - Otherwise run `nomad server join HOST` on it. A new cluster elects a leader when `bootstrap_expect` servers have joined.

  NoStoredState:
    source: https://developer.hashicorp.com/nomad/docs/deploy/clusters/connect-nodes
    confirm: Compare the number of servers in `nomad server members` on {subject} with its `bootstrap_expect`.
    repair:
      - If the volume of {subject} is missing, mount it, and restart the server.
      - Otherwise run `nomad server join HOST` on it. A new cluster elects a leader when `bootstrap_expect` servers have joined.

  SeveralBootstrapServers:
    source: https://developer.hashicorp.com/nomad/docs/configuration/server
    confirm: Compare the tags expect and bootstrap in `nomad server members -verbose`.
    repair:
      - Give all servers the same `bootstrap_expect`, above 1, and restart those that you changed.

  JoinFailed:
    source: https://developer.hashicorp.com/nomad/docs/deploy/clusters/connect-nodes
    confirm: On {subject}, run `nc -vz -w 5 HOST 4648` for each host in its `retry_join`.
    repair:
      - Correct `retry_join`, open port 4648 for TCP and UDP, and run `nomad server join HOST` on {subject}.

  Downgrade:
    source: https://developer.hashicorp.com/nomad/docs/upgrade
    confirm: Compare `nomad version` on {subject} with the builds in `nomad server members` on another server.
    repair:
      - Start {subject} with the version that it ran before, and the same `data_dir`.

  VersionMismatch:
    source: https://developer.hashicorp.com/nomad/docs/upgrade
    confirm: Compare the builds and protocol versions in `nomad server members -verbose`.
    repair:
      - Upgrade the older servers one at a time, and wait until each is a voter again.

  # Certificates and keys

  CertificateExpired:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/tls
    confirm: Run `openssl x509 -noout -dates -in FILE` for `cert_file` of {subject}, and compare with `date -u`.
    repair:
      - If the clock is right, run `nomad tls cert create -server` with the cluster's CA and `-region`, install the certificate and key, and restart {subject}.

  CertificateName:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/tls
    confirm: Look for server.REGION.nomad in `openssl x509 -noout -ext subjectAltName -in FILE`, for `cert_file` of {subject}.
    repair:
      - Run `nomad tls cert create -server -region=REGION` with the cluster's CA, install the certificate and key, and restart {subject}.

  CertificateAuthority:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/tls
    confirm: Run `openssl verify -CAfile CA_FILE FILE` with a peer's `ca_file` and `cert_file` of {subject}.
    repair:
      - Give {subject} the same `ca_file` as its peers and a current certificate that this CA signed, and restart it.

  CertificateRejected:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/tls
    confirm: Run `openssl verify -CAfile CA_FILE FILE` with a peer's `ca_file` and `cert_file` of {subject}.
    repair:
      - Give {subject} the same `ca_file` as its peers and a current certificate that this CA signed, and restart it.

  CertificateUsage:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/tls
    confirm: Run `openssl x509 -noout -ext extendedKeyUsage -in FILE` for `cert_file` of {subject}.
    repair:
      - Issue it for both serverAuth and clientAuth, as `nomad tls cert create -server` does, and restart {subject}.

  TLSMismatch:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/tls
    confirm: Compare the `tls` settings of all servers, with `grep -r -A 10 tls CONFIG_DIR`.
    repair:
      - Give all servers the same `rpc` setting in `tls`, and restart those that you changed.

  GossipKey:
    source: https://developer.hashicorp.com/nomad/docs/secure/traffic/gossip-encryption
    confirm: Compare `sha256sum DATA_DIR/server/serf.keyring` on all servers. The keyring overrides the `encrypt` setting.
    repair:
      - Stop the server that differs, give it the keyring file and the `encrypt` setting of a healthy one, and start it.

  # Other configuration

  InvalidConfiguration:
    source: https://developer.hashicorp.com/nomad/docs/configuration
    confirm: On {subject}, run `nomad config validate CONFIG_DIR`.
    repair:
      - Correct the setting that it names, and start {subject}.

  GossipBlocked:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: Check with `tcpdump -n udp port 4648` on both hosts that packets arrive in both directions.
    repair:
      - Open port 4648 for UDP as well as TCP between all servers.

  # Processes and the network

  Killed:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: On {subject}, look for an OOM kill in `dmesg -T`. Run `nomad server members` on a peer to see whether the server is back.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  ShutDown:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Check whether {subject} is alive, failed or left in `nomad server members` on another server.
    repair:
      - step: Start {subject} with the same `data_dir` and address, unless it has left for good.
        requires: subjectNotRunning
      - step: If it had left and has no `retry_join`, run `nomad server join HOST` on it.
        requires: subjectNotRunning

  StoppedAfterStart:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Look for a start timeout or a failed probe in `journalctl -u nomad` or `kubectl describe pod NAME`.
    repair:
      - Start a majority of the servers together, and raise `TimeoutStartSec` or the limit of the probe.

  NotListening:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: Compare `ss -ltnp` on {subject} with its address in `nomad operator raft list-peers -stale`.
    repair:
      - Set `bind_addr` and `rpc` in `ports` to that address, and restart {subject}. If the address was right, look for a firewall that rejects the port.

  RejectedByPeers:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Look for the ID and address of {subject} in `nomad operator raft list-peers -stale` on another server.
    repair:
      - If it is missing, run `nomad server join HOST` on it. Otherwise open port 4647 from the leader to it.

  ConnectionRefused:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: On {subject}, run `ss -ltnp` to see whether Nomad listens on its RPC port, by default 4647.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  NoAnswer:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: Run `nc -vz -w 5 HOST 4647` for {subject} from a peer, and `nomad agent-info` on its own host.
    repair:
      - If it answers only on its own host, open the ports 4647 (TCP) and 4648 (TCP and UDP). If it does not answer there either, resume or start its host and Nomad.

  Unreachable:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: Run `nc -vz -w 5 HOST 4647` for {subject} from a peer, and `nomad agent-info` on its own host.
    repair:
      - If it answers only on its own host, open the ports 4647 (TCP) and 4648 (TCP and UDP). If it does not answer there either, resume or start its host and Nomad.

  NetworkPartition:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: Run `nc -vz -w 5 HOST 4647` from {subject} to each peer, and from each peer to it.
    repair:
      - Restore the route or open the ports 4647 (TCP) and 4648 (TCP and UDP) in both directions.
      - If `nomad server members` still shows it as failed, run `nomad server join HOST` on it.

  # Slowness and symptoms

  SlowDisk:
    source: https://developer.hashicorp.com/nomad/docs/deploy/production/requirements
    confirm: On {subject}, run `iostat -x 1 10` and watch the write latency (w_await) of the data disk.
    repair:
      - If it leads, run `nomad operator raft transfer-leadership -peer-id=ID` with the ID of a faster server.
      - Stop what competes for its disk, or move its `data_dir` to a dedicated SSD while it is stopped.

  NoQuorum:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Check that a majority of the voters in `nomad operator raft list-peers -stale` is alive in `nomad server members`.
    repair:
      - Start any stopped voters with their data and their listed addresses until a majority runs, and open the ports 4647 and 4648 between them.

  NoLeader:
    source: https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
    confirm: Check that a majority of the voters in `nomad operator raft list-peers -stale` is alive in `nomad server members`.
    repair:
      - Start any stopped voters with their data and their listed addresses until a majority runs, and open the ports 4647 and 4648 between them.
