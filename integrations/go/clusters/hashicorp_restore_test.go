package clusters

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
)

func TestRestoreOfHashicorp(t *testing.T) {
	for name, hooks := range map[string]hooks{"messages": noHooks, "stores": allHooks, "state": stateHooks} {
		hooks := hooks
		t.Run(name, func(t *testing.T) {
			c := newSteeredCluster(t, hooks)
			if hooks == noHooks {
				c.recorder.MarkPartial()
			}
			c.check(c.nodes[0].raft.Restore(&raft.SnapshotMeta{Version: 1, Index: 20}, strings.NewReader(""), 0))
			c.replicate(0, 1, 2)
			trace := finish(t)
			trace.expectPartial(true)
			if out, err := exec.Command(os.Getenv("RAFT_TRACE"), "check", trace.path).Output(); err != nil {
				t.Errorf("$RAFT_TRACE check: %v\n%s", err, out)
			}
		})
	}
}
