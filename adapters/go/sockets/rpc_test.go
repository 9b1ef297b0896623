//go:build simgo

package sockets

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

func (c *cluster) expectFlying(names ...string) *cluster {
	c.Helper()
	var got []string
	for _, message := range c.flying {
		got = append(got, message.Name)
	}
	if !slices.Equal(got, names) {
		c.Errorf("got the messages %q, want %q", got, names)
	}
	return c
}

// expectRPC wants one message, with these among its fields.
func (c *cluster) expectRPC(fields string) *cluster {
	c.Helper()
	if len(c.flying) != 1 || c.flying[0].RPC == nil {
		c.Fatalf("got %d messages and %q, want one RPC", len(c.flying), c.results)
	}
	if got := c.flying[0].RPC.Fields; !strings.Contains(got, fields) {
		c.Errorf("got %s, want %s", got, fields)
	}
	return c
}

type Ballot struct {
	Term    int
	Entries []any
}

type Voter struct{ calls int }

func (v *Voter) Vote(request Ballot, reply *Ballot) error {
	v.calls++
	*reply = Ballot{v.calls, request.Entries}
	return nil
}

func (v *Voter) Forward(request Ballot, reply *Ballot) error { return v.Vote(request, reply) }

func (*Voter) Fail(Ballot, *Ballot) error { return errors.New("not the leader") }

func voterOver(serve func(net.Listener), dial func(network, address string) (*rpc.Client, error)) program {
	gob.Register(Write{})
	return func(host *Host) func(string) any {
		must(0, rpc.Register(&Voter{}))
		go serve(must(net.Listen("tcp", host.Addresses[host.ID])))
		var client *rpc.Client
		return func(method string) any {
			if method == "dial" {
				client = must(dial("tcp", host.Addresses[1]))
				return "dialed"
			}
			var reply Ballot
			err := client.Call("Voter."+method, &Ballot{Entries: []any{Write{Key: "k"}, 7}}, &reply)
			return fmt.Sprint(reply, err, " ", reflect.TypeOf(err))
		}
	}
}

func checkNetRPC(c *cluster) {
	c.get(0, "dial").expectFlying().expect("dialed")
	c.get(0, "Vote").expectRPC(`{"Term":0,"Entries":[0,0]}`)
	c.flying = append(c.flying, c.flying...)
	c.hop().expectRPC(`"Term":1`).hop().expect("{1 [{k  0 0} 7]} <nil>")
	c.get(0, "Fail").hop().hop().expect("not the leader rpc.ServerError")
	c.get(0, "Missing").hop().hop().expect("can't find method")
	c.get(0, "Vote").lose().get(0, "Vote").expect("reset by peer *net.OpError", "shut down")

	duplicate := c.get(0, "dial").get(0, "Forward").flying
	c.hop().hop().expect("dialed", "{2 ")
	c.start(1)
	c.flying = duplicate
	c.hop().hop().get(0, "Vote").hop().hop().expect("reset by peer")
	c.get(0, "dial").get(0, "Vote").hop().hop().expect("dialed", "{1 ")
}

func TestNamedRPCOverDial(t *testing.T) {
	checkNetRPC(newViewCluster(t, "vote", voterOver(rpc.Accept, rpc.Dial)))
}

func TestNamedRPCOverDialHTTP(t *testing.T) {
	checkNetRPC(newViewCluster(t, "vote", voterOver(func(l net.Listener) {
		rpc.HandleHTTP()
		must(0, http.Serve(l, nil))
	}, rpc.DialHTTP)))
}

func TestNamedRPCNeedsTheUsualCodec(t *testing.T) {
	c := newViewCluster(t, "vote", voterOver(func(l net.Listener) { must(io.ReadAll(must(l.Accept()))) }, rpc.Dial))
	c.get(0, "dial").get(0, "Vote").tick(1).expect("dialed", "mistake: the server reads port 8001 itself")
}

func TestNamedRPCOverHTTP(t *testing.T) {
	c := newViewCluster(t, "/vote", func(host *Host) func(string) any {
		go http.ListenAndServe(host.Addresses[host.ID], http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch r.URL.RawQuery {
			case "abort":
				panic(http.ErrAbortHandler)
			case "slow":
				w.WriteHeader(http.StatusConflict)
				w.(http.Flusher).Flush()
				time.Sleep(150 * time.Millisecond)
			}
			fmt.Fprintf(w, `{"type":%q}`, r.Header.Get("Content-Type"))
		}))
		client := &http.Client{Timeout: 10 * time.Millisecond}
		return func(command string) any {
			path, body, _ := strings.Cut(command, " ")
			response, err := client.Post("http://localhost:8001"+path, "mine", strings.NewReader(body))
			if err != nil {
				return err
			}
			return fmt.Sprint(response.StatusCode, string(must(io.ReadAll(response.Body))))
		}
	})
	c.get(0, `/raft/vote {"term":3}`).expectRPC(`{"term":3}`).hop().expectRPC(`{"type":"mine"}`).hop().expect(`200{"type":"mine"}`)
	c.get(0, "/vote?term=4").expectRPC(`{"term":"4"}`).lose().expect("connection reset")
	c.get(0, "/vote?slow").hop().expectFlying().tick(2).expectRPC("mine").hop().expect("409{")
	c.get(0, "/vote?abort").hop().hop().expect("connection reset")
	// A late response lengthens the next deadlines, for a while.
	for _, result := range []string{"deadline exceeded", "200{", "deadline exceeded"} {
		held := c.get(0, "/vote").take()
		c.tick(8).flying = held
		if c.hop().hop().expect(result); result == "200{" {
			c.tick(70)
		}
	}
	c.get(0, "/other").expectFlying("POST /other").hop().hop().expect("200{")
}

func TestProtobufFields(t *testing.T) {
	var message struct {
		Index   int32    `protobuf:"zigzag32,1,opt"`
		Term    *uint64  `protobuf:"fixed64,2,opt"`
		Packed  []int64  `protobuf:"varint,3,rep,packed"`
		Entries [][]byte `protobuf:"bytes,4,rep"`
	}
	data := []byte{8, 1, 17, 5, 0, 0, 0, 0, 0, 0, 0, 26, 3, 1, 0x80, 1, 34, 0, 34, 1, 9, 40, 1}
	value := reflect.ValueOf(&message).Elem()
	const want = `{"Index":-1,"Term":5,"Packed":[0,0],"Entries":[0,0]}`
	if !decodeProtobuf(data, value) || string(fieldsOf(value)) != want {
		t.Errorf("got %s, want %s", fieldsOf(value), want)
	}
	if decodeProtobuf(data[:5], value) {
		t.Error("a truncated message was accepted")
	}
}
