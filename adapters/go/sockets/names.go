//go:build simgo

package sockets

// The names of messages in traces and diagrams. They are guesses, so no check reads them.

import (
	"bytes"
	"regexp"
)

const namedBytesMax = 256

// A pattern is tried only on data that has its mark, which is much faster to find.
var namePatterns = []struct {
	mark    string
	pattern *regexp.Regexp
}{
	{" HTTP/1.1", regexp.MustCompile(`^((?:GET|POST|PUT|DELETE|PATCH) /[\w./-]{0,30})`)},
	{"HTTP/1.1 ", regexp.MustCompile(`^HTTP/1\.1 (\d{3})`)},
	{".", regexp.MustCompile(`\x01[\x03-\x3f](\w+\.[A-Z]\w*)[\x00-\x02]`)}, // net/rpc's header in gob
	{`":`, regexp.MustCompile(`"(?i:\w*type|method|kind|rpc)": ?"([\w.-]{1,40})"`)},
}

func (s segment) name() string {
	switch {
	case s.flags&(resets|refuses) != 0:
		return "TCP reset"
	case s.flags == isRPC:
		return s.rpcName()
	case s.flags == knocks:
		return "TCP SYN"
	case s.flags == knocks|answers:
		return "TCP SYN-ACK"
	case s.flags&(probes|answers) != 0:
		return "TCP keep-alive"
	case len(s.data) == 0 && s.flags != 0:
		return "TCP close"
	case len(s.data) == 0:
		return "TCP open"
	}
	unnamed, suffix := "TCP data", ""
	if s.from.isAcceptor {
		unnamed, suffix = "response", " response"
	}
	head := s.data[:min(len(s.data), namedBytesMax)]
	for _, one := range namePatterns {
		if !bytes.Contains(head, []byte(one.mark)) {
			continue
		}
		if match := one.pattern.FindSubmatch(head); match != nil {
			return string(match[1]) + suffix
		}
	}
	return unnamed
}
