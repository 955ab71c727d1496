package lab

import (
	"fmt"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"sync"

	"rafttrace"
	"rafttrace/internal/fields"
)

// commandFields maps the type of an entry to the number of its command's field. A test sends millions of entries.
var commandFields sync.Map

// commandOf returns the field of an entry that holds its command.
func commandOf(entry fields.Struct) reflect.Value {
	if !entry.IsValid() {
		return reflect.Value{}
	}
	if number, isKnown := commandFields.Load(entry.Type()); isKnown {
		return entry.Field(number.(int))
	}
	command := entry.Find(func(name string, value reflect.Value) bool {
		return value.Kind() == reflect.Interface || name == "command" || name == "cmd"
	})
	for i := 0; i < entry.NumField() && command.CanAddr(); i++ {
		if f := entry.Field(i); f.Type() == command.Type() && f.CanAddr() && f.UnsafeAddr() == command.UnsafeAddr() {
			commandFields.Store(entry.Type(), i)
		}
	}
	return command
}

// setCommand describes a command, if there is a field for it, by texts that gob's encoding does not change.
func (e *entryValues) setCommand(command reflect.Value) {
	if !command.IsValid() {
		return
	}
	e.Payload = rafttrace.Payload([]byte(spell(command)))
	if value := fields.Indirect(command); value.IsValid() {
		e.Type = value.Type().String()
	}
}

// spell omits what gob omits: pointers, unexported fields, and fields that are zero or empty.
func spell(value reflect.Value) string {
	var parts []string
	switch value = fields.Indirect(value); value.Kind() {
	case reflect.Invalid, reflect.Chan, reflect.Func:
	case reflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			field := value.Type().Field(i)
			if inner := fields.Indirect(value.Field(i)); field.PkgPath == "" && inner.IsValid() && !inner.IsZero() {
				if text := spell(inner); text != "" {
					parts = append(parts, field.Name+":"+text)
				}
			}
		}
	case reflect.Slice, reflect.Array:
		for i := 0; i < value.Len(); i++ {
			parts = append(parts, spell(value.Index(i)))
		}
	case reflect.Map:
		for _, key := range value.MapKeys() {
			parts = append(parts, spell(key)+":"+spell(value.MapIndex(key)))
		}
		sort.Strings(parts)
	case reflect.Int:
		return strconv.FormatInt(value.Int(), 10)
	default:
		return fmt.Sprint(value)
	}
	return strings.Join(parts, " ")
}
