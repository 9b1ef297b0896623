//go:build simgo

package sockets

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"runtime"
	"strings"
	"sync"
	"testing"

	"whitewater/protocol"
)

// newViewCluster names one RPC. The program gets its commands as the keys of Get.
func newViewCluster(t *testing.T, name string, start program) *cluster {
	return newClusterOf(t, func(s *Server) { s.RPCs = RPCs{"vote": {"name": name}} }, func(host *Host, node *Node) {
		do := start(host)
		node.Get = func(command string) (string, error) { return fmt.Sprint(do(command)), nil }
	})
}

func newClusterOf(t *testing.T, declare func(*Server), start func(*Host, *Node)) *cluster {
	editServer = func(s *Server) {
		s.About.Can, s.Reads = nil, "log"
		s.Start = func(host *Host) Node {
			node := Node{
				View: func() View { return View{Role: "follower", Term: 0, Commit: 0} },
				Put:  func(w Write) error { return fmt.Errorf("put %v", w) },
				Get:  func(string) (string, error) { return "", nil },
			}
			start(host, &node)
			return node
		}
		declare(s)
	}
	return newCluster(t, nil)
}

func (c *cluster) request(id int, fields string) *cluster {
	c.ask(id, json.RawMessage(fmt.Sprintf(`{"call":"request","node":%d,"request":"r",%s}`, c.handles[id], fields)))
	return c
}

func (c *cluster) get(id int, key string) *cluster {
	return c.request(id, fmt.Sprintf(`"op":"get","key":%q`, key))
}

// expectViews takes the views so far, as expect does with results.
func (c *cluster) expectViews(parts ...string) {
	c.Helper()
	c.results = nil
	for _, view := range c.views {
		c.results = append(c.results, string(must(json.Marshal(view))))
	}
	c.views = nil
	c.expect(parts...)
}

func TestViewSendsOnlyChanges(t *testing.T) {
	c := newClusterOf(t, func(*Server) {}, func(_ *Host, node *Node) {
		values, store := []string{}, map[string]string{}
		var vote *string
		node.Get = func(text string) (string, error) {
			values = strings.Fields(text)
			vote, store["x"] = &values[0], values[0]
			return "", nil
		}
		node.View = func() View {
			v := View{Role: "Leader", Term: uint8(2), Vote: vote, Commit: int32(-1), LogStart: 0, Store: store}
			for _, value := range values {
				v.Log = append(v.Log, Entry{Term: 1, Value: value})
			}
			return v
		}
	})
	c.expectViews(`{"role":"Leader","term":2,"vote":"","commit":-1,"logStart":0,"kept":0,"log":[],"store":{}}`, `"kept":0`)
	c.get(0, "a b").expectViews(`"vote":"a","commit":-1,"logStart":0,"kept":0,"log":[{"term":1,"value":"a"},{"term":1,"value":"b"}],"store":{"x":"a"}}`)
	c.get(0, "a b").tick(1).expectViews()
	c.get(0, "a c").expectViews(`"kept":1,"log":[{"term":1,"value":"c"}]}`)
	c.get(0, "a").expectViews(`"kept":1,"log":[]}`)
}

func TestViewAtASyncIsFromThatMoment(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("syncs are seen only on Linux")
	}
	c := newClusterOf(t, func(s *Server) { s.PowerCuts = true }, func(_ *Host, node *Node) {
		term := 0
		node.View = func() View { return View{Role: "follower", Term: term, Commit: 0} }
		node.Get = func(string) (string, error) {
			term = 1
			defer func() { term = 2 }()
			must(0, os.WriteFile("state", nil, 0o600))
			return "saved", must(os.Open(".")).Sync()
		}
	})
	c.get(0, "x").expect()
	c.expectViews(`"term":0`, `"term":0`, `"term":1`)
	c.call(0, protocol.Call{Call: "written"})
	c.expect("saved")
	c.expectViews(`"term":2`)
}

func TestViewMistakesHaveTheirLine(t *testing.T) {
	c := newClusterOf(t, func(*Server) {}, func(_ *Host, node *Node) {
		var mu sync.Mutex
		terms := []any{0}
		node.View = func() View {
			mu.Lock()
			defer mu.Unlock()
			return View{Role: "follower", Term: terms[0], Commit: 0}
		}
		node.Get = func(fault string) (string, error) {
			map[string]func(){"lock": mu.Lock, "panic": func() { terms = nil }, "type": func() { terms[0] = "1" }}[fault]()
			return "", nil
		}
	})
	for fault, why := range map[string]string{"lock": "blocks", "panic": "panics", "type": "needs an integer as Term, and has string"} {
		c.get(0, fault).expect("mistake: View " + why + ", at view_test.go:")
		c.start(0)
	}
}

func TestRequestsReachTheirFunctions(t *testing.T) {
	c := newClusterOf(t, func(s *Server) { s.About.Can = []string{"change", "transfer"} }, func(host *Host, node *Node) {
		node.Change = func(change Change) error { return fmt.Errorf("change %v", change) }
		if host.ID == 0 {
			node.Transfer = func(int) error { return errors.New("") }
		}
	})
	c.expect(`mistake: Node.Transfer and "transfer" in About.Can go together`)
	c.request(0, `"op":"put","key":"k","value":"v","client":3,"sequence":4`).expect("put {k v 3 4}")
	c.request(0, `"op":"change","id":2,"adds":true,"voters":[0,1,2]`).expect("change {2 true [0 1 2]}")
	c.request(0, `"op":"transfer","id":1`).expect("an error without a text")
}
