# The steps for Kafka's KRaft quorum. Documentation/Mappings.md describes the keys.
#
# kafka-metadata-quorum.sh needs a leader, so the causes that can leave none are confirmed from files and ports.
# Its option --bootstrap-controller exists from version 3.7 on. METADATA_DIR is metadata.log.dir, or else the first of log.dirs.

data: the metadata log directory and meta.properties

advice:
  # Processes

  Killed:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: On {subject}, check whether it runs again, with `pgrep -f kafka.Kafka`.
    repair:
      - step: Start {subject} with the same `node.id` and log directories. Do not format them.
        requires: subjectNotRunning
      - Look in `journalctl -k` for an out-of-memory kill. The heap in `KAFKA_HEAP_OPTS` must be well below the memory limit.
  ShutDown:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: On {subject}, check whether it runs again, with `pgrep -f kafka.Kafka`.
    repair:
      - step: Start {subject} with the same `node.id` and log directories.
        requires: subjectNotRunning
      - Stop no other controller until `kafka-metadata-quorum.sh --bootstrap-controller HOST:PORT describe --replication` shows no lag.

  # The network

  ConnectionRefused:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: On {subject}, check with `ss -ltnp` that Kafka listens on the controller port (usually 9093).
    repair:
      - step: Start {subject} with the same `node.id` and log directories.
        requires: subjectNotRunning
      - If it runs, make its `listeners` agree with `controller.quorum.voters` or `controller.quorum.bootstrap.servers`, and restart the servers that you changed.
  NoAnswer:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: From {reporter}, test the controller port of {subject} with `nc -vz -w 5 HOST PORT`.
    repair:
      - If the test times out, check the host of {subject}, and open the controller port (usually 9093).
      - If it connects, look for long pauses in kafkaServer-gc.log and for a stalled disk on {subject}.
  NetworkPartition:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: Run `nc -vz -w 5 HOST PORT` from {subject} to each controller's port, and from a controller to {subject}.
    repair:
      - Open the controller port (usually 9093) between all controllers in both directions, and from every broker. The servers reconnect without a restart.
  NameNotResolved:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: On {reporter}, run `getent hosts HOST` for each host in `controller.quorum.voters` or its bootstrap servers.
    repair:
      - Correct the DNS record, or correct the host name in the configuration and restart {reporter}.
      - In Kubernetes, set `publishNotReadyAddresses` on the headless service.

  # The quorum

  NoQuorum:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: From {reporter}, run `nc -vz -w 5 HOST PORT` for each controller. A majority of the voters must accept the connection.
    repair:
      - Start any stopped controllers with their own log directories, and open the controller port between them.
      - Do not format a controller or shorten `controller.quorum.voters` to get a majority. That can lose committed metadata.
  NoLeader:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: On each controller, compare `leaderId` and `leaderEpoch` in `cat METADATA_DIR/__cluster_metadata-0/quorum-state`.
    repair:
      - Start a majority of the controllers with their own log directories, and open the controller port between them.
      - If they agree on a leader, check `controller.quorum.voters` or `controller.quorum.bootstrap.servers` on {reporter}.

  # Storage

  StorageNotFormatted:
    source: https://kafka.apache.org/41/operations/hardware-and-os/
    confirm: On {subject}, run `kafka-storage.sh info -c CONFIG`, which shows each log directory's state and IDs.
    repair:
      - If {subject} had data, check its volume, `log.dirs` and `node.id`.
      - For a new disk, run `kafka-storage.sh format -t CLUSTER_ID -c CONFIG` (add `-N` for a controller of a dynamic quorum). In a running cluster, first wait until a majority of controllers has no lag.
  DiskFull:
    source: https://kafka.apache.org/41/operations/hardware-and-os/
    confirm: On {subject}, run `df -h DIR` for `metadata.log.dir` and each of `log.dirs`.
    repair:
      - Enlarge the volume or free space outside the log directories. Do not delete files in `__cluster_metadata-0`.
      - Restart {subject}, even if it still runs. A failed log directory stays offline until then.
  FilePermission:
    source: https://kafka.apache.org/41/operations/hardware-and-os/
    confirm: On {subject}, run `namei -l PATH` for the path in the message, and compare the owners with Kafka's user.
    repair:
      - Give that user access to the path. For a log directory, which is often formatted as root, run `chown -R USER DIR`.
      - Restart {subject}.
  TooManyOpenFiles:
    source: https://kafka.apache.org/41/operations/hardware-and-os/
    confirm: On {subject}, run `grep 'open files' /proc/PID/limits`, or `systemctl show -p LimitNOFILE UNIT` if it is down.
    repair:
      - Raise the limit to at least 100000 (`LimitNOFILE` in systemd, or `ulimit -n`), and restart {subject}. Log segments and connections both count.
  UnreadableData:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: On {subject}, read the file in the message with `kafka-dump-log.sh --cluster-metadata-decoder --files FILE`.
    repair:
      - Check the volume, the owner of the files, and that the version is no older than before. Then restart {subject}. Its files may be intact, so keep them.
  DamagedData:
    source: https://kafka.apache.org/41/operations/hardware-and-os/
    confirm: On {subject}, check the segment in the message with `kafka-dump-log.sh --files FILE`. Look for an error or an invalid batch.
    repair:
      - step: To replace the metadata log of {subject} if the file belongs to it, wait until a majority of the controllers has no lag. Then format an empty metadata directory with the cluster's existing ID, without `--standalone` and `--initial-controllers`. Keep its other log directories. For the rest, follow https://kafka.apache.org/41/operations/hardware-and-os/#replace-kraft-controller-disk
        destructive: true
        requires: quorumWithoutSubject
  EmptyDataDirectory:
    source: https://kafka.apache.org/41/operations/hardware-and-os/
    confirm: On {subject}, check with `kafka-storage.sh info -c CONFIG` that its log directories are on the persistent volume.
    repair:
      - If the old volume exists, restart {subject} with it. If not, let it catch up.
      - step: To replace the old directory ID of {subject} in a dynamic quorum, first remove the controller with that ID, and add it again when it has caught up. Do not format it with `--standalone` or `--initial-controllers`. For the rest, follow https://kafka.apache.org/41/operations/kraft/#controller-membership-changes
        destructive: true
        requires: quorumWithoutSubject

  # Identities and versions

  ClusterIDMismatch:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: Compare `grep cluster.id METADATA_DIR/meta.properties` on all servers. A restart with the same directories and addresses repeats the failure.
    repair:
      - On the server that differs, check the volume and the controller addresses. Do not edit meta.properties.
      - If it is new and was formatted with its own ID, give it new, empty log directories, and format those with the cluster's ID.
  MembershipMismatch:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: Compare `grep -E 'node.id|process.roles|controller.quorum' CONFIG` on all servers.
    repair:
      - In a static quorum, restore the original `controller.quorum.voters` on every server, and restart those that you changed. It must list the `node.id` of each controller, and of no server that is only a broker.
  DuplicateIdentity:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: Compare `grep node.id CONFIG` on all brokers and controllers. Each ID must be unique.
    repair:
      - If the IDs are unique, wait. After a crash, the old registration lasts for `broker.session.timeout.ms`.
      - Otherwise stop the newer server, and give it an unused `node.id` and new, formatted log directories.
  MemberRemoved:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: Read CurrentVoters in `kafka-metadata-quorum.sh --bootstrap-controller HOST:PORT describe --status`.
    repair:
      - If the removal was intended, stop {subject}.
      - To bring it back, let it run and catch up, and then run `kafka-metadata-quorum.sh --command-config CONFIG --bootstrap-controller HOST:PORT add-controller` on it.
  VersionMismatch:
    source: https://kafka.apache.org/41/getting-started/upgrade/
    confirm: Compare `kafka-topics.sh --version` on all hosts.
    repair:
      - Read the finalized `metadata.version` with `kafka-features.sh --bootstrap-server HOST:PORT describe`.
      - Upgrade each server whose release is older than that, one at a time.
  Downgrade:
    source: https://kafka.apache.org/41/getting-started/upgrade/
    confirm: Compare `kafka-topics.sh --version` on {subject} with the version in the startup lines of its earlier log.
    repair:
      - Restart {subject} with the newer release that it ran before, and the same log directories. A release cannot read a newer `metadata.version` than its own.

  # Certificates and credentials

  CertificateExpired:
    source: https://kafka.apache.org/41/security/encryption-and-authentication-using-ssl/
    confirm: On {subject}, compare `date -u` with the dates in `keytool -list -v -keystore FILE` for the controller listener.
    repair:
      - If the clock is wrong, correct it. Otherwise renew the certificate in the listener's `ssl.keystore.location`, and restart {subject}.
  CertificateName:
    source: https://kafka.apache.org/41/security/encryption-and-authentication-using-ssl/
    confirm: On {subject}, read SubjectAlternativeName in `keytool -list -v -keystore FILE` for the controller listener.
    repair:
      - Issue the certificate for the host name in `controller.quorum.voters` or the advertised controller listener, put it in the keystore, and restart {subject}.
  CertificateAuthority:
    source: https://kafka.apache.org/41/security/encryption-and-authentication-using-ssl/
    confirm: With `keytool -list -v -keystore FILE`, check that the issuer in the keystore of {subject} is in its peers' truststores.
    repair:
      - Give {subject} a certificate from the cluster's CA, and put that CA in `ssl.truststore.location` on all servers. Restart the changed servers one at a time.
  TLSMismatch:
    source: https://kafka.apache.org/41/operations/kraft/
    confirm: Compare `grep -E 'controller.listener.names|security.protocol.map' CONFIG` on {subject} and {reporter}.
    repair:
      - Map the controller listener to the same protocol in `listener.security.protocol.map` on all controllers and brokers. Restart the changed servers one at a time.
  ClusterCredentials:
    source: https://kafka.apache.org/41/security/authorization-and-acls/
    confirm: Compare `grep -E 'sasl|super.users' CONFIG` on {subject} and {reporter}.
    repair:
      - If authentication failed, correct `sasl.mechanism.controller.protocol` and the listener's JAAS credentials.
      - If authorization failed, add each server's principal to `super.users` on all servers. Restart the changed servers one at a time.
