//go:build simgo

package adapter

import (
	"bytes"
	"encoding/binary"
	"reflect"
	"slices"
	"strings"

	"whitewater/course/hooks"
	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/protocol"
)

// call takes the place of ClientEnd.Call.
func (n *node) call(to int, method string, args, reply any) bool {
	if n.isMade() {
		if _, exists := n.raft.Handler(method, nil); !exists {
			n.Fail("panic", "Raft has no RPC handler for %q, which is called at %s", method, hooks.Here())
			return false
		}
	}
	message := n.describe(method, reflect.ValueOf(args))
	message.To, message.Body = to, envelope{n.host.ID, n.ledTerm(), method, student.Encode(reflect.ValueOf(args))}.encode()
	n.noteRequest(method, message)
	body, err := []byte(nil), error(nil)
	if to == n.host.ID {
		body = n.Serve(message.Body).Body
	} else {
		n.storeMemory()
		body, err = n.host.Call(message, model.CallTimeouts*n.Timeout)
	}
	if err != nil || body == nil {
		return false
	}
	student.Decode(body[1:], reflect.ValueOf(reply))
	return true
}

func (n *node) describe(method string, args reflect.Value) protocol.Message {
	if rpc := n.RPCs[method]; rpc != nil && n.hasMessages {
		return rpc.Request(args)
	}
	return protocol.Message{Kind: "other", Name: method[strings.LastIndex(method, ".")+1:]}
}

func (n *node) noteRequest(method string, message protocol.Message) {
	n.sentCommit = max(n.sentCommit, message.Commit)
	if rpc := n.RPCs[method]; rpc != nil && rpc.Kind == "vote" && n.isMade() && n.hasStateFields() && !n.HasPreVote {
		n.campaigned = n.Term.Unsigned(n.memory())
	}
}

// Serve runs the method that a peer has called.
func (n *node) Serve(body []byte) protocol.Message {
	if !n.isMade() {
		return protocol.Message{}
	}
	e := decodeEnvelope(body)
	handler, _ := n.raft.Handler(e.method, e.args)
	request, rpc := n.describe(e.method, handler.Args), n.RPCs[e.method]
	n.noteCaller(e, request)
	n.watch("the handler of "+e.method[strings.LastIndex(e.method, ".")+1:], true, handler.Run)
	n.storeMemory()
	response := protocol.Message{Kind: "other", Name: request.Name + " reply"}
	if request.Kind != "other" {
		response = rpc.Response(request, handler.Reply)
	}
	// With CondInstallSnapshot, the reply comes first. That is safe, because a snapshot is committed.
	if response.Kind == "snapshot-response" && (response.Refused || response.Index > max(n.snapshot.Index, n.handed)) {
		response.Index = 0
	}
	response.Body = append([]byte{0}, student.Encode(handler.Reply)...)
	return response
}

// ledTerm is 0 unless the node leads.
func (n *node) ledTerm() uint64 {
	if n.last.Role == "leader" {
		return n.last.Term
	}
	return 0
}

func (n *node) noteCaller(e envelope, request protocol.Message) {
	term := request.Term
	if request.Kind == "other" {
		term = e.ledTerm
	}
	if request.Kind == "vote-request" {
		n.asked[e.from] = max(n.asked[e.from], term)
	} else if term >= max(n.leader.term, n.last.Term, 1) && e.from != n.host.ID {
		n.leader = ballot{term, e.from}
		n.adopted = n.leader
	}
}

// An envelope is the body of a request. By ledTerm, a follower knows its leader even if the arguments are not understood.
type envelope struct {
	from    int
	ledTerm uint64
	method  string
	args    []byte
}

func (e envelope) encode() []byte {
	return slices.Concat(binary.AppendUvarint([]byte{byte(e.from)}, e.ledTerm), []byte(e.method+" "), e.args)
}

func decodeEnvelope(body []byte) envelope {
	term, size := binary.Uvarint(body[1:])
	method, args, _ := bytes.Cut(body[1+size:], []byte(" "))
	return envelope{int(body[0]), term, string(method), args}
}
