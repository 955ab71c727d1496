package etcd

import (
	"bytes"
	"errors"
	"regexp"
	"strings"
	"testing"

	"rafttrace"
)

type hardState struct{ Term, Vote, Commit uint64 }

type testReady struct {
	HardState hardState
	RaftState interface{}
	Snapshot  struct{ Metadata rafttrace.Position }
	Entries   []rafttrace.Position
	Messages  []struct{ Type string }
}

type testConfig struct {
	ID                 uint64
	Storage            interface{}
	AsyncStorageWrites bool
}

type testStorage struct {
	hard hardState
	last rafttrace.Position
	err  error
}

func (s *testStorage) InitialState() (hardState, struct{}, error) { return s.hard, struct{}{}, s.err }
func (s *testStorage) LastIndex() (uint64, error)                 { return s.last.Index, nil }
func (s *testStorage) Term(uint64) (uint64, error)                { return s.last.Term, nil }

var noMembers struct{ Voters []uint64 }

func expectStates(t *testing.T, text *bytes.Buffer, want ...string) {
	t.Helper()
	var got []string
	for _, match := range regexp.MustCompile(`"after":{(.*?)}`).FindAllStringSubmatch(text.String(), -1) {
		got = append(got, strings.ReplaceAll(match[1], `"`, ""))
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadyShowsOnlyKnownState(t *testing.T) {
	var text bytes.Buffer
	node := Start(rafttrace.New(&text), 1, nil)
	node.Ready(testReady{})
	node.Ready(testReady{HardState: hardState{Term: 2, Vote: 10}})
	installed := testReady{HardState: hardState{Term: 3, Commit: 5}, RaftState: "StateFollower"}
	installed.Snapshot.Metadata = rafttrace.Position{Index: 5, Term: 2}
	node.Ready(installed)
	node.Ready(testReady{Entries: []rafttrace.Position{{Index: 6, Term: 3}}})
	node.Ready(testReady{})
	expectStates(t, &text,
		"commitIndex:0,currentTerm:2,votedFor:a",
		"commitIndex:5,currentTerm:3,lastLogIndex:5,lastLogTerm:2,role:follower,snapshotIndex:5,votedFor:null",
		"commitIndex:5,currentTerm:3,lastLogIndex:6,lastLogTerm:3,role:follower,votedFor:null",
	)
}

func TestAsyncWritesShowNoState(t *testing.T) {
	var text bytes.Buffer
	config := testConfig{Storage: &testStorage{hard: hardState{Term: 1}}, AsyncStorageWrites: true}
	node, err := StartWithConfig(rafttrace.New(&text), config, noMembers)
	if err != nil {
		t.Fatal(err)
	}
	node.Ready(testReady{HardState: hardState{Term: 2}, Messages: []struct{ Type string }{{"MsgStorageAppend"}}})
	node.Ready(testReady{RaftState: "StateLeader"})
	expectStates(t, &text)
}

func TestRecoveredState(t *testing.T) {
	last := rafttrace.Position{Index: 5, Term: 2}
	for want, storage := range map[string]*testStorage{
		"currentTerm:0": {},
		"commitIndex:0,currentTerm:1,votedFor:null":                           {hard: hardState{Term: 1}, last: last},
		"commitIndex:4,currentTerm:2,lastLogIndex:5,lastLogTerm:2,votedFor:3": {hard: hardState{2, 3, 4}, last: last},
	} {
		var text bytes.Buffer
		if _, err := StartWithConfig(rafttrace.New(&text), testConfig{Storage: storage}, noMembers); err != nil {
			t.Fatal(err)
		}
		expectStates(t, &text, want)
	}
}

func TestUnreadableConfig(t *testing.T) {
	broken := &testStorage{err: errors.New("disk")}
	for _, config := range []interface{}{nil, 1, testConfig{}, testConfig{Storage: 1}, testConfig{Storage: broken}} {
		if _, err := StartWithConfig(rafttrace.New(nil), config, noMembers); err == nil {
			t.Errorf("no error for %v", config)
		}
	}
}
