package rafttrace

import (
	"fmt"
	"hash/fnv"
	"unicode/utf8"
)

// Message is a request or a response of Raft. Log indices count from 1, and 0 stands for an empty log.
type Message interface {
	term() uint64
	fields() map[string]interface{}
}

// RequestVote asks for a vote, or for a pre-vote.
type RequestVote struct {
	Term         uint64
	LastLogIndex uint64
	LastLogTerm  uint64
	IsPreVote    bool
	// IsLogUnknown omits LastLogIndex and LastLogTerm.
	IsLogUnknown bool
}

// RequestVoteResponse answers RequestVote.
type RequestVoteResponse struct {
	Term        uint64
	VoteGranted bool
	IsPreVote   bool
}

// AppendEntries replicates entries. A heartbeat that does not check the log has PrevLogIndex 0 and no entries.
type AppendEntries struct {
	Term         uint64
	PrevLogIndex uint64
	PrevLogTerm  uint64
	Entries      []Entry
	LeaderCommit uint64
	// IsLogUnknown omits PrevLogIndex, PrevLogTerm and Entries, and IsCommitUnknown omits LeaderCommit.
	IsLogUnknown    bool
	IsCommitUnknown bool
}

// Entry is a log entry.
type Entry struct {
	Term uint64
	// Payload is the same text wherever the entry is logged, such as the result of the function Payload; empty if unknown.
	Payload string
	// Index is 0 if the entry's place in AppendEntries gives its index.
	Index uint64
}

// index returns the index of one of the entries.
func (m AppendEntries) index(place int) uint64 {
	if own := m.Entries[place].Index; own != 0 {
		return own
	}
	return m.PrevLogIndex + uint64(place) + 1
}

// AppendEntriesResponse answers AppendEntries.
type AppendEntriesResponse struct {
	Term    uint64
	Success bool
	// MatchIndex is the last acknowledged index. If it is nil, an Exchange takes it from the request.
	MatchIndex *uint64
	// ConflictIndex is where a rejected leader should retry; 0 if unknown.
	ConflictIndex uint64
}

// InstallSnapshot sends a snapshot.
type InstallSnapshot struct {
	Term              uint64
	LastIncludedIndex uint64
	LastIncludedTerm  uint64
}

// InstallSnapshotResponse answers InstallSnapshot.
type InstallSnapshotResponse struct {
	Term uint64
	// IsRejected is false if the response does not say.
	IsRejected bool
}

const (
	// A longer batch is counted, and only its ends are listed.
	listedEntryMaximum = 64
	listedEndLength    = 8
	payloadTextMaximum = 40
)

// Payload returns a short command as it is, and a digest of any other.
func Payload(command []byte) string {
	if len(command) > 0 && len(command) <= payloadTextMaximum && utf8.Valid(command) {
		return string(command)
	}
	hash := fnv.New64a()
	hash.Write(command)
	return fmt.Sprintf("%016x", hash.Sum64())
}

func (m RequestVote) term() uint64             { return m.Term }
func (m RequestVoteResponse) term() uint64     { return m.Term }
func (m AppendEntries) term() uint64           { return m.Term }
func (m AppendEntriesResponse) term() uint64   { return m.Term }
func (m InstallSnapshot) term() uint64         { return m.Term }
func (m InstallSnapshotResponse) term() uint64 { return m.Term }

func (m RequestVote) fields() map[string]interface{} {
	fields := map[string]interface{}{"type": "RequestVoteRequest", "term": m.Term}
	if m.IsPreVote {
		fields["type"] = "PreVoteRequest"
	}
	if !m.IsLogUnknown {
		fields["lastLogIndex"], fields["lastLogTerm"] = m.LastLogIndex, m.LastLogTerm
	}
	return fields
}

func (m RequestVoteResponse) fields() map[string]interface{} {
	fields := map[string]interface{}{"type": "RequestVoteResponse", "term": m.Term, "voteGranted": m.VoteGranted}
	if m.IsPreVote {
		fields["type"] = "PreVoteResponse"
	}
	return fields
}

func (m AppendEntries) fields() map[string]interface{} {
	fields := map[string]interface{}{"type": "AppendEntriesRequest", "term": m.Term}
	if !m.IsCommitUnknown {
		fields["leaderCommit"] = m.LeaderCommit
	}
	if m.IsLogUnknown {
		return fields
	}
	type listed struct {
		Index   uint64 `json:"index"`
		Term    uint64 `json:"term"`
		Payload string `json:"payload,omitempty"`
	}
	entries, count := []listed{}, len(m.Entries)
	for i, entry := range m.Entries {
		if count <= listedEntryMaximum || i < listedEndLength || i >= count-listedEndLength {
			entries = append(entries, listed{m.index(i), entry.Term, entry.Payload})
		}
	}
	fields["prevLogIndex"], fields["prevLogTerm"], fields["entries"] = m.PrevLogIndex, m.PrevLogTerm, entries
	if len(entries) < count {
		fields["count"] = count
	}
	return fields
}

func (m AppendEntriesResponse) fields() map[string]interface{} {
	fields := map[string]interface{}{"type": "AppendEntriesResponse", "term": m.Term, "success": m.Success}
	if m.Success && m.MatchIndex != nil {
		fields["matchIndex"] = *m.MatchIndex
	}
	if !m.Success && m.ConflictIndex > 0 {
		fields["conflictIndex"] = m.ConflictIndex
	}
	return fields
}

func (m InstallSnapshot) fields() map[string]interface{} {
	return map[string]interface{}{
		"type": "InstallSnapshotRequest", "term": m.Term,
		"lastIncludedIndex": m.LastIncludedIndex, "lastIncludedTerm": m.LastIncludedTerm,
	}
}

func (m InstallSnapshotResponse) fields() map[string]interface{} {
	fields := map[string]interface{}{"type": "InstallSnapshotResponse", "term": m.Term}
	if m.IsRejected {
		fields["success"] = false
	}
	return fields
}
