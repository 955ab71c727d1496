package lab

import (
	"bytes"
	"fmt"
	"go/ast"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"strconv"
	"strings"
)

// position is a line of a source file.
type position struct {
	file string
	line int
}

func (p position) String() string { return place(p.file, p.line) }

// layerMaximum limits the wrappers that are followed, which may be recursive.
const layerMaximum = 8

// callers returns the places that send a request and that handle its reply.
//
// A wrapper is a function that passes on a message that it got as a parameter, which only the source shows.
// Without the source, it is a method whose name begins with "send".
func callers() (request, reply string) {
	counters := make([]uintptr, 4*layerMaximum)
	// This skips runtime.Callers, callers, Call and ClientEnd.Call.
	frames := runtime.CallersFrames(counters[:runtime.Callers(4, counters)])
	first, hasMore := frames.Next()
	stack := []position{{first.File, first.Line}}
	for hasMore {
		var frame runtime.Frame
		if frame, hasMore = frames.Next(); strings.HasSuffix(frame.File, ".go") {
			stack = append(stack, position{frame.File, frame.Line})
		}
	}
	stack = append(stack, creator())

	call, _, isRead := find("Call", stack[:1])
	if !isRead {
		if strings.Contains(first.Function, ").send") && !strings.Contains(first.Function, ".func") {
			return stack[1].String(), stack[1].String()
		}
		return stack[0].String(), stack[0].String()
	}
	sender, _ := follow(call, 1, stack[1:], func(site, *ast.Object) bool { return false })
	receiver, v := follow(call, 2, stack[1:], func(s site, v *ast.Object) bool {
		handles, _ := s.uses(v)
		return handles
	})
	if handles, returns := receiver.uses(v); v == nil || returns && !handles {
		receiver = sender
	}
	return sender.String(), receiver.String()
}

// follow goes from an argument of a call up to the function that makes its value, or to one at which it is told to stop.
func follow(s site, argument int, stack []position, stops func(site, *ast.Object) bool) (site, *ast.Object) {
	for i := 0; i < layerMaximum; i++ {
		p, isParameter := s.origin(s.argument(argument))
		if !isParameter || stops(s, s.argument(argument)) {
			break
		}
		outer, rest, isFound := find(p.function, stack)
		if !isFound {
			// The stack ends where its goroutine was started. Beyond that, only a single caller is certain.
			all := callsOf(p.function, s.file)
			if len(all) != 1 {
				break
			}
			outer = all[0]
		}
		s, argument, stack = outer, p.number, rest
	}
	return s, s.argument(argument)
}

// find returns the first call of a function in a stack, and the frames beyond it.
func find(name string, stack []position) (site, []position, bool) {
	for i, at := range stack {
		if at.file == "" {
			continue
		}
		for _, s := range callsOf(name, at.file) {
			if s.file == at.file && s.line <= at.line && at.line <= s.lastLine {
				return s, stack[i+1:], true
			}
		}
	}
	return site{}, nil, false
}

var createdBy = regexp.MustCompile(`^\ncreated by .*\n\t(.*\.go):(\d+)`)

// creator returns the go statement that started this goroutine. The runtime tells it only in the text of a stack.
func creator() position {
	text := make([]byte, 8<<10)
	text = text[:runtime.Stack(text, false)]
	if start := bytes.Index(text, []byte("\ncreated by ")); start >= 0 {
		if match := createdBy.FindSubmatch(text[start:]); match != nil {
			line, _ := strconv.Atoi(string(match[2]))
			return position{string(match[1]), line}
		}
	}
	return position{}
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
