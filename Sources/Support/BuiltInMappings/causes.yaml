# The causes that errors are classified by, for all formats. Documentation/Mappings.md and the README.md here describe the keys.
#
# A line's innermost reason classifies it. Of several causes of one incident, the earliest row leads, so the most specific
# causes come first, then failures of the network, then slowness, and last the symptoms.
# Phrases are listed under the programs or libraries in whose source or logs they were found.
# The advice here holds for every system; the files in Advice have the commands of each.
# The first sentence of `says` must also fit after "because". `[is|was]` gives its words for now and for the past.
# Some rows have no words, because the history of the cluster shows them.

# Storage

- name: QuotaExceeded
  effect: blocksWrites
  summary: the database reached its quota
  says: The database [has|had] reached its size quota. The NOSPACE alarm blocks writes until it is cleared.
  confirm: Compare the size of the database with its quota.
  repair:
    - step: Shrink the database or raise the quota, and then clear the alarm.
      requires: dataIsSaved
  words:
    etcd:
      - database space exceeded
      - exceeded backend quota
      - "etcdserver: no space"
      - alarm raised*nospace
      - alarm nospace raised
      - "alarm:nospace"
  ends:
    etcd: [alarm disarmed*nospace]

- name: DiskAlarm
  effect: blocksWrites
  summary: too little free disk space
  says: "{subject} [has|had] too little free disk space. That raised an alarm, which blocks writes."
  confirm: On {subject}, run `df -h`.
  repair: Free disk space on {subject} or enlarge its volume. Do not delete files of the Raft log. Writes resume when the alarm clears.
  words:
    rabbitmq: [disk resource limit alarm set, free disk space is insufficient]
    tikv: ["disk usage normal->almostfull", "disk usage normal->alreadyfull"]
  ends:
    rabbitmq: [disk resource limit alarm cleared, free disk space is sufficient]
    tikv: ["disk usage almostfull->normal", "disk usage alreadyfull->normal"]

- name: MemoryAlarm
  effect: blocksWrites
  summary: too little free memory
  says: "{subject} [uses|used] more memory than its limit. That raised an alarm, which blocks writes."
  confirm: Check the memory use of {subject}.
  repair: Reduce the load, or give {subject} more memory. Writes resume when the alarm clears.
  words:
    rabbitmq: [memory resource limit alarm set]
  ends:
    rabbitmq: [memory resource limit alarm cleared]

- name: DiskFull
  effect: stops
  summary: full disk
  says: The disk of {subject} [is|was] full.
  confirm: On {subject}, run `df -h` and `df -i` to see the free space and inodes.
  repair: Free space on the disk of {subject} or enlarge its volume, and restart it if it has stopped. Do not delete files of the Raft log.
  warnings: [DiskFailure]
  words:
    any: [no space left on device, "error,enospc", enospc, disk quota exceeded, not enough space on the disk]
    dqlite other tikv: [disk is full, disk full]
    redpanda: [out of disk space]
    tikv: [diskfull]
  unless: [inotify]

- name: ReadOnlyDisk
  effect: stops
  summary: read-only file system
  says: "{subject} [cannot|could not] write to a read-only file system."
  confirm: Look for disk errors in the kernel log of {subject}, and check how the volume is mounted.
  repair: If the disk is sound, mount the volume writable and restart {subject}.
  warnings: [DiskFailure]
  words: [read-only file system, erofs]
  unless: [recovery failed to delete peers.json]

- name: DiskError
  effect: stops
  summary: disk errors
  says: The disk of {subject} returned an I/O error.
  confirm: Check the kernel log and the health of the disk of {subject}.
  repair:
    - step: Repair or replace the disk of {subject}.
      requires: dataIsSaved
  warnings: [DiskFailure]
  words: [input/output error, "error,eio}", structure needs cleaning, stale file handle, stale nfs file handle]
  # Open vSwitch has this error for a TLS connection that was closed.
  unless: ["receive error: input/output error", "send error: input/output error", connection dropped (input/output error)]

- name: InconsistentData
  effect: blocksWrites
  summary: the servers' data differ
  says: The hashes of the servers' databases [differ|differed].
  confirm: Compare the hashes of all servers' data, to find the one that differs.
  repair:
    - step: Follow the system's procedure for inconsistent data.
      requires: dataIsSaved
  words:
    etcd:
      - alarm raised*corrupt
      - found data inconsistency
      - "etcdserver: corrupt cluster"
      - found different hash
      - same compact revision then hashes must match
      - failed compaction hash check
  # The check at a member's start raises no alarm. Its fatal line follows.
  unless: [different hash values from remote peer]
  ends:
    etcd: [alarm disarmed*corrupt]

- name: EmptyDataDirectory
  effect: stops
  summary: lost data directory
  says: "{subject} restarted with an empty or outdated data directory."
  confirm: Check that {subject} uses its original data directory, and that the volume is mounted.
  repair:
    - step: If the data is gone, follow the system's procedure for replacing a server. Under its old identity, it may break Raft's guarantees.
      requires: dataIsSaved
  warnings: [StateLost, FollowerStuck]
  words:
    etcd: [has already been bootstrapped]
    etcd-raft: ["is out of range [lastindex(", "was the raft log corrupted, truncated, or lost"]
    tikv: ["out of range [last_index", duplicated store address, already registered by id]
  variants:
    - when: has already been bootstrapped
      detail: It tried to begin a new cluster (initial-cluster-state=new), but a peer knew that it had run before.
    - when: tocommit({commit}) is out of range [lastindex({last})]
      detail: It had {last} of at least {commit} entries.

- name: DamagedData
  effect: stops
  summary: damaged or missing data files
  says: "{subject} [has|had] damaged or incomplete data files."
  confirm: Check the disk of {subject}, and that the other servers are healthy.
  repair:
    - step: Follow the system's procedure for replacing a server.
      requires: dataIsSaved
  warnings: [StateLost, DiskFailure]
  words:
    bbolt:
      - "freepages: failed to get all reachable pages"
      - invalid freelist page
      - invalid page type
      - page*already freed
      - "assertion failed: page expected to be"
    braft: [found corrupted data at offset]
    consul nomad: [failed to start raft*invalid database, failed to start raft*checksum error]
    consul nomad vault: [wal is corrupt]
    dqlite: [closed segment*is past last snapshot]
    dqlite other: [database disk image is malformed]
    etcd:
      - "walpb: crc mismatch"
      - "proto: record: illegal tag"
      - failed to open database*checksum error
      - snapshot file doesn't exist
      - "wal: file not found"
      - "wal: slice bounds out of range"
      - "wal: snapshot not found"
      - failed to open database*invalid database
      - "wal: crc mismatch"
      - "wal: max entry size limit exceeded"
    etcd-raft: [state.commit*is out of range]
    hashicorp-raft: ["panic: log not found"]
    kafka: [inconsistent snapshot state]
    keeper: [checksums doesn't match for log, some records were lost*manual intervention]
    nats: ["critical write error: malformed or corrupt", "error loading*index: malformed or corrupt"]
    ovn: [error reading record*skips past expected index, attempts to truncate log*but commit index is already, have sha-1 hash*but should have hash]
    rabbitmq: [wal_checksum_validation_failure, ra_log_segment_crc_check_failure, unable to recover wal data safely]
    ratis: [log entry corrupted, log header mismatched]
    rocksdb tikv: [block checksum mismatch, "corruption:", sst file size mismatch]
    vault:
      - "failed to open bolt file: invalid database"
      - "failed to open bolt file: checksum error"
      - "storage of type raft: invalid database"
      - "storage of type raft: checksum error"
  unless: [but ignored]
  variants:
    - when: max entry size limit exceeded
      summary: its last log record is cut off
      says: The last record in the log of {subject} [is|was] cut off, as by a full disk or a power failure. Free space alone does not repair it.
      confirm: Check the version of etcd on {subject}, and that the other members are healthy.
      repair:
        - step: Start {subject} with etcd 3.5.7 or later, which repairs the record. Otherwise follow the procedure for replacing a member.
          requires: dataIsSaved

- name: TruncatedLog
  effect: stops
  summary: truncated Raft log
  says: "{subject} cut a damaged part off its Raft log. Entries that no other server has are lost."
  confirm: Check the disk of {subject}, and whether it has caught up with a leader.
  repair: If {subject} is the only voter, compare its state with a backup.
  level: warning
  warnings: [DiskFailure]
  words:
    kafka: ["partition=__cluster_metadata-0*corruption found in segment"]

- name: ReplicaDiverged
  effect: stops
  summary: a replica disagrees with the log
  says: The stored state of {subject} [does|did] not agree with the Raft log.
  confirm: Check whether the replica on {subject} catches up with its leader.
  repair: If the error returns, copy the data of {subject} and report the message to the program's maintainers.
  level: warning
  words:
    etcd-raft tikv: [conflict with committed entry]
    kafka: [truncation to offset*below the current high watermark]
    nats:
      - error applying*last sequence mismatch
      - expected sequence does not match store
      - first sequence mismatch
      - resetting stream cluster state
      - resetting wal state
      - "wrong index, ae is"
    tikv: ["applied index > max(commit index"]

- name: DataDirectoryLocked
  effect: stops
  summary: data directory in use
  says: Another process [holds|held] the lock on the data of {subject}.
  confirm: Find the process that has the files of {subject} open, with `lsof +D DATA_DIR`.
  repair: Stop that process, which is often an earlier instance of the server. Do not delete the files.
  words:
    etcd: [db file is flocked by another process, another etcd process is using, open wal*file already locked]
    jraft rocksdb tikv: [while lock file*resource temporarily unavailable]
    kafka: [failed to acquire lock on file]
    nomad: ["timed out while opening database, is another"]
    other: [cannot acquire directory lock]
    ovn: [cannot lock file because it is already locked]
    ratis: [has already locked the storage directory]
    tikv: ["lock*failed, maybe another instance"]
    vault: ["failed to open bolt file: timeout"]
  variants:
    - when: or taking too long
      summary: its database is locked or slow to open
      says: "{subject} waited for its database. Either another process held its lock, or it is large and the disk is slow."
      confirm: Look for a second process with `lsof +D DATA_DIR` on {subject}. If there is none, check the size of the database.

- name: FilePermission
  effect: stops
  summary: no permission for its files
  says: "{subject} [is|was] denied access to a file or a directory."
  confirm: Compare the owner and mode of the path in the message with the user that runs {subject}.
  repair: Give that user access to the path, and restart {subject}. Its data needs no change.
  warnings: [DiskFailure]
  words:
    any:
      - "open */*: permission denied"
      - "mkdir *: permission denied"
      - "stat */*: permission denied"
      - chmod */*not permitted
      - "(permission denied)"
      - "permission denied (os error 13)"
      - "error,eacces"
    etcd: [without desired file permission, cannot access data directory*permission denied]
    jraft kafka other ratis: [java.nio.file.accessdeniedexception]
    consul: [permission denied for data folder]
    rabbitmq: [",eacces}"]

- name: TooManyOpenFiles
  effect: stops
  summary: too many open files
  says: "{subject} ran out of file descriptors."
  confirm: Compare the open files of {subject} with its limit, in /proc/PID/fd and /proc/PID/limits.
  repair: Raise the limit (`ulimit -n`, or LimitNOFILE in systemd), and restart {subject}. Its data needs no change.
  words:
    any: [too many open files, "error,emfile"]
    etcd: [file descriptor limit*of etcd process is too low]
    rabbitmq: [file descriptor limit alarm set, ",emfile}"]

- name: OutOfMemory
  effect: stops
  summary: out of memory
  says: "{subject} ran out of memory."
  confirm: Compare the memory use of {subject} with its limit.
  repair: Give {subject} more memory or raise its limit.
  words:
    any: [out of memory, outofmemoryerror, cannot allocate memory, oom-kill, bad_alloc]
    consul etcd kafka nats other ovn rabbitmq vault: [oomkilled]
    keeper: ["memory limit (total) exceeded", memory_limit_exceeded]

# Addresses and identities

- name: AddressInUse
  effect: stops
  summary: address already in use
  says: "{subject} found its port in use by another process."
  confirm: Find the process that holds the port on {subject}, with `ss -ltnp`.
  repair: If that process is the server, leave it running. Otherwise stop it, or choose another port.
  words: [address already in use, eaddrinuse, only one usage of each socket address]

- name: AddressNotLocal
  effect: stops
  summary: the listen address is not the host's
  says: "{subject} [is|was] configured to listen at an address that its host does not have."
  confirm: Compare the listen address of {subject} with the output of `ip address` on its host.
  repair: Restore the host's address, or update the configuration and the member's peer address.
  words: ["bind: cannot assign requested address", "bindexception: cannot assign requested address", eaddrnotavail]

- name: SplitCluster
  effect: excludes
  summary: two clusters run at the same time
  says: "{subject} began a new cluster, while {reporter} continued the earlier one. Writes to one cluster do not reach the other."
  first: Copy the data directory of every member, on both sides. Do not wipe any server, and do not restart or reconnect {subject}.
  confirm: Ask each server for its members and its leader. The cluster IDs can be equal.
  repair:
    - Direct all clients to the side that you keep, and stop the other side.
    - step: Add the stopped servers as new members, without their data.
      requires: dataIsSaved
  warnings: [ClusterMismatch, ForcedNewCluster, ForcedMembership, RestoredFromBackup]

- name: LostWrites
  effect: excludes
  summary: servers without their data outvoted the others
  says: "{subject} restarted without its data, and may have outvoted {reporter}."
  first: Copy the data directory of {reporter}. Then copy that of every other member. Until then, do not start, stop or wipe any server.
  confirm: Check whether the original volume of {subject} still exists, and that {reporter} has the old data.
  repair:
    - Stop the clients and all members.
    - step: Follow the system's procedure for recovering from the copy that has the writes you need, and keep the other copies.
      requires: dataIsSaved

- name: ForcedBesideQuorum
  effect: excludes
  summary: a recovery was forced on a working cluster
  says: "{reporter} still ran the earlier cluster after {subject} began a new one by force."
  first: Copy the data directory of every member. Do not start or wipe {reporter}, even if a log asks for that.
  confirm: Check whether the new cluster has the last writes that clients made before the forced start.
  repair:
    - Stop the clients and all members.
    - step: Follow the system's procedure for recovering from the copy that has the writes you need, and keep the other copies.
      requires: dataIsSaved
  warnings: [ForcedNewCluster, ForcedMembership]

- name: DivergentData
  effect: excludes
  summary: the servers' data may differ
  says: A safety rule of Raft was broken, so the servers' data may differ.
  first: Copy the data directory of every member. Until then, do not start, stop or wipe any.
  confirm: Compare the data of the servers.
  repair:
    - If it differs, stop the clients and all members.
    - step: Then follow the system's procedure for recovering from the copy that has the writes you need.
      requires: dataIsSaved

- name: ClusterIDMismatch
  effect: cuts
  permanent: true
  summary: cluster ID mismatch
  says: "{subject} [has|had] a different cluster ID from {reporter}. Each side [rejects|rejected] the other's messages."
  confirm: Compare the cluster IDs and peer addresses of all servers, to find the one that belongs to another cluster.
  repair: Correct the peer address or the data directory of that server. Keep its data until you know which cluster it belongs to.
  warnings: [ClusterMismatch]
  words:
    etcd tikv: [cluster id mismatch]
    kafka: [inconsistent_cluster_id, inconsistentclusteridexception, invalid cluster.id, cluster id*doesn't match]
    nats: [cluster name*does not match]
    ovn: ["rpc failed: wrong cluster"]
    tikv: [mismatch cluster id, cluster id*does not match, different cluster id]

- name: MemberRemoved
  effect: excludes
  summary: removed member
  says: "{subject} was removed from the cluster."
  confirm: List the members, and check whether {subject} is among them.
  repair: If the removal was intended, keep {subject} stopped. Otherwise follow the system's procedure for adding a new server.
  warnings: [NotAMember]
  words:
    etcd: [member has been permanently removed]
    k3s: [this node has been removed from the cluster]
    nats: [our server was removed from the cluster]
    ovn: [server has left the cluster]
    swarm: [member was removed from the cluster]
    tikv: [store is tombstone, storetombstone]
    vault: [has been removed from the ha cluster]
  mirrored:
    etcd:
      - since it was removed
      - because it was removed
      - rejected raft message from removed member
      - reject message from removed member

- name: MemberIDMismatch
  effect: excludes
  permanent: true
  summary: its peers know it by another ID
  says: "{subject} [rejects|rejected] messages that [are|were] meant for another member at its address."
  confirm: Compare the ID of {subject} with the one that the other servers list for its address. Check whether it was set up anew, or took over that address.
  repair:
    - step: If {subject} has its former data directory, start it with that. Otherwise follow the system's procedure for replacing a server.
      requires: dataIsSaved
  warnings: [ClusterMismatch, NotAMember]
  words:
    etcd: ["ignored streaming request; id mismatch", streaming request ignored (id mismatch, streaming request ignored due to id mismatch]
    kafka: [sent a voter key*doesn't match the local key]
    ovn: ["rpc failed: misrouted"]
  variants:
    - when: ["remote-peer-id-stream-handler={own}", "remote-peer-id-header={meant}"]
      detail: It is {own}, and they were for {meant}.
    - when: id mismatch got {meant} want {own}
      detail: It is {own}, and they were for {meant}.

- name: DuplicateIdentity
  effect: excludes
  summary: two servers have one name or ID
  says: Two servers [use|used] the same name, ID or address, according to {reporter}.
  confirm: Compare the names, IDs and addresses of all servers with the list of members.
  repair: Give the newer server a name, an ID and an address of its own.
  warnings: [WrongAddress]
  words:
    consul: [conflicting node id]
    etcd: [peer urls already exists, peerurl exists, has duplicate url]
    hashicorp-raft: [found duplicate address in configuration, found duplicate id in configuration]
    k3s: [duplicate node name found]
    kafka: [duplicate_broker_registration, duplicatebrokerregistrationexception]
    keeper: [raft config contains duplicate]
    memberlist: [node name conflicts with another node, conflicting address for, name conflict for]
    nats: [duplicate server name, remote server has a duplicate name]
    other: [reuse_raftid, reuse_addr]
    rabbitmq: [duplicate_node_name, seems to be in use by another erlang node]

- name: AddressChanged
  effect: excludes
  permanent: true
  summary: changed address
  says: The address of {subject} [differs|differed] from the one that the cluster has stored.
  confirm: Compare the address of {subject} with the one in the list of members.
  repair: Give {subject} its former address again, or update its peer address in the membership.
  warnings: [NotAMember, WrongAddress]
  words:
    dqlite: [address*in info.yaml does not match]
    k3s: [this server is a not a member of the etcd cluster, this server is not a member of the etcd cluster]
  variants:
    - when: ["expect: {name}={now}", "found [*{name}={stored}*expect:"]
      summary: changed address
      says: The address of {subject} [has|had] changed. That keeps k3s or RKE2 from starting.
      detail: The member is recorded at {stored}, and the server now has {now}.
      source: https://docs.k3s.io/cli/server
      confirm: Compare `ip -brief address` on {subject} with the addresses in the message.
      repair: Give the host its former address, set `--node-ip` to it, and restart the service.
    - when: "found [*], expect: {name}="
      summary: not among the stored members
      says: The name of {subject} [is|was] not among the members that its data lists.
      detail: It looked for {name}.
      confirm: Compare the names in the message. Check whether {subject} was renamed or removed, or got its data from another host.

- name: MembershipMismatch
  effect: excludes
  permanent: true
  summary: wrong list of members
  says: "{subject} [is|was] configured with a list of members that differs from the cluster's."
  confirm: Compare the members that {subject} is configured with and the cluster's list.
  repair: Use the same members, IDs and peer addresses on every server. Add a new server to the cluster before you start it.
  warnings: [NotAMember]
  words:
    consul: [part of wrong datacenter]
    etcd:
      - unmatched member while checking peerurls
      - member count is unequal
      - couldn't find local name
      - "--initial-cluster must include"
      - "--initial-cluster has*but missing from"
      - "--initial-advertise-peer-urls has*but missing from"
      - error validating peerurls
      - error setting up initial cluster
    kafka:
      - is not one of the voters
      - inconsistent_voter_set
      - configured voter set*is different from
      - must be included in the set of voters
    keeper: [not found in raft_configuration]
    rabbitmq: [thinks it's clustered with node*disagrees]
  variants:
    - when: member count is unequal
      detail: It had no data and reached a running cluster, whose number of members differs from that in its `--initial-cluster`.
    - when: unmatched member while checking peerurls
      detail: It had no data and reached a running cluster with as many members as its `--initial-cluster`, but a peer URL differs or does not resolve.

- name: LoopbackAddress
  effect: cuts
  summary: a peer has a loopback address
  says: "{reporter} [tries|tried] to reach a peer{at}, a loopback address, which leads to its own host."
  confirm: List the members with their addresses.
  repair: Make every server advertise an address that its peers can reach, and update its address in the membership.
  warnings: [WrongAddress]

- name: NoAdvertiseAddress
  effect: stops
  summary: no usable address to advertise
  says: "{subject} [cannot|could not] determine which address to advertise to its peers."
  confirm: On {subject}, list the host's addresses with `ip address`.
  repair: Set the bind and advertise addresses of {subject} explicitly, to an address that its peers can reach.
  words:
    consul: [multiple private ipv4 addresses found, multiple private ips found, no private ipv4 address found]
    hashicorp-raft: [local bind address is not advertisable]
    kafka: [cannot use the nonroutable meta-address]
    memberlist: [no private ip address found]
    vault: [cluster address must be set when using raft, cannot use unspecified ip with raft]

- name: Downgrade
  effect: stops
  summary: downgrade to an older version
  says: "{subject} was started with a version that is older than its data or its cluster."
  confirm: Compare the version of {subject} with that of the other servers.
  repair: Start {subject} with the newer version again. Its data needs no change.
  words:
    etcd:
      - cluster cannot be downgraded
      - not allowed to join
      - "invalid downgrade; server version"
      - failed to validate schema*is not supported
    kafka: [no metadataversion with feature level, tried to apply featurelevelrecord*only supports versions]
    nats: [detected unsupported*required api level]
    nomad: [downgrading raft is not supported]

- name: VersionMismatch
  effect: cuts
  permanent: true
  summary: incompatible versions
  says: "{reporter} found that a peer or stored data has an incompatible version."
  confirm: Compare the versions of all servers.
  repair: Bring the servers to the same version, in the steps that the system's upgrade guide gives.
  words:
    consul nomad: [upgrade to newer version]
    dqlite: [behind this node's version, this node's version is behind]
    etcd: [incompatible with current running cluster, version incompatibility, incompatible version]
    kafka redpanda: [unsupportedversionexception, unsupported_version]
    keeper: [unknown_format_version]
    memberlist: [protocol version*is incompatible]
    rabbitmq:
      - incompatible_feature_flags
      - required feature flag not enabled
      - protocol negotiation failed
      - "version mismatch: local node is"
    tikv: [version should compatible with]
  unless: ["tls: "]

# Certificates and credentials

- name: CertificateExpired
  effect: cuts
  permanent: true
  summary: certificate expired or not yet valid
  says: The certificate of {subject} [has|had] expired or [is|was] not yet valid.
  confirm: Compare the dates of the certificate (`openssl x509 -noout -dates -in FILE`) with the clocks.
  repair: Renew the certificate of {subject}, and restart with it. If its dates are right, correct the clocks.
  words:
    - certificate has expired
    - certificate expired
    - certificate is not yet valid
    - certificateexpiredexception
    - certificatenotyetvalidexception
    - validity check failed
    - cert_expired
    - "invalid peer certificate: expired"
  mirrored:
    - "remote error: tls: expired certificate"
    - "received fatal alert: certificate_expired"
    - provided ssl certificate is expired or not yet valid
    - alert certificate expired
  variants:
    - when: current time {now} is before {start}
      summary: certificate not yet valid
      says: The certificate of {subject} [is|was] not yet valid. The usual reason is a wrong clock.
      detail: It is valid from {start}, and was checked at {now}.
      confirm: Compare `date -u` on {reporter} and on the host that issued the certificate with the true time.
      repair: Correct the clock that is wrong. A new certificate helps only if that was the issuer's.
    - when: current time {now} is after {end}
      summary: certificate expired
      says: The certificate of {subject} [has|had] expired.
      detail: It was valid until {end}.

- name: CertificateName
  effect: cuts
  permanent: true
  summary: certificate for another name
  says: The certificate of {subject} [is|was] not valid for the name or address in use.
  confirm: List the names in the certificate, with `openssl x509 -noout -ext subjectAltName -in FILE`.
  repair: Issue the certificate of {subject} with the name or IP address in the message, or connect with a name that it has.
  words:
    any:
      - certificate is valid for
      - certificate is not valid for any names
      - doesn't contain any ip sans
      - relies on legacy common name field
      - no subject alternative
      - no name matching
      - hostname_check_failed
      - hostname mismatch
      - notvalidforname
    etcd: [does not match any of dnsnames]
  variants:
    - when: "certificate is valid for *, not {name}"
      detail: It lacks {name}.
    - when: cannot validate certificate for {name} because
      detail: It lacks {name}, and lists no IP address at all.

- name: CertificateAuthority
  effect: cuts
  permanent: true
  summary: certificate from an unknown authority
  says: The certificate of {subject} [is|was] signed by an untrusted authority.
  confirm: Check the certificate of {subject} against its peer's CA, with `openssl verify -CAfile CA_FILE FILE`.
  repair: Give all servers the same CA certificate, and a certificate that this CA signed. Restart those that you changed.
  words:
    - signed by unknown authority
    - unable to find valid certification path
    - pkix path building failed
    - unable to get local issuer certificate
    - unable to verify the first certificate
    - self*signed certificate in certificate chain
    - unknownissuer
    - fatal - unknown ca
    - unknown_ca
  mirrored: ["remote error: tls: unknown certificate authority", alert unknown ca]
  variants:
    - when: verification error*while trying to verify candidate authority
      detail: A trusted CA has its issuer's name but another key, as when a CA is generated again.

- name: CertificateUsage
  effect: cuts
  permanent: true
  summary: certificate for another purpose
  says: The certificate of {subject} was not issued for this use.
  confirm: List the uses of the certificate, with `openssl x509 -noout -ext extendedKeyUsage -in FILE`.
  repair: Issue peer certificates for both server and client authentication (serverAuth and clientAuth).
  words:
    - incompatible key usage
    - unsupported certificate purpose
    - unsuitable certificate purpose
    - extended key usage does not permit

- name: TLSMismatch
  effect: cuts
  permanent: true
  summary: TLS on one side only
  says: Only one side of the connections between {reporter} and {subject} [uses|used] TLS.
  confirm: Compare the TLS settings of both sides, and the scheme of the stored peer addresses.
  repair: Use TLS on both sides or on neither.
  words:
    any:
      - first record does not look like a tls handshake
      - server gave http response to https client
      - client sent an http request to an https server
      - oversized record received
      - malformed http response
      - not an ssl/tls record
      - wrong version number
    consul nomad: [non-tls connection attempted]
    kafka: ["invalid receive (size = 3692*"]
  variants:
    - when: server gave http response to https client
      detail: The side that connected used TLS, and the one that listened did not.
    - when: rejected connection*first record does not look like
      detail: The side that listened expected TLS, and the one that connected did not use it.

- name: CertificateRejected
  effect: cuts
  permanent: true
  summary: rejected certificate
  says: The certificate of {subject} [is|was] missing or rejected.
  confirm: Check the dates, the names and the issuer of the certificate of {subject}, with `openssl x509 -noout -text -in FILE`.
  repair: Give {subject} a current certificate from the CA that its peers trust.
  words:
    - client didn't provide a certificate
    - certificate verify failed
    - failed to verify certificate
    - failed to verify client
    - "x509: "
  mirrored:
    - "remote error: tls: bad certificate"
    - "remote error: bad certificate"
    - "remote error: tls: certificate required"
    - "received fatal alert: bad_certificate"
    - "received fatal alert: certificate_unknown"

- name: GossipKey
  effect: cuts
  permanent: true
  summary: different gossip keys
  says: "{reporter} [cannot|could not] decrypt the gossip of {subject}."
  confirm: Compare the servers' encryption keys, also in the keyring files of their data directories.
  repair: Give all servers the same encryption key.
  words:
    memberlist:
      - no installed keys could decrypt
      - remote state is encrypted and encryption is not configured
      - encryption is configured but remote state is not encrypted

- name: ClusterCredentials
  effect: cuts
  permanent: true
  summary: rejected credentials
  says: The credentials used between {reporter} and {subject} [are|were] rejected.
  confirm: Compare the servers' cluster secrets (token, cookie or password).
  repair: Give all servers the same secret, and authorize their identity for cluster operations.
  level: warning
  words:
    k3s: [encrypted with different token, token ca hash does not match]
    kafka:
      - cluster_authorization_failed
      - clusterauthorizationexception
      - saslauthenticationexception
      - failed authentication due to
      - failed authentication with
    nats: ["rid:*authorization violation", "rid:*authentication error"]
    rabbitmq: [invalid challenge reply, connection attempt from disallowed node, is the cookie set correctly]
  unless: [ssl handshake failed]

- name: TLSFailure
  effect: cuts
  role: operation
  summary: failed TLS handshakes
  says: TLS handshakes between {reporter} and {subject} [fail|failed].
  confirm: Compare the TLS settings of both sides, and test the connection with `openssl s_client -connect HOST:PORT`.
  usual:
    the certificate is rejected: Issue one from the CA that the peers trust, with the server's names and addresses.
    the other side does not speak TLS: Use TLS on both sides or on neither.
  level: warning
  words:
    any: ["remote error: tls: ", sslhandshakeexception, "tls: handshake failure", "tls: no cipher suite", "tls: protocol version"]
    kafka: [ssl handshake failed]
  # A server that is still starting or sealed has no certificate to offer.
  unless: ["tls: internal error"]

# Other configuration

- name: NameNotResolved
  effect: cuts
  summary: its host name does not resolve
  says: "{reporter} [cannot|could not] resolve the host name of {subject}."
  confirm: On {reporter}, run `getent hosts NAME` for the name in the message.
  repair: Correct the name or its DNS record. In Kubernetes, check that the pod exists and that the headless service sets publishNotReadyAddresses.
  words:
    any:
      - no such host
      - unknownhostexception
      - name or service not known
      - name does not resolve
      - temporary failure in name resolution
      - server misbehaving
      - failed to lookup address
      - could not resolve host
      - unable to resolve host
      - unresolvedaddressexception
      - nxdomain
      - "lookup * on *:53"
      - "lookup *: i/o timeout"
      - "lookup * on *:53*connection refused"
    etcd: [failed to resolve url host]
    kafka: [dns resolution failed]
    keeper other ovn: [host not found]
  # etcd looks up every name of a certificate that does not match.
  unless: [does not match any of dnsnames]
  variants:
    - when: "lookup * on {resolver}*:53: *connection refused"
      detail: The DNS server at {resolver} refused the connection, so the name itself may be right.
    - when: "lookup * on {resolver}*:53: i/o timeout"
      detail: The DNS server at {resolver} did not answer, so the name itself may be right.

- name: RecoveryFailed
  effect: stops
  role: operation
  summary: invalid recovery file
  says: "{subject} could not apply its recovery file."
  confirm: Compare the file that the message names with the format in the recovery guide of the server's version.
  repair: Correct that file, and start {subject} again. Keep its data directory.
  level: warning
  words:
    consul nomad vault: [recovery failed to parse peers.json, recovery failed to delete peers.json]
  variants:
    # These programs delete the file only after they have replaced the membership.
    - when: recovery failed to delete peers.json
      summary: the applied recovery file remains
      says: "{subject} applied its recovery file but could not delete it."
      confirm: Check that peers.json is still in the raft directory of {subject}. The end of the message says why.
      repair: Delete that file or its mount, or every start applies it again. Then start {subject} with its data directory.

- name: InvalidConfiguration
  effect: stops
  role: operation
  summary: invalid configuration
  says: "{subject} rejected its configuration."
  confirm: Compare the setting that the message names with the manual of the server's version.
  repair: Correct it, and start {subject} again. Its data needs no change.
  level: warning
  words:
    any: [private key does not match public key]
    consul: [invalid config key]
    etcd: [error verifying flags, failed to verify flags, conflicting environment variable]
    kafka: [configexception, missing required configuration, "illegalargumentexception: requirement failed"]
    keeper: [at least one of servers should be able to start as leader, unknown_element_in_config, no_elements_in_config]
    nats: [requires configured routes]
    nomad vault: [error loading configuration]
    other redpanda: [failed to load config]
    vault: [error parsing seal configuration]
  fatal:
    any: [flag provided but not defined, "invalid value \"*\" for flag -"]
    mongodb: [error parsing command line, error parsing yaml config file]
    nats: ["nats-server: parse error on line", "nats-server: * unknown field"]

- name: MissingFile
  effect: stops
  summary: a file is missing
  says: "{subject} [cannot|could not] find a required file."
  confirm: Check the path in the message, and that its volume or secret is mounted.
  repair: Correct the path or put the file back, and restart {subject}.
  level: warning
  words: ["open /*: no such file or directory", "stat /*: no such file or directory", nosuchfileexception, filenotfoundexception]

- name: OfflineTooLong
  effect: stops
  summary: offline for too long
  says: "{subject} was offline for too long to rejoin."
  confirm: Check whether the cluster went on without {subject}.
  repair: If all servers were off, raise the limit that the message names.
  words:
    consul: [server_rejoin_age_max]

- name: LeaderSetupFailed
  effect: stops
  role: operation
  summary: a new leader cannot take office
  says: "{subject} won an election, but failed to take office."
  confirm: Check whether each new leader logs the same error.
  repair: Correct what the message names. It is often in the configuration or the replicated state.
  level: warning
  words:
    consul nomad: [failed to establish leadership]
    vault: [post-unseal setup failed]
  unless: [leadership lost, not the leader, context canceled]

- name: SeveralBootstrapServers
  effect: excludes
  permanent: true
  summary: conflicting bootstrap settings
  says: The servers' bootstrap settings [conflict|conflicted], according to {reporter}.
  confirm: Compare the servers' bootstrap settings.
  repair: Use the same expected number of servers everywhere, and let at most one server bootstrap by itself.
  warnings: [ClusterMismatch]
  words:
    consul nomad:
      - both in bootstrap mode
      - two nodes are in bootstrap mode
      - existing peer is in bootstrap mode
      - has a conflicting expect value
      - has bootstrap mode. expect disabled
  variants:
    - when: ["node_to_add={one}", "other={other}"]
      detail: "{one} and {other} both have `bootstrap` set, which lets each form a cluster of its own."
    - when: "'{one}' and '{other}' are both in bootstrap mode"
      detail: "{one} and {other} are both in bootstrap mode, which lets each form a cluster of its own."
    - when: existing peer is in bootstrap mode*existing_peer={one}*joining_peer={other}
      detail: "{one} and {other} are both in bootstrap mode, which lets each form a cluster of its own."

- name: StorageNotFormatted
  effect: stops
  summary: the storage is not formatted
  says: The data directory of {subject} [is|was] not formatted for this cluster.
  confirm: Check that {subject} uses the right directory, and that its volume is mounted.
  repair: Only for a new server, format the directory with the cluster's ID.
  words:
    kafka: ["no `meta.properties` found", no readable meta.properties, stored node id*doesn't match]

- name: SealKey
  effect: excludes
  summary: wrong seal key
  says: "{subject} [cannot|could not] decrypt its keyring or the leader's challenge."
  confirm: Compare the seal configuration of {subject} with the other servers', and check that it reaches the key service.
  repair: Give {subject} the seal configuration and keys that the cluster was initialized with.
  level: warning
  words:
    vault: ["cipher: message authentication failed", failed to unseal core*error decrypting, error decrypting challenge]

- name: MembershipChangeRefused
  effect: symptom
  summary: a membership change was refused
  says: "{reporter} could not change the membership. Either an earlier change was unfinished, or the quorum would have been at risk."
  confirm: List the members, and check which are down, have never started or are still catching up.
  repair: Bring those members up, and then change one member at a time.
  level: warning
  words:
    etcd:
      - too many learner members
      - not enough started members
      - rejecting member add
      - rejecting member remove
      - can only promote a learner member which is in sync
    hashicorp-raft: [need at least one voter in configuration]
    rabbitmq: [cluster_change_not_permitted]

- name: SnapshotTransfer
  effect: cuts
  role: operation
  summary: a snapshot cannot be transferred
  says: A snapshot transfer between {reporter} and {subject} failed. The follower cannot catch up without it.
  confirm: Check the receiver's free disk space, and whether a timeout or a proxy ends the transfer early.
  usual:
    the receiver lacks space: Free some, or enlarge its volume.
    the transfer always ends after the same time: Raise that timeout, or bypass the proxy.
  warnings: [FollowerStuck, SnapshotLoop]
  level: warning
  words:
    etcd: [failed to send database snapshot, database snapshot*failed to be sent]
    hashicorp-raft: [failed to install snapshot, failed to copy snapshot, installsnapshot*rejected]
    hashicorp-raft tikv: [failed to send snapshot]

- name: StaleMember
  effect: symptom
  summary: a peer has left the gossip pool
  says: "{reporter} fell back on the stored address of a peer. That peer is not in the gossip pool, because it is down or unreachable."
  confirm: List the Raft peers, and check which of them are running.
  repair:
    - Start the peer again.
    - step: If the peer is gone for good, follow the system's guide for replacing a server.
      requires: dataIsSaved
  words:
    consul: [could not find address for server id]
    hashicorp-raft: [using fallback address]

- name: UnknownMember
  effect: cuts
  summary: a server is not a known member
  says: "{reporter} exchanged messages with a server that [is|was] not in the list of members."
  confirm: Compare the members that each server and the cluster's metadata list.
  repair: Stop the server if it was removed on purpose. Otherwise add it through the leader.
  level: warning
  words:
    tikv: [invalid store id, store * not found]

- name: GroupMissing
  effect: cuts
  summary: a peer does not run the Raft group
  says: "{subject} [does|did] not run the Raft group that {reporter} asked for."
  confirm: Check that {subject} has finished starting, and has the same members and addresses as the others.
  level: warning
  words:
    braft jraft: [fail to find node]
    jraft: [peer id not found]
    ratis: [groupmismatchexception]

- name: GossipBlocked
  effect: symptom
  summary: gossip over UDP is blocked
  says: "{reporter} [reaches|reached] a peer over TCP but not over UDP."
  confirm: Check that the gossip port is open for UDP as well as TCP, in both directions.
  repair: Open the gossip port for UDP between all agents.
  words:
    memberlist: [other probes failed, udp probes failed]

- name: AccessDenied
  effect: symptom
  summary: a token lacks permissions
  says: The access control lists [deny|denied] requests from {subject}.
  confirm: Check that the request's token exists and has the needed policy. After a restore or a new bootstrap, old tokens are invalid.
  repair: Give the agent or the client a current token with that policy.
  level: warning
  words:
    consul: [blocked by acls, acl not found]
    consul nomad: ["rpc error making call: permission denied"]
    nomad: [acl token not found]

- name: MessageTooLarge
  effect: cuts
  permanent: true
  summary: a message is too large
  says: A message between {reporter} and {subject} [exceeds|exceeded] the size limit.
  confirm: Compare the two sizes in the message.
  repair: Raise the limit of the message size on all servers, or reduce the size of the entry or snapshot.
  level: warning
  words:
    any: [received message larger than max, trying to send message larger than max]
    swarm: [raft message is too large]
    tikv: [raft entry is too large]

- name: LimitReached
  effect: symptom
  role: reason
  summary: a request exceeded a configured limit
  says: "{reporter} refused a request that would have exceeded a configured limit."
  confirm: Compare what the request reserves with the limits of the account and the server.
  repair: Raise that limit, or make the request reserve less.
  words:
    nats:
      - insufficient storage resources
      - insufficient memory resources available
      - resource limits exceeded for
      - maximum number of streams reached
      - maximum consumers limit reached
    rabbitmq: [node connection limit]

- name: UnreadableData
  effect: stops
  role: operation
  summary: its data could not be loaded
  says: "{subject} [cannot|could not] load its log, a snapshot or its database. The files may still be intact."
  confirm: Look up the reason that the message ends with, and check the owner of the files and the disk of {subject}.
  words:
    dqlite: ["raft_start(): io:"]
    etcd:
      - cannot access data directory
      - failed to find database snapshot file
      - recovering backend from snapshot error
      - failed to recover v3 backend from snapshot
      - "wal: max entry size limit exceeded"
      - failed to read wal
      - read wal error
      - cannot open database at
      - failed to open database
      - failed to repair wal
    etcd hashicorp-raft: [failed to open snapshot]
    etcd nomad swarm: [failed to open wal]
    hashicorp-raft: [failed to load any existing snapshots, failed to restore snapshot, failed to get last log at index]
    hashicorp-raft jraft: [checksum failed]
    jraft: [initlogstorage failed, initmetastorage failed, initsnapshotstorage failed, is initialized with inconsistent log]
    kafka: [error loading metadata log record, error while reading the quorum status]
    keeper: [corrupted_data, failure to load from latest snapshot]
    mongodb: [unable to read the storage engine metadata file]
    nats: [error creating filestore wal, snapshot corrupt, storage directory is not writable]
    ovn: [error reading record*from*log, cannot identify file type, unexpected file format]
    rabbitmq: [missing_segment_header, not_a_dets_file, unknown_wal_file_format, ra_log_segment_unexpected_eof, corrupt_log]
    redpanda swarm: [failed to read snapshot]
    swarm: [irreparable wal error]
    vault: [failed to open bolt file]

- name: StorageFailed
  effect: stops
  role: operation
  summary: its storage failed
  says: "{subject} stopped using its storage. The reason may be a full disk, a storage limit or a damaged file."
  confirm: Read the errors of {subject} just before it, and check its free space and its storage limits.
  warnings: [DiskFailure]
  words:
    nats: [jetstream out of*resources, critical write error]

# The history of the cluster

- name: StoppedAfterStart
  effect: stops
  summary: told to stop soon after each start
  says: "{subject} [is|was] told to stop soon after each start."
  confirm: Look in the log of its supervisor, such as the kubelet or systemd, for a failed probe, a timeout or a changed configuration.

- name: StartTimedOut
  effect: stops
  summary: its start timed out
  says: "{subject} did not start within the time limit of systemd. Many servers report that they are ready only when they have a leader."
  confirm: Read the last lines of {subject} to see what it waited for, and check that a majority of the voters is running.
  repair: Start a majority of the voters together. If {subject} was only slow, raise TimeoutStartSec in its unit.

- name: Sealed
  effect: excludes
  summary: sealed
  says: "{subject} was started but not unsealed. A sealed server takes no part in Raft."
  confirm: Ask {subject} for the status of its seal.
  repair: Unseal {subject} with the cluster's keys.

- name: SilentFormerLeader
  effect: excludes
  summary: silent since it led
  says: "{subject} [has|had] not noticed that it was replaced as leader. A frozen or dead server looks like that, and so does a log that was copied too early."
  confirm: Ask {subject} for its status, and check that its process is running.

- name: NotListening
  effect: refused
  summary: not listening at its peer address
  says: "{subject} [is|was] running but refusing its peers' connections{at}."
  confirm: Compare the addresses on which {subject} listens (`ss -ltnp`) with its peer address in the list of members.
  repair: Make {subject} listen at that address. If it does, check that no firewall rejects the port.

- name: RaftStopped
  effect: stops
  role: operation
  summary: consensus stopped after an error
  says: "{subject} stopped consensus after an error. The process may still run, but takes no part in Raft until it is restarted."
  confirm: Ask {subject} for the status of its consensus.
  repair: Copy the data directory of {subject}. Then correct what the message names, and restart the server.
  words:
    any: [consensus stopped with error]

- name: FatalError
  effect: stops
  role: operation
  summary: fatal error
  says: "{subject} ended with a fatal error."
  confirm: Read the lines of {subject} just before the fatal one, and any stack trace after it.
  repair: Copy the data directory of {subject}. Then correct what the message names, and restart the server.
  words:
    any: ["panic: runtime error", segmentation fault, sigsegv, sigbus]
    consul nomad: [error starting agent]
    etcd: [failed to start etcd, error verifying flags, failed to verify flags]
    kafka: [encountered fatal fault, exiting kafka due to fatal]
    kafka rabbitmq: [exception during startup]
    rabbitmq: [boot failed]
    ratis: [raftserverproxy has failed]
    vault: [error initializing storage of type, error initializing listener of type, "error initializing core:"]

- name: Killed
  effect: stops
  summary: crashed or killed
  says: "{subject} crashed or was killed."
  confirm: On {subject}, search the logs of the kernel and the supervisor for the out-of-memory killer, a failed liveness probe or a reboot.
  repair:
    - step: Start {subject}.
      requires: subjectNotRunning

- name: SealedOnRequest
  effect: stops
  summary: sealed or shut down
  says: "{subject} was sealed by an operator or for a shutdown. A sealed server may still run, but takes no part in Raft."
  confirm: Ask {subject} for the status of its seal.
  repair: Unseal {subject} with the cluster's keys. If its process has ended, start it first.

- name: ShutDown
  effect: stops
  summary: shut down on request
  says: "{subject} was shut down on request."
  confirm: Find out from the supervisor's log who sent the signal or the request that stopped {subject}.
  repair:
    - step: Start {subject} again.
      requires: subjectNotRunning

- name: NeverStarted
  effect: excludes
  summary: a new voter never joined
  says: "{subject} was added as a voter but never seen to answer. A new voter counts towards the quorum at once."
  confirm: List the members, and check whether {subject} has ever been started.
  repair:
    - step: Start {subject} with the peer address that it was added with.
      requires: subjectNotRunning

- name: RejectedByPeers
  effect: excludes
  summary: its peers reject it and follow a leader
  says: "{subject} [is|was] left out. A quorum still [has|had] a leader, and [rejects|rejected] its pre-votes."
  confirm: Check that the leader's configuration lists {subject}, and that the leader reaches it at that address.
  words:
    keeper: ["pre-vote] rejected by quorum"]

- name: LeftOut
  effect: excludes
  summary: the leader does not reach the server
  says: "{subject} [gets|got] no messages from the leader, although its own vote requests [reach|reached] {reporter}."
  confirm: Check that the leader's configuration lists {subject}, and that the leader can connect to it at that address.

- name: NotInConfiguration
  effect: excludes
  summary: not in the Raft configuration
  says: "{subject} [is|was] not a voter in the Raft configuration."
  confirm: Compare the ID and address of {subject} with the stored configuration.
  repair: Restore its former address, or have the leader add it.
  warnings: [NotAMember]
  words:
    braft: [can't do pre_vote as it is not in]
    hashicorp-raft: [not part of stable configuration, not part of a stable configuration]
    jraft: [can't do prevote as it is not in conf]
  mirrored:
    hashicorp-raft: [since node is not in configuration, since node is not a voter]
    jraft: [ignore prevoterequest from*not in conf]

- name: Paused
  effect: slows
  summary: stalled
  says: "{subject} stalled."
  confirm: On {subject}, look for a stalled disk, CPU throttling, swapping, a long garbage collection or a VM pause at that time.
  words:
    ratis: [detected pause in jvm, jvm pause detected]
    redpanda: [reactor stalled for]

- name: FollowersSilentAtOnce
  effect: slows
  summary: it or its network stalled
  says: "{subject} lost contact with several followers at once. That points to the leader's own host or network."
  confirm: On {subject}, look for a lack of CPU, a stalled disk, a VM pause or lost packets at that time.

- name: NetworkPartition
  effect: silent
  summary: a network partition
  says: "{subject} [is|was] cut off from the other servers."
  confirm: Test the peer port between {subject} and the other servers in both directions, with `nc -vz HOST PORT`.
  usual:
    "`ping` reaches the host but `nc -vz -w 5 HOST PORT` times out": A firewall or a security group drops the port. Open it between all servers.
    neither works: The host is off, or has a new address. Bring it back at this one. If it is gone for good, back up every member, and follow the system's guide for replacing a server.
  repair: Repair the network or the firewall rule. The servers reconnect by themselves.
  words:
    rabbitmq: [running_partitioned_network, partial partition detected]

# The routine lines of healthy servers, which the general words below would match

- name: Harmless
  effect: harmless
  level: warning
  words:
    any:
      - not recommended for production
      - is deprecated
      - will be deprecated
      - has been deprecated
      - deprecated*flag
      - use of closed network connection
      - context canceled
      - server shutdown
    consul: ["bootstrap = true: do not enable", "bootstrap_expect > 0: expecting", "agent.http:*no path to datacenter", check socket connection failed, check is now critical]
    consul nomad: ["unrecognized rpc byte*byte=71"]
    etcd:
      - not cryptographically signed
      - automatically generate certificates
      - unrecognized environment variable
      - ignoring key and cert files
      - ignored client cert auth
      - recommended permission is
      - closed tcp streaming connection
      - closed the tcp streaming connection
      - closed an existing tcp streaming connection
      - failed to find remote peer in cluster
      - failed to find member * in cluster
    hashicorp-raft:
      - "heartbeat timeout*reached, starting election"
      - rejecting pre-vote request since we
      - rejecting pre-vote request since our
      - transport shutdown
      - raft is already shutdown
    hashicorp-raft kafka: [rejecting vote request]
    incus:
      - apparmor support has been
      - couldn't find the cgroup
      - instance type not operational
      - error reading host's cpuset.cpus
      - only privileged containers will be functional
      - unable to access device nodes
      - rejecting heartbeat request as shutting down
    jraft:
      - rpc server is not started in raftgroupservice
      - no data for snapshot reader
      - received invalid prevoteresponse
      - received invalid requestvoteresponse
      - this channel * has started shutting down
      - "already destroyed, ignore error code"
      - replicator*stops sending entries
    kafka:
      - supplied but isn't a known config
      - attempting to close networkclient that has already been closed
    memberlist: [shutdown without a leave]
    mongodb:
      - responding to vote request
      - access control is not enabled
      - running this process as the root user
      - soft rlimits for open file descriptors
      - we suggest changing the contents
      - we suggest setting the contents
      - use of deprecated server parameter
      - rollback id is not initialized yet
      - failed to refresh query analysis configurations
      - unable to retrieve storagestats
      - getmore command executor error*interrupted
    nats: [plaintext passwords detected, duplicate route]
    nomad: [bootstrap mode enabled, error looking up nomad servers in consul]
    rabbitmq: [rebuilding indices from scratch]
    ratis: [received inconsistency reply, wait interrupted by java.lang.interruptedexception]
    vault: [cluster listener is already started, "no `api_addr` value specified"]
  unless: [took too long, "time spent"]

# The network

- name: NoRoute
  effect: silent
  summary: no route to host
  says: "{reporter} [has|had] no route to {subject}{at}."
  confirm: Check that {subject} is up and still has its address, and that no firewall rejects the port.
  repair: Bring {subject} back with the same address, or repair the route or the firewall rule.
  usual:
    the host is off: Start it again.
    it has a new address, as a pod does after a restart: Update its peer address in the membership, and use names that stay the same.
    it is up at that address: Repair the route, or open the port in its firewall.
  words:
    - no route to host
    - network is unreachable
    - host is unreachable
    - host is down
    - noroutetohostexception
    - ehostunreach
    - enetunreach

- name: ConnectionRefused
  effect: refused
  summary: connection refused
  says: "{subject} [refuses|refused] connections{at}."
  confirm: On {subject}, run `ss -ltnp` to see whether a process is running and listens at the peer address.
  usual:
    no process runs there: Read why it stopped in its own log, and start it with its data directory. If it is gone for good, back up every member, and follow the system's guide for replacing a server.
    it listens at another address, such as 127.0.0.1: Make it listen at the address in the message.
  repair:
    - step: Start {subject}, if no process is running there.
      requires: subjectNotRunning
  words: [connection refused, econnrefused, actively refused, connectionrefused]
  unless: [node connection limit]

- name: NoAnswer
  effect: silent
  summary: no answer
  says: "{reporter} [gets|got] no answer from {subject}{at}."
  confirm: Check that {subject} is up and not paused or overloaded, and that no firewall drops the peer port.
  usual:
    "`ping` reaches the host but `nc -vz -w 5 HOST PORT` times out": A firewall or a security group drops the port. Open it between all servers.
    neither works: The host is off, or has a new address. Bring it back at this one. If it is gone for good, back up every member, and follow the system's guide for replacing a server.
    both work: The server is stalled or overloaded. Give it more CPU or a faster disk.
  words:
    any:
      - i/o timeout
      - connection timed out
      - connect timed out
      - connection timeout
      - connecttimeoutexception
      - operation timed out
      - etimedout
      - tls handshake timeout
    consul nomad: [last request still outstanding]
    etcd: [prober detected unhealthy status, failed to reach*context deadline exceeded, peer*context deadline exceeded]
    hashicorp-raft: ["failed to contact*time=", "failed to contact * in "]
    kafka: [socket connection setup timeout, due to request timeout]
    memberlist: [no acks received]
    mongodb:
      - heartbeat failed*get a connection within the time limit
      - "timed out, deadline was*replsetheartbeat"
      - timed out connecting to
    nats: [stale connection]
    nomad: [failed retrieving server health*deadline]
    ovn: [":6643: no response to inactivity probe", ":6644: no response to inactivity probe", connection attempt timed out]
    rabbitmq: [net_tick_timeout, not responding **]
    ratis: [timed out appendentries, timed out heartbeat appendentries]
    vault: [failed to send answer*deadline exceeded]
  # Consul's WAN pool also has the servers of other clusters.
  unless: [quorum of nodes, ": eof", unexpected eof, reset by peer, memberlist.wan]

- name: Unreachable
  effect: silent
  role: operation
  summary: failed connections
  says: "{reporter} [fails|failed] to reach {subject}{at}."
  confirm: On {subject}, check that the server runs and listens. Then test its port from {reporter}.
  usual:
    "`nc -vz -w 5 HOST PORT` is refused": Nothing listens there. Start the server, or correct the address on which it listens.
    it times out: The host is off, or a firewall drops the port. Open it between all servers.
    it connects: Compare the TLS settings and the addresses of both sides.
  words:
    any:
      - "remote error: tls: internal error"
      - failed to connect to
      - unable to connect to
      - could not connect
      - cannot connect to
      - error connecting to
      - failed to connect to all addresses
      - "unavailable: io exception"
      - is unreachable
    braft jraft: [fail to connect, channel init failed, fail to issue rpc to]
    etcd: [could not get cluster response, failed to get cluster response, sending buffer is full*remote-peer-active*false]
    incus: [cluster member isn't responding]
    kafka: [could not be established, broker may not be available, channel manager timed out]
    keeper: [failed to send*request*is busy, rpc error response*failed to]
    nats: [error trying to connect]
    other: [unhealthy connection]
    ovn: [connection attempt failed]
    rabbitmq: [timeout_waiting_for_tables]
    swarm: [error sending message to peer]
    tikv: [send raft msg fail, pd failed to respond]
  monitor:
    rabbitmq: [rabbit on node * down]
  unless: [": eof", unexpected eof, reset by peer]

- name: NeverBootstrapped
  effect: excludes
  summary: no known peers
  says: "{subject} [knows|knew] no voters. Such a server has not joined a cluster yet, or has lost its list of peers."
  confirm: Check the join addresses of {subject}, and that as many servers have started as the bootstrap setting expects.
  usual:
    the cluster is new: Start as many servers as the bootstrap setting expects, with each other's join addresses.
    this server had data before: Mount its original data directory, or let it join the running cluster.
  warnings: [EmptyVoterSet]
  words:
    hashicorp-raft: [no known peers, enablesinglenode disabled]
    kafka: ["voterset(voters={})"]

- name: PeerSealed
  effect: symptom
  summary: a server was sealed
  says: Either {reporter} or a server that it asked [is|was] sealed.
  confirm: Ask each server for the status of its seal.
  repair: Unseal that server with the cluster's keys.
  level: warning
  words:
    vault: [vault is sealed, waiting for unseal keys]
  unless: ["core: vault is sealed"]

- name: JoinFailed
  effect: excludes
  role: operation
  summary: the join failed
  says: "{subject} failed to join the cluster."
  confirm: Check the join addresses of {subject}, that a server there is running and has a leader, and that the two reach each other.
  usual:
    no server answers at the join address: Correct the address, or open its port.
    that server has no leader, or is not initialized: Bring that cluster up first.
    it rejects the request: Correct the certificate or the token that its log names.
  words:
    consul: [no servers to join, join cluster failed, retry join failed, join lan failed, join -wan failed]
    dqlite etcd jraft memberlist other ratis tikv vault: [failed to join]
    etcd: [cannot fetch cluster info]
    memberlist: [failed to re-join any previously known node]
    memberlist redpanda vault: [error joining]
    other: [error while joining]
    vault: [failed to retry join, join attempt failed, failed to get raft challenge]
  variants:
    # etcd asks its peers for the cluster only with these two settings, so its start line is not needed.
    - when: cannot fetch cluster info from peer urls
      summary: no data, and no cluster to join
      says: "{subject} had no data and started with initial-cluster-state=existing, but no peer answered for a running cluster."

- name: NoStoredState
  effect: empty
  summary: not initialized
  says: "{subject} [has|had] no stored state. Such a server is not initialized, and belongs to no cluster yet."
  confirm: Check whether the cluster has been initialized. If {subject} had data before, check that its volume is mounted.
  words:
    hashicorp-raft: ["initial configuration: index=0 servers=[]", "initial configuration (index=0): []"]
    mongodb: [did not find local replica set configuration document]
    nats: [jetstream*cluster bootstrapping]
    rabbitmq: ["db: virgin node"]
    vault: [security barrier not initialized, "stored unseal keys are supported, but none were found"]

# Slowness

- name: SlowDisk
  effect: slows
  measures: disk
  summary: slow disk
  says: The disk of {subject} [is|was] too slow for Raft's writes.
  confirm: On {subject}, measure the disk latency with `iostat -x 1`.
  repair: Move its data directory to a faster disk, or stop what competes for the disk.
  warnings: [SlowServer]
  words:
    cockroachdb: [disk stall detected, disk slowness detected]
    etcd: [slow fdatasync, sync duration of]
    keeper: [appending entries from peer*took long time]
    other: [fsync-ing the write ahead log]

- name: ClockOffset
  effect: slows
  summary: the clocks differ
  says: The clock of {reporter} [differs|differed] from that of a peer.
  confirm: Compare the servers' clocks, with `timedatectl`.
  repair: Synchronize them with NTP.
  warnings: [ClockSkew]
  words:
    cockroachdb: [clock synchronization error, known nodes are within the maximum offset]
    etcd: [clock difference against peer, prober found high clock drift]
    tikv: [system time jump*]

- name: LateHeartbeats
  effect: slows
  summary: late heartbeats
  says: "{subject} [sends|sent] its heartbeats late. The usual reason is a slow disk or too little CPU."
  confirm: Check the disk latency and the CPU of {subject}.
  repair: Give {subject} a faster disk or more CPU, or raise the heartbeat interval and the election timeout.
  warnings: [SlowServer]
  words:
    etcd: [failed to send out heartbeat on time, server is likely overloaded]

- name: SendBufferFull
  effect: slows
  summary: a peer does not keep up
  says: "{reporter} [drops|dropped] messages that a peer or the network [does|did] not take fast enough."
  confirm: Check the network's bandwidth and the load and disk of the receiving server.
  repair: Give the receiving server more bandwidth or a faster disk, or reduce the load.
  words:
    etcd: [sending buffer is full, receiving buffer is full]
    nats: ["rid:*slow consumer"]
  # The buffer for a peer that is not connected fills up whatever the load.
  unless: [remote-peer-active*false]
  variants:
    - when: remote-peer-active*true
      detail: The peer still counted as connected.

- name: ConnectionClosed
  effect: closed
  summary: lost connections
  says: "{reporter} lost its connections to {subject}{at}."
  confirm: Check whether {subject} kept running. If so, look for a proxy, a firewall or a network fault that closes connections.
  usual:
    the peer restarted at that time: Its own log or its supervisor's has the reason.
    it kept running: Compare the TLS settings of both sides, and raise the idle timeout of any proxy or firewall between them.
  level: warning
  words:
    any:
      - unexpected eof
      - "error=eof"
      - ": eof"
      - "(eof)"
      - end of file
      - reset by peer
      - broken pipe
      - connection lost
      - connection closed
    dqlite nats: [read error]
    etcd: [lost*tcp streaming connection]
    nats: [client closed]
    ovn: ["receive error: input/output error", "send error: input/output error", connection dropped (input/output error)]
    rabbitmq: [connection_closed]
    seaweedfs: ["master@*noticed"]

# Symptoms

- name: NoQuorum
  effect: noLeader
  summary: no majority answers
  says: "{reporter} [does|did] not hear from a majority of the voters."
  confirm: Check that a majority of the voters is running, and that they reach each other's peer ports.
  usual:
    too few voters run: Start the others with their data directories. A leader needs a majority.
    they run but do not reach each other: Open the peer port between them, and correct their advertised addresses.
    the configuration lists servers that are gone for good: Back up every member, and follow the system's guide for recovering from a lost quorum.
  warnings: [NoQuorum]
  words:
    braft jraft: [majority of the group dies, alive nodes don't satisfy quorum, fail to get quorum]
    cockroachdb: [lost quorum, replica unavailable]
    etcd-raft tikv: [quorum is not active]
    hashicorp-raft: [failed to contact quorum, election timeout reached]
    kafka: [election has timed out, insufficient remaining votes, did not receive fetch request from the majority]
    keeper: [nodes should respond, "election timeout, initiate leader election"]
    nats: [has no quorum]
    nats other: [no quorum]
    rabbitmq: [cluster_not_formed]
    swarm: [too few managers are online]
  variants:
    - when: insufficient remaining votes
      summary: the voters reject it
      says: "{reporter} was rejected by the voters that answered. Either the candidate's log is behind, or they chose another server."
      confirm: Look in the logs of those voters for their leader, and for why they refused.

# Requests are slow without a quorum too.
- name: SlowRequests
  effect: slows
  role: consequence
  measures: request
  summary: slow requests
  says: "{subject} [takes|took] too long to apply or answer requests."
  confirm: Check the disk latency, the CPU and the memory of {subject}, and look for large range requests. If the requests are slow on all servers, check the network between them.
  usual:
    "`iostat -x 1` shows writes that wait over 10 ms": Move the data directory to a faster disk, or stop what competes for the disk.
    the CPU or the memory is exhausted: Give the server more, or raise its limits.
    only large requests are slow: Make the client read less at once.
  warnings: [SlowServer]
  level: warning
  words:
    any: [took too long]
    cockroachdb: [slow heartbeat took, "handle raft ready*applied="]
    etcd: [request stats*time spent]
    nats: [readloop processing time, internal subscription on]
    other: [raft.ready took too long]
  # Incus waits for its peers there.
  unless: [cluster heartbeat took too long]

- name: NoLeader
  effect: noLeader
  summary: no leader
  says: "{reporter} [knows|knew] no leader."
  confirm: Check that a majority of the voters is running and connected, and that the stored configuration lists no servers that are gone.
  usual:
    too few voters run: Start the others with their data directories. A leader needs a majority.
    they run but do not reach each other: Open the peer port between them, and correct their advertised addresses.
    the configuration lists servers that are gone for good: Back up every member, and follow the system's guide for recovering from a lost quorum.
  words:
    braft jraft: [fail to get leader, unknown leader]
    consul: [raft leader not found, no known consul servers]
    consul nomad swarm: [no cluster leader]
    consul ratis tikv: [leader not found]
    dqlite: [no known leader, no available dqlite leader]
    etcd: ["etcdserver: no leader"]
    etcd-raft jraft tikv: [no leader at term]
    incus: [no available cowsql leader]
    jraft: [did not find the leader node, could not find leader, protocol is temporarily unavailable]
    jraft redpanda: [no leader for]
    kafka:
      - still don't know the high water mark
      - unable to register with the controller quorum
      - "the leader is (none)"
      - no controller defined
    keeper: [no alive leader, cannot find leader, keeper server rejected the connection]
    nats:
      - has not established contact with a meta leader
      - waiting for routing to be established
      - jetstream cluster no metadata leader
    rabbitmq: [timeout_waiting_for_leader, leader not known]
    redpanda: [there is no leader, is leaderless]
    redpanda swarm: [does not have a leader]
    tikv: [leader missing longer than]
    vault: [active cluster node not found]

- name: LeaderExited
  effect: symptom
  summary: the leader of a group exited
  says: "{reporter} saw the leader of one of its Raft groups exit with an error."
  confirm: Read the crash report of that time in the log of the server that led the group.
  words:
    rabbitmq: ["leader monitor down with {'exit'"]

- name: LeaseLost
  effect: symptom
  summary: a controller lost its lease
  says: A component of {reporter} could not renew its lease in the datastore, and stopped.
  confirm: Check the latency of the datastore's disk and the host's CPU at that time, and whether the datastore had a leader.
  repair: Move the datastore to a faster disk, or give the host more CPU.
  words:
    k3s kubernetes: [leaderelection lost, leader election lost]

- name: DatastoreUnavailable
  effect: symptom
  summary: etcd does not answer
  says: "{reporter} [gets|got] no answer from etcd. These are the lines of a client, which do not show why."
  confirm: Check that etcd is running and has a quorum.
  repair: Start etcd, or restore its quorum. Its own log has the reason.
  words:
    etcd kubernetes other tikv vault: [retrying of unary invoker failed]
    k3s: [failed to check local etcd status, failed to test data store connection, waiting for etcd server to become available]
    k3s other: [failed to get etcd status]

- name: NotCurrent
  effect: symptom
  summary: a replica is behind
  says: "{reporter} [is|was] too far behind its leader to pass the health check."
  confirm: Check whether the applied index of {reporter} advances. If it does not, take a stack dump.
  words:
    nats: [is not current with, falling behind in health check, catchup for stream*stalled]

- name: RequestTimeout
  effect: symptom
  summary: requests time out
  says: Requests on {reporter} [time|timed] out or [fail|failed] before Raft [commits|committed] them.
  confirm: Check that the cluster has a leader and a majority of its voters, and that their disks are fast enough.
  usual:
    there is no leader: Start or reconnect the missing voters. A leader needs a majority.
    there is a leader: Its disk or its network is too slow. Move the data directory to a faster disk, or reduce the load.
  level: warning
  words:
    cockroachdb: [failed node liveness heartbeat]
    etcd:
      - "etcdserver: request timed out"
      - timed out waiting for read index
      - waiting for readindex response took
      - failed to publish local member
      - "etcdserver: publish error"
    hashicorp-raft: [timed out enqueuing operation, leadership lost while committing]
    kafka: [because the rpc got timed out]

# Signs of recovery

- name: Connected
  effect: connected
  words:
    etcd: [became active, established tcp streaming, established a tcp streaming]
    memberlist: ["serf: eventmemberjoin"]
    nats: [route connection created]
    ovn: [learned remote address]
    rabbitmq: [rabbit on node * up]

# Only one end logs these, so they do not show that both ends connected at that moment.
- name: PeerSeen
  effect: connected
  words:
    hashicorp-raft: [pipelining replication, "appendentries rejected, sending older logs"]
    jraft: [the channel * has successfully established, peer * is connected]
    keeper: [recovered from rpc failure from peer]
    memberlist: ["serf: eventmemberupdate"]
    mongodb: [member is in new state]

- name: Led
  effect: led
  words:
    consul nomad: [cluster leadership acquired]
    etcd: [published local member, ready to serve client requests]
    hashicorp-raft: [new leader elected, failed to get previous log]
    kafka: [successfully registered broker]
    nats: [new metadata leader, self is new jetstream cluster metadata leader]
    vault: [post-unseal setup complete]
    rabbitmq: [detected a new leader]
  variants:
    - when: "new leader elected*payload={leader}"
      detail: "It names {leader} as the leader."
    - when: "new leader elected: {leader}"
      detail: "It names {leader} as the leader."

- name: Started
  effect: started
  words:
    etcd: [configuring peer listeners, server has been already initialized, server has already been initialized]
    kafka: [starting sharedserver, starting controller]
    mongodb: [initialized wire specification]
    vault: ["proxy environment: http_proxy", initializing version history cache for core]

- name: Ready
  effect: ready
  words:
    consul: [started state syncer]
    etcd: [serving peer traffic]
    kafka: [kafka server started]
    mongodb: [waiting for connections]
    nats: [server is ready]
    rabbitmq: [server startup complete]
  unless: [stopping serving, stopped serving]

# Changes that are no faults

- name: Evicting
  effect: evicts
  words:
    consul nomad vault: [attempting removal of failed server, attempting removal of stale server]
    # The others also log this for a removal on request.
    nomad: ["autopilot: removed server"]

- name: Defragmented
  effect: defragmented
  words:
    etcd: [finished defragment, finished defragmenting]

- name: Version
  effect: version
  words:
    consul nats nomad vault: ["version:"]
    etcd: ["etcd version:", starting an etcd server]
    rabbitmq: [starting rabbitmq]
