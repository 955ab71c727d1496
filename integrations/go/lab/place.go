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
	"sync"
)

// position is a line of a source file.
type position struct {
	file string
	line int
}

func (p position) String() string { return place(p.file, p.line) }

// layerMaximum limits the wrappers that are followed, which may be recursive.
const layerMaximum = 8

// path is the stack of a call, and the go statement of its goroutine if that matters.
type path struct {
	counters [4 * layerMaximum]uintptr
	creator  position
}

// citation has the places of a request and its reply.
type citation struct {
	request, reply string
	// needsCreator is whether a wrapper's caller is not on the stack.
	needsCreator bool
}

var citations sync.Map // path to citation

// callers returns the places that send a request and that handle its reply.
func callers() (request, reply string) {
	var p path
	// This skips runtime.Callers, callers, Call and ClientEnd.Call.
	count := runtime.Callers(4, p.counters[:])
	lookUp := func() citation {
		c, isKnown := citations.Load(p)
		if !isKnown {
			c = cite(p.counters[:count], p.creator)
			citations.Store(p, c)
		}
		return c.(citation)
	}
	c := lookUp()
	if c.needsCreator {
		p.creator = creator()
		c = lookUp()
	}
	return c.request, c.reply
}

// cite skips the wrappers of a call.
//
// A wrapper is a function that passes on a message that it got as a parameter, which only the source shows.
// Without the source, it is a method whose name begins with "send".
func cite(counters []uintptr, creator position) (c citation) {
	frames := runtime.CallersFrames(counters)
	first, hasMore := frames.Next()
	stack := []position{{first.File, first.Line}}
	for hasMore {
		var frame runtime.Frame
		if frame, hasMore = frames.Next(); strings.HasSuffix(frame.File, ".go") {
			stack = append(stack, position{frame.File, frame.Line})
		}
	}
	stack = append(stack, creator)

	call, _, isRead := find(stack[:1], named("Call"))
	if !isRead {
		at := stack[0]
		if strings.Contains(first.Function, ").send") && !strings.Contains(first.Function, ".func") {
			at = stack[1]
		}
		return citation{at.String(), at.String(), at.file == ""}
	}
	sender, _ := c.follow(call, 1, stack[1:], func(site, *ast.Object) bool { return false })
	receiver, v := c.follow(call, 2, stack[1:], func(s site, v *ast.Object) bool {
		handles, _ := s.uses(v)
		return handles
	})
	if handles, returns := receiver.uses(v); v == nil || returns && !handles {
		receiver = sender
	}
	c.request, c.reply = sender.String(), receiver.String()
	return c
}

// follow goes from an argument of a call up to the function that makes its value, or to one at which it is told to stop.
func (c *citation) follow(s site, argument int, stack []position, stops func(site, *ast.Object) bool) (site, *ast.Object) {
	for i := 0; i < layerMaximum; i++ {
		p, isParameter := s.origin(s.argument(argument))
		if !isParameter || stops(s, s.argument(argument)) {
			break
		}
		outer, rest, isFound := find(stack, named(p.function))
		if !isFound && len(stack) > 0 {
			// The next frame may have called the function as a value.
			outer, _, isFound = find(stack[:1], func(o site) bool { return o.function != s.function && len(o.call.Args) == p.count })
			rest = stack[1:]
		}
		if !isFound {
			// The stack ends where its goroutine was started. Beyond that, only a single caller is certain.
			c.needsCreator = true
			var all []site
			for _, o := range callsBeside(s.file) {
				if named(p.function)(o) {
					all = append(all, o)
				}
			}
			if len(all) != 1 {
				break
			}
			outer = all[0]
		}
		s, argument, stack = outer, p.number, rest
	}
	return s, s.argument(argument)
}

func named(function string) func(site) bool {
	return func(s site) bool { return function != "" && calledName(s.call) == function }
}

// find returns the first call in a stack that a test accepts, and the frames beyond it.
func find(stack []position, accepts func(site) bool) (site, []position, bool) {
	for i, at := range stack {
		if at.file == "" {
			continue
		}
		for _, s := range callsBeside(at.file) {
			if s.file == at.file && s.line <= at.line && at.line <= s.lastLine && accepts(s) {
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
