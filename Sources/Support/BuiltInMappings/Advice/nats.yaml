# The steps for NATS JetStream. Documentation/Mappings.md describes the keys.
#
# Port 8222 is the usual monitoring port, which answers without a leader. `nats server` commands need a user of the system account.
# A server's Raft ID is derived from its server_name, so a removed server returns under a new name.

backup: Save each account's streams with `nats account backup DIR`. That omits memory streams. A stream with one replica has no other copy.
data: the `store_dir`

advice:
  # Processes

  Killed:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    confirm: Check whether {subject} runs again, with `curl HOST:8222/healthz` (the monitoring port).
    repair:
      - step: Start {subject} with the same `server_name` and `store_dir`, and wait until `/healthz` reports ok.
        requires: subjectNotRunning
      - Look in `journalctl -k` and the supervisor's log for an out-of-memory kill or a failed liveness probe.
  ShutDown:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/signals
    confirm: Check whether {subject} runs again, with `curl HOST:8222/healthz` (the monitoring port).
    repair:
      - step: Start {subject} with the same `server_name` and `store_dir`. Stop no other server until its `/healthz` reports ok.
        requires: subjectNotRunning
  InvalidConfiguration:
    source: https://docs.nats.io/running-a-nats-service/configuration
    confirm: Test the configuration of {subject} with `nats-server -t -c FILE`.
    repair:
      - Correct the setting that the message names.
      - step: Start {subject}.
        requires: subjectNotRunning

  # The network

  ConnectionRefused:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering
    confirm: On {subject}, check with `ss -ltnp` that nats-server listens on the route port (usually 6222).
    repair:
      - step: Start {subject} with the same `server_name` and `store_dir`.
        requires: subjectNotRunning
      - If it runs, make its `cluster.listen` and `cluster.advertise` agree with its peers' `routes`, and restart the servers that you changed.
  NoAnswer:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    confirm: On {subject}, run `curl -m 5 HOST:8222/routez`. An answer points to the network, and a timeout to the process.
    repair:
      - If {subject} answers there, open the route port (usually 6222) in both directions. If it does not, resume or restart it.
  NetworkPartition:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering
    confirm: Run `curl HOST:8222/routez` on each server. Each must list a route to every other server.
    repair:
      - Open the route port (usually 6222) between {subject} and the other servers, in both directions. Configured routes reconnect without a restart.
  NameNotResolved:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering
    confirm: On {reporter}, run `getent hosts HOST` for each host in `cluster.routes`.
    repair:
      - Correct the DNS record, or correct `routes` and run `nats-server --signal reload=PID`.
      - In Kubernetes, set `publishNotReadyAddresses` on the headless service.

  # The quorum

  NoQuorum:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    confirm: List the servers that answer, with `nats server report jetstream` as a user of the system account.
    repair:
      - Start any stopped servers with the same `server_name` and `store_dir`, and open the route port between all servers.
      - The meta group needs a majority of all JetStream servers, and each stream needs a majority of its own replicas.
  NoLeader:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    confirm: Run `curl HOST:8222/jsz` on each server, and compare `leader` and `cluster_size` under `meta_cluster`.
    repair:
      - Start and connect a majority of `cluster_size`, each server with its former `server_name` and `store_dir`. A renamed server counts as a new one, and its old name still counts too.
  NotCurrent:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    confirm: Run `curl HOST:8222/healthz` on {reporter} twice, a minute apart. It names the stream or group that is behind.
    repair:
      - Wait while `nats stream info STREAM` shows that the lag shrinks.
      - If it does not shrink, save `curl HOST:8222/stacksz`, and restart {reporter} while the other servers are healthy.

  # Storage

  DiskFull:
    source: https://docs.nats.io/running-a-nats-service/configuration/resource_management
    confirm: On {subject}, run `df -h STORE_DIR` and `df -i STORE_DIR`.
    repair:
      - Enlarge the volume or free space outside `store_dir`, and keep `max_file_store` below the volume's size.
      - Restart {subject}, even if it still runs. JetStream stays disabled after it runs out of space.
  LimitReached:
    source: https://docs.nats.io/running-a-nats-service/configuration/resource_management
    confirm: In `curl HOST:8222/jsz`, compare `storage` and `reserved_storage` with `max_storage`.
    repair:
      - Request a smaller `max_bytes` for the new stream, because each replica reserves all of it.
      - Or raise `max_file_store` as far as the disk allows, and restart the servers one at a time.
  FilePermission:
    source: https://docs.nats.io/running-a-nats-service/configuration
    confirm: On {subject}, run `namei -l PATH` for the path in the message, and compare the owners with the user of nats-server.
    repair:
      - Give that user access to the path. For the `store_dir`, run `chown -R USER STORE_DIR` and `chmod -R u+rwX STORE_DIR`.
      - Restart {subject}, even if it still runs, so that it opens its streams again.
  TooManyOpenFiles:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    confirm: On {subject}, compare `grep 'open files' /proc/PID/limits` with `connections` in `curl HOST:8222/varz`.
    repair:
      - Raise the limit (`LimitNOFILE` in systemd, or `ulimit -n`), and restart {subject}.
      - If the connections keep growing, find the client with `curl HOST:8222/connz`.
  UnreadableData:
    source: https://docs.nats.io/running-a-nats-service/configuration
    confirm: As the user of nats-server, run `ls -lR STORE_DIR` on {subject}, and look for errors and for files of another owner.
    repair:
      - Check the volume, the owner of the files, the encryption key if any, and that the version is not older than before. Then restart {subject}. Its files may be intact, so keep them.
  DamagedData:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery
    confirm: Run `curl HOST:8222/healthz` on each server. If {subject} reports ok, it has recovered by itself.
    repair:
      - &replace
        step: To replace {subject} if it stays unhealthy, stop it, remove it with `nats server cluster peer-remove NAME`, and start it with an empty `store_dir` and a new `server_name`. Do not reuse the old name. Its streams with one replica are lost. For the rest, follow https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration#evicting-a-peer
        destructive: true
        requires: quorumWithoutSubject
  EmptyDataDirectory:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery
    confirm: Check in `curl HOST:8222/jsz` on {subject} that `store_dir` is on its persistent volume. The default is a temporary directory.
    repair:
      - If the old `store_dir` exists, restart {subject} with it.
      - *replace
  ReplicaDiverged:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery
    confirm: Check with `nats stream info STREAM` whether the replica on {subject} is current again. It usually resets itself.

  # Identities and versions

  ClusterIDMismatch:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering
    confirm: Compare `name` under `cluster` in `curl HOST:8222/varz` on {subject} and {reporter}.
    repair:
      - Set the common `cluster.name` on the server that differs, and restart it. If it belongs to another cluster, correct the `routes` instead.
  MembershipMismatch:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering
    confirm: Check with `grep -A 5 routes FILE` that the configuration of {subject} lists the other servers.
    repair:
      - List the other servers' route addresses in `cluster.routes`, set the common `cluster.name`, and restart {subject}.
  DuplicateIdentity:
    source: https://docs.nats.io/running-a-nats-service/configuration
    confirm: Compare `server_name` in `curl HOST:8222/varz` on all servers. Each must be unique.
    repair:
      - Stop the server that took the name last. Start it with its own former `server_name`, or with an unused name and a new `store_dir` if it is a new server.
  MemberRemoved:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
    confirm: Check that the meta group in `nats server report jetstream` (system account) does not list {subject}.
    repair:
      - If the removal was intended, stop {subject}, and take it out of the other servers' `routes`.
      - To bring it back, restart it with a new `server_name` and a new, empty `store_dir`. Keep the old directory.
  VersionMismatch:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/upgrading_cluster
    confirm: Compare `nats-server --version` on all servers.
    repair:
      - Upgrade the older servers one at a time. Stop each with `nats-server --signal ldm=PID`, start the new version, and wait until its `/healthz` reports ok.
  Downgrade:
    source: https://docs.nats.io/running-a-nats-service/nats_admin/upgrading_cluster
    confirm: Compare `nats-server --version` on {subject} with the version in the startup lines of its earlier log.
    repair:
      - Restart {subject} with the newer version that it ran before, and the same `store_dir`.

  # Certificates and credentials

  CertificateExpired:
    source: https://docs.nats.io/running-a-nats-service/configuration/securing_nats/tls
    confirm: On {subject}, compare `date -u` with `openssl x509 -noout -dates -in FILE` for the `cert_file` of `cluster.tls`.
    repair:
      - If the clock is wrong, correct it. Otherwise renew the certificate of {subject}, and load it with `nats-server --signal reload=PID`.
  CertificateName:
    source: https://docs.nats.io/running-a-nats-service/configuration/securing_nats/tls
    confirm: On {subject}, list the names of the route certificate with `openssl x509 -noout -ext subjectAltName -in FILE`.
    repair:
      - Issue the certificate for the host in the peers' `routes`, and run `nats-server --signal reload=PID`.
      - If peers connect to an IP address, set `cluster.advertise` of {subject} to a name in the certificate, and restart it.
  CertificateAuthority:
    source: https://docs.nats.io/running-a-nats-service/configuration/securing_nats/tls
    confirm: Run `openssl verify -CAfile CA_FILE CERT_FILE` with a peer's `ca_file` and the route certificate of {subject}.
    repair:
      - In `cluster.tls`, give {subject} a certificate from the cluster's CA, and give every server that CA as `ca_file`.
      - Run `nats-server --signal reload=PID` on each server that you changed.
  CertificateUsage:
    source: https://docs.nats.io/running-a-nats-service/configuration/securing_nats/tls
    confirm: On {subject}, run `openssl x509 -noout -ext extendedKeyUsage -in FILE` for the `cert_file` of `cluster.tls`.
    repair:
      - Routes use one certificate in both directions. Issue it for serverAuth and clientAuth, and run `nats-server --signal reload=PID`.
  CertificateRejected:
    source: https://docs.nats.io/running-a-nats-service/configuration/securing_nats/tls
    confirm: Run `openssl verify -purpose sslclient -CAfile CA_FILE CERT_FILE` for the route certificate of {subject}.
    repair:
      - In `cluster.tls` of {subject}, set a current certificate from the cluster's CA, for serverAuth and clientAuth. Then run `nats-server --signal reload=PID`.
  TLSMismatch:
    source: https://docs.nats.io/running-a-nats-service/configuration/securing_nats/tls
    confirm: Compare `tls_required` under `cluster` in `curl HOST:8222/varz` on {subject} and {reporter}.
    repair:
      - Add a `tls` block inside `cluster` on each server that lacks it, and restart that server. The top-level `tls` block does not apply to routes.
  ClusterCredentials:
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering
    confirm: With `grep -A 30 cluster FILE` on both servers, compare `authorization` with the user and password in the `routes` URLs.
    repair:
      - Set the same `cluster.authorization` on all servers, and write each route as `nats://USER:PASSWORD@HOST:PORT`. Restart the servers that you changed, one at a time.
