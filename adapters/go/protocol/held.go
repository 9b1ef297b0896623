package protocol

// The library runs past a StoreSync to the end of its call. To Whitewater it must look as if it had
// waited, so what it did after each write is held back here, and so are the calls that arrive meanwhile.

import "cmp"

const mixedWrites = "the adapter uses StoreSync and another way to write: use only one of them"

type held struct {
	about *About
	// One answer for each `written` to come. While there is one, a write is under way.
	answers []Output
	calls   []Call
	// What was stored last, and the commit index at the end of the last call.
	term   uint64
	vote   int
	commit uint64
	// Which ways to write the adapter has used.
	hasSyncWrites, hasOtherWrites bool
}

// answer fills in the answer to a call. run makes a call to the library.
func (h *held) answer(call *Call, out *Output, run func(*Call, *Output)) {
	if len(h.answers) == 0 {
		run(call, out)
		h.split(call, out)
		return
	}
	if call.Call != "written" {
		h.calls = append(h.calls, *call)
		return
	}
	*out, h.answers = h.answers[0], h.answers[1:]
	for len(h.answers) == 0 && len(h.calls) > 0 {
		next, later := &h.calls[0], &Output{}
		h.calls = h.calls[1:]
		run(next, later)
		later.refuseLate(next)
		if h.split(next, later); later.hasEnded() {
			*out, h.calls = *later, nil
			return
		}
		out.add(later)
	}
}

// split leaves in out what a call did up to its first write, and holds back the rest.
func (h *held) split(call *Call, out *Output) {
	commit := h.commit
	if out.Status != nil {
		h.commit = out.Status.Commit
	}
	h.hasSyncWrites = h.hasSyncWrites || len(out.earlier) > 0
	h.hasOtherWrites = h.hasOtherWrites || out.Write != nil
	if h.hasSyncWrites && h.hasOtherWrites {
		*out = Mistake(mixedWrites)
	}
	parts := out.earlier
	if out.earlier = nil; len(parts) == 0 || out.hasEnded() {
		return
	}
	for i := range parts {
		h.complete(parts[i].Write)
	}
	out.refuseLate(call)
	// Only the status at the end of a call is true. The log must not get ahead of the role and the
	// term, so these go out with the first write. A commit may depend on the last one.
	if status := clone(out.Status); status != nil {
		for _, entry := range parts[0].Committed {
			commit = max(commit, entry.Index)
		}
		status.Commit = min(status.Commit, commit)
		parts[0].Status = status
	}
	h.answers = append(parts[1:], *out)
	*out = parts[0]
}

// complete names the term and the vote. Otherwise Whitewater would store those of the status, even if
// the library forgets to.
func (h *held) complete(write *Write) {
	if h.about.Has("writes") {
		write.Term, write.Vote = cmp.Or(write.Term, clone(&h.term)), cmp.Or(write.Vote, clone(&h.vote))
		h.term, h.vote = *write.Term, *write.Vote
	}
}

func (o *Output) refuseLate(call *Call) {
	if o.Refused != "" {
		o.Fail(call, o.Refused)
		o.Refused = ""
	}
}
