package hashicorp

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"

	"rafttrace"
)

// NewRaft is raft.NewRaft that records the node's messages, configurations and state, including the recovered state.
func NewRaft(
	recorder *rafttrace.Recorder, config *raft.Config, fsm raft.FSM,
	logs raft.LogStore, stable raft.StableStore, snapshots raft.SnapshotStore, inner raft.Transport,
) (*raft.Raft, error) {
	recovered, err := readStores(logs, stable, snapshots, inner)
	if err != nil {
		return nil, fmt.Errorf("rafttrace/hashicorp: cannot read the state: %w", err)
	}
	// A candidate requests votes before it stores its own, and stores none if it is not a voter.
	if recovered.Term == recorder.LastCampaign(string(inner.LocalAddr())) {
		recovered.VotedFor = nil
	}
	transport, tracedLogs, err := wrapWithState(recorder, inner, logs, snapshots, recovered)
	if err != nil {
		return nil, err
	}
	node, err := raft.NewRaft(config, fsm, tracedLogs, stable, snapshots, transport)
	if err != nil {
		transport.stopRecording()
		return nil, err
	}
	transport.Watch(node)
	return node, nil
}

// Watch records the state of the transport's node after each response that it sends or receives.
func (t *Transport) Watch(node *raft.Raft) { t.node.Store(node) }

func (t *Transport) observe() {
	node, isWatched := t.node.Load().(*raft.Raft)
	if !isWatched {
		return
	}
	t.process.ObservePartial(func() *rafttrace.PartialState {
		state := readNode(node.Stats)
		if state != nil && t.membership != nil {
			t.membership.observing(state)
		}
		return state
	})
}

// bootstrapTerm is the term of the entry that BootstrapCluster writes without a message, even on a running node.
const bootstrapTerm = 1

// reading is the state as the library keeps it.
type reading struct {
	role     string
	term     uint64
	commit   uint64
	log      rafttrace.Position
	snapshot rafttrace.Position
}

// readNode returns nil unless two readings agree, because Stats reads each value on its own.
func readNode(stats func() map[string]string) *rafttrace.PartialState {
	r, isComplete := parseStats(stats())
	again, _ := parseStats(stats())
	isConsistent := isComplete && r == again
	isActive := r.term > bootstrapTerm && r.role != raft.Shutdown.String()
	if !isConsistent || !isActive {
		return nil
	}
	return r.state()
}

func parseStats(stats map[string]string) (r reading, isComplete bool) {
	r.role = stats["state"]
	for key, field := range map[string]*uint64{
		"term":                &r.term,
		"commit_index":        &r.commit,
		"last_log_index":      &r.log.Index,
		"last_log_term":       &r.log.Term,
		"last_snapshot_index": &r.snapshot.Index,
		"last_snapshot_term":  &r.snapshot.Term,
	} {
		value, err := strconv.ParseUint(stats[key], 10, 64)
		if err != nil {
			return r, false
		}
		*field = value
	}
	return r, true
}

func (r reading) state() *rafttrace.PartialState {
	state := &rafttrace.PartialState{Term: r.term, LastLog: r.lastLog(), SnapshotIndex: &r.snapshot.Index}
	// A node becomes a candidate before it increments its term.
	if r.role != raft.Candidate.String() {
		state.Role = rafttrace.Role(strings.ToLower(r.role))
	}
	// The library does not raise its commit index to a snapshot that it installs or recovers.
	if r.commit >= r.snapshot.Index {
		state.CommitIndex = &r.commit
	}
	return state
}

// lastLog returns nil if the log may conflict with the snapshot: the library keeps such entries when it installs one.
func (r reading) lastLog() *rafttrace.Position {
	if r.log.Index < r.snapshot.Index {
		return &r.snapshot
	}
	hasSnapshot := r.snapshot.Index > 0
	extendsSnapshot := r.log.Term == r.snapshot.Term || r.log.Term == r.term
	if hasSnapshot && !extendsSnapshot {
		return nil
	}
	return &r.log
}

func readStores(
	logs raft.LogStore, stable raft.StableStore, snapshots raft.SnapshotStore, transport raft.Transport,
) (*rafttrace.PartialState, error) {
	term, err := stable.GetUint64([]byte("CurrentTerm"))
	if isFailure(err) {
		return nil, err
	}
	// The node may yet be bootstrapped.
	if term < bootstrapTerm {
		return &rafttrace.PartialState{}, nil
	}
	r := reading{term: term}
	if r.log, err = readLogEnd(logs); err != nil {
		return nil, err
	}
	list, err := snapshots.List()
	if err != nil {
		return nil, err
	}
	if len(list) > 0 {
		r.snapshot = rafttrace.Position{Index: list[0].Index, Term: list[0].Term}
	}
	vote, err := readVote(stable, term, transport)
	if err != nil {
		return nil, err
	}
	// The snapshot index is omitted, because the library falls back to an older snapshot if it cannot restore this one.
	return &rafttrace.PartialState{Term: term, VotedFor: &vote, LastLog: r.lastLog()}, nil
}

func readLogEnd(logs raft.LogStore) (rafttrace.Position, error) {
	var last raft.Log
	index, err := logs.LastIndex()
	if err == nil && index > 0 {
		err = logs.GetLog(index, &last)
	}
	return rafttrace.Position{Index: last.Index, Term: last.Term}, err
}

// readVote returns the empty string if the node has not voted in the term.
func readVote(stable raft.StableStore, term uint64, transport raft.Transport) (string, error) {
	voteTerm, err := stable.GetUint64([]byte("LastVoteTerm"))
	if isFailure(err) {
		return "", err
	}
	candidate, err := stable.Get([]byte("LastVoteCand"))
	if isFailure(err) {
		return "", err
	}
	hasVoted := voteTerm == term && len(candidate) > 0
	if !hasVoted {
		return "", nil
	}
	return string(transport.DecodePeer(candidate)), nil
}

// isFailure recognizes a missing key by its message, as the library does.
func isFailure(err error) bool { return err != nil && err.Error() != "not found" }
