package rafttrace

import "strings"

// PartialState is the known part of a server's state at one moment. A nil field and an empty Role are unknown.
type PartialState struct {
	Term uint64
	// VotedFor points to the empty string if the server has not voted in Term.
	VotedFor *string
	Role     Role
	// LastLog is the last entry, also if a snapshot has replaced it.
	LastLog       *Position
	CommitIndex   *uint64
	SnapshotIndex *uint64
}

// Position identifies an entry. Its zero value is the end of an empty log.
type Position struct {
	Index uint64
	Term  uint64
}

// StartWithState is StartWithConfiguration with the state that the server has recovered, or nil if that is unknown.
func (r *Recorder) StartWithState(server string, configuration Configuration, recovered *PartialState) *Process {
	return r.start(server, configuration.sorted(), recovered)
}

// ObservePartial is Observe for a part of the state. read returns nil if it has no consistent view.
func (p *Process) ObservePartial(read func() *PartialState) {
	p.observe(func() map[string]interface{} { return read().fields() })
}

// LastCampaign returns the highest term in which a process of the server has requested votes, or 0.
func (r *Recorder) LastCampaign(server string) uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.campaigns[server]
}

// noteCampaign takes in a sent message; the caller holds the lock.
func (r *Recorder) noteCampaign(server string, message Message) {
	request, isRequest := message.(RequestVote)
	isCampaign := isRequest && !request.IsPreVote
	if isCampaign && request.Term > r.campaigns[server] {
		r.campaigns[server] = request.Term
	}
}

func (s *PartialState) fields() map[string]interface{} {
	fields := map[string]interface{}{}
	if s == nil {
		return fields
	}
	fields["currentTerm"] = s.Term
	if s.VotedFor != nil {
		fields["votedFor"] = nil
		if *s.VotedFor != "" {
			fields["votedFor"] = *s.VotedFor
		}
	}
	for _, role := range []Role{Follower, PreCandidate, Candidate, Leader, Learner} {
		if strings.EqualFold(string(s.Role), string(role)) {
			fields["role"] = role
		}
	}
	if s.LastLog != nil {
		fields["lastLogIndex"] = s.LastLog.Index
		fields["lastLogTerm"] = s.LastLog.Term
		if s.LastLog.Index == 0 {
			fields["snapshotIndex"] = 0
		}
	}
	if s.CommitIndex != nil {
		fields["commitIndex"] = *s.CommitIndex
	}
	if s.SnapshotIndex != nil {
		fields["snapshotIndex"] = *s.SnapshotIndex
	}
	return fields
}
