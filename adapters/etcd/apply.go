package main

import "whitewater/protocol"

// batch has the committed entries of one Ready, and what the node is told once they are applied.
type batch struct {
	entries   []entry
	responses []message
}

// apply hands out the entries that wait, up to the limit.
func (n *node) apply(out *protocol.Output) {
	for len(n.unapplied) > 0 {
		oldest := &n.unapplied[0]
		for ; len(oldest.entries) > 0; oldest.entries = oldest.entries[1:] {
			e := oldest.entries[0]
			if value(e.Index) > n.limit {
				return
			}
			committed := entryFrom(e)
			if committed.Kind == "configuration" {
				n.members = field(n.ApplyConfChange(changeIn(e)))
				committed.Members = new(membersFrom(n.members))
				n.status.Members = n.membersInUse()
			}
			out.Committed = append(out.Committed, committed)
		}
		n.stepAll(oldest.responses)
		n.unapplied = n.unapplied[1:]
	}
}

// skipUnapplied is for a snapshot that was received. It covers all entries that wait.
func (n *node) skipUnapplied() {
	for _, skipped := range n.unapplied {
		n.stepAll(skipped.responses)
	}
	n.unapplied = nil
}

// compact waits until the library has been told that the entries are applied, as `Compact` requires.
func (n *node) compact(index uint64) error {
	if index > n.BasicStatus().Applied {
		n.compactTo = index
		return nil
	}
	n.compactTo = 0
	return n.Compact(index)
}
