# The steps for OVN's clustered ovsdb-server. Documentation/Mappings.md describes the keys.
#
# DB is OVN_Northbound or OVN_Southbound, which are separate clusters. SOCKET is the control socket, such as /var/run/ovn/ovnnb_db.ctl,
# and FILE is the database file, such as ovnnb_db.db. ADDRESS and PEER are Raft addresses, such as tcp:192.0.2.1:6643.

backup: Run `ovsdb-client backup SERVER DB > BACKUP` against a healthy server.
data: the database file

advice:
  # Processes

  Killed:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On {subject}, check whether it runs again, with `ovs-appctl -t SOCKET cluster/status DB`.
    repair:
      - step: Start {subject} with its usual cluster options and its existing database file.
        requires: subjectNotRunning
      - Look in `journalctl -k` and the supervisor's log for an out-of-memory kill or a failed liveness probe.
  ShutDown:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On {subject}, check whether it runs again, with `ovs-appctl -t SOCKET cluster/status DB`.
    repair:
      - step: Start {subject} with its usual cluster options and its existing database file. Stop no other server until its status shows a leader.
        requires: subjectNotRunning
  Paused:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: Compare the length of the stall with "Election timer" in `ovs-appctl -t SOCKET cluster/status DB`.
    repair:
      - Look for CPU throttling or a slow disk on {subject}.
      - If the load explains the stalls, run `ovs-appctl -t SOCKET cluster/change-election-timer DB MILLISECONDS` on the leader. Each call can at most double the timer.

  # The network

  ConnectionRefused:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On {subject}, check with `ss -ltnp` that ovsdb-server listens on the Raft port (6643 Northbound, 6644 Southbound).
    repair:
      - step: Start {subject} with its usual cluster options and its existing database file.
        requires: subjectNotRunning
      - If it runs, check that its host has the address in `ovsdb-tool db-local-address FILE`, and that no firewall rejects the port.
  NoAnswer:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: On {subject}, run `ovs-appctl -T 5 -t SOCKET cluster/status DB`. An answer points to the network, a timeout to the process.
    repair:
      - If {subject} answers there, open the Raft port (6643 Northbound, 6644 Southbound) in both directions. If it does not, resume or restart it.
  NetworkPartition:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: Run `ovs-appctl -t SOCKET cluster/status DB` on each server, and compare "Connections" and "last msg".
    repair:
      - Open the Raft port (6643 Northbound, 6644 Southbound) between {subject} and the other servers, in both directions. They reconnect without a restart.
  NameNotResolved:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On {reporter}, run `getent hosts HOST` for each host under "Servers" in `ovs-appctl -t SOCKET cluster/status DB`.
    repair:
      - Make those names resolve on every server. The database file stores them, so changing the start options has no effect.
      - In Kubernetes, set `publishNotReadyAddresses` on the headless service.
  AddressNotLocal:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On {subject}, compare `ovsdb-tool db-local-address FILE` with `ip address`.
    repair:
      - Give the host its former address again, and restart {subject}. The database file stores the Raft address, so changing the start options has no effect.

  # The quorum

  NoQuorum:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Run `ovs-appctl -t SOCKET cluster/status DB` on each server. A majority of its "Servers" must be running and connected.
    repair:
      - Start any stopped servers with their existing database files, and open the Raft port (6643 Northbound, 6644 Southbound) between them. The membership cannot change until a majority is back.
  NoLeader:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: Run `ovs-appctl -t SOCKET cluster/status DB` on each server, and compare "Leader", "Term" and "Connections".
    repair:
      - Start and connect a majority of the listed servers.
      - If leaders come and go under load, run `ovs-appctl -t SOCKET cluster/change-election-timer DB MILLISECONDS` on the current leader. Each call can at most double the timer.

  # Storage

  DiskFull:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On {subject}, run `df -h FILE` for its database file.
    repair:
      - Enlarge the volume or free space, but keep the database file. Restart {subject}, even if it still runs.
      - Then shrink the file with `ovs-appctl -t SOCKET ovsdb-server/compact`, which needs room for a second copy.
  FilePermission:
    source: https://www.ovn.org/support/dist-docs/ovn-ctl.8.html
    confirm: On {subject}, run `namei -l PATH` for the path in the message, and compare the owners with the user of ovsdb-server.
    repair:
      - Give that user access to the path. For the database, run `chown -R USER DIR` on its directory, where the lock file and compacted copies are written too.
      - Restart {subject}.
  TooManyOpenFiles:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: On {subject}, compare `grep 'open files' /proc/PID/limits` with the sessions in `ovs-appctl -t SOCKET memory/show`.
    repair:
      - Raise the limit (`LimitNOFILE` in systemd, or `ulimit -n`) well above the number of clients, and restart {subject}. Each chassis connects to the Southbound database.
  UnreadableData:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: As the user of ovsdb-server, run `ovsdb-tool check-cluster FILE` on {subject}.
    repair:
      - Check the volume, the owner of the file, and that the version is no older than before. Then restart {subject}. Its file may be intact, so keep it.
  DamagedData:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Run `ovsdb-tool check-cluster FILE` on each server. The others should pass.
    repair:
      - step: To replace {subject}, stop it, and run `cluster/kick` for its old server ID on a healthy server. Create its new file with `ovsdb-tool join-cluster`, never with `create-cluster`. Leave out the manual recovery and `--force`. For the rest, follow https://docs.openvswitch.org/en/latest/ref/ovsdb.7/#how-to-maintain-a-clustered-database
        destructive: true
        requires: quorumWithoutSubject
      - step: To rebuild the cluster, stop all servers, and convert the intact file that has the latest entries. Do not pick just any member, because the writes that its file lacks are lost. For the rest, follow https://docs.openvswitch.org/en/latest/ref/ovsdb.7/#manual-cluster-recovery
        destructive: true
        requires: quorumLost
  EmptyDataDirectory:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Compare `ovsdb-tool db-sid FILE` on {subject} with the ID that a peer's `cluster/status` lists for its address.
    repair:
      - If the old database file exists, restart {subject} with it.
      - step: To replace {subject} if that file is gone, stop it, and run `cluster/kick` for its old server ID on a healthy server. Create its new file with `ovsdb-tool join-cluster`, never with `create-cluster`. Leave out the manual recovery and `--force`. For the rest, follow https://docs.openvswitch.org/en/latest/ref/ovsdb.7/#how-to-maintain-a-clustered-database
        destructive: true
        requires: quorumWithoutSubject

  # Identities and versions

  ClusterIDMismatch:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Compare `ovsdb-tool db-cid FILE` on all servers.
    repair:
      - Stop the server that differs, so that clients cannot write to it, and keep its file. Start it with its original file if that exists.
      - Without a file or a cluster remote address, ovn-ctl creates a new cluster, so check those options.
  MembershipMismatch:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Compare `ovsdb-tool db-sid FILE` on {subject} with "Servers" in a peer's `ovs-appctl -t SOCKET cluster/status DB`.
    repair:
      - Restart {subject} with its own database file. The file holds the membership, and the cluster options apply only when the file is created.
  DuplicateIdentity:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Compare `ovsdb-tool db-sid FILE` and `ovsdb-tool db-local-address FILE` on all servers. Each must be unique.
    repair:
      - Stop the server that runs a copy of another server's file. Start it with its own file, or create one with `ovsdb-tool join-cluster NEW_FILE DB ADDRESS PEER` if it is a new server.
  MemberRemoved:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: On another server, check that `ovs-appctl -t SOCKET cluster/status DB` does not list {subject}.
    repair:
      - If the removal was intended, stop {subject}.
      - To bring it back, stop it, run `ovsdb-tool join-cluster NEW_FILE DB ADDRESS PEER`, and start it with the new file. The old file can never rejoin.
  VersionMismatch:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Compare `ovsdb-server --version` on all servers. The file format changed in Open vSwitch 2.15 and 3.2.
    repair:
      - Upgrade the older servers one at a time, and keep their database files. Do not convert the schema until all run the same version.
  Downgrade:
    source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
    confirm: Compare `ovsdb-server --version` on {subject} with the version in the startup lines of its earlier log.
    repair:
      - Restart {subject} with the newer version and the same file. A downgrade across Open vSwitch 2.15 or 3.2 needs the steps in ovsdb(7).

  # Certificates

  CertificateExpired:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: On {subject}, compare `date -u` with `openssl x509 -noout -dates -in CERT_FILE` for the `--certificate` of ovsdb-server.
    repair:
      - If the clock is wrong, correct it. Otherwise renew the certificate, and restart {subject}. Check the Northbound and the Southbound server.
  CertificateAuthority:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: Run `openssl verify -CAfile CA_FILE CERT_FILE` with a peer's `--ca-cert` and the `--certificate` of {subject}.
    repair:
      - Give {subject} a certificate from the cluster's CA, and give all servers that CA as `--ca-cert`. Restart the changed servers one at a time.
  CertificateRejected:
    source: https://www.openvswitch.org/support/dist-docs/ovsdb-server.1.html
    confirm: Run `openssl verify -purpose sslclient -CAfile CA_FILE CERT_FILE` for the `--certificate` of {subject}.
    repair:
      - Give {subject} a current certificate from the cluster's CA, for serverAuth and clientAuth, with its `--private-key`. Then restart it.
