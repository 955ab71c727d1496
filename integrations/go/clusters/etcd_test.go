package clusters

import (
	"fmt"
	"io/ioutil"
	"log"
	"math/rand"
	"testing"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"

	"rafttrace"
	"rafttrace/etcd"
)

type etcdNode struct {
	raw     *raft.RawNode
	storage *raft.MemoryStorage
	trace   *etcd.Node
	applied uint64
	members *raftpb.ConfState
}

// etcdCluster runs nodes on one goroutine, so that a seed determines the whole run.
type etcdCluster struct {
	t        *testing.T
	random   *rand.Rand
	recorder *rafttrace.Recorder
	preVote  bool
	hooks    hooks
	// voters are the first members, and ids all nodes.
	voters, ids []uint64
	nodes       map[uint64]*etcdNode
	isCutOff    map[uint64]bool
	network     []raftpb.Message
	// usesBootstrap is whether nodes begin as with raft.StartNode, rather than from a snapshot.
	usesBootstrap bool
}

func TestEtcd(t *testing.T) {
	for seed := 0; seed < seedCount(24); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := newEtcdCluster(t, seed, []uint64{1, 2, 3, 4, 5}[:3+seed%3/2*2], noHooks)
			// A planted bug may trip one of the library's assertions, after the trace has shown it.
			defer func() {
				if reason := recover(); reason != nil {
					t.Errorf("the library panicked: %v", reason)
				}
			}()
			for step := 0; step < 4000; step++ {
				c.step(step)
			}
		})
	}
}

func newEtcdCluster(t *testing.T, seed int, voters []uint64, hooks hooks) *etcdCluster {
	c := &etcdCluster{
		t: t, random: rand.New(rand.NewSource(int64(seed))), recorder: rafttrace.ForTest(t), preVote: seed%4 == 3,
		hooks: hooks, voters: voters, ids: voters, nodes: map[uint64]*etcdNode{}, isCutOff: map[uint64]bool{},
	}
	for _, id := range voters {
		storage := raft.NewMemoryStorage()
		c.check(storage.ApplySnapshot(raftpb.Snapshot{
			Metadata: raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: voters}},
		}))
		c.check(storage.SetHardState(raftpb.HardState{Term: 1, Commit: 1}))
		c.start(id, storage)
	}
	return c
}

func (c *etcdCluster) start(id uint64, storage *raft.MemoryStorage) {
	snapshot, err := storage.Snapshot()
	c.check(err)
	config := &raft.Config{
		// Elections begin only when the test says so, because the library's timeouts are not seeded.
		ID: id, ElectionTick: 1 << 20, HeartbeatTick: 1, Storage: storage, Applied: snapshot.Metadata.Index,
		MaxSizePerMsg: 1, MaxInflightMsgs: 8, PreVote: c.preVote,
		Logger: &raft.DefaultLogger{Logger: log.New(ioutil.Discard, "", 0)},
	}
	raw, err := raft.NewRawNode(config)
	c.check(err)
	node := &etcdNode{raw: raw, storage: storage, applied: snapshot.Metadata.Index, members: &snapshot.Metadata.ConfState}
	members := snapshot.Metadata.ConfState
	if c.usesBootstrap && raft.IsEmptySnap(snapshot) {
		members.Voters = c.voters
		c.bootstrap(node)
	}
	switch c.hooks {
	case noHooks:
		node.trace = etcd.Start(c.recorder, id, c.voters)
	case stateHooks:
		node.trace, err = etcd.StartWithConfig(c.recorder, config, members)
		c.check(err)
	default:
		node.trace = etcd.StartWithConfState(c.recorder, id, members)
	}
	c.nodes[id] = node
}

func (c *etcdCluster) compact(node *etcdNode) {
	if _, err := node.storage.CreateSnapshot(node.applied, node.members, nil); err == nil {
		c.check(node.storage.Compact(node.applied))
	}
}

func (c *etcdCluster) step(step int) {
	id := c.ids[c.random.Intn(len(c.ids))]
	node := c.nodes[id]
	switch dice := c.random.Intn(1000); {
	case dice < 20:
		_ = node.raw.Campaign()
	case dice < 25:
		node.trace.Stop()
		c.start(id, node.storage)
	case dice < 40:
		c.isCutOff = map[uint64]bool{id: c.random.Intn(3) > 0}
	case dice < 45:
		c.compact(node)
	case dice < 150:
		_ = node.raw.Propose([]byte(fmt.Sprint("x", step)))
	case dice < 300:
		node.raw.Tick()
	default:
		id = c.deliver(id)
	}
	// A node that skips its turn collects more in one Ready, or loses it in a crash.
	if c.random.Intn(8) > 0 {
		c.handleReady(c.nodes[id])
	}
}

// deliver delivers, duplicates or loses one of the oldest messages, and returns the node that has work.
func (c *etcdCluster) deliver(otherwise uint64) uint64 {
	if len(c.network) == 0 {
		return otherwise
	}
	i := c.random.Intn(4) % len(c.network)
	m := c.network[i]
	if c.random.Intn(30) > 0 {
		c.network = append(c.network[:i], c.network[i+1:]...)
	}
	if m.Type == raftpb.MsgSnap {
		c.nodes[m.From].raw.ReportSnapshot(m.To, raft.SnapshotFailure)
	}
	if !c.isCutOff[m.From] && !c.isCutOff[m.To] && c.random.Intn(20) > 0 {
		c.nodes[m.To].trace.Step(m)
		_ = c.nodes[m.To].raw.Step(m)
	}
	return m.To
}

func (c *etcdCluster) handleReady(node *etcdNode) {
	for node.raw.HasReady() {
		ready := node.raw.Ready()
		if !raft.IsEmptySnap(ready.Snapshot) {
			c.check(node.storage.ApplySnapshot(ready.Snapshot))
			node.applied, node.members = ready.Snapshot.Metadata.Index, &ready.Snapshot.Metadata.ConfState
		}
		c.check(node.storage.Append(ready.Entries))
		if !raft.IsEmptyHardState(ready.HardState) {
			c.check(node.storage.SetHardState(ready.HardState))
		}
		node.trace.Ready(ready)
		for _, m := range ready.Messages {
			// The library reuses the entries of a message.
			m.Entries = append([]raftpb.Entry(nil), m.Entries...)
			c.network = append(c.network, m)
		}
		for _, entry := range ready.CommittedEntries {
			c.apply(node, entry)
		}
		node.raw.Advance(ready)
	}
}

func (c *etcdCluster) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}
