# The steps for Consul. Documentation/Mappings.md describes the keys.
#
# With `-stale`, a server answers from its own state, so the command works without a leader. The leader adds every server that
# gossip shows alive to the Raft configuration, so joining the gossip pool is enough to become a member.

backup: Run `consul snapshot save -stale FILE` on a healthy server.

advice:
  # Storage

  DiskFull:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: On {subject}, run `df -h DATA_DIR`.
    repair:
      - Enlarge the volume, or free space outside DATA_DIR/raft. Keep raft.db and the snapshots.
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  EmptyDataDirectory:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Check with `findmnt -T DATA_DIR` that {subject} uses its original volume, where its data may still exist, and that no other host runs with its ID.
    repair:
      - &replace
        step: Stop {subject}, run `consul operator raft remove-peer -id=ID` if listed, empty DATA_DIR, start it, and run `consul join HOST` on it.
        destructive: true
        requires: quorumWithoutSubject
      - &recover
        step: To recover from the intact servers, stop all, and list only the intact ones in their raft/peers.json. Only if none is intact, restore an existing snapshot into a new cluster, which loses the later writes. For the rest, follow https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage or https://developer.hashicorp.com/consul/docs/manage/disaster-recovery/backup-restore
        destructive: true
        requires: quorumLost

  DamagedData:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Check that the other servers have a leader, with `consul operator raft list-peers -stale` on one of them.
    repair:
      - *replace
      - *recover

  UnreadableData:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: On {subject}, check the owners and sizes in `ls -lR DATA_DIR/raft`.
    repair:
      - Copy the data directory, and correct its owner, its mount or the version of Consul, as the message suggests.
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  DataDirectoryLocked:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: On {subject}, look for a second agent with `pgrep -a consul`.
    repair:
      - Stop that agent if it is a leftover, and start {subject} again. Two agents need a `data_dir` each.

  FilePermission:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: Compare the user that runs {subject} with the owners in `namei -l FILE`, for the path in the message.
    repair:
      - Run `chown -R USER DATA_DIR` and `chmod -R u+rwX DATA_DIR`. USER must also be able to read the certificates and keys.
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  TooManyOpenFiles:
    source: https://developer.hashicorp.com/consul/docs/error-messages/consul
    confirm: On {subject}, run `systemctl show -p LimitNOFILE UNIT`, or read /proc/PID/limits if it is running.
    repair:
      - Raise `LimitNOFILE` in the unit of Consul, or `ulimit -n` where it is started, and restart {subject}.

  # Addresses and identities

  SplitCluster:
    source: https://developer.hashicorp.com/consul/commands/operator/raft
    first: Back up each side with `consul snapshot save NEW_FILE`, and copy the data directory of every member. Wipe no server. Leave {subject} as it is, and do not restart or reconnect it.
    confirm: Look for different leaders or members in `consul operator raft list-peers -stale` on each server.
    repair:
      - step: Keep one side, and join the others to it.
        details:
          - Stop all writes. Run `consul snapshot save NEW_FILE` again on each leader, to keep its latest writes.
          - Choose the side to keep, which must have a quorum without the other. Stop all servers of the other side.
      - step: On each stopped server, move the contents of DATA_DIR away. Raft cannot merge two logs, so none of them may rejoin with its data.
        requires: dataIsSaved
      - step: To add the stopped servers again, run `consul operator raft remove-peer -id=ID` on the kept side for each that it still lists. Then start one at a time without data, and run `consul join HOST` on it with a kept server. Remove no server of the kept side. For the rest, follow https://developer.hashicorp.com/consul/commands/operator/raft and then https://developer.hashicorp.com/consul/commands/join
        destructive: true
        requires: dataIsSaved

  LostWrites:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: On {subject}, check with `findmnt -T DATA_DIR` and `lsblk` whether the original volume still exists. Keep it if it does. Check that {reporter} has the old data.
    repair:
      - step: Rebuild all servers from the old data.
        details:
          - Stop all writes. Run `consul snapshot save NEW_FILE` on the leader, if there is one.
          - Stop all servers.
      - step: On each server, move the contents of DATA_DIR away. Take the latest old data, which is the first copy from {reporter} or an original volume. Copy it back to its own server, with the same owner.
        requires: dataIsSaved
      - step: To recover from that server alone, list only it in its raft/peers.json, and start it. Restore no snapshot. When it leads, join the others without data, one at a time. For the rest, follow https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
        destructive: true
        requires: dataIsSaved

  RecoveryFailed:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: On {subject}, run `python3 -m json.tool FILE` for the recovery file. It must be an array of objects with "id" and "address". Validating the configuration does not read it.
    repair:
      - Copy the data directory. If the other servers have a leader, move that file away, because it could split the cluster. Otherwise correct it as the guide says.

  MemberRemoved:
    source: https://developer.hashicorp.com/consul/commands/join
    confirm: Look for the ID and address of {subject} in `consul operator raft list-peers -stale` on another server.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning
      - To make it a member, run `consul join HOST` on it. A leader adds it, and makes it a voter once it is stable.

  NotInConfiguration:
    source: https://developer.hashicorp.com/consul/commands/join
    confirm: Look for the ID and address of {subject} in `consul operator raft list-peers -stale` on another server.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning
      - To make it a member, run `consul join HOST` on it. A leader adds it, and makes it a voter once it is stable. If the cluster has no leader, restart the server at the address that `list-peers` shows for it.

  DuplicateIdentity:
    source: https://developer.hashicorp.com/consul/docs/error-messages/consul
    confirm: Compare the names, addresses and id tags in `consul members -detailed` on each server.
    repair:
      - Give each server its own `node_name` and address, and restart the one that you changed.
      - If two have the same DATA_DIR/node-id, stop the one whose data directory is a copy.

  AddressChanged:
    source: https://developer.hashicorp.com/consul/commands/join
    confirm: Compare the addresses in `consul operator raft list-peers -stale` with those in `consul members`.
    repair:
      - If the others have a leader, run `consul join HOST` on {subject}, and the leader stores the new address.
      - Otherwise give it its former address, also in `advertise_addr`, and restart it.

  LoopbackAddress:
    source: https://developer.hashicorp.com/consul/commands/operator/raft
    confirm: Look for 127.0.0.1 in `consul operator raft list-peers -stale`.
    repair:
      - Set `bind_addr` and `advertise_addr` of that server to an address that its peers can reach, and restart it. Only a leader can store the new address.

  NoAdvertiseAddress:
    source: https://developer.hashicorp.com/consul/docs/error-messages/consul
    confirm: Compare `ip -brief address` on {subject} with its `bind_addr` and `advertise_addr`.
    repair:
      - Set both to an address of the host that its peers can reach, and start {subject}.

  AddressNotLocal:
    source: https://developer.hashicorp.com/consul/docs/error-messages/consul
    confirm: Compare `ip -brief address` on {subject} with its `bind_addr` and `advertise_addr`.
    repair:
      - Set both to an address of the host that its peers can reach, and start {subject}.

  NeverStarted:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Look for a voter in `consul operator raft list-peers -stale` that is not alive in `consul members`.
    repair:
      - step: Start {subject} at that address, and run `consul join HOST` on it.
        requires: subjectNotRunning
      - step: To remove it if it is not wanted, run `consul operator raft remove-peer -id=ID` for it alone. Write no peers.json. For the rest, follow https://developer.hashicorp.com/consul/commands/operator/raft
        destructive: true
        requires: quorumWithoutSubject
      - step: To recover without it, stop all servers, and list only those that have data in their raft/peers.json. Keep their data, and restore no snapshot. For the rest, follow https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
        destructive: true
        requires: quorumLost

  NeverBootstrapped:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: Compare the number of servers in `consul members` on {subject} with its `bootstrap_expect`.
    repair:
      - If the volume of {subject} is missing, mount it, and restart the server.
      - Otherwise run `consul join HOST` on it. A new cluster elects a leader when `bootstrap_expect` servers have joined.

  NoStoredState:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: Compare the number of servers in `consul members` on {subject} with its `bootstrap_expect`.
    repair:
      - If the volume of {subject} is missing, mount it, and restart the server.
      - Otherwise run `consul join HOST` on it. A new cluster elects a leader when `bootstrap_expect` servers have joined.

  SeveralBootstrapServers:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: Compare the tags expect and bootstrap in `consul members -detailed`.
    repair:
      - Give all servers the same `bootstrap_expect`, above 1 and without `bootstrap`, and restart those that you changed.

  JoinFailed:
    source: https://developer.hashicorp.com/consul/commands/join
    confirm: On {subject}, run `nc -vz -w 5 HOST 8301` for each host in its `retry_join`.
    repair:
      - Correct `retry_join`, open port 8301 for TCP and UDP, and run `consul join HOST` on {subject}.

  Downgrade:
    source: https://developer.hashicorp.com/consul/docs/upgrade
    confirm: Compare `consul version` on {subject} with the builds in `consul members` on another server.
    repair:
      - Start {subject} with the version that it ran before, and the same `data_dir`.

  VersionMismatch:
    source: https://developer.hashicorp.com/consul/docs/upgrade
    confirm: Compare the builds and protocol versions in `consul members -detailed`.
    repair:
      - Upgrade the older servers one at a time, and wait until each is a voter again.

  # Certificates and keys

  CertificateExpired:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/tls/enable/new/builtin
    confirm: Run `openssl x509 -noout -dates -in FILE` for `cert_file` of {subject}, and compare with `date -u`.
    repair:
      - If the clock is right, run `consul tls cert create -server` with the cluster's CA and `-dc`, install the certificate and key, and restart {subject}.

  CertificateName:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/tls/enable/new/builtin
    confirm: Look for server.DATACENTER.DOMAIN in `openssl x509 -noout -ext subjectAltName -in FILE`, for `cert_file` of {subject}.
    repair:
      - Run `consul tls cert create -server -dc=DATACENTER` with the cluster's CA, install the certificate and key, and restart {subject}.

  CertificateAuthority:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/tls/enable/new/builtin
    confirm: Run `openssl verify -CAfile CA_FILE FILE` with a peer's `ca_file` and `cert_file` of {subject}.
    repair:
      - Give {subject} the same `ca_file` as its peers and a current certificate that this CA signed, and restart it.

  CertificateRejected:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/tls/enable/new/builtin
    confirm: Run `openssl verify -CAfile CA_FILE FILE` with a peer's `ca_file` and `cert_file` of {subject}.
    repair:
      - Give {subject} the same `ca_file` as its peers and a current certificate that this CA signed, and restart it.

  CertificateUsage:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/tls/enable/new/builtin
    confirm: Run `openssl x509 -noout -ext extendedKeyUsage -in FILE` for `cert_file` of {subject}.
    repair:
      - Issue it for both serverAuth and clientAuth, as `consul tls cert create -server` does, and restart {subject}.

  TLSMismatch:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/tls/enable/new/builtin
    confirm: Compare the `tls` settings of all servers, with `grep -r -A 10 tls CONFIG_DIR`.
    repair:
      - Give all servers the same `verify_incoming` and `verify_outgoing`, and restart those that you changed.

  GossipKey:
    source: https://developer.hashicorp.com/consul/docs/secure/encryption/gossip/enable
    confirm: Compare `sha256sum DATA_DIR/serf/*.keyring` on all servers. The keyring overrides the `encrypt` setting.
    repair:
      - Stop the server that differs, give it the keyring files and the `encrypt` setting of a healthy one, and start it.

  # Other configuration

  InvalidConfiguration:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: On {subject}, run `consul validate CONFIG_DIR`.
    repair:
      - Correct the setting that it names, and start {subject}.

  OfflineTooLong:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file
    confirm: Check whether the cluster went on without {subject}, with `consul operator raft list-peers -stale` on another server.
    repair:
      - If all servers were off, raise `server_rejoin_age_max` on each, and start them.
      - If the others have a leader, start {subject} with a new `data_dir`, and run `consul join HOST` on it.

  AccessDenied:
    source: https://developer.hashicorp.com/consul/docs/secure/acl/token/agent
    confirm: Run `consul acl token read -self` with the token that {subject} uses.
    repair:
      - If it is the agent's token, create one with `consul acl token create -node-identity=NAME:DATACENTER`, and set it with `consul acl set-agent-token agent TOKEN`.

  GossipBlocked:
    source: https://developer.hashicorp.com/consul/docs/reference/architecture/ports
    confirm: Check with `tcpdump -n udp port 8301` on both hosts that packets arrive in both directions.
    repair:
      - Open port 8301 for UDP as well as TCP between all agents.

  # Processes and the network

  Killed:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: On {subject}, look for an OOM kill in `dmesg -T`. Run `consul members` on a peer to see whether the server is back.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  ShutDown:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Check whether {subject} is alive, failed or left in `consul members` on another server.
    repair:
      - step: Start {subject} with the same `data_dir` and address, unless it has left for good.
        requires: subjectNotRunning
      - step: If it had left and has no `retry_join`, run `consul join HOST` on it.
        requires: subjectNotRunning

  StoppedAfterStart:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Look for a start timeout or a failed probe in `journalctl -u consul` or `kubectl describe pod NAME`.
    repair:
      - Start a majority of the servers together, and raise `TimeoutStartSec` or the limit of the probe.

  NotListening:
    source: https://developer.hashicorp.com/consul/docs/reference/architecture/ports
    confirm: Compare `ss -ltnp` on {subject} with its address in `consul operator raft list-peers -stale`.
    repair:
      - Set `bind_addr` and `server` in `ports` to that address, and restart {subject}. If the address was right, look for a firewall that rejects the port.

  RejectedByPeers:
    source: https://developer.hashicorp.com/consul/commands/join
    confirm: Look for the ID and address of {subject} in `consul operator raft list-peers -stale` on another server.
    repair:
      - If it is missing, run `consul join HOST` on it. Otherwise open port 8300 from the leader to it.

  ConnectionRefused:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: On {subject}, run `ss -ltnp` to see whether Consul is running and listens on its RPC port, by default 8300.
    repair:
      - step: Start {subject} with the same `data_dir` and address.
        requires: subjectNotRunning

  NoAnswer:
    source: https://developer.hashicorp.com/consul/docs/reference/architecture/ports
    confirm: Run `nc -vz -w 5 HOST 8300` for {subject} from a peer, and `consul info` on its own host.
    repair:
      - If it answers only on its own host, open the ports 8300 (TCP) and 8301 (TCP and UDP). If it does not answer there either, resume or start its host and Consul.

  Unreachable:
    source: https://developer.hashicorp.com/consul/docs/reference/architecture/ports
    confirm: Run `nc -vz -w 5 HOST 8300` for {subject} from a peer, and `consul info` on its own host.
    repair:
      - If it answers only on its own host, open the ports 8300 (TCP) and 8301 (TCP and UDP). If it does not answer there either, resume or start its host and Consul.

  NetworkPartition:
    source: https://developer.hashicorp.com/consul/docs/reference/architecture/ports
    confirm: Run `nc -vz -w 5 HOST 8300` from {subject} to each peer, and from each peer to it.
    repair:
      - Restore the route or open the ports 8300 (TCP) and 8301 (TCP and UDP) in both directions.
      - If `consul members` still shows it as failed, run `consul join HOST` on it.

  # Slowness and symptoms

  SlowDisk:
    source: https://developer.hashicorp.com/consul/docs/reference/agent/telemetry
    confirm: On {subject}, run `iostat -x 1 10` and watch the write latency (w_await) of the data disk.
    repair:
      - If it leads, run `consul operator raft transfer-leader -id=ID` with the ID of a faster server.
      - Stop what competes for its disk, or move its `data_dir` to a dedicated SSD while it is stopped.

  NoQuorum:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Check that a majority of the voters in `consul operator raft list-peers -stale` is alive in `consul members`.
    repair:
      - Start any stopped voters with their data and their listed addresses until a majority runs, and open the ports 8300 and 8301 between them.

  NoLeader:
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    confirm: Check that a majority of the voters in `consul operator raft list-peers -stale` is alive in `consul members`.
    repair:
      - Start any stopped voters with their data and their listed addresses until a majority runs, and open the ports 8300 and 8301 between them.
