//go:build simgo

package sockets

import (
	"os"
	"syscall"
	"testing"

	"whitewater/folder"
)

func TestAChangeIsSeenEvenIfTheFilesTimeDoesNotShowIt(t *testing.T) {
	if !folder.SeesSyncs {
		t.Skip("the kit sees no syncs here")
	}
	c := newClusterOf(t, func(s *Server) { s.PowerCuts, s.SyncKeepsName = true, true }, func(_ *Host, node *Node) {
		file := must(os.OpenFile("a", os.O_RDWR|os.O_CREATE, 0o600))
		var mapped []byte
		node.Get = func(how string) (string, error) {
			before, data := string(must(os.ReadFile("a"))), []byte(how[:4])
			switch modified := must(file.Stat()).ModTime(); how {
			case "time set back":
				must(file.WriteAt(data, 0))
				must(0, os.Chtimes("a", modified, modified))
			case "mapping", "second write":
				if mapped == nil {
					mapped = must(syscall.Mmap(int(file.Fd()), 0, 4, syscall.PROT_WRITE, syscall.MAP_SHARED))
				}
				copy(mapped, data)
			default:
				must(file.WriteAt(data, 0))
			}
			return before, file.Sync()
		}
	})
	for _, ways := range [][]string{{"plain", "time set back"}, {"mapping", "second write"}} {
		for _, how := range ways {
			c.get(0, how).written(0)
		}
		c.start(0)
		c.written(0).results = nil
		c.get(0, "plain").written(0).expect(ways[1][:4])
	}
}
