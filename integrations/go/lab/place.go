package lab

import (
	"fmt"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
)

// caller returns the place that calls labrpc, or the caller of a wrapper such as sendRequestVote.
func caller() string {
	counters := make([]uintptr, 4)
	// This skips runtime.Callers, caller, Call and ClientEnd.Call.
	frames := runtime.CallersFrames(counters[:runtime.Callers(4, counters)])
	frame, hasMore := frames.Next()
	if hasMore && strings.Contains(frame.Function, ").send") && !strings.Contains(frame.Function, ".func") {
		if outer, _ := frames.Next(); strings.HasSuffix(outer.File, ".go") {
			frame = outer
		}
	}
	return place(frame.File, frame.Line)
}

// handler returns the place of the method that handles "Raft.Method".
func handler(receiver reflect.Value, method string) string {
	m, ok := receiver.Type().MethodByName(methodName(method))
	if !ok {
		return ""
	}
	function := runtime.FuncForPC(m.Func.Pointer())
	return place(function.FileLine(function.Entry()))
}

func place(file string, line int) string {
	if !strings.HasSuffix(file, ".go") {
		return ""
	}
	return fmt.Sprintf("%s:%d", filepath.Base(file), line)
}
