package lab

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"io/ioutil"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"sync/atomic"

	"rafttrace"
)

// socketVariable names the environment variable in which the servers' processes inherit the path of the tester's socket.
const socketVariable = "RAFT_TRACE_SOCKET"

// greeting is what a server's process says first.
type greeting struct {
	Me   int
	Ends []string
}

// Listen begins the trace of a test whose servers are processes of their own, as in the lab of 2026. Call it in the
// tester before it starts them. They call Join in place of Start, and labrpc needs Sign, Sender and DeleteServer.
//
// A server reports each step over a Unix socket and waits until it is written, so the trace has the true order.
// Tests that listen cannot run in parallel.
func Listen(t rafttrace.Test) {
	dir, err := ioutil.TempDir("", "rafttrace")
	if err != nil {
		t.Errorf("rafttrace/lab: %v", err)
		return
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	path := filepath.Join(dir, "socket")
	listener, err := net.Listen("unix", path)
	if err != nil {
		t.Errorf("rafttrace/lab: %v", err)
		return
	}
	testers.Lock()
	// A test may create several clusters, one after the other.
	delete(testers.clusters, clusterOn(reflect.Value{}))
	c := newCluster(t, reflect.Value{})
	testers.Unlock()
	os.Setenv(socketVariable, path)
	t.Cleanup(func() {
		os.Unsetenv(socketVariable)
		listener.Close()
		c.mu.Lock()
		defer c.mu.Unlock()
		if len(c.latest) == 0 {
			c.giveUp("no server has called lab.Join: add the call, and rebuild the servers' program")
		}
	})
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			go c.serve(connection)
		}
	}()
}

// serve records one process until it ends.
func (c *cluster) serve(connection net.Conn) {
	defer connection.Close()
	decoder := gob.NewDecoder(connection)
	var g greeting
	if decoder.Decode(&g) != nil {
		return
	}
	i := c.start(g.Me, g.Ends)
	defer i.process.Stop()
	for {
		var n note
		if _, err := connection.Write([]byte{0}); err != nil || decoder.Decode(&n) != nil {
			return
		}
		i.record(n)
	}
}

var ownServer atomic.Value // *Server

// joined returns the result of Join, or nil.
func joined() *Server {
	s, _ := ownServer.Load().(*Server)
	return s
}

// Join is Start for a server in a process of its own. If its tester has not called Listen, nothing is recorded.
func Join(me int, ends interface{}) *Server {
	path := os.Getenv(socketVariable)
	if path == "" {
		return nil
	}
	connection, err := net.Dial("unix", path)
	if err != nil {
		fmt.Fprintf(os.Stderr, "rafttrace/lab: server %d is not recorded: %v\n", me, err)
		return nil
	}
	encoder := gob.NewEncoder(connection)
	// After an error the tester is gone, and the server runs on without a trace.
	tell := func(value interface{}) {
		if err == nil {
			err = encoder.Encode(value)
		}
		if err == nil {
			_, err = io.ReadFull(connection, []byte{0})
		}
	}
	names := endNames(ends)
	tell(greeting{me, names})
	s := newServer(me, names, func(n note) { tell(n) })
	ownServer.Store(s)
	return s
}

// sender is the name of the server that sent a request.
type sender string

// A signature ends the arguments, where gob does not look: the mark, the sender's name, and the name's length.
const signatureMark = "\xffrafttrace:"

// Sign adds the sender to the encoded arguments that the tester forwards to a server's process, for Sender to read.
func Sign(endname interface{}, args []byte) []byte {
	r, ok := routeOf(endname)
	if !ok {
		return args
	}
	signed := append(args[:len(args):len(args)], signatureMark+r.from.name...)
	return append(signed, byte(len(r.from.name)))
}

// Sender returns the first argument for Handle in a server's process, from arguments that Sign has returned.
func Sender(args []byte) interface{} {
	end := len(args) - 1
	if end < 0 {
		return nil
	}
	start := end - int(args[end])
	if start < 0 || start == end || !bytes.HasSuffix(args[:start], []byte(signatureMark)) {
		return nil
	}
	return sender(args[start:end])
}
