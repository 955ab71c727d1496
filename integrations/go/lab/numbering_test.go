package lab

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"rafttrace"
)

type numbered struct {
	Index, Term int
	Command     interface{}
}

type numberedArgs struct {
	Term, PrevLogIndex, PrevLogTerm int
	Entries                         []numbered
}

func TestEntriesWithTheirOwnIndex(t *testing.T) {
	after := func(prev, prevTerm int, entries ...numbered) numberedArgs {
		return numberedArgs{1, prev, prevTerm, entries}
	}
	x, y, z := numbered{1, 1, "x"}, numbered{2, 1, "y"}, numbered{3, 1, "z"}
	for _, c := range []struct {
		name, want    string
		first, second numberedArgs
	}{
		{"in place", "1: y", after(0, 0, x), after(1, 1, y)},
		{"previous entry again", "1: y", after(0, 0, x), after(1, 1, x, y)},
		{"only the previous entry", "1:", after(0, 0, x), after(1, 1, x)},
		{"whole log", "2: z", after(0, 0, x, y), after(2, 1, x, y, z)},
		{"placeholder again", "1: y", after(0, 0, numbered{}, x), after(1, 1, x, y)},
		{"gap", "1: z@3", after(0, 0, x), after(1, 1, z)},
		{"unset", "1: x", after(0, 0, numbered{0, 1, "x"}), after(1, 1, numbered{0, 1, "x"})},
		{"from 0", "1: y", after(-1, 0, numbered{0, 1, "x"}), after(0, 1, numbered{0, 1, "x"}, numbered{1, 1, "y"})},
		{"only the field counts from 1", "1: y", after(-1, 0, x), after(0, 1, x, y)},
		{"counts something else", "2: z", after(0, 0, x, y), after(2, 1, numbered{2, 1, "z"})},
	} {
		r := reader{firstTerm: origin{1, true}}
		var m rafttrace.AppendEntries
		for _, args := range []numberedArgs{c.first, c.second} {
			v, err := layoutOf("Raft.AppendEntries", nil, reflect.TypeOf(args), nil).request(reflect.ValueOf(args))
			if err != nil {
				t.Fatal(err)
			}
			m = r.appendEntries(v).(rafttrace.AppendEntries)
		}
		got := fmt.Sprintf("%d:", m.PrevLogIndex)
		for _, e := range m.Entries {
			got += strings.TrimSuffix(fmt.Sprintf(" %s@%d", e.Payload, e.Index), "@0")
		}
		if got != c.want || m.IsLogUnknown {
			t.Errorf("%s: got %+v", c.name, m)
		}
	}
}
