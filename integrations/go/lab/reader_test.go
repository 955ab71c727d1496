package lab

import (
	"reflect"
	"testing"

	"rafttrace"
	"rafttrace/internal/fields"
)

type voteArgs struct{ Term, LastLogIndex, LastLogTerm int }

type voteReply struct {
	Term        int
	VoteGranted bool
}

type entry struct {
	Term    int32
	Command interface{}
}

type appendArgs struct {
	Term, PrevLogIndex, PrevLogTerm int
	Logs                            []entry
	LeaderCommit                    int
}

// A history is an election, a first entry, its commit and a second election, in one lab's way of counting.
func history(emptyIndex, emptyTerm, emptyLast, emptyCommit int) []interface{} {
	return []interface{}{
		voteArgs{1, emptyLast, emptyTerm},
		appendArgs{1, emptyIndex, emptyTerm, []entry{{1, "x"}}, emptyCommit},
		appendArgs{1, emptyIndex + 1, 1, nil, emptyIndex + 1},
		voteArgs{2, emptyLast + 1, 1},
	}
}

func TestWaysOfCounting(t *testing.T) {
	known := []rafttrace.Message{
		rafttrace.RequestVote{Term: 1},
		rafttrace.AppendEntries{Term: 1, Entries: []rafttrace.Entry{{Term: 1, Payload: "x"}}},
		rafttrace.AppendEntries{Term: 1, PrevLogIndex: 1, PrevLogTerm: 1, LeaderCommit: 1},
		rafttrace.RequestVote{Term: 2, LastLogIndex: 1, LastLogTerm: 1},
	}
	withPlaceholder := history(0, 0, 0, 0)
	withPlaceholder[1] = appendArgs{1, -1, 0, []entry{{0, nil}, {1, "x"}}, 0}
	for name, c := range map[string]struct {
		calls []interface{}
		want  []rafttrace.Message
	}{
		"from 1":              {history(0, 0, 0, 0), known},
		"from 0":              {history(-1, -1, -1, -1), known},
		"commit starts at -1": {history(0, -1, 0, -1), known},
		"placeholder is sent": {withPlaceholder, known},
		"last index in doubt": {history(0, 0, 1, 0), append(known[:3:3], rafttrace.RequestVote{Term: 2, IsLogUnknown: true})},
		"commit never exceeds its first value": {history(-1, 0, -1, 0), []rafttrace.Message{
			known[0], known[1], rafttrace.AppendEntries{Term: 1, PrevLogIndex: 1, PrevLogTerm: 1}, known[3],
		}},
	} {
		var r reader
		for i, args := range c.calls {
			method := "Raft.AppendEntries"
			if _, ok := args.(voteArgs); ok {
				method = "Raft.RequestVote"
			}
			v, err := layoutOf(method, nil, reflect.TypeOf(args), nil).request(reflect.ValueOf(args))
			if err != nil {
				t.Fatal(err)
			}
			if got, err := r.request(v); err != nil || !reflect.DeepEqual(got, c.want[i]) {
				t.Errorf("%s, call %d: got %+v, %v; want %+v", name, i, got, err, c.want[i])
			}
		}
	}
}

func TestPayloadIsTheSameAfterGob(t *testing.T) {
	type command struct {
		Key    string
		Values []int
		local  int
	}
	var before, after entryValues
	before.setCommand(commandOf(fields.Of(reflect.ValueOf(entry{1, &command{"k", []int{}, 7}}))))
	after.setCommand(commandOf(fields.Of(reflect.ValueOf(entry{1, command{Key: "k"}}))))
	if before != after || before.Payload != "Key:k" {
		t.Errorf("got %v and %v", before, after)
	}
}
