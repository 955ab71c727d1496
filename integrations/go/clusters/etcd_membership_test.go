package clusters

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// hooks says which of an adapter's calls for membership a test makes.
type hooks int

const (
	noHooks hooks = iota
	startHookOnly
	allHooks
	// stateHooks adds the recovered state to allHooks.
	stateHooks
)

func TestMembershipOfEtcd(t *testing.T) {
	changeEtcd(t, allHooks)
	const (
		first    = "0 {[1 2 3] [] []}"
		learner  = "3 {[1 2 3] [] [a]}"
		promoted = "4 {[1 2 3 a] [] []}"
		removed  = "5 {[1 2 a] [] []}"
		joint    = "7 {[1 3 a] [1 2 a] []}"
		left     = "8 {[1 3 a] [] [2]}"
	)
	trace := finish(t)
	trace.expect("1", "configurationProposed", learner, promoted, removed)
	trace.expect("2", "configurationProposed")
	trace.expect("a", "configurationProposed", joint, left)
	trace.expect("1", "configurationInUse", first, learner, promoted, removed, joint, left)
	trace.expect("a", "configurationInUse", "0 {[1 2 3] [] [a]}", promoted, removed, joint, left)
	trace.expect("2", "start", first, "0 {[1 3 a] [] [2]}")
	trace.expectCheckedQuorums()
}

func TestMembershipOfEtcdWithoutHooks(t *testing.T) {
	for _, hooks := range []hooks{noHooks, startHookOnly} {
		t.Run(fmt.Sprint(hooks), func(t *testing.T) {
			changeEtcd(t, hooks)
			finish(t).expectPartial(true)
		})
	}
}

func TestMembershipOfEtcdWithFaults(t *testing.T) {
	for seed := 0; seed < seedCount(4); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := newEtcdCluster(t, seed, []uint64{1, 2, 3, 4, 5}, allHooks)
			c.check(c.nodes[1].raw.Campaign())
			c.settle()
			for step := 0; step < 2000; step++ {
				c.step(step)
				if step%20 == 0 {
					c.proposeRandomChange()
				}
			}
			finish(t).expectCheckedQuorums()
		})
	}
}

func changeEtcd(t *testing.T, hooks hooks) {
	const joiner = 0xa
	c := newEtcdCluster(t, 0, []uint64{1, 2, 3}, hooks)
	c.start(joiner, raft.NewMemoryStorage())
	c.ids = append(c.ids, joiner)
	do := func(err error) {
		t.Helper()
		c.check(err)
		c.settle()
	}
	leader := c.nodes[1].raw
	do(leader.Campaign())
	do(leader.ProposeConfChange(raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: joiner, Context: []byte("url")}))
	// The learner accepts only a snapshot that lists it.
	c.compact(c.nodes[1])
	leader.Tick()
	c.settle()
	do(leader.ProposeConfChange(raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: joiner}))
	do(leader.ProposeConfChange(raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 3}.AsV2()))
	leader.TransferLeader(joiner)
	c.settle()
	leader = c.nodes[joiner].raw
	do(leader.ProposeConfChange(raftpb.ConfChangeV2{Changes: []raftpb.ConfChangeSingle{
		{Type: raftpb.ConfChangeAddNode, NodeID: 3}, {Type: raftpb.ConfChangeAddLearnerNode, NodeID: 2},
	}}))
	leader.Tick()
	c.settle()
	c.compact(c.nodes[2])
	c.start(2, c.nodes[2].storage)
	do(leader.Propose([]byte("x")))
}

// proposeRandomChange makes a leader change nodes 3 to 5, so that two voters always remain.
func (c *etcdCluster) proposeRandomChange() {
	kinds := []raftpb.ConfChangeType{raftpb.ConfChangeAddNode, raftpb.ConfChangeAddLearnerNode, raftpb.ConfChangeRemoveNode}
	var change raftpb.ConfChangeV2
	for count := c.random.Intn(3); count > 0; count-- {
		change.Changes = append(change.Changes, raftpb.ConfChangeSingle{Type: kinds[c.random.Intn(3)], NodeID: c.ids[2+c.random.Intn(3)]})
	}
	if len(change.Changes) > 1 {
		// Version 3.4 may leave a joint configuration twice if it does so by itself.
		change.Transition = raftpb.ConfChangeTransitionJointExplicit
	}
	for _, id := range c.ids {
		if node := c.nodes[id]; node.raw.BasicStatus().RaftState == raft.StateLeader {
			_ = node.raw.ProposeConfChange(change)
		}
	}
}

// settle delivers all messages in order.
func (c *etcdCluster) settle() {
	for {
		for _, id := range c.ids {
			c.handleReady(c.nodes[id])
		}
		if len(c.network) == 0 {
			return
		}
		m := c.network[0]
		c.network = c.network[1:]
		c.nodes[m.To].trace.Step(m)
		_ = c.nodes[m.To].raw.Step(m)
		if m.Type == raftpb.MsgSnap {
			c.nodes[m.From].raw.ReportSnapshot(m.To, raft.SnapshotFailure)
		}
	}
}

func (c *etcdCluster) apply(node *etcdNode, entry raftpb.Entry) {
	node.applied = entry.Index
	var change interface {
		raftpb.ConfChangeI
		Unmarshal([]byte) error
	}
	switch entry.Type {
	case raftpb.EntryConfChange:
		change = &raftpb.ConfChange{}
	case raftpb.EntryConfChangeV2:
		change = &raftpb.ConfChangeV2{}
	default:
		return
	}
	c.check(change.Unmarshal(entry.Data))
	node.members = node.raw.ApplyConfChange(change)
	if c.hooks >= allHooks {
		node.trace.AppliedConfChange(entry.Index, node.members)
	}
}
