package hashicorp

import (
	"bytes"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"rafttrace"
)

// statsWith returns the Stats of a follower, with one value replaced.
func statsWith(key, value string) map[string]string {
	stats := map[string]string{
		"state":               "Follower",
		"term":                "4",
		"commit_index":        "6",
		"last_log_index":      "7",
		"last_log_term":       "4",
		"last_snapshot_index": "5",
		"last_snapshot_term":  "3",
	}
	stats[key] = value
	return stats
}

func TestInconsistentValuesAreOmitted(t *testing.T) {
	read := func(key, value string) *rafttrace.PartialState {
		return readNode(func() map[string]string { return statsWith(key, value) })
	}
	for name, holds := range map[string]bool{
		"leader":                 read("state", "Leader").Role == rafttrace.Leader,
		"candidate":              read("state", "Candidate").Role == "",
		"shutdown":               read("state", "Shutdown") == nil,
		"bootstrap":              read("term", "1") == nil,
		"missing value":          read("commit_index", "") == nil,
		"commit at snapshot":     *read("commit_index", "5").CommitIndex == 5,
		"commit before snapshot": read("commit_index", "0").CommitIndex == nil,
		"log before snapshot":    read("last_log_index", "2").LastLog.Index == 5,
		"log after snapshot":     read("last_log_term", "3").LastLog.Index == 7,
		"stale log":              read("last_log_term", "2").LastLog == nil,
	} {
		if !holds {
			t.Error(name)
		}
	}
}

func TestChangingStateIsDropped(t *testing.T) {
	term := "4"
	state := readNode(func() map[string]string {
		stats := statsWith("term", term)
		term = "5"
		return stats
	})
	if state != nil {
		t.Errorf("got %+v", state)
	}
}

func TestVoteOfCandidateIsNotRecovered(t *testing.T) {
	for campaign, showsVote := range map[uint64]bool{2: true, 3: false} {
		var text bytes.Buffer
		recorder := rafttrace.New(&text)
		recorder.Start("n0", nil).Sent("n1", rafttrace.RequestVote{Term: campaign})
		store := raft.NewInmemStore()
		if err := store.SetUint64([]byte("CurrentTerm"), 3); err != nil {
			t.Fatal(err)
		}
		_, transport := raft.NewInmemTransport("n0")
		if _, err := NewRaft(recorder, &raft.Config{}, nil, store, store, raft.NewInmemSnapshotStore(), transport); err == nil {
			t.Fatal("the library accepted an empty raft.Config")
		}
		if strings.Contains(text.String(), "votedFor") != showsVote {
			t.Errorf("after a campaign in term %d:\n%s", campaign, &text)
		}
	}
}
