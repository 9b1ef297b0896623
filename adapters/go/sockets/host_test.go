//go:build simgo

package sockets

import (
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"testing"
	"time"
)

func TestALostEntryIsTheFailureOfTheServer(t *testing.T) {
	raft := struct{ log []string }{[]string{"a", "", "b"}}
	c := newCluster(t, each(func(last string) any {
		if last == "4" {
			CurrentHost().Restore(nil, 4)
		}
		CurrentHost().ApplyUpTo(must(strconv.Atoi(last)), func(index int) (string, error) {
			if last == "6" {
				var mistake *string
				return *mistake, nil
			}
			return Field[string](raft, fmt.Sprint("log.", index-1)), nil
		})
		return "done"
	}))
	c.do(0, "2").do(0, "3").expect("a", "done", "b", "done")
	c.do(0, "5").do(0, "5").expect("done", "applied-entry-lost", "done")
	c.do(1, "4").do(1, "6").expect("done", "nil pointer")
}

func TestSuccessNeedsAMessageFromAPeerUnlessItIsARetry(t *testing.T) {
	c := newCluster(t, each(func(command string) any {
		if command == "dial" {
			_, err := net.Dial("tcp", "n0:80")
			return err
		}
		time.Sleep(must(time.ParseDuration(command)))
		CurrentHost().ConfirmWrite(command)
		return command
	}))
	c.do(0, "0s").do(0, "0s").expect("0s", "success-before-commit", "0s")
	c.do(0, "1ms").do(1, "dial").tick(1).hop().expect("1ms", "connection refused")
}

func TestFieldReadsPrivateFieldsOfOtherPackages(t *testing.T) {
	server := &struct {
		inner error
		term  uint64
	}{errors.New("leader"), 7}
	c := newCluster(t, each(func(path string) any {
		return fmt.Sprint(Field[string](server, path), Field[int](server, "term"))
	}))
	c.do(0, "inner.s").expect("leader7")
	c.do(0, "inner.x").expect(`mistake: sockets.Field: errors.errorString has no field "x", at host_test.go`)
	c.do(1, "term").expect("has the type uint64, not string")
}

func TestEachStartGetsACopyOfTheListedFiles(t *testing.T) {
	listedFiles = []string{"../go.m*"}
	c := newCluster(t, each(func(name string) any { return string(must(os.ReadFile(name))) }))
	c.do(0, "../go.mod").expect("module whitewater")
}

func TestAMessageIsNamedAfterItsCall(t *testing.T) {
	c := newCluster(t, usual).knowsPort(0, "/_goRPC_ n1:8001")
	for _, want := range [][3]string{
		{"get n1:8001/init?a=1", "GET /init", "200 response"},
		{"/_goRPC_ n1:8001", "Echo.Say", "Echo.Say response"},
	} {
		request := c.do(0, want[0]).flying[0].Name
		if got := [3]string{want[0], request, c.hop().take()[0].Name}; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
