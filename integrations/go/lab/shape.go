package lab

import (
	"fmt"
	"reflect"
)

// form is the sort of value that a field holds.
type form int

const (
	other form = iota
	number
	flag
	text
	// list is a slice of structs.
	list
	blob
)

// field is an exported field of a struct, or of a struct within it.
type field struct {
	// path is the name in Go, such as "Prev.Index".
	path string
	// names are the plain names that may tell its meaning, such as "previndex".
	names     []string
	steps     []int
	typ       reflect.Type
	form      form
	isNegated bool
	// yes is the value of an integer field that stands for true.
	yes int64
}

const depthMaximum = 4

func pointee(t reflect.Type) reflect.Type {
	for t != nil && t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return t
}

func formOf(t reflect.Type) form {
	switch kind := t.Kind(); {
	case kind >= reflect.Int && kind <= reflect.Uint64:
		return number
	case kind == reflect.Bool:
		return flag
	case kind == reflect.String:
		return text
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return blob
	case kind == reflect.Slice && pointee(t.Elem()).Kind() == reflect.Struct:
		return list
	}
	return other
}

// flatten lists the fields of a struct. owner is the plain name of the field that holds it, unless that is an envelope.
func flatten(t reflect.Type, path, owner string, steps []int) []field {
	if t = pointee(t); t == nil || t.Kind() != reflect.Struct || len(steps) == depthMaximum {
		return nil
	}
	var all []field
	for i := 0; i < t.NumField(); i++ {
		declared := t.Field(i)
		if declared.PkgPath != "" {
			continue
		}
		name := plain(declared.Name)
		f := field{path: path + declared.Name, steps: append(steps[:len(steps):len(steps)], i), typ: pointee(declared.Type)}
		if f.typ.Kind() == reflect.Struct {
			if envelope.spellings[name] || declared.Anonymous && !contains(name, "entry", "log", "snap") {
				name = owner
			}
			all = append(all, flatten(f.typ, f.path+".", name, f.steps)...)
			continue
		}
		f.form, f.names = formOf(f.typ), []string{owner + name}
		// Entry.Term is not the term of the message, but Log.PrevIndex is still its PrevIndex.
		if owner != "" && !termField.spellings[name] && !replyTermField.spellings[name] {
			f.names = append(f.names, name)
		}
		all = append(all, f)
	}
	return all
}

// in returns the field's value. Behind a nil pointer it is zero, because gob sends a pointer to zero as nil.
func (f *field) in(value reflect.Value) reflect.Value {
	for _, step := range f.steps {
		if value = indirect(value); !value.IsValid() {
			break
		}
		value = value.Field(step)
	}
	if value = indirect(value); !value.IsValid() {
		return reflect.Zero(f.typ)
	}
	return value
}

func indirect(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Ptr {
		value = value.Elem()
	}
	return value
}

func (f *field) number(value reflect.Value) int64 {
	if value = f.in(value); value.Kind() >= reflect.Uint {
		return int64(value.Uint())
	}
	return value.Int()
}

func (f *field) flag(value reflect.Value) bool {
	if f.form == number {
		return f.number(value) == f.yes
	}
	return f.in(value).Bool() != f.isNegated
}

func (f *field) hasName(accepts func(string) bool) bool {
	for _, name := range f.names {
		if accepts(name) {
			return true
		}
	}
	return false
}

// shape finds the fields of one struct by their meanings.
type shape struct {
	fields  []field
	options options
	// taken has the paths of the fields whose meaning is known.
	taken map[string]bool
}

func shapeOf(t reflect.Type, o options) *shape {
	return &shape{flatten(t, "", "", nil), o, map[string]bool{}}
}

// candidates returns the fields with the best claim to a meaning.
func (s *shape) candidates(m *meaning) []field {
	var best []field
	bestRank := 0
	for _, f := range s.fields {
		rank := 0
		yes, isCode := s.options.code(m.key, f.path)
		switch {
		case isCode && m.form == flag && f.form == number:
			rank, f.yes = 5, yes
		case f.form != m.form:
		case s.options.gives(m.key, f.path):
			rank = 5
		case m.form == flag && s.options.gives(m.key, "!"+f.path):
			rank, f.isNegated = 5, true
		case s.isGivenAway(f, m):
		case f.names[0] == m.paper:
			rank = 4
		case m.spellings[f.names[0]]:
			rank = 3
		case f.hasName(func(name string) bool { return m.spellings[name] }):
			rank = 2
		case f.hasName(m.isMisspelled), m == entriesField:
			rank = 1
		}
		if rank > bestRank {
			best, bestRank = nil, rank
		}
		if rank > 0 && rank == bestRank {
			best = append(best, f)
		}
	}
	return best
}

// isGivenAway returns whether the user gave a field another meaning. A name such as Term can serve in several structs.
func (s *shape) isGivenAway(f field, wanted *meaning) bool {
	for _, m := range meanings {
		if s.options.gives(m.key, f.path) && !m.spellings[f.names[0]] && f.names[0] != wanted.paper && f.names[0] != "term" {
			return true
		}
	}
	return false
}

func (s *shape) has(wanted ...*meaning) bool {
	for _, m := range wanted {
		if len(s.candidates(m)) == 0 {
			return false
		}
	}
	return true
}

// find returns the one field with a meaning.
func (s *shape) find(m *meaning) (*field, error) {
	switch found := s.candidates(m); {
	case len(found) == 0:
		return nil, fmt.Errorf("no field for %s", m.key)
	case len(found) > 1:
		return nil, fmt.Errorf("%s could be %s or %s", m.key, found[0].path, found[1].path)
	case s.taken[found[0].path]:
		return nil, fmt.Errorf("%s could be %s or something else", found[0].path, m.key)
	default:
		s.taken[found[0].path] = true
		return &found[0], nil
	}
}

// findPair returns the fields of an index and its term, or neither.
func (s *shape) findPair(index, term *meaning) (*field, *field, error) {
	indexField, err := s.find(index)
	termField, termErr := s.find(term)
	if err == nil {
		err = termErr
	}
	if err != nil {
		return nil, nil, err
	}
	return indexField, termField, nil
}

// hasUnexplained returns whether a field of one of these forms has no known meaning.
func (s *shape) hasUnexplained(forms ...form) bool {
	for _, f := range s.fields {
		isIdentity := f.form == number && identity.spellings[f.names[0]]
		for _, wanted := range forms {
			if f.form == wanted && !s.taken[f.path] && !isIdentity {
				return true
			}
		}
	}
	return false
}

// filter returns the fields that have no known meaning and that a test accepts. The test gets the plain path.
func (s *shape) filter(accepts func(path string, f form) bool) []field {
	var found []field
	for _, f := range s.fields {
		if !s.taken[f.path] && accepts(plain(f.path), f.form) {
			found = append(found, f)
		}
	}
	return found
}
