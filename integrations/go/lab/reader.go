package lab

import (
	"errors"

	"rafttrace"
)

// reader turns the requests and replies of one cluster into messages.
//
// Labs count log entries from 0 or from 1, and give an empty log the term 0 or -1. The first messages of a cluster show
// which, because every log is empty then. A number whose meaning stays in doubt is omitted.
type reader struct {
	// firstTerm is the term of the first election, and emptyLast the LastLogIndex of its first request.
	firstTerm, emptyLast origin
	// emptyPrev is the PrevLogIndex before the first entry, and emptyCommit the first LeaderCommit.
	emptyPrev, emptyCommit origin

	numbering numbering
	commands  commands
}

// origin is the first value that something had.
type origin struct {
	value int64
	isSet bool
}

func (o *origin) note(value int64) {
	if !o.isSet {
		*o = origin{value, true}
	}
}

func (r *reader) request(v values) (rafttrace.Message, error) {
	switch v.Kind {
	case requestVote, preVote:
		return r.requestVote(v), nil
	case installSnapshot:
		return r.installSnapshot(v)
	}
	return r.appendEntries(v), nil
}

func (r *reader) requestVote(v values) rafttrace.Message {
	if v.Kind != preVote {
		r.firstTerm.note(v.Term)
	}
	if v.HasLog {
		r.emptyLast.note(v.LogIndex)
	}
	m := rafttrace.RequestVote{Term: r.term(v.Term), IsPreVote: v.Kind == preVote}
	switch {
	case !v.HasLog:
		m.IsLogUnknown = true
	case r.isBeforeEntries(v.LogTerm):
		m.IsLogUnknown = v.LogIndex != r.emptyLast.value
	case r.emptyLast == r.emptyPrev && v.LogIndex > r.emptyLast.value:
		m.LastLogIndex, m.LastLogTerm = r.index(v.LogIndex), r.term(v.LogTerm)
	default:
		m.IsLogUnknown = true
	}
	return m
}

func (r *reader) appendEntries(v values) rafttrace.Message {
	prev, prevTerm := v.LogIndex, v.LogTerm
	m := rafttrace.AppendEntries{Term: r.term(v.Term)}
	entries := v.Entries
	// The placeholder at the start of a log is not an entry. It either follows prev, or repeats it.
	if len(entries) > 0 && r.isBeforeEntries(entries[0].Term) && r.isBeforeEntries(prevTerm) {
		if !v.HasEntryIndex || entries[0].Index != prev {
			prev++
		}
		entries = entries[1:]
	}
	if len(entries) > 0 && r.isBeforeEntries(prevTerm) {
		r.emptyPrev.note(prev)
	}
	for i, entry := range r.numbering.place(v, prev, entries) {
		e := rafttrace.Entry{Term: r.term(entry.Term), Payload: entry.Payload}
		if entry.Index != prev+1+int64(i) {
			e.Index = r.index(entry.Index)
		}
		m.Entries = append(m.Entries, e)
		if !r.isBeforeEntries(entry.Term) {
			r.commands.noteEntry(r.index(entry.Index), entry)
		}
	}
	switch {
	case r.isBeforeEntries(prevTerm) || !v.HasLog:
		m.IsLogUnknown = len(m.Entries) > 0 && prev != r.emptyPrev.value
	case v.Kind == heartbeat && len(m.Entries) == 0:
		// The reply to a message that is marked as a heartbeat may say nothing about the log.
		m.IsLogUnknown = true
	case r.emptyPrev.isSet && prev > r.emptyPrev.value:
		m.PrevLogIndex, m.PrevLogTerm = r.index(prev), r.term(prevTerm)
	default:
		m.IsLogUnknown = true
	}

	if v.HasCommit {
		r.emptyCommit.note(v.Commit)
	}
	switch {
	case !v.HasCommit:
		m.IsCommitUnknown = true
	case v.Commit <= r.emptyCommit.value:
	case r.emptyPrev.isSet && r.emptyCommit.value <= r.emptyPrev.value:
		m.LeaderCommit = r.index(v.Commit)
	default:
		m.IsCommitUnknown = true
	}
	return m
}

func (r *reader) installSnapshot(v values) (rafttrace.Message, error) {
	// The service counts from 1, and the index may be the service's.
	if r.emptyPrev != (origin{0, true}) {
		return nil, errors.New("the log does not count from 1")
	}
	return rafttrace.InstallSnapshot{Term: r.term(v.Term), LastIncludedIndex: r.index(v.LogIndex), LastIncludedTerm: r.term(v.LogTerm)}, nil
}

func (r *reader) response(v values) rafttrace.Message {
	switch term := r.term(v.Term); v.Kind {
	case installSnapshot:
		return rafttrace.InstallSnapshotResponse{Term: term, IsRejected: !v.Success}
	case requestVote, preVote:
		return rafttrace.RequestVoteResponse{Term: term, VoteGranted: v.Success, IsPreVote: v.Kind == preVote}
	default:
		return rafttrace.AppendEntriesResponse{Term: term, Success: v.Success}
	}
}

// snapshotTerm returns 0 for a SnapshotTerm that may be unset.
func (r *reader) snapshotTerm(term int64) uint64 {
	if term < 1 {
		return 0
	}
	return r.term(term)
}

// isBeforeEntries returns whether a log term is too low for an entry, and so stands for an empty log.
func (r *reader) isBeforeEntries(term int64) bool {
	return !r.firstTerm.isSet || term < r.firstTerm.value
}

// term returns a term in a count whose first election is not before term 1.
func (r *reader) term(term int64) uint64 {
	if r.firstTerm.isSet && r.firstTerm.value < 1 {
		term += 1 - r.firstTerm.value
	}
	return natural(term)
}

func (r *reader) index(index int64) uint64 { return natural(index - r.emptyPrev.value) }

func natural(number int64) uint64 {
	if number < 0 {
		return 0
	}
	return uint64(number)
}
