package lab

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
)

// structOf builds a struct from a text such as "Term Success:bool". A field is an int unless it names a type.
func structOf(text string) reflect.Type {
	type position struct{ Index, Term int }
	types := map[string]interface{}{
		"": 0, "bool": false, "bytes": []byte{}, "log": []entry{}, "*log": []*entry{}, "*int": new(uint32), "ints": []int{},
		"entry": entry{}, "position": &position{}, "header": struct{ Term, From int }{}, "wrapped": &struct{ Items []entry }{},
	}
	var list []reflect.StructField
	for _, word := range strings.Fields(text) {
		parts := strings.Split(word+":", ":")
		list = append(list, reflect.StructField{Name: parts[0], Type: reflect.TypeOf(types[parts[1]])})
	}
	return reflect.StructOf(list)
}

// summary lists the kind and the fields that were found, or the first complaint.
func summary(method, args, reply string) string {
	l := layoutOf("Raft."+method, nil, structOf(args), structOf(reply))
	switch {
	case l.argsErr != nil:
		return l.argsErr.Error()
	case l.replyErr != nil:
		return l.replyErr.Error()
	case len(l.gaps) > 0:
		return l.gaps[0]
	}
	words := []string{string(l.kind)}
	for _, f := range []*field{l.term, l.logIndex, l.logTerm, l.entries, l.commit, l.replyTerm, l.success} {
		if f != nil {
			words = append(words, f.path)
		}
	}
	return strings.Join(words, " ")
}

const (
	paperArgs  = "Term LeaderId PrevLogIndex PrevLogTerm Entries:log LeaderCommit"
	paperReply = "Term Success:bool"
)

func TestFieldsAreRecognized(t *testing.T) {
	for _, c := range [][4]string{
		{"AppendEntries", "Term Leader PrevIdx PrevTerm Logs:*log CommitIdx", "Term Ok:bool XTerm XIdx",
			"appendEntries Term PrevIdx PrevTerm Logs CommitIdx Term Ok"},
		{"Append", "LEADER_TERM Pre_log_index Prevlogterm Batch:log Leader_Commit:*int", "TermRply SuccessRply:bool",
			"appendEntries LEADER_TERM Pre_log_index Prevlogterm Batch Leader_Commit TermRply SuccessRply"},
		{"AppendEntry", "Term PervLogIndex PrevLogTrem Entires:log LeaderComit", "Term Sucess:bool",
			"appendEntries Term PervLogIndex PrevLogTrem Entires LeaderComit Term Sucess"},
		{"Sync", "Header:header Prev:position Log:wrapped Commit", "Header:header Accepted:bool",
			"appendEntries Header.Term Prev.Index Prev.Term Log.Items Commit Header.Term Accepted"},
		{"Elect", "CandidiateTerm Candidate LastIdx LastTerm", "Term Granted:bool", "requestVote CandidiateTerm LastIdx LastTerm Term Granted"},
		{"RequestVote", "Term LastLog:position", "Term VoteGranded:bool", "requestVote Term LastLog.Index LastLog.Term Term VoteGranded"},
		{"PreElect", "Term LastLogIndex LastLogTerm", "Term VoteGiven:bool", "preVote Term LastLogIndex LastLogTerm Term VoteGiven"},
		{"CatchUp", "Term LastIncludeIndex LastIncludeTerm Data:bytes", "Term", "installSnapshot Term LastIncludeIndex LastIncludeTerm Term"},
		{"InstallSnap", "Term Snapshot:position", "Term Ok:bool", "installSnapshot Term Snapshot.Index Snapshot.Term Term Ok"},
		// The first part of the lab has no log.
		{"RequestVote", "Term CandidateId", "Term VoteGranted:bool", "requestVote Term Term VoteGranted"},
		{"HeartBeat", "Term LeaderIdx", paperReply, "heartbeat Term Term Success"},
		{"AppendEntries", paperArgs + " CommitIndex", paperReply + " Ok:bool",
			"appendEntries Term PrevLogIndex PrevLogTerm Entries LeaderCommit Term Success"},
	} {
		if got := summary(c[0], c[1], c[2]); got != c[3] {
			t.Errorf("%s(%s): got %q", c[0], c[1], got)
		}
	}
}

func TestDoubtIsReported(t *testing.T) {
	with := func(old, replacement string) string { return strings.Replace(paperArgs, old, replacement, 1) }
	for _, c := range [][4]string{
		{"AppendEntries", with("PrevLogIndex", "Anchor"), paperReply, "no field for prevLogIndex"},
		{"AppendEntries", with("PrevLogIndex", "NextLogIndex"), paperReply, "no field for prevLogIndex"},
		{"AppendEntries", with("PrevLogIndex", "LastLogIndex"), paperReply, "no field for prevLogIndex"},
		{"AppendEntries", with("PrevLogIndex", "PrevLogLen"), paperReply, "no field for prevLogIndex"},
		{"AppendEntries", with("PrevLogIndex", "PrevIdx PreIndex"), paperReply, "prevLogIndex could be PrevIdx or PreIndex"},
		{"AppendEntries", with("Term", "Extra:position"), paperReply, "no field for term"},
		{"AppendEntries", with("Entries:log", "Old:log Fresh:log"), paperReply, "entries could be Old or Fresh"},
		{"AppendEntries", with("Entries:log", "Entry:entry"), paperReply, "no field for entries"},
		{"AppendEntries", with("Entries:log", "Entries:bytes"), paperReply, "no field for entries"},
		{"AppendEntries", with("Entries:log", "Terms:ints"), paperReply, "no field for entries"},
		{"AppendEntries", with("LeaderCommit", "LeaderCommitTerm"), paperReply, "no field for leaderCommit"},
		{"AppendEntries", with("LeaderCommit", "CommitId CommitIdx"), paperReply, "leaderCommit could be CommitId or CommitIdx"},
		{"AppendEntries", with("LeaderCommit", "SafeId"), paperReply, "no field for leaderCommit"},
		{"Heartbeat", "Term Anchor AnchorTerm LeaderCommit", paperReply, "no field for prevLogIndex"},
		{"AppendEntries", paperArgs, "XTerm Success:bool", "no field for replyTerm"},
		{"AppendEntries", paperArgs, "LeaderTerm Success:bool", "no field for replyTerm"},
		{"AppendEntries", paperArgs, "Term CurrentTerm Success:bool", "replyTerm could be Term or CurrentTerm"},
		{"AppendEntries", paperArgs, "Term Unsuccessful:bool", "no field for success"},
		{"AppendEntries", paperArgs, "Term Ok:bool Accepted:bool", "success could be Ok or Accepted"},
		{"RequestVote", "Term LogLen LastLogTerm", "Term VoteGranted:bool", "no field for lastLogIndex"},
		{"RequestVote", "Term", "Term VoteGranted", "no field for voteGranted"},
		{"RequestVote", "Term", "Term VoteNotGranted:bool", "no field for voteGranted"},
		{"RequestVote", "Term", "Term Voted:bool", "no field for voteGranted"},
		{"Ping", "Term LastLogIndex LastLogTerm", paperReply, "which RPC it is"},
		{"Step", paperArgs + " CandidateId LastLogIndex LastLogTerm", paperReply, "which RPC it is"},
	} {
		if got := summary(c[0], c[1], c[2]); !strings.HasSuffix(got, c[3]) {
			t.Errorf("%s(%s) (%s): got %q", c[0], c[1], c[2], got)
		}
	}
}

type twins struct{}

func (twins) Probe(*voteArgs, *voteReply) {}
func (twins) Elect(*voteArgs, *voteReply) {}

func TestMethodsWithTheSameFieldsNeedNames(t *testing.T) {
	probe := func() *layout {
		return layoutOf("Raft.Probe", reflect.TypeOf(twins{}), reflect.TypeOf(voteArgs{}), reflect.TypeOf(voteReply{}))
	}
	if got := fmt.Sprint(probe().argsErr); got != "both it and Elect could be requestVote" {
		t.Errorf("got %q", got)
	}
	setFields(t, map[string]string{"preVote": "Probe"})
	if l := probe(); l.kind != preVote || l.argsErr != nil {
		t.Errorf("got %+v", l)
	}
}

func setFields(t *testing.T, names map[string]string) {
	Fields(names)
	t.Cleanup(func() {
		settings.Lock()
		defer settings.Unlock()
		settings.names, settings.layouts = options{}, map[layoutKey]*layout{}
	})
}

func setenv(t *testing.T, name, value string) {
	old := os.Getenv(name)
	os.Setenv(name, value)
	t.Cleanup(func() { os.Setenv(name, old) })
}

func TestOptionsNameTheRest(t *testing.T) {
	setenv(t, FieldsVariable, "prevLogTerm=At.Term, success=Fine|!Refused")
	setFields(t, map[string]string{"term": "Era", "prevLogIndex": "Anchor", "prevLogTerm": "Anchor"})
	args, reply := "Era Anchor At:position Entries:log LeaderCommit", "Era Refused:bool"
	if got := summary("Push", args, reply); got != "appendEntries Era Anchor At.Term Entries LeaderCommit Era Refused" {
		t.Fatalf("got %q", got)
	}
	l := layoutOf("Raft.Push", nil, structOf(args), structOf(reply))
	if v, err := l.response(appendEntries, reflect.New(structOf(reply))); err != nil || !v.Success {
		t.Errorf("got %+v, %v", v, err)
	}
	if v, err := l.request(reflect.New(structOf(args))); err != nil || !v.HasLog {
		t.Errorf("with a nil pointer, got %+v, %v", v, err)
	}
	Fields(map[string]string{"anchor": "PrevLogIndex"})
	if got := summary("Push", args, reply); !strings.HasPrefix(got, `"anchor" is not a key`) {
		t.Errorf("got %q", got)
	}
}

func TestOutcomeMayBeACode(t *testing.T) {
	setFields(t, map[string]string{"success": "Err:1"})
	reply := reflect.New(structOf("Term Err"))
	l := layoutOf("Raft.AppendEntries", nil, structOf(paperArgs), reply.Type())
	for code := int64(0); code < 3; code++ {
		reply.Elem().Field(1).SetInt(code)
		if v, err := l.response(appendEntries, reply); err != nil || v.Success != (code == 1) {
			t.Errorf("for %d, got %+v, %v", code, v, err)
		}
	}
}

func TestEntryMayNameItsElection(t *testing.T) {
	args := reflect.TypeOf(struct {
		Term, PrevLogIndex, PrevLogTerm int
		Entries                         []struct{ ElectionTerm int }
	}{})
	if l := layoutOf("Raft.AppendEntries", nil, args, nil); l.argsErr != nil || l.entryTerm == nil {
		t.Errorf("got %+v", l)
	}
}
