package clusters

import (
	"fmt"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"rafttrace"
)

func TestMembershipOfHashicorp(t *testing.T) {
	changeHashicorp(t, allHooks)
	const (
		first    = "1 {[n0 n1 n2] [] []}"
		learner  = "4 {[n0 n1 n2] [] [n3]}"
		promoted = "5 {[n0 n1 n2 n3] [] []}"
		removed  = "7 {[n0 n1 n3] [] []}"
	)
	trace := finish(t)
	trace.expect("n0", "configurationProposed", learner, promoted, removed)
	trace.expect("n3", "configurationProposed")
	trace.expect("n0", "configurationInUse", first, learner, promoted, removed)
	trace.expect("n3", "configurationInUse", first, learner, promoted, removed)
	trace.expect("n1", "start", "0 {[n0 n1 n2] [] []}", "0 {[n0 n1 n3] [] []}")
	trace.expectCheckedQuorums()
}

func TestMembershipOfHashicorpWithoutHooks(t *testing.T) {
	for _, hooks := range []hooks{noHooks, startHookOnly} {
		t.Run(fmt.Sprint(hooks), func(t *testing.T) {
			changeHashicorp(t, hooks)
			finish(t).expectPartial(true)
		})
	}
}

func TestMembershipOfHashicorpAfterTruncation(t *testing.T) {
	c := newSteeredCluster(t, allHooks)
	c.connectAllBut(0)
	c.nodes[0].raft.RemoveServer("n2", 0, 0)
	await(func() bool { return c.nodes[0].raft.LastIndex() == 4 })
	c.elect(1)
	c.replicate(1, 2)
	c.connectAllBut(-1)
	c.replicate(1, 0, 2)
	const first, lost = "1 {[n0 n1 n2] [] []}", "4 {[n0 n1] [] []}"
	trace := finish(t)
	trace.expect("n0", "configurationProposed", lost)
	trace.expect("n0", "configurationInUse", first, lost, first)
	trace.expectCheckedQuorums()
}

func TestMembershipOfHashicorpWithNewAddress(t *testing.T) {
	c := newSteeredCluster(t, allHooks)
	c.check(c.nodes[0].raft.AddVoter("n2", "elsewhere", 0, 0).Error())
	finish(t).expectPartial(true)
}

func changeHashicorp(t *testing.T, hooks hooks) {
	c := newSteeredCluster(t, hooks)
	leader := c.nodes[0].raft
	// The learner gets its first configuration from this snapshot.
	c.check(leader.Snapshot().Error())
	c.addresses = append(c.addresses, "n3")
	c.nodes = append(c.nodes, &hashicorpNode{store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()})
	c.start(3)
	c.connectAllBut(-1)
	c.check(leader.AddNonvoter("n3", "n3", 0, 0).Error())
	c.check(leader.AddVoter("n3", "n3", 0, 0).Error())
	c.replicate(0, 1, 2, 3)
	c.check(leader.RemoveServer("n2", 0, 0).Error())
	c.replicate(0, 1, 3)
	leader.LeadershipTransferToServer("n3", "n3")
	await(func() bool { return c.nodes[3].raft.State() == raft.Leader })
	c.replicate(3, 0, 1)
	// This fails until the state machine has passed the last change.
	await(func() bool { return c.nodes[1].raft.Snapshot().Error() == nil })
	c.check(c.nodes[1].raft.Shutdown().Error())
	c.start(1)
}

// newSteeredCluster returns three nodes that never time out, with n0 as leader and three entries in each log.
func newSteeredCluster(t *testing.T, hooks hooks) *hashicorpCluster {
	c := &hashicorpCluster{t: t, recorder: rafttrace.ForTest(t), hooks: hooks, isSteered: true}
	c.bootstrap(3)
	t.Cleanup(func() {
		for _, node := range c.nodes {
			node.raft.Shutdown()
		}
	})
	c.elect(0)
	c.replicate(0, 1, 2)
	return c
}

func (c *hashicorpCluster) elect(i int) {
	_, sender := raft.NewInmemTransportWithTimeout("test", time.Hour)
	sender.Connect(c.addresses[i], c.nodes[i].transport)
	request := raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	c.check(sender.TimeoutNow("", c.addresses[i], &request, &raft.TimeoutNowResponse{}))
	await(func() bool { return c.nodes[i].raft.State() == raft.Leader })
}

// replicate commits a command, and waits until some followers have applied it.
func (c *hashicorpCluster) replicate(leader int, followers ...int) {
	future := c.nodes[leader].raft.Apply([]byte("x"), 0)
	c.check(future.Error())
	for _, i := range followers {
		await(func() bool { return c.nodes[i].raft.AppliedIndex() >= future.Index() })
	}
}

// steeredTransport has no pipelines, because one that is cut off waits for its timeout.
type steeredTransport struct{ *raft.InmemTransport }

func (steeredTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func await(isReached func() bool) {
	for !isReached() {
		time.Sleep(time.Millisecond)
	}
}
