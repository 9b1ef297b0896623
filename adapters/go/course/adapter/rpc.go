//go:build simgo

package adapter

import (
	"bytes"
	"reflect"
	"strings"

	"whitewater/course/hooks"
	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/protocol"
)

// call takes the place of ClientEnd.Call. A request is the sender, the method, a space and the arguments.
func (n *node) call(to int, method string, args, reply any) bool {
	if n.isMade() {
		if _, exists := n.raft.Handler(method, nil); !exists {
			n.Fail("panic", "Raft has no RPC handler for %q, which is called at %s", method, hooks.Here())
			return false
		}
	}
	message := n.describe(method, reflect.ValueOf(args))
	message.To, message.Body = to, append([]byte(string(rune(n.host.ID))+method+" "), student.Encode(reflect.ValueOf(args))...)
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
	name, args, _ := bytes.Cut(body[1:], []byte(" "))
	from, method := int(body[0]), string(name)
	handler, _ := n.raft.Handler(method, args)
	request, rpc := n.describe(method, handler.Args), n.RPCs[method]
	n.noteCaller(from, rpc, request.Term)
	n.watch("the handler of "+method[strings.LastIndex(method, ".")+1:], true, handler.Run)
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

func (n *node) noteCaller(from int, rpc *model.RPC, term uint64) {
	switch {
	case rpc == nil || !n.hasMessages:
	case rpc.Kind == "vote":
		n.asked[from] = max(n.asked[from], term)
	case term >= n.leader.term && term >= n.last.Term && from != n.host.ID:
		n.leader = ballot{term, from}
		n.adopted = n.leader
	}
}
