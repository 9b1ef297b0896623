package protocol

import (
	"encoding/base64"
	"encoding/json"
	"strconv"
)

// line is an answer as JSON, in which a comma follows every value. The frequent fields are written
// here, because encoding/json would take longer than the library.
type line []byte

func (l line) ticked(ticks int, outputs []*Output) line {
	l = l.number(`{"ticks":`, ticks)
	return list(l, `"outputs":[`, outputs, func(l line, o **Output) line { return l.output(*o) }).end('}')
}

func (l line) output(o *Output) line {
	if o.StatusAfterWrite != nil || o.WantsSnapshot || o.TransferAborted || o.Stopped != "" || len(o.Failed)+len(o.Log) > 0 ||
		o.Restored != nil || o.AdapterError != "" || len(o.Stacks)+len(o.Paused)+len(o.Memory) > 0 || o.Diagnosis != nil ||
		o.StoredMembers != nil || o.ShutDown != nil || o.Unnamed != nil || o.Slow != "" ||
		len(o.Raised)+len(o.Own)+len(o.Returned)+len(o.Violations) > 0 {
		return l.value("", o)
	}
	l = append(l, '{').optional(`"node":`, uint64(o.Node))
	if s := o.Status; s != nil {
		l = append(l, `"status":{`...).text(`"role":`, s.Role).unsigned(`"term":`, s.Term).
			number(`"vote":`, s.Vote).number(`"leader":`, s.Leader).unsigned(`"commit":`, s.Commit)
		if s.Members != nil {
			l = l.value(`"members":`, s.Members)
		}
		l = l.end('}')
	}
	if o.Write != nil {
		l = l.write(o.Write)
	}
	if o.Raft != nil {
		l = l.value(`"raft":`, o.Raft)
	}
	l = list(l, `"answers":[`, o.Answers, func(l line, a *Answer) line { return l.value("", a) })
	l = list(l, `"killStates":[`, o.KillStates, func(l line, k *KillState) line { return l.value("", k) })
	l = list(l, `"messages":[`, o.Messages, line.message)
	l = list(l, `"messagesAfterWrite":[`, o.MessagesAfterWrite, line.message)
	l = list(l, `"committed":[`, o.Committed, line.entry)
	l = list(l, `"applied":[`, o.Applied, func(l line, command *string) line { return l.value("", command) })
	l = list(l, `"confirmed":[`, o.Confirmed, func(l line, command *string) line { return l.value("", command) })
	l = list(l, `"reads":[`, o.Reads, func(l line, r *Read) line { return l.value("", r) })
	l = list(l, `"progress":[`, o.Progress, line.progress)
	return l.text(`"refused":`, o.Refused).text(`"panic":`, o.Panic).text(`"view":`, o.View).end('}')
}

func (l line) write(w *Write) line {
	if w.Snapshot != nil || w.Taken != nil || w.KeepsLog || w.DiskOnly {
		return l.value(`"write":`, w)
	}
	l = list(append(l, `"write":{`...), `"entries":[`, w.Entries, line.entry)
	if w.Term != nil {
		l = l.unsigned(`"term":`, *w.Term)
	}
	if w.Vote != nil {
		l = l.number(`"vote":`, *w.Vote)
	}
	return l.optional(`"truncate":`, w.Truncate).optional(`"compact":`, w.Compact).text(`"state":`, w.State).
		text(`"partialState":`, w.PartialState).text(`"digest":`, w.Digest).text(`"partialDigest":`, w.PartialDigest).end('}')
}

func (l line) message(m *Message) line {
	if m.Forced || m.Body == nil {
		return l.value("", m)
	}
	l = append(l, '{').text(`"kind":`, m.Kind).number(`"to":`, m.To).unsigned(`"term":`, m.Term).
		optional(`"index":`, m.Index).optional(`"logTerm":`, m.LogTerm).optional(`"entries":`, uint64(m.Entries)).
		optional(`"commit":`, m.Commit).text(`"name":`, m.Name)
	if m.Refused {
		l = append(l, `"refused":true,`...)
	}
	if m.RPC != nil {
		l = l.value(`"rpc":`, m.RPC)
	}
	if m.LogEnd {
		l = append(l, `"logEnd":true,`...)
	}
	return append(base64.StdEncoding.AppendEncode(append(l, `"body":"`...), m.Body), `"},`...)
}

func (l line) entry(e *Entry) line {
	if e.Members != nil {
		return l.value("", e)
	}
	return l.unsigned(`{"index":`, e.Index).unsigned(`"term":`, e.Term).text(`"kind":`, e.Kind).text(`"data":`, e.Data).end('}')
}

func (l line) progress(p *Progress) line {
	return l.number(`{"id":`, p.ID).unsigned(`"match":`, p.Match).unsigned(`"next":`, p.Next).end('}')
}

// list leaves out an empty list, as text and optional do with their empty values.
func list[T any](l line, key string, items []T, add func(line, *T) line) line {
	if len(items) == 0 {
		return l
	}
	l = append(l, key...)
	for i := range items {
		l = add(l, &items[i])
	}
	return l.end(']')
}

func (l line) text(key, text string) line {
	if text == "" {
		return l
	}
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			return l.value(key, text)
		}
	}
	l = append(append(l, key...), '"')
	return append(append(l, text...), '"', ',')
}

func (l line) optional(key string, n uint64) line {
	if n == 0 {
		return l
	}
	return l.unsigned(key, n)
}

func (l line) unsigned(key string, n uint64) line {
	return append(strconv.AppendUint(append(l, key...), n, 10), ',')
}

func (l line) number(key string, n int) line {
	return append(strconv.AppendInt(append(l, key...), int64(n), 10), ',')
}

func (l line) value(key string, value any) line {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return append(append(append(l, key...), text...), ',')
}

func (l line) end(bracket byte) line {
	if last := len(l) - 1; l[last] == ',' {
		l = l[:last]
	}
	return append(l, bracket, ',')
}
