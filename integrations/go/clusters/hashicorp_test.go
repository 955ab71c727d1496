package clusters

import (
	"fmt"
	"io"
	"io/ioutil"
	"math/rand"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"rafttrace"
	"rafttrace/hashicorp"
)

type hashicorpNode struct {
	raft      *raft.Raft
	transport *raft.InmemTransport
	store     *raft.InmemStore
	snapshots raft.SnapshotStore
}

type hashicorpCluster struct {
	t        *testing.T
	recorder *rafttrace.Recorder
	// voters are the first members, and addresses all nodes.
	voters, addresses []raft.ServerAddress
	nodes             []*hashicorpNode
	hooks             hooks

	// isSteered is whether only the test begins elections.
	isSteered bool
	isWatched bool
}

func TestHashicorp(t *testing.T) {
	for seed := 0; seed < seedCount(6); seed++ {
		seed := seed
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewSource(int64(seed)))
			c := &hashicorpCluster{t: t, recorder: rafttrace.ForTest(t), hooks: []hooks{noHooks, allHooks}[seed/2%2]}
			c.bootstrap(3 + seed%2*2)
			for round := 0; round < 12; round++ {
				leader := c.commit(round)
				victim := []int{leader, random.Intn(len(c.nodes))}[random.Intn(2)]
				if random.Intn(3) == 0 {
					c.check(c.nodes[victim].raft.Shutdown().Error())
					c.start(victim)
					c.connectAllBut(-1)
				} else {
					c.connectAllBut(victim)
					c.nodes[victim].raft.Apply([]byte(fmt.Sprint("lost", round)), time.Millisecond)
				}
			}
			c.sendSnapshot()
			for _, node := range c.nodes {
				c.check(node.raft.Shutdown().Error())
			}
		})
	}
}

func (c *hashicorpCluster) bootstrap(size int) {
	var members raft.Configuration
	for i := 0; i < size; i++ {
		address := raft.ServerAddress(fmt.Sprint("n", i))
		c.addresses = append(c.addresses, address)
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(address), Address: address})
	}
	c.voters = c.addresses
	for i, address := range c.addresses {
		node := &hashicorpNode{store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
		c.nodes = append(c.nodes, node)
		_, transport := raft.NewInmemTransport(address)
		c.check(raft.BootstrapCluster(c.config(i), node.store, node.store, node.snapshots, transport, members))
		c.start(i)
	}
	c.connectAllBut(-1)
}

func (c *hashicorpCluster) config(i int) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput, config.TrailingLogs = raft.ServerID(c.addresses[i]), ioutil.Discard, 1
	config.HeartbeatTimeout, config.ElectionTimeout = 100*time.Millisecond, 100*time.Millisecond
	config.LeaderLeaseTimeout, config.CommitTimeout = 100*time.Millisecond, 20*time.Millisecond
	if c.isSteered {
		config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = time.Hour, time.Hour, time.Hour
	}
	return config
}

func (c *hashicorpCluster) start(i int) {
	node := c.nodes[i]
	_, node.transport = raft.NewInmemTransport(c.addresses[i])
	var transport raft.Transport = node.transport
	if c.isSteered {
		_, node.transport = raft.NewInmemTransportWithTimeout(c.addresses[i], time.Hour)
		transport = steeredTransport{node.transport}
	}
	var logs raft.LogStore = node.store
	var err error
	switch c.hooks {
	case stateHooks:
		node.raft, err = hashicorp.NewRaft(c.recorder, c.config(i), machine{}, logs, node.store, node.snapshots, transport)
		c.check(err)
		return
	case noHooks:
		transport = hashicorp.Wrap(c.recorder, transport, c.voters)
	case startHookOnly:
		transport, _, err = hashicorp.WrapWithStores(c.recorder, transport, logs, node.snapshots)
	case allHooks:
		transport, logs, err = hashicorp.WrapWithStores(c.recorder, transport, logs, node.snapshots)
	}
	c.check(err)
	node.raft, err = raft.NewRaft(c.config(i), machine{}, logs, node.store, node.snapshots, transport)
	c.check(err)
	if c.isWatched {
		transport.(*hashicorp.Transport).Watch(node.raft)
	}
}

func (c *hashicorpCluster) connectAllBut(isolated int) {
	for i, node := range c.nodes {
		for j, peer := range c.nodes {
			if i == isolated || j == isolated {
				node.transport.Disconnect(c.addresses[j])
			} else if i != j {
				node.transport.Connect(c.addresses[j], peer.transport)
			}
		}
	}
}

// commit tries until some leader has committed a few commands, and returns that leader.
func (c *hashicorpCluster) commit(round int) int {
	for try := 0; ; try++ {
		i := try % len(c.nodes)
		var last raft.ApplyFuture
		for n := 0; n < 3; n++ {
			last = c.nodes[i].raft.Apply([]byte(fmt.Sprintf("x%d.%d.%d", round, try, n)), time.Second)
		}
		if last.Error() == nil {
			return i
		}
		time.Sleep(5 * time.Millisecond)
	}
}

// sendSnapshot makes a follower fall behind the others' snapshots. Its log must not diverge: version 1.1.2 then keeps the
// stale entries, rejects what follows the snapshot, and is sent the snapshot again without end.
func (c *hashicorpCluster) sendSnapshot() {
	behind := (c.settle() + 1) % len(c.nodes)
	c.connectAllBut(behind)
	c.commit(-1)
	for i, node := range c.nodes {
		if i != behind {
			// This fails if there is nothing new.
			_ = node.raft.Snapshot().Error()
		}
	}
	c.settle()
}

// settle heals the network, waits until every node has applied the leader's log, and returns the leader.
func (c *hashicorpCluster) settle() int {
	c.connectAllBut(-1)
	leader := c.commit(-1)
	last := c.nodes[leader].raft.AppliedIndex()
	for _, node := range c.nodes {
		for node.raft.AppliedIndex() < last {
			time.Sleep(5 * time.Millisecond)
		}
	}
	return leader
}

func (c *hashicorpCluster) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// machine is a state machine without state.
type machine struct{}

func (machine) Apply(*raft.Log) interface{}           { return nil }
func (m machine) Snapshot() (raft.FSMSnapshot, error) { return m, nil }
func (machine) Restore(io.ReadCloser) error           { return nil }
func (machine) Persist(sink raft.SnapshotSink) error  { return sink.Close() }
func (machine) Release()                              {}
