package etcd

import (
	"fmt"
	"reflect"
	"sync"

	"rafttrace"
	"rafttrace/internal/fields"
)

// StartWithConfState is Start for a cluster whose membership changes; the node must also call AppliedConfChange.
// confState is the raftpb.ConfState of its storage's InitialState. For raft.StartNode, its voters are the peers.
func StartWithConfState(recorder *rafttrace.Recorder, id uint64, confState interface{}) *Node {
	return startWithMembership(recorder, id, confState, nil)
}

func startWithMembership(recorder *rafttrace.Recorder, id uint64, confState interface{}, state *rafttrace.PartialState) *Node {
	recovered := readMembers(reflect.ValueOf(confState))
	recorder.UseConfigurationsOnApply()
	process := recorder.StartWithState(name(id), recovered.names(), state)
	m := &membership{recorder: recorder, process: process, unapplied: map[uint64]bool{}}
	// This tells raft-trace that it need not derive the node's configuration from its log.
	m.use(0, recovered)
	return &Node{recorder: recorder, process: process, membership: m}
}

// AppliedConfChange records the raftpb.ConfState that ApplyConfChange returned for the entry at index.
// If a committed change lacks this call at the next Ready, the trace becomes partial. After Start, it does nothing.
func (n *Node) AppliedConfChange(index uint64, confState interface{}) {
	if m := n.membership; m != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		delete(m.unapplied, index)
		m.use(index, readMembers(reflect.ValueOf(confState)))
	}
}

// membership follows the configurations of one process.
type membership struct {
	recorder *rafttrace.Recorder
	process  *rafttrace.Process

	mu       sync.Mutex
	term     uint64
	isLeader bool
	inUse    members
	// unapplied has the indices of the committed changes that await AppliedConfChange.
	unapplied map[uint64]bool
	proposal  proposal
}

// proposal is the latest change that a process has appended as leader.
type proposal struct {
	index, term uint64
	result      members
	isApplied   bool
}

func (m *membership) use(index uint64, used members) {
	m.inUse = used
	m.proposal.isApplied = m.proposal.isApplied || index >= m.proposal.index
	m.process.UsesConfiguration(index, used.names())
}

// ready takes in a raft.Ready before its messages are recorded.
func (m *membership) ready(ready fields.Struct) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.unapplied) > 0 {
		m.recorder.MarkPartial()
	}
	// A leadership may end, or begin and end, within one Ready.
	if m.isLeader {
		m.propose(ready.Get("entries"), m.term)
	}
	for _, message := range structs(ready.Get("messages")) {
		if fmt.Sprint(message.Get("type")) == "MsgApp" {
			m.propose(message.Get("entries"), number(message, "term"))
		}
	}
	if term := number(fields.Of(ready.Get("hardstate")), "term"); term > 0 {
		m.term = term
	}
	if role := ready.Get("raftstate"); role.IsValid() {
		m.isLeader = fmt.Sprint(role) == "StateLeader"
	}
	if m.isLeader {
		m.propose(ready.Get("entries"), m.term)
	}
	if metadata := fields.Of(fields.Of(ready.Get("snapshot")).Get("metadata")); number(metadata, "index") > 0 {
		m.use(0, readMembers(metadata.Get("confstate")))
	}
	for _, entry := range structs(ready.Get("committedentries")) {
		if number(entry, "type") != entryNormal {
			m.unapplied[number(entry, "index")] = true
		}
	}
}

// propose records the new changes among some entries that are from a term which the process has led.
func (m *membership) propose(entries reflect.Value, term uint64) {
	for _, entry := range structs(entries) {
		kind, index, last := number(entry, "type"), number(entry, "index"), m.proposal
		isNew := term > last.term || term == last.term && index > last.index
		if kind == entryNormal || number(entry, "term") != term || !isNew {
			continue
		}
		base := m.inUse
		if last.term == term && !last.isApplied {
			base = last.result
		}
		result, ok := base.after(kind, entry.Get("data").Bytes())
		if !ok {
			m.recorder.MarkPartial()
			continue
		}
		m.proposal = proposal{index: index, term: term, result: result}
		m.process.ProposedConfiguration(index, result.names())
	}
}

func structs(list reflect.Value) []fields.Struct {
	var elements []fields.Struct
	for i := 0; list.Kind() == reflect.Slice && i < list.Len(); i++ {
		elements = append(elements, fields.Of(list.Index(i)))
	}
	return elements
}
