package lab

import (
	"fmt"
	"reflect"
	"sort"
	"strings"

	"rafttrace"
	"rafttrace/internal/fields"
)

// payload returns an entry's command as a text that gob's encoding does not change.
func payload(entry fields.Struct) string {
	command := entry.Find(func(name string, value reflect.Value) bool {
		return value.Kind() == reflect.Interface || name == "command" || name == "cmd"
	})
	if !command.IsValid() {
		return ""
	}
	return rafttrace.Payload([]byte(spell(command)))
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
	default:
		return fmt.Sprint(value)
	}
	return strings.Join(parts, " ")
}
