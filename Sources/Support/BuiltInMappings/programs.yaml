# The programs whose logs raft-trace tells apart, because each has its own errors and its own tools.
#
# formats:      the mappings that read its logs, also those with routine lines only
# peerPorts:    the ports at which its servers reach each other by default
# signs:        texts in a program's lines, in this case, that no unrelated program logs
# includes:     the libraries and programs that run in its process; the phrases of causes.yaml name them as their sources
# workloads:    texts in its lines about a client, a task or a backend, whose full disk or damaged file is not the server's
# startsSealed: whether it starts Raft only when an operator has unsealed it
# collect:      the command that saves one server's log; {since} is journalctl's option for the time of the pasted lines
# sideLogs:     how the names of a server's further log files begin, which lie beside its main log
# older:        the versions whose format no mapping reads, and the signs of that format
# advice:       its files in Advice, of which the first with an entry for a cause applies

etcd:
  collect: journalctl -u etcd{since} > $(hostname).log
  formats: [etcd]
  peerPorts: [2380]
  signs:
    - '"caller":"mvcc/'
    - '"caller":"traceutil/'
    - '"caller":"etcdhttp/'
    - '"caller":"v3compactor/'
    - '"caller":"fileutil/purge'
    - '| mvcc: '
    - '| compactor: '
    - '| pkg/fileutil: '
    - '"caller":"etcdserver/'
    - '"caller":"rafthttp/'
    - '"caller":"etcdmain/'
    - '"caller":"embed/'
    - '"caller":"wal/'
    - '"caller":"v3rpc/'
    - '"local-member-id":'
    - '| etcdserver'
    - '| rafthttp:'
    - '| etcdmain:'
    - '| embed:'
    - ' etcd['
    - "\tetcdserver/"
    - "\trafthttp/"
    - '"logger":"raft"'
  includes: [etcd-raft, bbolt]
  advice: [etcd]

kubeadm:
  collect: crictl logs $(crictl ps -aql --name '^etcd$') > $(hostname).log 2>&1
  formats: [etcd]
  peerPorts: [2380]
  signs:
    - '/etc/kubernetes/pki/etcd/peer.crt'
    - '/etc/kubernetes/pki/etcd/peer.key'
    - '/etc/kubernetes/pki/etcd/server.key'
    - '/etc/kubernetes/pki/etcd/server.crt'
  includes: [etcd, etcd-raft, bbolt]
  advice: [kubeadm, etcd]

k3s:
  collect: journalctl -u k3s{since} > $(hostname).log
  formats: [etcd]
  peerPorts: [2380]
  signs:
    - ' k3s['
    - '/var/lib/rancher/k3s/'
    - 'Starting k3s v'
    - 'k3s is up and running'
  includes: [etcd, etcd-raft, bbolt, kubernetes]
  workloads: [' remote_runtime.go:', ' nestedpendingoperations.go:', ' pod_workers.go:', ' kuberuntime_', ' kubelet_', ' pod="']
  advice: [k3s, etcd]

rke2:
  collect: tar -czf $(hostname).tar.gz /var/log/pods/kube-system_etcd-*
  formats: [etcd]
  peerPorts: [2380]
  signs: [' rke2[', '/var/lib/rancher/rke2/', 'Starting rke2 v']
  includes: [etcd, etcd-raft, bbolt, kubernetes]
  advice: [etcd]

consul:
  collect: journalctl -u consul{since} > $(hostname).log
  formats: [hashicorp, hashicorp-json]
  peerPorts: [8300, 8301]
  signs:
    - ' agent: Synced '
    - ' agent: Check '
    - ' agent.http: '
    - ' agent.dns: '
    - ' agent.server.'
    - ' agent.router'
    - ' agent.leader: '
    - '"@module":"agent.http"'
    - '"@message":"Synced '
    - ' agent.server:'
    - '"@module":"agent.server'
    - 'agent.anti_entropy'
    - 'Consul agent running!'
    - 'Coordinate update error'
    - 'consul: New leader elected'
    - ' consul['
    - '[ERR] consul: '
    - '[INFO] consul: '
  includes: [hashicorp-raft, memberlist, bbolt]
  workloads: [' agent.check', ' agent.proxycfg', ' agent.envoy', ' agent: Check ', '"@message":"Check ']
  advice: [consul]

vault:
  collect: journalctl -u vault{since} > $(hostname).log
  formats: [hashicorp, hashicorp-json]
  peerPorts: [8201]
  signs:
    - ' expiration: revoked lease'
    - '"@module":"expiration"'
    - ' core: successful mount'
    - ' core.autoseal: '
    - ' rollback: attempting rollback'
    - ' storage.raft:'
    - ' storage.raft.'
    - '"@module":"storage.raft'
    - ' core.cluster-listener'
    - 'core: vault is '
    - 'post-unseal setup'
    - 'security barrier not initialized'
    - 'failed to retry join raft cluster'
    - 'failed to get raft challenge'
    - '==> Vault server'
    - ' vault['
  includes: [hashicorp-raft, bbolt]
  workloads: [' expiration: ', ' secrets.', ' auth.', '"@module":"expiration', '"@module":"secrets.', '"@module":"auth.']
  startsSealed: true
  advice: [vault]

nomad:
  collect: journalctl -u nomad{since} > $(hostname).log
  formats: [hashicorp, hashicorp-json]
  peerPorts: [4647, 4648]
  signs:
    - ' nomad.heartbeat:'
    - ' nomad.fsm:'
    - ' nomad.keyring'
    - ' nomad.deployments_watcher'
    - ' core.sched:'
    - ' nomad.raft:'
    - '] nomad: '
    - ']  nomad: '
    - ' nomad.rpc:'
    - ' nomad.autopilot:'
    - ' nomad.stats_fetcher:'
    - '"@module":"nomad'
    - 'Nomad agent started!'
    - 'failed to dequeue evaluation'
    - ' nomad['
  includes: [hashicorp-raft, memberlist, bbolt]
  workloads: [' client.alloc_runner', ' client.driver_mgr', ' client.gc', '"@module":"client.']
  advice: [nomad]

kafka:
  collect: mkdir $(hostname) && cp KAFKA_LOG_DIR/server.log* $(hostname)
  formats: [kraft]
  sideLogs: [controller.log, state-change.log, log-cleaner.log, kafka-authorizer.log, kafka-request.log, kafkaServer]
  peerPorts: [9093]
  signs:
    - '[SnapshotGenerator id='
    - '[SnapshotEmitter id='
    - '[NodeToControllerChannelManager '
    - '(kafka.log.'
    - '[RaftManager id='
    - '[RaftManager nodeId='
    - '[QuorumController id='
    - '[MetadataLoader '
    - '[BrokerLifecycleManager id='
    - '[ControllerServer id='
    - '[BrokerServer id='
    - 'org.apache.kafka.raft.'
    - 'org.apache.kafka.controller.'
    - 'org.apache.kafka.server.fault.'
  advice: [kafka]

nats:
  collect: journalctl -u nats-server{since} > $(hostname).log
  formats: [nats]
  peerPorts: [6222]
  signs:
    - ' - cid:'
    - '] RAFT ['
    - ' - rid:'
    - '] JetStream '
    - 'JetStream cluster '
    - 'Starting nats-server'
    - 'trying to connect to route'
    - 'Waiting for routing to be established'
    - '] Catchup for stream '
    - ' nats-server['
  workloads: [' - cid:']
  advice: [nats]

incus:
  collect: cp /var/log/incus/incusd.log $(hostname).log
  formats: [incus]
  peerPorts: [8443]
  signs:
    - 'msg="Pruning expired '
    - 'msg="Updating images"'
    - 'Expiring log files'
    - 'Updating instance types'
    - " - Couldn't find the CGroup "
    - 'Instance type not operational'
    - "Cluster member isn't responding"
    - 'Failed connecting to global database'
    - 'no available cowsql leader'
    - 'LXD is starting'
    - ' incusd['
    - ' lxd.daemon['
  includes: [dqlite]
  advice: [incus]

rabbitmq:
  collect: cp /var/log/rabbitmq/rabbit@$(hostname -s).log $(hostname).log
  formats: [rabbitmq]
  peerPorts: [25672, 4369]
  signs:
    - '> accepting AMQP connection'
    - '> closing AMQP connection'
    - ' rabbitmq-server['
    - 'rabbit on node '
    - "' in vhost '"
    - 'RabbitMQ metadata store'
    - 'Starting RabbitMQ '
    - 'ra_server_proc'
    - 'rabbitmq_metadata'
    - 'rabbit@'
    - 'BOOT FAILED'
  advice: [rabbitmq]

ovn:
  collect: tar -czf $(hostname).tar.gz /var/log/ovn/ovsdb-server-*.log
  formats: [ovsdb]
  peerPorts: [6643, 6644]
  signs:
    - '|ovsdb|'
    - ':6643: connect'
    - ':6644: connect'
    - ' raft-connections:'
    - '|raft|'
    - '|raft_rpc|'
    - '|ovsdb_server|'
    - 'ovsdb-server (Open vSwitch)'
    - 'ovsdb-server: '
    - ' ovsdb-server['
  advice: [ovn]

mongodb:
  collect: cp /var/log/mongodb/mongod.log $(hostname).log
  formats: [mongodb]
  signs: ['"c":"NETWORK",', '"c":"WTCHKPT",', '"c":"STORAGE",', '"c":"COMMAND",', ' mongod[']
  older:
    versions: MongoDB before 4.4
    signs: [' I REPL ', ' I  REPL ', ' I REPL_HB ', ' I  REPL_HB ', ' I NETWORK ', ' I  NETWORK ', ' I STORAGE ', ' I  STORAGE ', ' I ASIO ', ' I COMMAND ', ' I  COMMAND ', ' I  ELECTION ', ' W NETWORK ', ' E STORAGE ']

tikv:
  collect: cp DEPLOY_DIR/log/tikv.log $(hostname).log
  formats: [tikv]
  sideLogs: [tikv_stderr, tikv-slow, rocksdb.info, raftdb.info]
  includes: [rocksdb]
  signs: ['] [gc_manager.rs:', '] [gc_worker.rs:', '] [compaction_filter.rs:', '] [pd.rs:', ' [region_id=', ' tikv-server[']

cockroachdb:
  collect: cp STORE_DIR/logs/cockroach.log $(hostname).log
  formats: [cockroachdb]
  sideLogs: [cockroach-pebble, cockroach-rocksdb, cockroach-health, cockroach-stderr, cockroach-sql, cockroach-kv, cockroach-security, cockroach-telemetry, cockroach-auth]
  includes: [etcd-raft, rocksdb]
  signs: ['server/status/runtime', 'gossip/gossip.go:', ' kv/kvserver/', 'cli/start.go:', ' cockroach[']

scylladb:
  collect: journalctl -u scylla-server{since} > $(hostname).log
  formats: [scylladb]
  signs: ['] compaction - ', ' scylla[']

redpanda:
  collect: journalctl -u redpanda{since} > $(hostname).log
  formats: [redpanda]
  signs: ['] storage - ', '] storage-gc - ', ' redpanda[']

kudu:
  collect: cp /var/log/kudu/kudu-tserver.INFO $(hostname).log
  formats: [kudu]
  signs: [' kudu-tserver[', ' kudu-master[', ' maintenance_manager.cc:']

dgraph:
  collect: journalctl -u 'dgraph*'{since} > $(hostname).log
  formats: [dgraph]
  includes: [etcd-raft]
  signs: [' dgraph[', ' draft.go:']

zeebe:
  collect: cp ZEEBE_HOME/logs/zeebe.log $(hostname).log
  formats: [zeebe]
  signs: [' io.camunda.zeebe.']

keeper:
  collect: cp /var/log/clickhouse-keeper/clickhouse-keeper.log $(hostname).log
  formats: [nuraft]
  signs: ['> KeeperTCPHandler: ', '> KeeperDispatcher: ', ' clickhouse-keeper[']
