// Package etcd records a node of etcd's raft library from its Ready loop.
//
//	trace := etcd.Start(rafttrace.ForTest(t), id, voters)
//	trace.Ready(rd)    // for each Ready, after its state is stored and before its messages are sent
//	trace.Step(m)      // for each message from the network, before node.Step
//
// If the membership changes, use StartWithConfState and AppliedConfChange. StartWithConfig also records the recovered state.
//
// It reads raft.Ready and raftpb.Message by their field names, so it does not depend on a version or an import path.
package etcd

import (
	"fmt"
	"reflect"
	"strconv"

	"rafttrace"
	"rafttrace/internal/fields"
)

// Node records one process of a node.
type Node struct {
	recorder   *rafttrace.Recorder
	process    *rafttrace.Process
	voterCount uint64
	state      state
	// membership is nil if changes are not recorded.
	membership *membership
}

// Start records that a node starts or restarts. voters are the IDs of the cluster's voting members.
// A change of membership makes the trace partial.
func Start(recorder *rafttrace.Recorder, id uint64, voters []uint64) *Node {
	return &Node{recorder: recorder, process: recorder.Start(name(id), names(voters)), voterCount: uint64(len(voters))}
}

// Stop records that the node was stopped.
func (n *Node) Stop() { n.process.Stop() }

// Step records a raftpb.Message that has arrived.
func (n *Node) Step(message interface{}) {
	m := fields.Of(reflect.ValueOf(message))
	if converted := n.convert(m); converted != nil {
		n.process.Received(name(number(m, "from")), converted)
	}
}

// Ready records the messages, configurations and state of a raft.Ready. Call it before the committed entries are applied.
func (n *Node) Ready(ready interface{}) {
	messages := fields.Of(reflect.ValueOf(ready)).Get("messages")
	if messages.Kind() != reflect.Slice {
		panic(fmt.Sprintf("rafttrace/etcd: Ready got a %T instead of a raft.Ready", ready))
	}
	if n.membership != nil {
		n.membership.ready(fields.Of(reflect.ValueOf(ready)))
	}
	for _, m := range structs(messages) {
		// With AsyncStorageWrites, responses are attached to the write that must precede them.
		if responses := m.Get("responses"); responses.Kind() == reflect.Slice && responses.Len() > 0 {
			n.recorder.MarkPartial()
		}
		if converted := n.convert(m); converted != nil {
			n.process.Sent(name(number(m, "to")), converted)
		}
	}
	n.process.ObservePartial(func() *rafttrace.PartialState { return n.state.after(fields.Of(reflect.ValueOf(ready))) })
}

// convert returns nil for the messages that raft-trace does not need.
func (n *Node) convert(m fields.Struct) rafttrace.Message {
	kind := m.Get("type")
	if !kind.IsValid() {
		panic("rafttrace/etcd: got something other than a raftpb.Message")
	}
	term, index, logTerm := number(m, "term"), number(m, "index"), number(m, "logterm")
	isRejected, _ := m.Bool("reject")
	switch kind := fmt.Sprint(kind.Interface()); kind {
	case "MsgVote", "MsgPreVote":
		return rafttrace.RequestVote{Term: term, LastLogIndex: index, LastLogTerm: logTerm, IsPreVote: kind == "MsgPreVote"}
	case "MsgVoteResp", "MsgPreVoteResp":
		return rafttrace.RequestVoteResponse{Term: term, VoteGranted: !isRejected, IsPreVote: kind == "MsgPreVoteResp"}
	case "MsgApp":
		return rafttrace.AppendEntries{
			Term: term, PrevLogIndex: index, PrevLogTerm: logTerm, Entries: n.entries(m.Get("entries")),
			LeaderCommit: number(m, "commit"),
		}
	case "MsgHeartbeat":
		return rafttrace.AppendEntries{Term: term, LeaderCommit: number(m, "commit")}
	case "MsgAppResp":
		return rafttrace.AppendEntriesResponse{Term: term, Success: !isRejected, MatchIndex: &index}
	case "MsgHeartbeatResp":
		return rafttrace.AppendEntriesResponse{Term: term, Success: true, MatchIndex: new(uint64)}
	case "MsgSnap":
		metadata := fields.Of(fields.Of(m.Get("snapshot")).Get("metadata"))
		return rafttrace.InstallSnapshot{
			Term: term, LastIncludedIndex: number(metadata, "index"), LastIncludedTerm: number(metadata, "term"),
		}
	}
	return nil
}

func (n *Node) entries(list reflect.Value) []rafttrace.Entry {
	var entries []rafttrace.Entry
	for _, entry := range structs(list) {
		// StartNode writes the first members as entries of term 1, one for each.
		if n.membership == nil && number(entry, "type") != entryNormal && (number(entry, "term") > 1 || number(entry, "index") > n.voterCount) {
			n.recorder.MarkPartial()
		}
		entries = append(entries, rafttrace.Entry{
			Term: number(entry, "term"), Payload: rafttrace.Payload(entry.Get("data").Bytes()),
		})
	}
	return entries
}

func number(s fields.Struct, name string) uint64 {
	value, _ := s.Int(name)
	return uint64(value)
}

func names(ids []uint64) []string {
	var list []string
	for _, id := range ids {
		list = append(list, name(id))
	}
	return list
}

// name spells an ID as etcd's logs do.
func name(id uint64) string { return strconv.FormatUint(id, 16) }
