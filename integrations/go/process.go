package rafttrace

import (
	"fmt"
	"path/filepath"
	"reflect"
	"runtime"
	"time"
)

// Process records the events of one server between two restarts.
type Process struct {
	recorder *Recorder
	server   string
	name     string

	// The recorder's lock guards the rest.
	isStopped bool
	lastRPC   uint64
	// version counts the sent messages, applied entries, configurations and states, which a state that is being read must not be older than.
	version   uint64
	lastState map[string]interface{}
	lastUse   event
}

// State is a server's state at one moment.
type State struct {
	Term uint64
	// HasVoted is whether the server has voted in Term.
	HasVoted bool
	// LastLogIndex and LastLogTerm describe the last entry, also if a snapshot has replaced it. Both are 0 for an empty log.
	LastLogIndex uint64
	LastLogTerm  uint64
	CommitIndex  uint64
	// LastApplied is nil if it is unknown; see Index.
	LastApplied *uint64
	// Role is empty if it is unknown.
	Role Role
}

// Role is a server's role. Case is ignored, and a value that is none of the constants counts as unknown.
type Role string

// The roles of the trace format.
const (
	Follower     Role = "follower"
	PreCandidate Role = "preCandidate"
	Candidate    Role = "candidate"
	Leader       Role = "leader"
	Learner      Role = "learner"
)

// Index returns a value for an optional index, such as State.LastApplied. A negative index is unknown.
func Index(index int) *uint64 {
	if index < 0 {
		return nil
	}
	value := uint64(index)
	return &value
}

func (s State) fields() map[string]interface{} {
	known := PartialState{
		Term:        s.Term,
		Role:        s.Role,
		LastLog:     &Position{Index: s.LastLogIndex, Term: s.LastLogTerm},
		CommitIndex: &s.CommitIndex,
	}
	fields := known.fields()
	if !s.HasVoted {
		fields["votedFor"] = nil
	}
	if s.LastApplied != nil {
		fields["lastApplied"] = *s.LastApplied
	}
	return fields
}

type event struct {
	Event         string                 `json:"event"`
	Server        string                 `json:"server"`
	Index         uint64                 `json:"index,omitempty"`
	Term          uint64                 `json:"term,omitempty"`
	Payload       string                 `json:"payload,omitempty"`
	Configuration *Configuration         `json:"configuration,omitempty"`
	Message       map[string]interface{} `json:"message,omitempty"`
	After         map[string]interface{} `json:"after,omitempty"`
	RPC           uint64                 `json:"rpc,omitempty"`
	Caller        string                 `json:"caller,omitempty"`
	Process       string                 `json:"process"`
	Time          string                 `json:"time"`
}

// Exchange ties a request to its response in the lines of one process.
type Exchange struct {
	process *Process
	peer    string
	rpc     uint64
	caller  string
	term    uint64
	// reach is the last index that an AppendEntries request covers.
	reach *uint64
}

// Send records a request that is about to leave. caller is a place in the source code for reports to cite, or empty.
func (p *Process) Send(to string, request Message, caller string) *Exchange {
	x := p.begin(to, request, caller)
	p.record("messageSent", p.server, to, request, x)
	return x
}

// Receive records a request that is about to be handled.
func (p *Process) Receive(from string, request Message, caller string) *Exchange {
	x := p.begin(from, request, caller)
	p.record("messageReceived", from, p.server, request, x)
	return x
}

// Respond records the response to a request from Receive, before it leaves.
func (x *Exchange) Respond(response Message) {
	x.process.record("messageSent", x.process.server, x.peer, response, x)
}

// Return records the response to a request from Send, before it is handled.
func (x *Exchange) Return(response Message) {
	x.process.record("messageReceived", x.peer, x.process.server, response, x)
}

// At returns the exchange with another place for its response, if that is not handled where the request was sent.
func (x *Exchange) At(caller string) *Exchange {
	moved := *x
	moved.caller = caller
	return &moved
}

// Sent records a message of an implementation that does not tie responses to requests.
func (p *Process) Sent(to string, message Message) {
	p.record("messageSent", p.server, to, message, &Exchange{})
}

// Received is the counterpart of Sent.
func (p *Process) Received(from string, message Message) {
	p.record("messageReceived", from, p.server, message, &Exchange{})
}

// Applied records that the state machine gets the entry at index, which counts from 1.
// payload is that of the Entry, or empty if it is unknown.
func (p *Process) Applied(index uint64, payload string) {
	p.apply(event{Event: "applied", Index: index, Payload: payload})
}

// InstalledSnapshot records that the state machine is replaced with a snapshot of the entries up to index.
// term is that of the entry at index, or 0 if it is unknown.
func (p *Process) InstalledSnapshot(index, term uint64) {
	p.apply(event{Event: "snapshotInstalled", Index: index, Term: term})
}

func (p *Process) apply(e event) {
	if e.Index == 0 {
		return
	}
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	p.version++
	p.write(e)
}

// Observe records the state that read returns. read takes the server's lock, so the caller must not hold it.
// The state is dropped if it is unchanged, or if a sent message overtook it.
func (p *Process) Observe(read func() State) {
	p.observe(func() map[string]interface{} { return read().fields() })
}

func (p *Process) observe(read func() map[string]interface{}) {
	r := p.recorder
	r.mu.Lock()
	version, isStopped := p.version, p.isStopped
	r.mu.Unlock()
	if isStopped {
		return
	}
	state := read()
	if len(state) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if version == p.version && !reflect.DeepEqual(p.lastState, state) {
		p.observed(state)
	}
}

// Alive records that the process still runs, so that a trace without messages shows the passing of time.
// state is nil if it is unknown. It is recorded even if it is unchanged, and must be newer than the last sent message.
func (p *Process) Alive(state *State) {
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	if state == nil {
		p.write(event{Event: "observed"})
	} else {
		p.observed(state.fields())
	}
}

func (p *Process) observed(state map[string]interface{}) {
	p.version++
	p.lastState = state
	p.write(event{Event: "observed", After: state})
}

// Stop records that the process was killed. Whatever its goroutines still do is dropped.
func (p *Process) Stop() {
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	p.stop()
}

func (p *Process) stop() {
	p.write(event{Event: "crash"})
	p.isStopped = true
}

// Caller returns "file.go:line" for a frame of the calling goroutine; 0 is the caller of this function.
func Caller(skip int) string {
	_, file, line, ok := runtime.Caller(skip + 1)
	if !ok {
		return ""
	}
	return fmt.Sprintf("%s:%d", filepath.Base(file), line)
}

func (p *Process) begin(peer string, request Message, caller string) *Exchange {
	x := &Exchange{process: p, peer: peer, caller: caller, term: request.term()}
	if m, ok := request.(AppendEntries); ok && !m.IsLogUnknown {
		reach := m.PrevLogIndex
		if len(m.Entries) > 0 {
			reach = m.index(len(m.Entries) - 1)
		}
		x.reach = &reach
	}
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	p.lastRPC++
	x.rpc = p.lastRPC
	return x
}

func (p *Process) record(name, from, to string, message Message, x *Exchange) {
	fields := message.fields()
	fields["from"], fields["to"] = from, to
	if m, ok := message.(AppendEntriesResponse); ok && m.Success && m.MatchIndex == nil && x.reach != nil {
		fields["matchIndex"] = *x.reach
	}
	// Many handlers leave the term of a response unset, or set it before they adopt the request's term.
	if message.term() < x.term {
		if fields["success"] == true || fields["voteGranted"] == true {
			fields["term"] = x.term
		} else {
			delete(fields, "term")
		}
	}
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	if from == p.server {
		p.version++
		p.recorder.noteCampaign(from, message)
	}
	p.write(event{Event: name, Message: fields, RPC: x.rpc, Caller: x.caller})
}

// write appends an event; the caller holds the recorder's lock.
func (p *Process) write(e event) {
	if p.isStopped {
		return
	}
	e.Server, e.Process, e.Time = p.server, p.name, p.recorder.clock().UTC().Format(time.RFC3339Nano)
	p.recorder.write(e)
}
