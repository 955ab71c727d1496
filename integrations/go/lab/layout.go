package lab

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"rafttrace/internal/fields"
)

// kind is one of Raft's RPCs, by its key in Fields.
type kind string

const (
	requestVote     kind = "requestVote"
	preVote         kind = "preVote"
	appendEntries   kind = "appendEntries"
	heartbeat       kind = "heartbeat"
	installSnapshot kind = "installSnapshot"
)

var kinds = []kind{requestVote, preVote, appendEntries, heartbeat, installSnapshot}

// values are the contents of a request or a reply, in the lab's own way of counting.
type values struct {
	Kind kind
	Term int64
	// LogIndex and LogTerm are those of the last, the previous or the last included entry.
	LogIndex, LogTerm int64
	HasLog            bool
	Entries           []entryValues
	HasEntryIndex     bool
	Commit            int64
	HasCommit         bool
	Success           bool
}

type entryValues struct {
	Index, Term int64
	// Type is the type of the command; it is empty for nil.
	Payload, Type string
}

// layout says where the arguments and the reply of one method have their values. An absent field is nil.
type layout struct {
	kind                                     kind
	term, logIndex, logTerm, entries, commit *field
	entryTerm, entryIndex                    *field
	replyTerm, success                       *field
	// A true mark makes a request a pre-vote or a heartbeat. snapshots are the fields of a snapshot within AppendEntries.
	marks, snapshots []field

	// argsErr and replyErr say why the requests or the replies cannot be read, and gaps what else is lost.
	argsErr, replyErr error
	gaps              []string
}

type layoutKey struct {
	method            string
	raft, args, reply reflect.Type
}

// layoutOf returns the layout of "Raft.Method". raft is the type that has the method, or nil if that is not known yet.
func layoutOf(method string, raft, args, reply reflect.Type) *layout {
	key := layoutKey{method, raft, pointee(args), pointee(reply)}
	settings.Lock()
	defer settings.Unlock()
	if settings.layouts[key] == nil {
		o, complaints := currentOptions()
		l := newLayout(key, o)
		l.gaps = append(complaints, l.gaps...)
		settings.layouts[key] = l
	}
	return settings.layouts[key]
}

func newLayout(key layoutKey, o options) *layout {
	l := &layout{}
	if l.kind, l.argsErr = identify(key, o); l.argsErr != nil {
		return l
	}
	var gap error
	if gap, l.argsErr = l.findArguments(shapeOf(key.args, o)); gap != nil && l.argsErr == nil {
		l.gaps = []string{fmt.Sprintf("a part of the arguments of %s is not recorded: %v", key.method, gap)}
	}
	l.replyErr = l.findReply(shapeOf(key.reply, o))
	return l
}

func methodName(method string) string { return method[strings.LastIndex(method, ".")+1:] }

// identify tells an RPC by its name, or else by its fields.
func identify(key layoutKey, o options) (kind, error) {
	name := methodName(key.method)
	if k := kindByName(name, o); k != "" {
		return k, nil
	}
	k := kindByShape(name, key.args, key.reply, o)
	if k == "" {
		return "", errors.New("neither its name nor its fields tell which RPC it is")
	}
	// Of two methods with the same fields, one may be a pre-vote or a heartbeat.
	for i := 0; key.raft != nil && i < key.raft.NumMethod(); i++ {
		m := key.raft.Method(i)
		if m.Name == name || m.Type.NumIn() != 3 || m.Type.NumOut() != 0 {
			continue
		}
		rival := kindByName(m.Name, o)
		if (rival == "" || rival == k) && kindByShape(m.Name, m.Type.In(1), m.Type.In(2), o) == k {
			return "", fmt.Errorf("both it and %s could be %s", m.Name, k)
		}
	}
	return k, nil
}

func kindByName(name string, o options) kind {
	for _, k := range kinds {
		if o.gives(string(k), name) {
			return k
		}
	}
	name = plain(name)
	isVote, isSnapshot := contains(name, "vote"), contains(name, "snap")
	isAppend := contains(name, "append", "heartbeat", "replic", "entries")
	switch {
	case isVote && !isSnapshot && !isAppend && contains(name, "prevote", "prerequest", "prereq"):
		return preVote
	case isVote && !isSnapshot && !isAppend:
		return requestVote
	case isSnapshot && !isVote && !contains(name, "entries"):
		return installSnapshot
	case isAppend && !isVote && !isSnapshot && contains(name, "heartbeat"):
		return heartbeat
	case isAppend && !isVote && !isSnapshot:
		return appendEntries
	}
	return ""
}

func kindByShape(name string, args, reply reflect.Type, o options) kind {
	s := shapeOf(args, o)
	mentions := func(s *shape, words ...string) bool {
		return len(s.filter(func(path string, _ form) bool { return contains(path, words...) })) > 0
	}
	var found []kind
	if s.has(prevIndexField, prevTermField, entriesField) {
		found = append(found, appendEntries)
	}
	if s.has(includedIndexField, includedTermField) && (s.hasUnexplained(blob) || mentions(s, "snap")) {
		found = append(found, installSnapshot)
	}
	if s.has(lastIndexField, lastTermField) && (mentions(s, "cand") || mentions(shapeOf(reply, o), "vote", "grant")) {
		if strings.HasPrefix(plain(name), "pre") {
			found = append(found, preVote)
		} else {
			found = append(found, requestVote)
		}
	}
	if len(found) != 1 {
		return ""
	}
	return found[0]
}

// findArguments returns an error if a request cannot be recorded, and a gap if it can be without one of its values.
// A value that the request evidently lacks, as in the first part of the lab, is no gap.
func (l *layout) findArguments(s *shape) (gap, err error) {
	if l.term, err = s.find(termField); err != nil {
		return nil, err
	}
	switch l.kind {
	case installSnapshot:
		l.logIndex, l.logTerm, err = s.findPair(includedIndexField, includedTermField)
		return nil, err
	case requestVote, preVote:
		l.logIndex, l.logTerm, gap = s.findPair(lastIndexField, lastTermField)
		l.marks = s.filter(func(path string, f form) bool { return f == flag && contains(path, "pre") })
	default:
		var prevErr error
		l.logIndex, l.logTerm, prevErr = s.findPair(prevIndexField, prevTermField)
		if err = l.findEntries(s); err != nil {
			return nil, err
		}
		l.commit, gap = s.find(commitField)
		// Without these fields, the request passes for a heartbeat that does not check the log.
		if prevErr != nil && (l.entries != nil || s.hasUnexplained(number)) {
			return nil, prevErr
		}
		l.marks = s.filter(func(path string, f form) bool { return f == flag && contains(path, "heart", "ishb") })
		l.snapshots = s.filter(func(path string, f form) bool { return f == blob || contains(path, "snap") })
	}
	if !s.hasUnexplained(number) {
		gap = nil
	}
	return gap, nil
}

func (l *layout) findEntries(s *shape) (err error) {
	if l.entries, err = s.find(entriesField); err != nil {
		// Entries in another form must not pass for a heartbeat.
		if s.hasUnexplained(list, blob, other) || len(s.filter(func(path string, _ form) bool { return contains(path, "entry.") })) > 0 {
			return err
		}
		return nil
	}
	entry := shapeOf(l.entries.typ.Elem(), s.options)
	if len(entry.fields) > 0 {
		l.entryTerm, err = entry.find(entryTermField)
		l.entryIndex, _ = entry.find(entryIndexField)
	}
	return err
}

func (l *layout) findReply(s *shape) (err error) {
	if s.options[plain(replyTermField.key)] == "" {
		s.options[plain(replyTermField.key)] = s.options[termField.key]
	}
	if l.replyTerm, err = s.find(replyTermField); err != nil {
		return err
	}
	switch {
	case l.kind == requestVote || l.kind == preVote:
		l.success, err = s.find(grantedField)
	case l.kind != installSnapshot || s.has(successField):
		l.success, err = s.find(successField)
	}
	return err
}

func (l *layout) request(args reflect.Value) (values, error) {
	if l.argsErr != nil {
		return values{}, l.argsErr
	}
	v := values{Kind: l.kind, Term: l.term.number(args)}
	for _, snapshot := range l.snapshots {
		if value := snapshot.in(args); !value.IsZero() && (snapshot.form != blob || value.Len() > 0) {
			return values{}, errors.New("they include a snapshot")
		}
	}
	for _, mark := range l.marks {
		switch {
		case mark.flag(args) && l.kind == requestVote:
			v.Kind = preVote
		case mark.flag(args) && l.kind == appendEntries:
			v.Kind = heartbeat
		}
	}
	if v.HasLog = l.logIndex != nil; v.HasLog {
		v.LogIndex, v.LogTerm = l.logIndex.number(args), l.logTerm.number(args)
	}
	if v.HasCommit = l.commit != nil; v.HasCommit {
		v.Commit = l.commit.number(args)
	}
	if l.entries == nil {
		return v, nil
	}
	entries := l.entries.in(args)
	v.Entries = make([]entryValues, 0, entries.Len())
	for i := 0; i < entries.Len(); i++ {
		if l.entryTerm == nil {
			return values{}, fmt.Errorf("no field for %s", entryTermField.key)
		}
		entry := entries.Index(i)
		e := entryValues{Term: l.entryTerm.number(entry)}
		if v.HasEntryIndex = l.entryIndex != nil; v.HasEntryIndex {
			e.Index = l.entryIndex.number(entry)
		}
		e.setCommand(commandOf(fields.Of(entry)))
		v.Entries = append(v.Entries, e)
	}
	return v, nil
}

// response reads the reply to a request of a kind.
func (l *layout) response(k kind, reply reflect.Value) (values, error) {
	if l.replyErr != nil {
		return values{}, l.replyErr
	}
	return values{Kind: k, Term: l.replyTerm.number(reply), Success: l.success == nil || l.success.flag(reply)}, nil
}
