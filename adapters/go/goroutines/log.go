package goroutines

import (
	"bytes"
	"regexp"
	"strings"

	"whitewater/protocol"
)

const (
	lineBytesMax = 1000
	logBytesMax  = 1 << 20 // from one start of a node to its crash
)

// logWriter turns what a library writes into the lines of answers.
type logWriter struct {
	out     *protocol.Output
	line    []byte
	written int
}

func (w *logWriter) Write(text []byte) (int, error) {
	for rest := text; len(rest) > 0 && w.written <= logBytesMax; {
		part, next, isComplete := bytes.Cut(rest, []byte{'\n'})
		w.line = append(w.line, part[:min(len(part), lineBytesMax+1-len(w.line))]...)
		if rest = next; isComplete {
			w.endLine()
		}
	}
	return len(text), nil
}

func (w *logWriter) endLine() {
	line := string(w.line)
	if len(line) > lineBytesMax {
		line = strings.ToValidUTF8(line[:lineBytesMax], "") + "…"
	}
	line = WithoutAddresses(line)
	if w.written += len(line) + 1; w.written > logBytesMax {
		line = "This node has logged more than 1 MB, so the rest is left out. Make the library log less."
	}
	w.out.Log, w.line = append(w.out.Log, line), w.line[:0]
}

var address = regexp.MustCompile(`0x[0-9a-f]{9,12}\b`)

// WithoutAddresses removes printed pointers, which differ from process to process.
func WithoutAddresses(text string) string { return address.ReplaceAllLiteralString(text, "0x…") }
