package lab

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
)

type applyMsg struct {
	CommandValid                bool
	Command                     interface{}
	CommandIndex                int
	SnapshotValid               bool
	SnapshotTerm, SnapshotIndex int
}

func command(index int, value interface{}) applyMsg {
	return applyMsg{CommandValid: true, CommandIndex: index, Command: value}
}

// applications tells the applied entries and snapshots of a trace.
func applications(lines []line) string {
	var all []string
	for _, l := range lines {
		if l["index"] != nil {
			all = append(all, fmt.Sprintf("%v %v %v %v", l["event"], l["index"], l["term"], l["payload"]))
		}
	}
	return strings.Join(all, ", ")
}

// watched starts a server that has sent these entries.
func watched(t *testing.T, entries ...entry) (chan applyMsg, pair) {
	applyCh, p := make(chan applyMsg), pair{&network{make(chan int)}, &node{}, &statefulNode{}, traceOf(t)}
	Start(t, 0, p.network.ends("a")).Watch(applyCh).Attach(p.caller)
	Call("a1", "Raft.RequestVote", &voteArgs{Term: 1}, &voteReply{})
	Call("a1", "Raft.AppendEntries", &appendArgs{Term: 1, Logs: entries}, &voteReply{})
	return applyCh, p
}

func expectApplications(t *testing.T, p pair, want string) {
	t.Helper()
	if got := applications(p.read()); got != want {
		t.Errorf("got %q", got)
	}
}

func TestAppliedIsInTheTraceAtOnce(t *testing.T) {
	long := strings.Repeat("x", 5000)
	applyCh, p := watched(t, entry{1, 7}, entry{1, long})
	sent := p.read()[2]["message"].(map[string]interface{})["entries"].([]interface{})[1].(map[string]interface{})
	for _, m := range []applyMsg{
		{}, command(0, nil), command(1, 7), command(2, long),
		{SnapshotValid: true}, {SnapshotValid: true, SnapshotIndex: 9}, {SnapshotValid: true, SnapshotIndex: 19, SnapshotTerm: 2},
	} {
		Applied((<-chan applyMsg)(applyCh), m)
	}
	Applied(make(chan applyMsg), command(3, 8))
	expectApplications(t, p, fmt.Sprintf(
		"applied 1 <nil> 7, applied 2 <nil> %v, snapshotInstalled 9 <nil> <nil>, snapshotInstalled 19 2 <nil>", sent["payload"]))
	select {
	case applyCh <- applyMsg{}:
		t.Error("the adapter receives from the channel")
	default:
	}
}

func TestEndedInstanceAppliesNothing(t *testing.T) {
	for name, end := range map[string]func(*testing.T, pair){
		"killed":   func(_ *testing.T, p pair) { atomic.StoreInt32(&p.caller.dead, 1) },
		"deleted":  func(_ *testing.T, p pair) { DeleteServer(p.network, 0) },
		"replaced": func(t *testing.T, p pair) { Start(t, 0, p.network.ends("c")).Watch(make(chan applyMsg)) },
	} {
		t.Run(name, func(t *testing.T) {
			applyCh, p := watched(t, entry{1, 7})
			end(t, p)
			Applied(applyCh, command(1, 7))
			Applied(applyCh, applyMsg{SnapshotValid: true, SnapshotIndex: 9})
			expectApplications(t, p, "")
		})
	}
}

func TestEncodedCommandIsNotCompared(t *testing.T) {
	applyCh, p := watched(t, entry{1, []byte{7}})
	Applied(applyCh, command(1, 7))
	expectApplications(t, p, "applied 1 <nil> <nil>")
}

func TestIndicesAfterAHiddenNoOpAreNotThoseOfTheLog(t *testing.T) {
	applyCh, p := watched(t, entry{1, 7}, entry{1, nil}, entry{1, 8})
	Applied(applyCh, command(1, 7))
	Applied(applyCh, command(2, 8))
	expectApplications(t, p, "applied 1 <nil> 7")
}

func TestAppliedNoOpKeepsTheIndices(t *testing.T) {
	applyCh, p := watched(t, entry{1, nil}, entry{1, 8})
	Applied(applyCh, command(1, nil))
	Applied(applyCh, command(2, 8))
	expectApplications(t, p, "applied 1 <nil> cbf29ce484222325, applied 2 <nil> 8")
}
