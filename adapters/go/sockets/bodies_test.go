//go:build simgo

package sockets

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
)

// decodeLines numbers the lines of a stream, and takes any other body as one message.
func decodeLines(path string, body *Stream) (any, error) {
	if path != "/stream" {
		text, err := io.ReadAll(body)
		return map[string]string{"type": fmt.Sprint(path, " ", body.Status, " ", string(text))}, err
	}
	count, _ := body.State.(int)
	body.State = count + 1
	line, err := bufio.NewReader(body).ReadString(';')
	return map[string]string{"type": fmt.Sprint(count, line)}, err
}

func TestBodiesAreFoundWhereverAWriteEnds(t *testing.T) {
	const chunked = "Transfer-Encoding: chunked\r\n\r\n"
	for wire, want := range map[string]string{
		"POST /a HTTP/1.1\r\nContent-Length: 2\r\n\r\nxyGET /b HTTP/1.1\r\n\r\nPUT /c?q HTTP/1.1\r\n" + chunked + "1\r\nx\r\n2;e\r\nyz\r\n0\r\nT: 1\r\n\r\n": "/a 0 xy, /c 0 xyz",
		"POST /stream HTTP/1.1\r\n" + chunked + "3\r\na;b\r\n3\r\n;c;\r\n0\r\n\r\nPOST /stream HTTP/1.1\r\nContent-Length: 2\r\n\r\nd;":                      "0a;, 1b;, 2c;, 0d;",
		"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\nPOST /a HTTP/1.1\r\nContent-Length: 1\r\n\r\nx":                                                                     "",
	} {
		for size := 1; size <= len(wire); size++ {
			var b bodies
			var sent, found []string
			stream := &Stream{FromDialer: true}
			for write := range slices.Chunk([]byte(wire), size) {
				for _, p := range must(b.cut(stream, write, 1, decodeLines)) {
					if sent = append(sent, string(p.data)); p.fields != nil {
						found = append(found, strings.Split(string(p.fields), `"`)[3])
					}
				}
			}
			if got := strings.Join(found, ", "); got != want || strings.Join(sent, "") != wire {
				t.Fatalf("in writes of %d bytes, got %q in %q, want %q", size, got, sent, want)
			}
		}
	}
}

func TestEachMessageInAStreamedResponseTravelsWithItsFields(t *testing.T) {
	declare := func(s *Server) { s.RPCs, s.DecodeBody = RPCs{"vote": {"name": "vote"}}, decodeLines }
	c := newClusterOf(t, declare, func(host *Host, node *Node) {
		go http.ListenAndServe(host.Addresses[host.ID], http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			for _, part := range []string{"a;b", ";"} {
				io.WriteString(w, part)
				w.(http.Flusher).Flush()
			}
		}))
		node.Get = func(path string) (string, error) {
			text, err := io.ReadAll(must(http.Get("http://" + host.Addresses[1] + path)).Body)
			return string(text), err
		}
	})
	for path, want := range map[string]string{"/stream": `{"type":"0a;"}{"type":"1b;"}`, "/other": `{"type":"/other 200 a;b;"}`} {
		got := ""
		for _, message := range c.get(0, path).hop().flying {
			if message.RPC != nil {
				got += message.RPC.Fields
			}
		}
		if c.hop().expect("a;b;"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
