package clusters

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft"

	"rafttrace"
)

// etcdOrigins are the ways in which a recording can begin.
var etcdOrigins = map[string]func(*testing.T, int, []uint64, hooks) *etcdCluster{
	"snapshot":  newEtcdCluster,
	"bootstrap": newBootstrappedEtcd,
	"used":      newUsedEtcd,
}

func TestStateOfEtcdWithFaults(t *testing.T) {
	for origin, newCluster := range etcdOrigins {
		for seed := 0; seed < seedCount(9); seed++ {
			t.Run(fmt.Sprint(origin, seed), func(t *testing.T) {
				defer endAtKnownPanic(t)
				hooks := []hooks{stateHooks, allHooks, noHooks}[seed%3]
				size := []int{5, 3, 1, 5, 2}[seed/3%5]
				c := newCluster(t, seed, []uint64{1, 2, 3, 4, 5}[:size], hooks)
				for step := 0; step < 2000; step++ {
					c.step(step)
					if size == 5 && step%20 == 0 {
						c.proposeRandomChange()
					}
					if step%50 == 49 {
						c.crashInReady()
					}
				}
			})
		}
	}
}

// endAtKnownPanic ends a run in which a node campaigns with a pending snapshot, at which version 3.4 panics.
func endAtKnownPanic(t *testing.T) {
	reason := recover()
	isKnown := strings.HasPrefix(fmt.Sprint(reason), "unexpected error getting unapplied entries")
	if reason != nil && !isKnown {
		t.Errorf("the library panicked: %v", reason)
	}
}

func newBootstrappedEtcd(t *testing.T, seed int, voters []uint64, hooks hooks) *etcdCluster {
	return bootstrapEtcd(t, seed, voters, hooks, rafttrace.ForTest(t))
}

// newUsedEtcd returns a cluster whose storage has terms, votes and entries from before the recording.
func newUsedEtcd(t *testing.T, seed int, voters []uint64, hooks hooks) *etcdCluster {
	c := bootstrapEtcd(t, seed, voters, hooks, rafttrace.New(nil))
	for step := -500; step < 0; step++ {
		c.step(step)
	}
	c.network = nil
	c.recorder = rafttrace.ForTest(t)
	for _, id := range voters {
		c.start(id, c.nodes[id].storage)
	}
	return c
}

func bootstrapEtcd(t *testing.T, seed int, voters []uint64, hooks hooks, recorder *rafttrace.Recorder) *etcdCluster {
	c := &etcdCluster{
		t:             t,
		random:        rand.New(rand.NewSource(int64(seed))),
		recorder:      recorder,
		preVote:       seed%4 == 3,
		hooks:         hooks,
		voters:        voters,
		ids:           voters,
		nodes:         map[uint64]*etcdNode{},
		usesBootstrap: true,
	}
	for _, id := range voters {
		c.start(id, raft.NewMemoryStorage())
	}
	c.settle()
	return c
}

// bootstrap does what raft.StartNode does, unless the node has a log.
func (c *etcdCluster) bootstrap(node *etcdNode) {
	last, err := node.storage.LastIndex()
	c.check(err)
	if last > 0 {
		return
	}
	var peers []raft.Peer
	for _, id := range c.voters {
		peers = append(peers, raft.Peer{ID: id})
	}
	c.check(node.raw.Bootstrap(peers))
}

// crashInReady restarts a node that has stored all or part of a Ready, and recorded none of it.
func (c *etcdCluster) crashInReady() {
	id := c.deliver(c.ids[0])
	node := c.nodes[id]
	ready := node.raw.Ready()
	stored, _, err := node.storage.InitialState()
	c.check(err)
	// A node that stores entries without their term may later campaign in that term.
	isTorn := c.random.Intn(2) == 0 && ready.Term == stored.Term
	if !raft.IsEmptySnap(ready.Snapshot) {
		c.check(node.storage.ApplySnapshot(ready.Snapshot))
		// The library cannot restart with a snapshot beyond its commit index.
		isTorn = false
	}
	c.check(node.storage.Append(ready.Entries))
	if !isTorn && !raft.IsEmptyHardState(ready.HardState) {
		c.check(node.storage.SetHardState(ready.HardState))
	}
	c.start(id, node.storage)
}

func TestRecoveredStateOfEtcd(t *testing.T) {
	expectOnlyWithState(t, "restartKeepsVote", func(t *testing.T, hooks hooks, recorder *rafttrace.Recorder) {
		c := bootstrapEtcd(t, 0, []uint64{1, 2, 3}, hooks, recorder)
		c.check(c.nodes[1].raw.Campaign())
		c.settle()
		storage := c.nodes[2].storage
		hard, _, err := storage.InitialState()
		c.check(err)
		hard.Vote = raft.None
		c.check(storage.SetHardState(hard))
		c.start(2, storage)
	})
}
