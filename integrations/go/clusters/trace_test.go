package clusters

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/ioutil"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"rafttrace"
)

type line struct {
	Event, Server string
	Index         uint64
	Configuration rafttrace.Configuration
	After         struct{ Configuration rafttrace.Configuration }
	Dialect       struct{ Coverage string }
}

// trace is the finished trace of a test.
type trace struct {
	t     *testing.T
	path  string
	lines []line
}

// finish closes the test's recorder, and reads its file.
func finish(t *testing.T) trace {
	t.Helper()
	dir := os.Getenv(rafttrace.DirVariable)
	if dir == "" {
		dir = "traces"
	}
	result := trace{t: t, path: filepath.Join(dir, strings.ReplaceAll(t.Name(), "/", "_")+".ndjson")}
	if err := rafttrace.ForTest(t).Close(); err != nil {
		t.Fatal(err)
	}
	text, err := ioutil.ReadFile(result.path)
	for decoder := json.NewDecoder(bytes.NewReader(text)); err == nil && decoder.More(); {
		var next line
		err = decoder.Decode(&next)
		result.lines = append(result.lines, next)
	}
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// expect compares the lines of one event at a server, each as "index {[voters] [outgoing voters] [learners]}".
func (r trace) expect(server, event string, want ...string) {
	r.t.Helper()
	var got []string
	for _, line := range r.lines {
		if line.Event == "start" {
			line.Configuration = line.After.Configuration
		}
		if line.Server == server && line.Event == event {
			got = append(got, fmt.Sprint(line.Index, line.Configuration))
		}
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		r.t.Errorf("%s at %s: got %q, want %q", event, server, got, want)
	}
}

func (r trace) expectPartial(want bool) {
	r.t.Helper()
	got := false
	for _, line := range r.lines {
		got = got || line.Dialect.Coverage == "partial"
	}
	if got != want {
		r.t.Errorf("the trace is partial: %v", got)
	}
}

// expectCheckedQuorums runs the executable that RAFT_TRACE names.
func (r trace) expectCheckedQuorums() {
	r.t.Helper()
	r.expectPartial(false)
	out, err := exec.Command(os.Getenv("RAFT_TRACE"), "check", "--json", r.path).Output()
	var report struct {
		Verdict    string
		Properties []struct{ Name, Status string }
	}
	if err == nil {
		err = json.Unmarshal(out, &report)
	}
	status := ""
	for _, property := range report.Properties {
		if property.Name == "CommitQuorum" {
			status = property.Status
		}
	}
	isUnused := bytes.Contains(out, []byte(`"unusedEvidence"`))
	if err != nil || report.Verdict != "conforms" || status != "held" || isUnused {
		r.t.Errorf("$RAFT_TRACE check: verdict %q, CommitQuorum %q, unused evidence %v, error %v\n%s", report.Verdict, status, isUnused, err, out)
	}
}

// expectOnlyWithState records a faulty run twice: it must break the rule with the recovered state, and conform without it.
func expectOnlyWithState(t *testing.T, rule string, run func(*testing.T, hooks, *rafttrace.Recorder)) {
	t.Helper()
	for hooks, want := range map[hooks]string{allHooks: "conforms", stateHooks: "violates"} {
		var text bytes.Buffer
		recorder := rafttrace.New(&text)
		run(t, hooks, recorder)
		if err := recorder.Close(); err != nil {
			t.Fatal(err)
		}
		command := exec.Command(os.Getenv("RAFT_TRACE"), "check", "--json", "-")
		command.Stdin = &text
		out, exit := command.Output()
		var report struct{ Verdict string }
		if err := json.Unmarshal(out, &report); err != nil {
			t.Fatal(err, exit)
		}
		lacksRule := hooks == stateHooks && !bytes.Contains(out, []byte(rule))
		if report.Verdict != want || lacksRule {
			t.Errorf("%s: got %q, want %q\n%s", rule, report.Verdict, want, out)
		}
	}
}
