# The steps for RabbitMQ's quorum queues and its metadata store, Khepri. Documentation/Mappings.md describes the keys.
#
# A node does not finish booting without a leader of the metadata store. `ping` answers in that state, and `cluster_status` does not.
# `join_cluster` erases the data of the node that joins. Before version 4.1, it must run between `stop_app` and `start_app`.

backup: Run `rabbitmqctl export_definitions FILE` on a healthy node. That saves no messages, and classic queues have no replica.

advice:
  # Processes

  Killed:
    source: https://www.rabbitmq.com/docs/clustering#restarting
    confirm: Check whether {subject} runs again, with `rabbitmq-diagnostics -n NODE check_running`.
    repair:
      - step: Start {subject} with the same node name and data directory. Its replicas catch up by themselves.
        requires: subjectNotRunning
      - Look in `journalctl -k` and the supervisor's log for an out-of-memory kill or a failed liveness probe.
  ShutDown:
    source: https://www.rabbitmq.com/docs/clustering#restarting
    confirm: Check whether {subject} runs again, with `rabbitmq-diagnostics -n NODE check_running`.
    repair:
      - step: Start {subject} with the same node name and data directory. After `rabbitmqctl stop_app`, run `rabbitmqctl start_app` instead.
        requires: subjectNotRunning
      - Before you stop another node, run `rabbitmq-queues check_if_node_is_quorum_critical` on it.

  # Alarms

  DiskAlarm:
    source: https://www.rabbitmq.com/docs/disk-alarms
    confirm: On {subject}, compare the free disk space with its low watermark in `rabbitmq-diagnostics status`.
    repair:
      - Enlarge the volume or free space outside the data directory. Publishers resume when the alarm clears.
      - If the limit is too high, run `rabbitmqctl set_disk_free_limit SIZE`, and set `disk_free_limit.absolute` in rabbitmq.conf too.
  MemoryAlarm:
    source: https://www.rabbitmq.com/docs/memory
    confirm: On {subject}, compare the memory used with its high watermark in `rabbitmq-diagnostics status`.
    repair:
      - Find what holds the memory with `rabbitmq-diagnostics memory_breakdown`, and let consumers drain long queues.
      - If the host has memory to spare, run `rabbitmqctl set_vm_memory_high_watermark FRACTION`, and set it in rabbitmq.conf too.

  # The network

  ConnectionRefused:
    source: https://www.rabbitmq.com/docs/clustering#ports
    confirm: From {reporter}, run `rabbitmq-diagnostics -n NODE ping` for {subject}. A failure shows which step of connecting failed.
    repair:
      - step: Start {subject} with the same node name and data directory.
        requires: subjectNotRunning
      - If it runs, check that its host name resolves to the right address, and open ports 4369 (epmd) and 25672.
  NoAnswer:
    source: https://www.rabbitmq.com/docs/nettick
    confirm: On {subject}, run `rabbitmq-diagnostics ping -t 10`. An answer points to the network, and a timeout to the process.
    repair:
      - If {subject} answers there, open ports 4369 (epmd) and 25672 in both directions. If it does not, resume or restart it.
  NetworkPartition:
    source: https://www.rabbitmq.com/docs/partitions
    confirm: Run `rabbitmq-diagnostics -n NODE ping -t 10` from {subject} for each peer, and from a peer for {subject}.
    repair:
      - Open ports 4369 (epmd) and 25672 between {subject} and the other nodes, in both directions. Quorum queues and Khepri then recover without a restart.
  NameNotResolved:
    source: https://www.rabbitmq.com/docs/networking#dns
    confirm: On {reporter}, run `rabbitmq-diagnostics resolve_hostname HOST --offline` for the part of the node name after the @.
    repair:
      - Make that host name resolve on every node, in DNS or /etc/hosts. Keep the node name, because the membership and the data directory depend on it.
      - In Kubernetes, set `publishNotReadyAddresses` on the headless service.

  # The quorum

  NoQuorum:
    source: https://www.rabbitmq.com/docs/quorum-queues#availability
    confirm: Run `rabbitmq-diagnostics -n NODE ping -t 10` for each node. A majority must answer.
    repair:
      - Start any stopped nodes with their own data directories, all at once, because each waits for a majority. Open ports 4369 and 25672 between them.
      - Then check each queue's members with `rabbitmq-queues quorum_status QUEUE`.
  NoLeader:
    source: https://www.rabbitmq.com/docs/metadata-store/clustering
    confirm: Run `rabbitmq-diagnostics -n NODE ping -t 10` for each node. No node finishes booting until a majority is up.
    repair:
      - Start any stopped nodes with their own data directories, all at once. In Kubernetes, use the `Parallel` pod management policy.
      - Then check for a leader with `rabbitmq-diagnostics metadata_store_status`.

  # Storage

  DiskFull:
    source: https://www.rabbitmq.com/docs/disk-alarms
    confirm: On {subject}, run `df -h DATA_DIR` and `df -i DATA_DIR`.
    repair:
      - Enlarge the volume or free space outside the data directory. Do not delete .wal or .segment files.
      - Raise `disk_free_limit.absolute` (50 MB by default), so that publishers are blocked in time, and restart {subject}.
  FilePermission:
    source: https://www.rabbitmq.com/docs/relocate#file-permissions
    confirm: On {subject}, run `namei -l PATH` for the path in the message, and compare the owners with the node's user.
    repair:
      - Give that user (usually rabbitmq) access to the path. For the data directory, run `chown -R USER DATA_DIR`. Keep mode 600 on .erlang.cookie.
      - Restart {subject}.
  TooManyOpenFiles:
    source: https://www.rabbitmq.com/docs/networking#open-file-handle-limit
    confirm: On {subject}, run `grep 'open files' /proc/PID/limits`, or `systemctl show -p LimitNOFILE rabbitmq-server` if it is down.
    repair:
      - Raise the limit (`LimitNOFILE` in systemd, or `ulimit -n`), and restart {subject}.
      - If the connections keep growing, find the client with `rabbitmqctl list_connections peer_host`.
  UnreadableData:
    source: https://www.rabbitmq.com/docs/relocate
    confirm: As the node's user, run `ls -lR DATA_DIR` on {subject}, and look for errors and for files of another owner.
    repair:
      - Check the volume, the owner of the files, and that the node name is the same and the version no older than before. Then restart {subject}. Its files may be intact, so keep them.
  DamagedData:
    source: https://www.rabbitmq.com/docs/clustering#resetting-nodes
    confirm: On another node, check with `rabbitmq-queues quorum_status QUEUE` that each queue has a leader without {subject}.
    repair:
      - step: To replace {subject} with an empty node, stop it, and run `rabbitmqctl forget_cluster_node NODE` on another node. Then reset only the removed node, although the guide's example resets another, and join it again. Its classic queues are lost. For the rest, follow https://www.rabbitmq.com/docs/clustering#removing-nodes and then https://www.rabbitmq.com/docs/clustering#resetting-nodes
        destructive: true
        requires: quorumWithoutSubject
      - When it has joined again, run `rabbitmq-queues grow NODE all`.
  EmptyDataDirectory:
    source: https://www.rabbitmq.com/docs/clustering#resetting-nodes
    confirm: On {subject}, look for an older data directory with `ls -l DIR` (usually /var/lib/rabbitmq/mnesia). Each name has its own.
    repair:
      - If the old data exists, restart {subject} with it and its old name.
      - step: To replace {subject} if its data is gone, stop it, and run `rabbitmqctl forget_cluster_node NODE` on another node. Then reset only the removed node, although the guide's example resets another, and join it again. Its classic queues are lost. For the rest, follow https://www.rabbitmq.com/docs/clustering#removing-nodes and then https://www.rabbitmq.com/docs/clustering#resetting-nodes
        destructive: true
        requires: quorumWithoutSubject
      - When it has joined again, run `rabbitmq-queues grow NODE all`.

  # Identities and versions

  ClusterIDMismatch:
    source: https://www.rabbitmq.com/docs/clustering#restarting-with-hostname-changes
    confirm: Run `rabbitmq-diagnostics cluster_status` on each running node, and compare the lists of nodes.
    repair:
      - If a node started with another name or data directory, restart it with the original ones.
      - step: If no node did, choose the side to keep before you merge them. Joining a cluster erases the data of the node that joins.
        requires: dataIsSaved
  MembershipMismatch:
    source: https://www.rabbitmq.com/docs/clustering#restarting-with-hostname-changes
    confirm: Run `rabbitmq-diagnostics cluster_status` on each running node, and compare the lists of nodes.
    repair:
      - If a node started with another name or data directory, restart it with the original ones.
      - Use the same `cluster_formation` settings on all nodes. They apply only to a node that has no data yet.
  DuplicateIdentity:
    source: https://www.rabbitmq.com/docs/clustering#node-names
    confirm: On the host of {reporter}, list the node names in use with `epmd -names`.
    repair:
      - If the running node is a leftover, stop it with `rabbitmqctl -n NODE shutdown`, and start the service again.
      - A second node on the host needs its own `RABBITMQ_NODENAME` and `RABBITMQ_NODE_PORT`.
  MemberRemoved:
    source: https://www.rabbitmq.com/docs/clustering#removing-nodes
    confirm: On another node, check that `rabbitmq-diagnostics cluster_status` does not list {subject}.
    repair:
      - If the removal was intended, keep {subject} stopped.
      - To bring it back, restart it with a new, empty `RABBITMQ_MNESIA_DIR`. Unless it has joined, run `rabbitmqctl stop_app`, `rabbitmqctl join_cluster PEER` and `rabbitmqctl start_app` on it. Then run `rabbitmq-queues grow NODE all`.
  VersionMismatch:
    source: https://www.rabbitmq.com/docs/upgrade#rabbitmq-version-upgradability
    confirm: Compare `rabbitmqctl version` on all hosts, and run `rabbitmqctl list_feature_flags` on a running node.
    repair:
      - Run the same version on all nodes.
      - Before an upgrade, run `rabbitmqctl enable_feature_flag all` on the old version, which cannot be undone. Skip no release series that the upgrade guide requires.
  Downgrade:
    source: https://www.rabbitmq.com/docs/upgrade#downgrades
    confirm: Compare `rabbitmqctl version` on {subject} with the version in the startup lines of its earlier log.
    repair:
      - Install the newer version that {subject} ran before, and restart it with its data directory. RabbitMQ does not support downgrades.

  # Certificates and credentials

  ClusterCredentials:
    source: https://www.rabbitmq.com/docs/clustering#erlang-cookie
    confirm: Run `rabbitmq-diagnostics erlang_cookie_hash` on each node's own host. All hashes must be equal.
    repair:
      - Stop the node that differs. Copy a peer's .erlang.cookie (usually in /var/lib/rabbitmq) to it, owned by the node's user with mode 600, and start it.
      - Check that no `RABBITMQ_ERLANG_COOKIE` or `-setcookie` overrides the file.
  CertificateExpired:
    source: https://www.rabbitmq.com/docs/clustering-ssl
    confirm: On {subject}, compare `date -u` with `openssl x509 -noout -dates -in FILE` for the inter-node certificate.
    repair:
      - If the clock is wrong, correct it. Otherwise renew the server and client certificates that `-ssl_dist_optfile` or `-ssl_dist_opt` names, and restart {subject}.
  CertificateName:
    source: https://www.rabbitmq.com/docs/clustering-ssl
    confirm: On {subject}, list the names of the inter-node certificate with `openssl x509 -noout -ext subjectAltName -in FILE`.
    repair:
      - Issue the certificate for the host name after the @ in the node name, and restart {subject}. Keep the node name.
  CertificateAuthority:
    source: https://www.rabbitmq.com/docs/clustering-ssl
    confirm: Run `openssl verify -CAfile CA_FILE CERT_FILE` with a peer's `cacertfile` and the certificate of {subject}.
    repair:
      - Give {subject} a certificate from the cluster's CA, and set that CA as `cacertfile` for both server and client in the `-ssl_dist_optfile` of all nodes. Restart the changed nodes one at a time.
