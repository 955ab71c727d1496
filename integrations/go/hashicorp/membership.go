package hashicorp

import (
	"fmt"
	"sync"

	"github.com/hashicorp/raft"

	"rafttrace"
)

// WrapWithStores is Wrap for a cluster whose membership changes. It reads the recovered configuration from the stores, so
// call it after raft.BootstrapCluster. Pass the returned transport and log store to raft.NewRaft.
func WrapWithStores(
	recorder *rafttrace.Recorder, inner raft.Transport, logs raft.LogStore, snapshots raft.SnapshotStore,
) (*Transport, raft.LogStore, error) {
	return wrapWithState(recorder, inner, logs, snapshots, nil)
}

func wrapWithState(
	recorder *rafttrace.Recorder, inner raft.Transport, logs raft.LogStore, snapshots raft.SnapshotStore,
	recovered *rafttrace.PartialState,
) (*Transport, raft.LogStore, error) {
	m := &membership{recorder: recorder, held: []change{{}}, received: map[position]bool{}}
	if err := m.load(logs, snapshots); err != nil {
		return nil, nil, fmt.Errorf("rafttrace/hashicorp: cannot read the configuration: %w", err)
	}
	m.process = recorder.StartWithState(string(inner.LocalAddr()), m.latest().names(), recovered)
	// This tells raft-trace that a proposal of this server is not yet the use of a configuration.
	m.announce()
	return newTransport(recorder, m.process, inner, m), logStore{logs, m}, nil
}

type position struct{ index, term uint64 }

// change is a configuration in a log or a snapshot.
type change struct {
	position
	raft.Configuration
}

// membership follows the configurations of one process.
type membership struct {
	recorder *rafttrace.Recorder
	process  *rafttrace.Process

	mu sync.Mutex
	// held has the configuration of the snapshot, or an empty one, and then those of the log.
	held []change
	// received has the changes that came from other servers.
	received map[position]bool
	// isSwitching is whether a leader may still count by the configuration before its own change. The library stores and
	// sends the entry first, while other goroutines count acknowledgements.
	isSwitching bool
	// isStoring is whether the library has used the wrapped log store.
	isStoring bool
	// lastIndex is that of the last entry or snapshot that the server has recovered, stored or received.
	lastIndex uint64
}

func (m *membership) load(logs raft.LogStore, snapshots raft.SnapshotStore) error {
	list, err := snapshots.List()
	if err != nil {
		return err
	}
	first := uint64(1)
	if len(list) > 0 {
		newest := list[0]
		if newest.Version == 0 {
			m.recorder.MarkPartial()
		}
		m.held[0], first = change{position{index: newest.ConfigurationIndex}, newest.Configuration}, newest.Index+1
	}
	last, err := logs.LastIndex()
	if err != nil {
		return err
	}
	m.extend(first - 1)
	m.extend(last)
	for index := first; index <= last; index++ {
		var log raft.Log
		if err := logs.GetLog(index, &log); err != nil {
			return err
		}
		m.hold(&log)
	}
	return nil
}

func (m *membership) extend(index uint64) {
	if index > m.lastIndex {
		m.lastIndex = index
	}
}

// expectHeld takes in an index that the server has reached. Only Raft.Restore, which bypasses the protocol, can skip to one.
func (m *membership) expectHeld(index uint64) {
	if m.isStoring && index > m.lastIndex {
		m.recorder.MarkPartial()
	}
}

func (m *membership) latest() change { return m.held[len(m.held)-1] }

func (m *membership) announce() {
	m.isSwitching = false
	m.process.UsesConfiguration(m.latest().index, m.latest().names())
}

// hold takes in the next entry of the log, and returns whether it is a configuration.
func (m *membership) hold(log *raft.Log) bool {
	if log.Type != raft.LogConfiguration {
		if isChange(log) {
			m.recorder.MarkPartial()
		}
		return false
	}
	next := change{position{log.Index, log.Term}, raft.DecodeConfiguration(log.Data)}
	if next.movesServerOf(m.latest()) {
		m.recorder.MarkPartial()
	}
	m.held = append(m.held, next)
	return true
}

// stored takes in new entries. The library truncates its log only to store others in their place.
func (m *membership) stored(logs []*raft.Log) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isSwitching {
		m.announce()
	}
	for _, log := range logs {
		m.expectHeld(log.Index - 1)
		m.lastIndex = log.Index
		for len(m.held) > 1 && m.latest().index >= log.Index {
			m.held = m.held[:len(m.held)-1]
			m.announce()
		}
		if !m.hold(log) {
			continue
		}
		if log.Index == bootstrapIndex || m.received[m.latest().position] {
			m.announce()
		} else {
			m.process.ProposedConfiguration(log.Index, m.latest().names())
			m.isSwitching = true
		}
	}
}

// sending takes in a request before it is recorded. The goroutine that switches configurations also commits and campaigns.
func (m *membership) sending(request interface{}) {
	m.mu.Lock()
	defer m.mu.Unlock()
	hasSwitched := false
	switch r := request.(type) {
	case *raft.AppendEntriesRequest:
		hasSwitched = r.LeaderCommitIndex >= m.latest().index
	case *raft.RequestVoteRequest:
		hasSwitched = r.Term > m.latest().term
	case *raft.InstallSnapshotRequest:
		m.expectHeld(r.LastLogIndex)
	}
	if m.isSwitching && hasSwitched {
		m.announce()
	}
}

// observing takes in a state before it is recorded, and removes a log end that is older than the recorded configuration.
func (m *membership) observing(state *rafttrace.PartialState) {
	m.mu.Lock()
	defer m.mu.Unlock()
	latest := m.latest()
	isCommitted := state.CommitIndex != nil && *state.CommitIndex >= latest.index
	leadsLaterTerm := state.Role == rafttrace.Leader && state.Term > latest.term
	hasSwitched := isCommitted || leadsLaterTerm
	if m.isSwitching && hasSwitched {
		m.announce()
	}
	// The library stores entries before it updates the end of its log.
	if state.LastLog != nil && state.LastLog.Index < latest.index {
		state.LastLog = nil
	}
}

// receiving takes in a request before it is handled.
func (m *membership) receiving(request interface{}) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if snapshot, ok := request.(*raft.InstallSnapshotRequest); ok {
		m.extend(snapshot.LastLogIndex)
	}
	r, ok := request.(*raft.AppendEntriesRequest)
	if !ok {
		return
	}
	for _, log := range r.Entries {
		if isChange(log) {
			m.received[position{log.Index, log.Term}] = true
		}
	}
}

// answered takes in the outcome of a request. An installed snapshot replaces all configurations.
func (m *membership) answered(request, response interface{}) {
	snapshot, isSnapshot := request.(*raft.InstallSnapshotRequest)
	if outcome, ok := response.(*raft.InstallSnapshotResponse); !isSnapshot || !ok || !outcome.Success {
		return
	}
	if snapshot.SnapshotVersion == 0 {
		m.recorder.MarkPartial()
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.held = []change{{position{index: snapshot.ConfigurationIndex}, raft.DecodeConfiguration(snapshot.Configuration)}}
	m.announce()
}

// isRecorded returns whether the changes of the process pass through here; m is nil after Wrap.
func (m *membership) isRecorded() bool {
	if m == nil {
		return false
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.isStoring
}

func (c change) names() rafttrace.Configuration {
	var names rafttrace.Configuration
	for _, server := range c.Servers {
		if server.Suffrage == raft.Voter {
			names.Voters = append(names.Voters, string(server.Address))
		} else {
			names.Learners = append(names.Learners, string(server.Address))
		}
	}
	return names
}

// movesServerOf returns whether a server has a new address, which in a trace would be another server.
func (c change) movesServerOf(previous change) bool {
	for _, server := range c.Servers {
		for _, old := range previous.Servers {
			if server.ID == old.ID && server.Address != old.Address {
				return true
			}
		}
	}
	return false
}

// bootstrapIndex is where BootstrapCluster writes the first members.
const bootstrapIndex = 1

func isChange(log *raft.Log) bool {
	return log.Type == raft.LogConfiguration || log.Type == raft.LogAddPeerDeprecated || log.Type == raft.LogRemovePeerDeprecated
}

type logStore struct {
	raft.LogStore
	membership *membership
}

// LastIndex is the first call of raft.NewRaft.
func (s logStore) LastIndex() (uint64, error) {
	s.membership.mu.Lock()
	s.membership.isStoring = true
	s.membership.mu.Unlock()
	return s.LogStore.LastIndex()
}

func (s logStore) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

func (s logStore) StoreLogs(logs []*raft.Log) error {
	if err := s.LogStore.StoreLogs(logs); err != nil {
		// The library may now use a configuration that is not the latest in its log.
		s.membership.recorder.MarkPartial()
		return err
	}
	s.membership.stored(logs)
	return nil
}

// IsMonotonic passes on the optional method that later versions of the library look for.
func (s logStore) IsMonotonic() bool {
	inner, ok := s.LogStore.(interface{ IsMonotonic() bool })
	return ok && inner.IsMonotonic()
}
