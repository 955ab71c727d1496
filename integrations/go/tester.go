package rafttrace

import (
	"reflect"
	"regexp"
	"strings"
	"sync"
	"unsafe"
)

type directive struct {
	Directive string `json:"directive"`
	// A server's name may be empty.
	Server *string `json:"server,omitempty"`
	Other  *string `json:"other,omitempty"`
	State  string  `json:"state,omitempty"`
	Name   *string `json:"name,omitempty"`
	Reason string  `json:"reason,omitempty"`
}

// MarkUnrecorded is MarkPartial with a reason, which raft-trace gives for its verdict INCONCLUSIVE.
// It returns whether the reason is new.
func (r *Recorder) MarkUnrecorded(reason string) bool {
	r.MarkPartial()
	if reason == "" {
		reason = "some messages are not recorded"
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.unrecorded[reason] {
		return false
	}
	r.unrecorded[reason] = true
	r.write(directive{Directive: "unrecorded", Reason: reason})
	return true
}

// SetLink records that the test cuts or restores the link for requests from server to other.
// Links are up at first, and only a change is written.
func (r *Recorder) SetLink(server, other string, isUp bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := [2]string{server, other}
	if r.downLinks[key] != isUp {
		return
	}
	r.downLinks[key] = !isUp
	state := "down"
	if isUp {
		state = "up"
	}
	r.write(directive{Directive: "link", Server: &server, Other: &other, State: state})
}

// SetReliable records whether the test's network delivers every message on a link that is up.
// It does at first, and only a change is written.
func (r *Recorder) SetReliable(isReliable bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isUnreliable != isReliable {
		return
	}
	r.isUnreliable = !isReliable
	state := "unreliable"
	if isReliable {
		state = "reliable"
	}
	r.write(directive{Directive: "network", State: state})
}

// Fail ends the trace with the failure of a test. reason is the test's message, or empty. Later events are dropped.
func (r *Recorder) Fail(name, reason string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.write(directive{Directive: "testFailed", Name: &name, Reason: reason})
	r.out = nil
}

var testMessage = regexp.MustCompile(`(?m)^ {4}\S+\.go:\d+: (.*)$`)

// lastMessage returns the first line of the last message of a testing.T, or nothing.
// The package testing has no method for this, and with -v it keeps no messages.
func lastMessage(t Test) string {
	value := reflect.Indirect(reflect.ValueOf(t))
	if value.Kind() != reflect.Struct || value.Type().PkgPath() != "testing" || !value.CanAddr() {
		return ""
	}
	mu, output := value.FieldByName("mu"), value.FieldByName("output")
	if !mu.IsValid() || mu.Type() != reflect.TypeOf(sync.RWMutex{}) || !output.IsValid() || output.Type() != reflect.TypeOf([]byte{}) {
		return ""
	}
	lock := (*sync.RWMutex)(unsafe.Pointer(mu.UnsafeAddr()))
	lock.RLock()
	defer lock.RUnlock()
	messages := testMessage.FindAllSubmatch(output.Bytes(), -1)
	if len(messages) == 0 {
		return ""
	}
	return strings.TrimSpace(string(messages[len(messages)-1][1]))
}
