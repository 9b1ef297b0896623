//go:build simgo

package sockets

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"slices"
	"strings"
	"testing"
	"time"
)

type Echo struct{}

func (Echo) Say(text string, reply *string) error {
	*reply = fmt.Sprint(text, " from n", CurrentHost().ID)
	return nil
}

var sharedClient = &http.Client{Transport: &http.Transport{}, Timeout: 500 * time.Millisecond}

func init() {
	http.HandleFunc("/init", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "from init") })
}

// usual serves HTTP and net/rpc with the defaults. A command is a way to call, and an address.
func usual(host *Host) func(string) any {
	served := 0
	must(0, rpc.Register(Echo{}))
	rpc.HandleHTTP()
	http.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		served++
		fmt.Fprint(w, "request ", served, " of n", host.ID)
	})
	go http.ListenAndServe(fmt.Sprint(":800", host.ID), nil)
	go rpc.Accept(must(net.ListenTCP("tcp", must(net.ResolveTCPAddr("tcp", ":9000")))))
	return func(command string) any {
		switch how, address, _ := strings.Cut(command, " "); how {
		case "get":
			return textOf(http.Get("http://" + address))
		case "shared":
			return textOf(sharedClient.Get("http://" + address))
		case "rpc":
			return say(rpc.Dial("tcp", address))
		default:
			return say(rpc.DialHTTPPath("tcp", address, how))
		}
	}
}

func textOf(response *http.Response, err error) any {
	if err != nil {
		return err
	}
	defer response.Body.Close()
	return string(must(io.ReadAll(response.Body)))
}

func say(client *rpc.Client, err error) any {
	if err != nil {
		return err
	}
	defer client.Close()
	var reply string
	if err := client.Call("Echo.Say", "hello", &reply); err != nil {
		return err
	}
	return reply
}

// knowsPort makes a call with a handshake, so that the next dial of that port needs none.
func (c *cluster) knowsPort(id int, command string) *cluster {
	c.Helper()
	c.do(id, command).hop().hop().hop().hop().hop().hop().expect("hello")
	return c
}

func TestACallOnANewConnectionTakesOneRoundTrip(t *testing.T) {
	c := newCluster(t, usual)
	c.do(0, "get 127.0.0.1:8001").hop().hop().expect("request 1 of n1")
	c.do(1, "get n0:8000/init").hop().hop().expect("from init")
	c.knowsPort(0, "rpc n1:9000").do(0, "rpc n1:9000").hop().hop().expect("hello from n1")
	c.do(1, "/_goRPC_ :8000").hop().hop().expect("hello from n0")
}

func TestANodeCallsItselfAtOnceEvenWithASharedTransport(t *testing.T) {
	c := newCluster(t, usual)
	c.do(0, "shared localhost:8000").expect("request 1 of n0")
	c.do(0, "/_goRPC_ localhost:8000").expect("hello from n0")
	c.do(1, "shared localhost:8000").hop().hop().expect("request 2 of n0")
}

func TestAWrongAddressGivesTheErrorOfARealNetwork(t *testing.T) {
	c := newCluster(t, usual)
	c.do(0, "get nobody.invalid").expect("dial tcp: lookup nobody.invalid: no such host")
	c.do(0, "rpc localhost:8002").expect("dial tcp 127.0.0.1:8002: connect: connection refused")
	c.do(0, "rpc n1:9001").hop().hop().expect("connection refused")
	c.knowsPort(0, "/_goRPC_ n1:8001").do(0, "/wrong n1:8001").hop().hop().expect("connection refused")
}

func TestACallWithoutAResponseEnds(t *testing.T) {
	c := newCluster(t, usual)
	call := func() *cluster { return c.knowsPort(0, "rpc n1:9000").do(0, "rpc n1:9000") }
	call().lose().expect("connection reset")
	call().hop().lose().hop().expect("connection reset")
	// No node is told of the next losses.
	c.do(0, "shared n1:8001").take()
	c.tick(6).expect("Client.Timeout exceeded")
	call().take()
	c.tick(12).expect("connection reset")
	call().hop().take()
	c.tick(22).expect("connection reset")
	call().hop().take()
	c.start(1)
	c.tick(12).expect("connection reset")
}

func TestAShortRequestTimeoutLastsAnElectionTimeout(t *testing.T) {
	const short = 30 * time.Millisecond
	c := newCluster(t, func(*Host) func(string) any {
		must(net.Listen("tcp", ":80"))
		return func(how string) any {
			switch how {
			case "client":
				return textOf((&http.Client{Timeout: short}).Get("http://n1"))
			case "deadline":
				conn := must(net.Dial("tcp", "n1:80"))
				must(0, conn.SetDeadline(time.Now().Add(short)))
				_, err := io.ReadAll(conn)
				return err
			}
			<-time.After(short)
			return "late"
		}
	})
	for how, want := range map[string]string{"client": "exceeded", "deadline": "i/o timeout", "select": "late"} {
		c.do(0, how).tick(9).expect()
		c.tick(2).expect(want)
	}
}

// stream has one connection from n0 to n1, which reports all that it has read once that is closed.
func stream(host *Host) func(string) any {
	if host.ID == 1 {
		listener := must(net.Listen("tcp", ":8001"))
		go func() {
			for {
				host.Apply(fmt.Sprintf("read <%s>", must(io.ReadAll(must(listener.Accept())))))
			}
		}()
		return nil
	}
	conn := must(net.Dial("tcp", ":8001")).(*net.TCPConn)
	must(0, conn.SetNoDelay(true))
	return func(text string) any {
		if text == "close" {
			return conn.Close()
		}
		return must(io.WriteString(conn, text))
	}
}

func TestBytesArriveOnceAndInOrder(t *testing.T) {
	c := newCluster(t, stream)
	c.do(0, "a").do(0, "bc").do(0, "close").expect("1", "2", "nil")
	slices.Reverse(c.flying)
	c.flying = slices.Concat(c.flying, c.flying)
	c.hop().expect("read <abc>")
}

func TestAnUnusedConnectionWaitsForItsPeer(t *testing.T) {
	newCluster(t, stream).lose().tick(50).do(0, "a").do(0, "close").hop().expect("1", "nil", "read <a>")
}
