# The programs whose logs raft-trace tells apart, because each has its own errors and its own tools.
#
# signs:        texts in a program's lines, in this case, that no unrelated program logs
# includes:     the libraries and programs that run in its process; the phrases of causes.yaml name them as their sources
# workloads:    texts in its lines about a client, a task or a backend, whose full disk or damaged file is not the server's
# startsSealed: whether it starts Raft only when an operator has unsealed it
# advice:       its files in Advice, of which the first with an entry for a cause applies

etcd:
  signs:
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
  signs:
    - '/etc/kubernetes/pki/etcd/peer.crt'
    - '/etc/kubernetes/pki/etcd/peer.key'
    - '/etc/kubernetes/pki/etcd/server.key'
    - '/etc/kubernetes/pki/etcd/server.crt'
  includes: [etcd, etcd-raft, bbolt]
  advice: [kubeadm, etcd]

k3s:
  signs:
    - ' k3s['
    - '/var/lib/rancher/k3s/'
    - 'Starting k3s v'
    - 'k3s is up and running'
  includes: [etcd, etcd-raft, bbolt, kubernetes]
  workloads: [' remote_runtime.go:', ' nestedpendingoperations.go:', ' pod_workers.go:', ' kuberuntime_', ' kubelet_', ' pod="']
  advice: [k3s, etcd]

consul:
  signs:
    - ' agent.server:'
    - ' agent.server.raft:'
    - ' agent.server.serf.'
    - ' agent.server.memberlist.'
    - '"@module":"agent.server'
    - 'agent.anti_entropy'
    - 'Consul agent running!'
    - 'Coordinate update error'
    - 'consul: New leader elected'
    - ' consul['
    - '[ERR] consul: '
    - '[INFO] consul: '
  includes: [hashicorp-raft, memberlist, bbolt]
  workloads: [' agent.check', ' agent.proxycfg', ' agent.envoy', ' agent: Check ']
  advice: [consul]

vault:
  signs:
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
  signs:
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
  signs:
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
  signs:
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
  signs:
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
  signs:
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
  signs:
    - '|raft|'
    - '|raft_rpc|'
    - '|ovsdb_server|'
    - 'ovsdb-server (Open vSwitch)'
    - 'ovsdb-server: '
    - ' ovsdb-server['
  advice: [ovn]
