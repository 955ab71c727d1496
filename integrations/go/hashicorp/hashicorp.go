// Package hashicorp records a node of hashicorp/raft by wrapping its transport.
//
//	node, err := hashicorp.NewRaft(rafttrace.ForTest(t), config, fsm, logs, stable, snapshots, transport)
//
// To call raft.NewRaft yourself, use Wrap, or WrapWithStores if the membership changes, and then Watch.
//
// Servers are named by their addresses. The wrapper does not offer pre-votes, so a library that has them turns them off.
package hashicorp

import (
	"io"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"rafttrace"
)

// Transport is a raft.Transport that records the messages of one process.
type Transport struct {
	raft.Transport
	recorder *rafttrace.Recorder
	process  *rafttrace.Process
	requests chan raft.RPC
	stopped  chan struct{}
	stop     sync.Once
	// membership is nil after Wrap.
	membership *membership
	// installing counts the snapshots whose outcome is not yet recorded.
	installing sync.WaitGroup
	// node holds the *raft.Raft after Watch.
	node atomic.Value
}

// Wrap records that a node starts or restarts. voters are the addresses of the cluster's voting members.
// A change of membership makes the trace partial.
func Wrap(recorder *rafttrace.Recorder, inner raft.Transport, voters []raft.ServerAddress) *Transport {
	var names []string
	for _, voter := range voters {
		names = append(names, string(voter))
	}
	return newTransport(recorder, recorder.Start(string(inner.LocalAddr()), names), inner, nil)
}

func newTransport(recorder *rafttrace.Recorder, process *rafttrace.Process, inner raft.Transport, m *membership) *Transport {
	t := &Transport{
		Transport: inner, recorder: recorder, process: process, membership: m,
		requests: make(chan raft.RPC), stopped: make(chan struct{}),
	}
	go t.forward()
	return t
}

// Close records that the node has stopped, and closes the wrapped transport. The future of Shutdown calls it.
func (t *Transport) Close() error {
	t.stopRecording()
	if inner, ok := t.Transport.(raft.WithClose); ok {
		return inner.Close()
	}
	return nil
}

func (t *Transport) stopRecording() {
	t.stop.Do(func() {
		t.process.Stop()
		close(t.stopped)
	})
}

// Consumer implements raft.Transport.
func (t *Transport) Consumer() <-chan raft.RPC { return t.requests }

// SetHeartbeatHandler implements raft.Transport.
func (t *Transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	if handle == nil {
		t.Transport.SetHeartbeatHandler(nil)
		return
	}
	t.Transport.SetHeartbeatHandler(func(rpc raft.RPC) { handle(t.receive(rpc)) })
}

// RequestVote implements raft.Transport.
func (t *Transport) RequestVote(
	id raft.ServerID, target raft.ServerAddress, args *raft.RequestVoteRequest, response *raft.RequestVoteResponse,
) error {
	return t.call(target, args, response, func() error { return t.Transport.RequestVote(id, target, args, response) })
}

// AppendEntries implements raft.Transport.
func (t *Transport) AppendEntries(
	id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse,
) error {
	return t.call(target, args, response, func() error { return t.Transport.AppendEntries(id, target, args, response) })
}

// InstallSnapshot implements raft.Transport.
func (t *Transport) InstallSnapshot(
	id raft.ServerID, target raft.ServerAddress, args *raft.InstallSnapshotRequest, response *raft.InstallSnapshotResponse,
	data io.Reader,
) error {
	return t.call(target, args, response, func() error { return t.Transport.InstallSnapshot(id, target, args, response, data) })
}

// AppendEntriesPipeline implements raft.Transport.
func (t *Transport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.Transport.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err
	}
	p := &pipeline{
		inner: inner, transport: t, target: target, done: make(chan raft.AppendFuture), closed: make(chan struct{}),
	}
	go p.forward()
	return p, nil
}

func (t *Transport) send(target raft.ServerAddress, request interface{}, caller string) *rafttrace.Exchange {
	if t.membership != nil {
		t.membership.sending(request)
	}
	message, _ := t.convert(request)
	return t.process.Send(string(target), message, caller)
}

func (t *Transport) call(target raft.ServerAddress, request, response interface{}, send func() error) error {
	exchange := t.send(target, request, rafttrace.Caller(2))
	err := send()
	if err == nil {
		message, _ := t.convert(response)
		exchange.Return(message)
		t.observe()
	}
	return err
}

func (t *Transport) forward() {
	for {
		select {
		case rpc := <-t.Transport.Consumer():
			select {
			case t.requests <- t.receive(rpc):
				// The entries of the next request must not overtake a snapshot's configuration.
				t.installing.Wait()
			case <-t.stopped:
				return
			}
		case <-t.stopped:
			return
		}
	}
}

// receive records a request, and returns it with a channel that records the response.
func (t *Transport) receive(rpc raft.RPC) raft.RPC {
	request, sender := t.convert(rpc.Command)
	if request == nil {
		return rpc
	}
	exchange := t.process.Receive(string(t.DecodePeer(sender)), request, "")
	responses, original := make(chan raft.RPCResponse, 1), rpc.RespChan
	rpc.RespChan = responses
	if t.membership != nil {
		t.membership.receiving(rpc.Command)
	}
	recorded := func() {}
	if _, ok := request.(rafttrace.InstallSnapshot); ok {
		t.installing.Add(1)
		recorded = t.installing.Done
	}
	go func() {
		select {
		case response := <-responses:
			if message, _ := t.convert(response.Response); message != nil && response.Error == nil {
				if t.membership != nil {
					t.membership.answered(rpc.Command, response.Response)
				}
				exchange.Respond(message)
				t.observe()
			}
			recorded()
			select {
			case original <- response:
			case <-t.stopped:
			}
		case <-t.stopped:
			recorded()
		}
	}()
	return rpc
}

// convert returns a message, or nil if raft-trace does not need it, and the sender of a request.
func (t *Transport) convert(value interface{}) (rafttrace.Message, []byte) {
	switch m := value.(type) {
	case *raft.RequestVoteRequest:
		return rafttrace.RequestVote{Term: m.Term, LastLogIndex: m.LastLogIndex, LastLogTerm: m.LastLogTerm}, m.Candidate
	case *raft.RequestVoteResponse:
		return rafttrace.RequestVoteResponse{Term: m.Term, VoteGranted: m.Granted}, nil
	case *raft.AppendEntriesRequest:
		return rafttrace.AppendEntries{
			Term: m.Term, PrevLogIndex: m.PrevLogEntry, PrevLogTerm: m.PrevLogTerm, Entries: t.entries(m.Entries),
			LeaderCommit: m.LeaderCommitIndex,
			// A heartbeat leaves the commit index out.
			IsCommitUnknown: m.LeaderCommitIndex == 0,
		}, m.Leader
	case *raft.AppendEntriesResponse:
		return rafttrace.AppendEntriesResponse{Term: m.Term, Success: m.Success}, nil
	case *raft.InstallSnapshotRequest:
		if m.ConfigurationIndex > bootstrapIndex && !t.membership.isRecorded() {
			t.recorder.MarkPartial()
		}
		return rafttrace.InstallSnapshot{Term: m.Term, LastIncludedIndex: m.LastLogIndex, LastIncludedTerm: m.LastLogTerm}, m.Leader
	case *raft.InstallSnapshotResponse:
		return rafttrace.InstallSnapshotResponse{Term: m.Term, IsRejected: !m.Success}, nil
	}
	return nil, nil
}

func (t *Transport) entries(logs []*raft.Log) []rafttrace.Entry {
	var entries []rafttrace.Entry
	for _, log := range logs {
		if log.Index > bootstrapIndex && isChange(log) && !t.membership.isRecorded() {
			t.recorder.MarkPartial()
		}
		entries = append(entries, rafttrace.Entry{Term: log.Term, Payload: rafttrace.Payload(log.Data)})
	}
	return entries
}

type pipeline struct {
	inner     raft.AppendPipeline
	transport *Transport
	target    raft.ServerAddress
	exchanges sync.Map // *raft.AppendEntriesRequest to *rafttrace.Exchange
	done      chan raft.AppendFuture
	closed    chan struct{}
	close     sync.Once
}

func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	p.exchanges.Store(args, p.transport.send(p.target, args, rafttrace.Caller(1)))
	return p.inner.AppendEntries(args, response)
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.done }

func (p *pipeline) Close() error {
	p.close.Do(func() { close(p.closed) })
	return p.inner.Close()
}

func (p *pipeline) forward() {
	for {
		select {
		case future := <-p.inner.Consumer():
			if exchange, ok := p.exchanges.LoadAndDelete(future.Request()); ok && future.Error() == nil {
				response, _ := p.transport.convert(future.Response())
				exchange.(*rafttrace.Exchange).Return(response)
				p.transport.observe()
			}
			select {
			case p.done <- future:
			case <-p.closed:
				return
			}
		case <-p.closed:
			return
		}
	}
}
