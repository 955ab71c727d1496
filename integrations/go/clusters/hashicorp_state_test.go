package clusters

import (
	"fmt"
	"math/rand"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"rafttrace"
)

func TestStateOfHashicorpWithFaults(t *testing.T) {
	for seed := 0; seed < seedCount(6); seed++ {
		seed := seed
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewSource(int64(seed)))
			hooks := []hooks{stateHooks, stateHooks, stateHooks, allHooks, noHooks}[seed%5]
			c := &hashicorpCluster{t: t, recorder: rafttrace.ForTest(t), hooks: hooks, isWatched: true}
			c.bootstrap(3 + seed%2*2)
			c.commit(0)
			for step := 0; step < 120; step++ {
				c.step(step, random)
				time.Sleep(time.Duration(random.Intn(40)) * time.Millisecond)
			}
			for _, node := range c.nodes {
				node.raft.Shutdown()
			}
		})
	}
}

func TestRecoveredStateOfHashicorp(t *testing.T) {
	faults := map[string]func(*raft.InmemStore) error{
		"restartKeepsVote":        func(store *raft.InmemStore) error { return store.SetUint64([]byte("LastVoteTerm"), 0) },
		"acknowledgedEntryIsKept": func(store *raft.InmemStore) error { return store.DeleteRange(3, 3) },
	}
	for rule, damage := range faults {
		expectOnlyWithState(t, rule, func(t *testing.T, hooks hooks, recorder *rafttrace.Recorder) {
			c := &hashicorpCluster{t: t, recorder: recorder, hooks: hooks, isSteered: true}
			c.bootstrap(2)
			c.elect(0)
			c.replicate(0, 1)
			for _, node := range c.nodes {
				c.check(node.raft.Shutdown().Error())
			}
			c.check(damage(c.nodes[1].store))
			c.start(1)
			c.check(c.nodes[1].raft.Shutdown().Error())
		})
	}
}

// canRestart returns false if entries are missing after the snapshot, at which the library panics.
func (c *hashicorpCluster) canRestart(i int) bool {
	node := c.nodes[i]
	snapshots, err := node.snapshots.List()
	c.check(err)
	first := uint64(1)
	if len(snapshots) > 0 {
		first = snapshots[0].Index + 1
	}
	last, err := node.store.LastIndex()
	c.check(err)
	for index := first; index <= last; index++ {
		if node.store.GetLog(index, &raft.Log{}) != nil {
			return false
		}
	}
	return last == 0 || node.store.GetLog(last, &raft.Log{}) == nil
}

// step injects a fault or makes a request, which may fail.
func (c *hashicorpCluster) step(step int, random *rand.Rand) {
	i := random.Intn(len(c.nodes))
	address := c.addresses[i]
	leader := c.nodes[i].raft
	for _, j := range random.Perm(len(c.nodes)) {
		if c.nodes[j].raft.State() == raft.Leader {
			leader = c.nodes[j].raft
		}
	}
	// Two voters remain, because a sole voter commits the addition of a second one without it.
	mayLeave := i >= 2
	switch dice := random.Intn(100); {
	case dice < 8:
		c.check(c.nodes[i].raft.Shutdown().Error())
		if c.canRestart(i) {
			c.start(i)
		}
		c.connectAllBut(-1)
	case dice < 16:
		c.connectAllBut(i)
	case dice < 26:
		c.nodes[i].raft.Snapshot()
	case dice < 32 && mayLeave:
		leader.RemoveServer(raft.ServerID(address), 0, time.Millisecond)
	case dice < 38 && mayLeave:
		leader.DemoteVoter(raft.ServerID(address), 0, time.Millisecond)
	case dice < 50:
		leader.AddVoter(raft.ServerID(address), address, 0, time.Millisecond)
	default:
		leader.Apply([]byte(fmt.Sprint("x", step)), time.Millisecond)
	}
}
