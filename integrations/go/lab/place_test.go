package lab

import (
	"fmt"
	"io/ioutil"
	"strings"
	"testing"
)

// client has labrpc's Call, and wrappers as labs write them.
type client struct{ done chan bool }

func (c client) Call(method string, args, reply interface{}) (ok bool) {
	defer func() { c.done <- true }()
	defer Call("a1", method, args, reply)(&ok)
	return true
}

func (c client) ask(args *voteArgs, reply *voteReply) bool {
	return c.Call("Raft.RequestVote", args, reply)
}

func (c client) retry(reply *voteReply, args voteArgs) {
	own := args
	c.ask(&own, reply)
}

func (c client) askAndCount(args *voteArgs, reply *voteReply) {
	c.ask(args, reply) // counts
	if reply.VoteGranted {
		return
	}
}

func (c client) askWithTimeout(args *voteArgs, reply *voteReply) {
	go func() { c.ask(args, reply) }()
}

func (c client) fetch(args *voteArgs) *voteReply {
	reply := &voteReply{}
	c.ask(args, reply)
	return reply
}

func (c client) sendOwnRequest() {
	c.Call("Raft.RequestVote", &voteArgs{Term: 1}, &voteReply{}) // builds
}

func (c client) sender() func(args, reply interface{}) {
	return func(args, reply interface{}) { c.ask(args.(*voteArgs), reply.(*voteReply)) }
}

func TestMessagesAreCitedAtTheirCaller(t *testing.T) {
	source, err := ioutil.ReadFile("place_test.go")
	if err != nil {
		t.Fatal(err)
	}
	p, c := startPair(t), client{make(chan bool, 1)}
	expect := func(request, reply string) {
		t.Helper()
		<-c.done
		var cited []interface{}
		for _, l := range p.read() {
			if l["message"] != nil {
				cited = append(cited, l["caller"])
			}
		}
		for i, comment := range []string{request, reply} {
			before := strings.Split(string(source), "// "+comment+"\n")[0]
			if got := cited[len(cited)-2+i]; got != fmt.Sprintf("place_test.go:%d", strings.Count(before, "\n")+1) {
				t.Errorf("%q is cited at %v", comment, got)
			}
		}
	}
	args, reply := &voteArgs{Term: 1}, &voteReply{}
	c.ask(args, reply) // any name
	expect("any name", "any name")
	c.retry(reply, *args) // layers
	expect("layers", "layers")
	go c.ask(args, reply) // goroutine
	expect("goroutine", "goroutine")
	go c.retry( // several lines
		reply, *args,
	)
	expect("several lines", "several lines")
	go c.askAndCount(args, reply) // sends
	expect("sends", "counts")
	c.askWithTimeout(args, reply) // inner goroutine
	expect("inner goroutine", "inner goroutine")
	c.fetch(args) // result
	expect("result", "result")
	go func(args *voteArgs) {
		c.ask(args, reply) // literal
	}(args)
	expect("literal", "literal")
	named := func(args *voteArgs, reply *voteReply) { c.ask(args, reply) }
	go named(args, reply) // named literal
	expect("named literal", "named literal")
	send := c.sender()
	send(args, reply) // closure
	expect("closure", "closure")
	method := c.ask
	go method(args, reply) // method value
	expect("method value", "method value")
	c.sendOwnRequest()
	expect("builds", "builds")
}
