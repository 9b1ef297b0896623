//go:build simgo

package goroutines

import (
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"whitewater/protocol"
)

func expect(t *testing.T, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestAnErrorIsARefusalOrALaterFailure(t *testing.T) {
	quick := startToy(1, func(*Host) error { return errors.New("no") })
	slow := startToy(1, func(h *Host) error { time.Sleep(2 * h.Tick); return errors.New("no") })
	expect(t, quick.call("propose").Refused, "no")
	expect(t, slow.call("propose"), protocol.Output{})
	quick.call("tick") // each node has its own clock
	expect(t, slow.call("tick"), protocol.Output{})
	expect(t, slow.call("tick").Failed, []protocol.Failed{{Call: "propose", Request: "x", Why: "no"}})
}

func TestAnOperationReturnsWhenItsGoroutineDoes(t *testing.T) {
	n := startToy(1, func(h *Host) error {
		time.Sleep(h.Tick)
		h.Out.Violate("in-time", "%d tick late", 1)
		return errors.New("no")
	})
	expect(t, n.Do(&protocol.Call{Call: "operate", Request: "7"}), protocol.ErrPending)
	expect(t, n.host.Out.Returned, []protocol.Returned(nil))
	out := n.call("tick")
	expect(t, out.Returned, []protocol.Returned{{Request: "7", Error: "no"}})
	expect(t, out.Violations[0].Message, "1 tick late")
	expect(t, out.Violations[0].Frames[0].Function, "goroutines.TestAnOperationReturnsWhenItsGoroutineDoes")
}

func TestWritesBlockAndTakeTurns(t *testing.T) {
	durable := 0
	n := startToy(1, func(h *Host) error {
		h.Store(func() protocol.Write { return protocol.Write{State: fmt.Sprint("after ", durable)} })
		durable++
		return nil
	})
	expect(t, n.call("propose").Write.State, "after 0")
	expect(t, n.call("propose"), protocol.Output{})
	expect(t, n.call("written").Write.State, "after 1")
}

func TestARequestEndsWithAResponseALossOrATimeout(t *testing.T) {
	ask := func(h *Host) error {
		body, err := h.Call(protocol.Message{Body: []byte("hello")}, h.Tick)
		fmt.Fprintf(h.Log, "%s %v\n", body, err)
		return nil
	}
	client, restarted, server := startToy(1, ask), startToy(2, ask), startToy(3, nil)
	request := client.call("propose").Messages[0].Body
	response := server.call("step", request...).Messages[0].Body
	expect(t, server.call("step", request...), protocol.Output{})
	expect(t, client.call("step", response...).Log, []string{"hello <nil>"})
	expect(t, client.call("lost", client.call("propose").Messages[0].Body...).Log, []string{" connection lost"})
	restarted.call("propose")
	expect(t, restarted.call("step", response...), protocol.Output{})
	expect(t, restarted.call("tick").Log, []string{" i/o timeout"})
}

func TestRequestsOfOneConnectionAreServedInOrder(t *testing.T) {
	requests := startToy(1, func(h *Host) error {
		h.Send(protocol.Message{Body: []byte("b")}, h.Send(protocol.Message{Body: []byte("a")}, nil))
		return nil
	}).call("propose").Messages
	server, order := startToy(2, nil), ""
	expect(t, server.call("step", requests[1].Body...), protocol.Output{})
	for _, response := range server.call("step", requests[0].Body...).Messages {
		order += string(decodePacket(response.Body).body)
	}
	expect(t, order, "ab")
}

func TestAPanicInAnyGoroutineIsAnAnswer(t *testing.T) {
	n := startToy(1, func(h *Host) error { go func() { panic(fmt.Sprintf("bad %p", h)) }(); return nil })
	defer n.Release()
	expect(t, n.call("propose").Panic, "bad 0x…")
}

func TestAPanicAfterAStorageErrorIsAStop(t *testing.T) {
	n := startToy(1, func(*Host) error { panic(fmt.Errorf("cannot save: %v", protocol.ErrStorage)) })
	defer n.Release()
	expect(t, n.call("propose"), protocol.Output{Stopped: "cannot save: " + protocol.ErrStorage.Error()})
}
