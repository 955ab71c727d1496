# The steps for Vault with integrated storage. Documentation/Mappings.md describes the keys.
#
# `vault status` works on a sealed server and without a leader; `vault operator raft list-peers` does not. A server takes no
# part in Raft until it is unsealed, so each start is followed by unsealing. No step initializes a server, because logs cannot
# show that a cluster has never held data.

backup: Run `vault operator raft snapshot save FILE` if a server is active.
data: the storage `path`

advice:
  # Storage

  DiskFull:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: Run `df -h DATA_DIR` for the storage `path` of {subject}.
    repair:
      - Enlarge the volume, or free space outside that path, such as old audit logs. Keep vault.db and the directory raft.
      - step: Start {subject} with the same storage `path`, and run `vault operator unseal` on it unless it unseals itself.
        requires: subjectNotRunning

  EmptyDataDirectory:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Check with `findmnt -T DATA_DIR` that {subject} uses its original volume, where its data may still exist, and that no other host runs with its ID.
    repair:
      - &replace
        step: Stop {subject}, run `vault operator raft remove-peer ID`, empty its `path`, and start it. On it, run `vault operator raft join LEADER_URL`, and unseal it.
        destructive: true
        requires: quorumWithoutSubject
      - &recover
        step: To recover from an intact server, stop all, and list only that one in its raft/peers.json. Only if none is intact, restore an existing snapshot into a new cluster, which loses the later writes and needs the old unseal keys. For the rest, follow https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum or https://developer.hashicorp.com/vault/docs/sysadmin/snapshots/restore
        destructive: true
        requires: quorumLost

  DamagedData:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Check that the other servers are unsealed and one is active, with `vault status -address=URL` for each.
    repair:
      - *replace
      - *recover

  UnreadableData:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Check the owners and sizes of vault.db and raft/raft.db on {subject}, with `ls -lR DATA_DIR`.
    repair:
      - Copy that directory, and correct its owner, its mount or the version of Vault, as the message suggests.
      - step: Start {subject} with the same storage `path`, and run `vault operator unseal` on it unless it unseals itself.
        requires: subjectNotRunning

  DataDirectoryLocked:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: On {subject}, run `fuser -v DATA_DIR/vault.db` to find the process that holds the database.
    repair:
      - Stop that process if it is a leftover, and start and unseal {subject}. Two servers need a storage `path` each.

  FilePermission:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: Compare the user that runs {subject} with the owners in `namei -l FILE`, for the path in the message.
    repair:
      - Run `chown -R USER DATA_DIR` and `chmod -R u+rwX DATA_DIR`. USER must also be able to read the TLS key.
      - step: Start {subject} with the same storage `path`, and run `vault operator unseal` on it unless it unseals itself.
        requires: subjectNotRunning

  TooManyOpenFiles:
    source: https://developer.hashicorp.com/vault/docs/configuration
    confirm: On {subject}, run `systemctl show -p LimitNOFILE UNIT`, or read /proc/PID/limits if it is running.
    repair:
      - Raise `LimitNOFILE` in the unit of Vault, or `ulimit -n` where it is started. Restart and unseal {subject}.

  # Seals and joining

  Sealed:
    source: https://developer.hashicorp.com/vault/docs/concepts/seal
    confirm: Check that `vault status -address=URL` for {subject} shows Initialized and Sealed as true.
    repair:
      - Run `vault operator unseal -address=URL` once for each of the cluster's key shares, until Sealed is false.
      - With auto-unseal, restore its access to the key service instead, and restart it.

  SealedOnRequest:
    source: https://developer.hashicorp.com/vault/docs/concepts/seal
    confirm: Check whether {subject} answers `vault status -address=URL`, and shows Sealed as true.
    repair:
      - Unseal {subject} with `vault operator unseal -address=URL`. If its process has ended, start it first.

  SealKey:
    source: https://developer.hashicorp.com/vault/docs/concepts/seal
    confirm: Compare the seal type in `vault status -address=URL` and the `seal` block of {subject} with those of a healthy server.
    repair:
      - Give {subject} the cluster's `seal` block and access to its key service, and restart it.
      - With key shares, run `vault operator unseal -reset`, and unseal it with the shares of this cluster.

  JoinFailed:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: On {subject}, run `vault status -address=URL` for each `leader_api_addr`. One server must be unsealed and active.
    repair:
      - Unseal the initialized servers, correct `retry_join`, and open the ports 8200 and 8201.
      - On {subject}, run `vault operator raft join LEADER_URL`, and unseal it with the keys of that cluster.

  NoStoredState:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Run `vault status -address=URL` for every server, and see whether any is initialized.
    repair:
      - If the volume of {subject} is missing, mount it, and restart and unseal the server.
      - Otherwise, if another server is active, run `vault operator raft join LEADER_URL` on it, and unseal it with that cluster's keys.
      - Never initialize a cluster that has held data.

  NeverBootstrapped:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Run `vault status -address=URL` for every server, and see whether any is initialized.
    repair:
      - If the volume of {subject} is missing, mount it, and restart and unseal the server.
      - Otherwise, if another server is active, run `vault operator raft join LEADER_URL` on it, and unseal it with that cluster's keys.
      - Never initialize a cluster that has held data.

  # Addresses and identities

  SplitCluster:
    source: https://developer.hashicorp.com/vault/docs/commands/operator/raft
    first: Back up each side with `vault operator raft snapshot save NEW_FILE`, and copy the data directory of every member. Wipe no server. Leave {subject} as it is, and do not restart or reconnect it.
    confirm: Look for two active servers in `vault status -address=URL` for each server. The cluster IDs can be equal.
    repair:
      - step: Keep one side, and join the others to it.
        details:
          - Stop all writes. Run `vault operator raft snapshot save NEW_FILE` again on each active server, to keep its latest writes. Keep all unseal and recovery keys, old and new. DATA_DIR is the storage `path`.
          - Choose the side to keep, which must have a quorum without the other. Stop all servers of the other side.
      - step: On each stopped server, move the contents of DATA_DIR away. Raft cannot merge two logs, so none of them may rejoin with its data.
        requires: dataIsSaved
      - step: To add the stopped servers again, run `vault operator raft remove-peer ID` on the kept side for each that it still lists. Then start each without data, join it to the active server, and unseal it. Do not initialize it, and restore no snapshot. For the rest, follow https://developer.hashicorp.com/vault/docs/commands/operator/raft
        destructive: true
        requires: dataIsSaved

  LostWrites:
    source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
    confirm: On {subject}, check with `findmnt -T DATA_DIR` and `lsblk` whether the original volume still exists. Keep it if it does. Check that {reporter} has the old data.
    repair:
      - step: Rebuild all servers from the old data.
        details:
          - Stop all writes. Run `vault operator raft snapshot save NEW_FILE` on the active server, if there is one. Keep all unseal and recovery keys, old and new. DATA_DIR is the storage `path`.
          - Stop all servers.
      - step: On each server, move the contents of DATA_DIR away. Take the latest old data, which is the first copy from {reporter} or an original volume. Copy it back to its own server, with the same owner.
        requires: dataIsSaved
      - step: To recover from that server alone, list only it in its raft/peers.json, start it, and unseal it with the old keys. Then join the others without data, and do not initialize them. For the rest, follow https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
        destructive: true
        requires: dataIsSaved

  RecoveryFailed:
    source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
    confirm: On {subject}, run `python3 -m json.tool FILE` for the recovery file. It must be an array of objects with "id" and "address". Validating the configuration does not read it.
    repair:
      - Copy the data directory. If the other servers have a leader, move that file away, because it could split the cluster. Otherwise correct it as the guide says.

  ClusterIDMismatch:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Compare the cluster ID and the active server in `vault status -address=URL` for each server.
    repair:
      - Point all clients at the cluster that has the data that you need.
      - Run `vault operator raft snapshot save FILE` on each active server, and keep the unseal keys of both, before you change either.

  MemberRemoved:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Check that `vault operator raft list-peers` on the active server no longer shows {subject}.
    repair:
      - If the removal was intended, stop {subject}.
      - Otherwise restart it with a new storage `path`, run `vault operator raft join LEADER_URL` on it, and unseal it.

  NotInConfiguration:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Compare `node_id` and `cluster_addr` of {subject} with `vault operator raft list-peers`, or with the configuration in its log.
    repair:
      - If they differ, restart it with the listed ones, and unseal it.
      - If an active server does not list it, restart it with a new `path`, run `vault operator raft join LEADER_URL` on it, and unseal it.

  RejectedByPeers:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Look for the `node_id` and `cluster_addr` of {subject} in `vault operator raft list-peers` on the active server.
    repair:
      - If they are listed, open the cluster port, by default 8201, from the active server to {subject}.

  DuplicateIdentity:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: Compare `node_id` and `cluster_addr` of each server with `vault operator raft list-peers` on the active one.
    repair:
      - Give the joining server its own `node_id` and `cluster_addr`, restart it, run `vault operator raft join LEADER_URL` on it, and unseal it.

  AddressChanged:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Compare `cluster_addr` of {subject} with `vault operator raft list-peers`, or with the address in its peers' messages.
    repair:
      - Give {subject} its former address, or point its former DNS name at it. Set `cluster_addr` to match, and restart and unseal it.

  LoopbackAddress:
    source: https://developer.hashicorp.com/vault/docs/configuration
    confirm: Check the addresses of each server, with `grep -r -e cluster_addr -e api_addr CONFIG_DIR`.
    repair:
      - Set `cluster_addr` and `api_addr` to addresses that the peers can reach, and restart and unseal that server. The Raft configuration keeps an address that it has stored.

  NoAdvertiseAddress:
    source: https://developer.hashicorp.com/vault/docs/configuration
    confirm: Check the addresses of each server, with `grep -r -e cluster_addr -e api_addr CONFIG_DIR`.
    repair:
      - Set `cluster_addr` and `api_addr` to addresses that the peers can reach, and restart and unseal that server. The Raft configuration keeps an address that it has stored.

  NeverStarted:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Check whether {subject} runs and is unsealed, with `vault status -address=URL`.
    repair:
      - Start and unseal {subject}, and open its port 8201.
      - step: To remove it if it is not wanted, run `vault operator raft remove-peer ID` for it alone. Restore no snapshot. For the rest, follow https://developer.hashicorp.com/vault/docs/commands/operator/raft
        destructive: true
        requires: quorumWithoutSubject
      - step: To recover without it, stop all servers, and list only the one with the latest data in its raft/peers.json. Keep its data, and restore no snapshot. For the rest, follow https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
        destructive: true
        requires: quorumLost

  Downgrade:
    source: https://developer.hashicorp.com/vault/docs/upgrade
    confirm: Compare `vault version` on {subject} with the version in `vault status -address=URL` for another server.
    repair:
      - Start {subject} with the version that it ran before and the same storage `path`, and unseal it.

  # Certificates. Vault issues those of the cluster port itself, so these steps concern the API port.

  CertificateExpired:
    source: https://developer.hashicorp.com/vault/docs/configuration/listener/tcp
    confirm: Run `openssl x509 -noout -dates -in FILE` for `tls_cert_file` of {subject}, and compare with `date -u`.
    repair:
      - If the clock is right, put a new certificate and key at the same path, and reload Vault with `kill -HUP PID`, which does not seal it.

  CertificateName:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Look for the host in the message in `openssl x509 -noout -ext subjectAltName -in FILE`, for `tls_cert_file` of {subject}.
    repair:
      - Set `leader_tls_servername` in `retry_join` to a name that it has, and restart the joining server. Or put a certificate for that host at the same path, and reload Vault with `kill -HUP PID`, which does not seal it.

  CertificateAuthority:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: Run `openssl verify -CAfile CA_FILE FILE` with the joining server's `leader_ca_cert_file` and the leader's `tls_cert_file`.
    repair:
      - Set `leader_ca_cert_file` in `retry_join` to the CA that signed it, and restart and unseal the joining server.

  CertificateRejected:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: Run `openssl verify -CAfile CA_FILE FILE` with the joining server's `leader_ca_cert_file` and the leader's `tls_cert_file`.
    repair:
      - Set `leader_ca_cert_file` in `retry_join` to the CA that signed it, and restart and unseal the joining server.

  TLSMismatch:
    source: https://developer.hashicorp.com/vault/docs/configuration/listener/tcp
    confirm: Try `vault status -address=URL` for {subject} with both http and https.
    repair:
      - Use the scheme that works in `leader_api_addr`, `api_addr` and VAULT_ADDR, or change `tls_disable`. Restart and unseal what you changed.

  # Processes and the network

  Killed:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: On {subject}, look for an OOM kill in `dmesg -T`. Run `vault status -address=URL` to see whether the server is back and unsealed.
    repair:
      - step: Start {subject} with the same storage `path`, and run `vault operator unseal` on it unless it unseals itself.
        requires: subjectNotRunning

  ShutDown:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Check whether {subject} is back and unsealed, with `vault status -address=URL`.
    repair:
      - step: Start {subject} with the same storage `path`, and run `vault operator unseal` on it unless it unseals itself.
        requires: subjectNotRunning

  StoppedAfterStart:
    source: https://developer.hashicorp.com/vault/api-docs/system/health
    confirm: Look for a start timeout or a failed probe in `journalctl -u vault` or `kubectl describe pod NAME`.
    repair:
      - Let a liveness probe accept a sealed or standby server, with `/v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204`. Then start and unseal {subject}.

  NotListening:
    source: https://developer.hashicorp.com/vault/docs/configuration/listener/tcp
    confirm: Run `vault status -address=URL` for {subject}. A sealed server does not listen on its cluster port.
    repair:
      - If it is sealed, run `vault operator unseal -address=URL`.
      - Otherwise set `cluster_address` in its listener to the address and port that its peers use, and restart and unseal it.

  ConnectionRefused:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Run `vault status -address=URL` for {subject}. A server that is stopped or sealed refuses its peers.
    repair:
      - step: Start {subject} with the same storage `path`.
        requires: subjectNotRunning
      - If it is sealed, run `vault operator unseal -address=URL` with enough key shares.

  NoAnswer:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Run `nc -vz -w 5 HOST 8201` for {subject} from a peer, and `vault status` on its own host.
    repair:
      - If it is unsealed and answers only on its own host, open its cluster port, by default 8201. If it does not answer there either, resume or start it, and unseal it.

  Unreachable:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Run `nc -vz -w 5 HOST 8201` for {subject} from a peer, and `vault status` on its own host.
    repair:
      - If it is unsealed and answers only on its own host, open its cluster port, by default 8201. If it does not answer there either, resume or start it, and unseal it.

  NetworkPartition:
    source: https://developer.hashicorp.com/vault/docs/concepts/integrated-storage
    confirm: Run `nc -vz -w 5 HOST 8201` from {subject} to each peer, and from each peer to it.
    repair:
      - Restore the route or open the cluster port, by default 8201, in both directions. The servers reconnect without a restart.

  # Slowness and symptoms

  SlowDisk:
    source: https://developer.hashicorp.com/vault/docs/configuration/storage/raft
    confirm: On {subject}, run `iostat -x 1 10` and watch the write latency (w_await) of the data disk.
    repair:
      - If it is the active server, run `vault operator step-down`.
      - Stop what competes for its disk, or move its storage `path` to a dedicated SSD while it is stopped.

  NoQuorum:
    source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
    confirm: Run `vault status -address=URL` for each server. Only unsealed voters count towards the quorum.
    repair:
      - Start any stopped servers with their data, and run `vault operator unseal -address=URL` until a majority is unsealed. Open port 8201 between them.

  NoLeader:
    source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
    confirm: Run `vault status -address=URL` for each server. Only unsealed voters count towards the quorum.
    repair:
      - Start any stopped servers with their data, and run `vault operator unseal -address=URL` until a majority is unsealed. Open port 8201 between them.
