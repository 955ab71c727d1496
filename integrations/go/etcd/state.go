package etcd

import (
	"fmt"
	"reflect"
	"strings"
	"sync"

	"rafttrace"
	"rafttrace/internal/fields"
)

// StartWithConfig is StartWithConfState that also records the state which the node recovers from its storage.
// config is the node's raft.Config. Call it before the first Ready is stored.
func StartWithConfig(recorder *rafttrace.Recorder, config, confState interface{}) (*Node, error) {
	c := fields.Of(reflect.ValueOf(config))
	field := c.Find(func(name string, _ reflect.Value) bool { return name == "storage" })
	hasStorage := field.Kind() == reflect.Interface && !field.IsNil()
	if !hasStorage {
		return nil, fmt.Errorf("rafttrace/etcd: got a %T instead of a raft.Config with a Storage", config)
	}
	id := number(c, "id")
	if isAsync, _ := c.Bool("asyncstoragewrites"); isAsync {
		return StartWithConfState(recorder, id, confState), nil
	}
	recovered, err := readStorage(field.Interface())
	if err != nil {
		return nil, fmt.Errorf("rafttrace/etcd: cannot read the storage: %w", err)
	}
	node := startWithMembership(recorder, id, confState, recovered)
	node.state.known = *recovered
	return node, nil
}

// logStorage is the part of raft.Storage that has none of the library's types.
type logStorage interface {
	LastIndex() (uint64, error)
	Term(index uint64) (uint64, error)
}

func readStorage(storage interface{}) (*rafttrace.PartialState, error) {
	log, hasLog := storage.(logStorage)
	initialState := reflect.ValueOf(storage).MethodByName("InitialState")
	if !hasLog || !initialState.IsValid() {
		return nil, fmt.Errorf("%T is not a raft.Storage", storage)
	}
	results := initialState.Call(nil)
	if err, hasFailed := results[len(results)-1].Interface().(error); hasFailed {
		return nil, err
	}
	recovered := &rafttrace.PartialState{}
	readHardState(fields.Of(results[0]), recovered)
	index, err := log.LastIndex()
	if err != nil {
		return nil, err
	}
	// raft.StartNode fills an empty log without a message.
	if index == 0 {
		return recovered, nil
	}
	term, err := log.Term(index)
	if err != nil {
		return nil, err
	}
	// A crash may fall between the writes of the entries and of their term.
	if term <= recovered.Term {
		recovered.LastLog = &rafttrace.Position{Index: index, Term: term}
	}
	return recovered, nil
}

// readHardState updates a state, unless the raftpb.HardState is empty.
func readHardState(hard fields.Struct, state *rafttrace.PartialState) {
	term := number(hard, "term")
	if term == 0 {
		return
	}
	vote := ""
	if id := number(hard, "vote"); id != 0 {
		vote = name(id)
	}
	commit := number(hard, "commit")
	state.Term = term
	state.VotedFor = &vote
	state.CommitIndex = &commit
}

// state adds up the changes in each raft.Ready, which the library collects between two steps.
type state struct {
	mu    sync.Mutex
	known rafttrace.PartialState
	// isAsync is whether the node uses AsyncStorageWrites, so that a Ready may be ahead of its storage.
	isAsync bool
}

// after takes in a raft.Ready, and returns the state after all its messages were built, or nil.
func (s *state) after(ready fields.Struct) *rafttrace.PartialState {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, message := range structs(ready.Get("messages")) {
		if fmt.Sprint(message.Get("type")) == "MsgStorageAppend" {
			s.isAsync = true
		}
	}
	readHardState(fields.Of(ready.Get("hardstate")), &s.known)
	if role := ready.Get("raftstate"); role.IsValid() {
		s.known.Role = rafttrace.Role(strings.TrimPrefix(fmt.Sprint(role), "State"))
	}
	// The application may take a snapshot at any time, so an earlier index is not carried over.
	s.known.SnapshotIndex = nil
	metadata := fields.Of(fields.Of(ready.Get("snapshot")).Get("metadata"))
	if snapshot := position(metadata); snapshot.Index > 0 {
		s.known.SnapshotIndex = &snapshot.Index
		s.known.LastLog = snapshot
	}
	if entries := structs(ready.Get("entries")); len(entries) > 0 {
		s.known.LastLog = position(entries[len(entries)-1])
	}
	isTermKnown := s.known.Term > 0
	if s.isAsync || !isTermKnown {
		return nil
	}
	current := s.known
	return &current
}

func position(s fields.Struct) *rafttrace.Position {
	return &rafttrace.Position{Index: number(s, "index"), Term: number(s, "term")}
}
