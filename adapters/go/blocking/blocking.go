// Package blocking connects a Raft library that has no goroutines or timers of its own, and whose
// storage blocks. Call Store, Send and Apply when the library does. None of them waits, but the kit
// holds back all that follows a write, and all further calls, until the write is durable.
package blocking

import (
	"io"
	"slices"

	"whitewater/protocol"
)

// Library is one node of your library. With "status" in About.Reports, it also has the method
// `Status() protocol.Status`, which is asked only between calls. A Library may also implement
// protocol.Owner.
type Library interface {
	// Do makes the call `tick`, `step` or `propose`, or one that About.Can allows. An error means
	// that the library rejects the call. With About.Operations, Do also gets the call `operate`.
	Do(call *protocol.Call) error
}

// Start creates a node from its persisted state. An error means that it cannot run with these options.
type Start func(host *Host, call *protocol.Call) (Library, error)

// Run answers calls until standard input ends.
func Run(about protocol.About, start Start) {
	protocol.Run(about, start.node)
}

// Serve is Run with any input and output.
func Serve(input io.Reader, output io.Writer, about protocol.About, start Start) {
	protocol.Serve(input, output, about, start.node)
}

// Host is the disk, the network and the state machine of one node.
type Host struct {
	// Out is for output that has no method here, such as confirmed reads and the library's log lines.
	Out protocol.Output

	wantsStacks bool
}

// Store writes to the disk. Without "writes" in About.Reports, a write has only State, which replaces
// the last one. With it, a write without Term or Vote keeps the one that was stored last.
func (h *Host) Store(write protocol.Write) {
	h.noteStack("store")
	h.Out.StoreSync(write)
}

// Folder returns a real folder for the library's own files, with what a crash has left of them. Each
// sync in it is a Store, so use no other way to write. See ../folder/README.md.
func (h *Host) Folder() string { return protocol.Folder(&h.Out, func() { h.noteStack("store") }) }

// Send sends a message, whose Body the receiver gets in `step`. Without "messages" in About.Reports,
// it needs only To and Body.
func (h *Host) Send(message protocol.Message) {
	h.noteStack("send")
	message.Body = slices.Clone(message.Body)
	h.Out.Messages = append(h.Out.Messages, message)
}

// Apply hands a committed entry to the state machine. Without "writes" in About.Reports, only its
// Data counts, and one with a Kind is left out.
func (h *Host) Apply(entry protocol.Entry) {
	h.noteStack("apply")
	h.Out.Committed = append(h.Out.Committed, entry)
}

// Restore says that the library has loaded a snapshot of its own, which holds these commands. It is
// for an adapter without "writes" in About.Reports.
func (h *Host) Restore(commands []string) { h.Out.Restore(commands) }

func (h *Host) noteStack(at string) {
	if h.wantsStacks {
		h.Out.Stacks = append(h.Out.Stacks, protocol.StackAt(at)...)
	}
}

type node struct {
	host    Host
	library Library
}

func (start Start) node(call *protocol.Call) (protocol.Node, error) {
	n, own := &node{host: Host{wantsStacks: call.Stacks}}, *call
	var err error
	if n.library, err = start(&n.host, &own); err != nil {
		return nil, err
	}
	return n, nil
}

func (n *node) Do(call *protocol.Call) error {
	// Whitewater may guess that there is a write. The end of a real one never comes here.
	if call.Call == "written" {
		return nil
	}
	if call.Call == "operate" {
		return n.library.Do(call)
	}
	// What the library did before it refused is reported, too.
	if err := n.library.Do(call); err != nil {
		n.host.Out.Refused = err.Error()
	}
	return nil
}

func (n *node) Take(out *protocol.Output) {
	if library, ok := n.library.(interface{ Status() protocol.Status }); ok {
		status := library.Status()
		n.host.Out.Status = &status
	}
	n.host.Out.Own = protocol.OwnValues(n.library)
	*out, n.host.Out = n.host.Out, protocol.Output{}
}
