package protocol

// What a node prints. All of it reaches standard error. In a traced run, it passes through a file on
// its way there, and also goes into the node's Log. Whitewater names that file, and reads what a crash
// leaves in it.

import (
	"io"
	"log"
	"os"
	"strings"
	"sync"
)

// Of what a node prints in one call, the end is kept.
const printedBytesMax = 1 << 16

var printed struct {
	isDiverted bool
	lines      []string
	// The file once more, because Windows cannot truncate through a handle that appends.
	eraser *os.File
}

// printedFile returns the file that captures printed text, or nil if none is available.
var printedFile = sync.OnceValue(func() *os.File {
	file, err := os.OpenFile(os.Getenv("WHITEWATER_PRINTED"), os.O_RDWR|os.O_CREATE|os.O_EXCL|os.O_APPEND, 0o600)
	if err == nil {
		printed.eraser, err = os.OpenFile(file.Name(), os.O_WRONLY, 0)
	}
	if err != nil {
		return nil
	}
	return file
})

// leaveOutLogTime spares the lines of the package log the date, because each gets its tick.
func leaveOutLogTime() {
	if log.Flags() == log.LstdFlags {
		log.SetFlags(0)
	}
}

// listen says whether what is printed from now on is wanted.
func listen(isVerbose bool) {
	if isVerbose == printed.isDiverted || printedFile() == nil {
		return
	}
	collectPrinted()
	if printed.isDiverted = isVerbose; isVerbose {
		divert(printedFile())
	} else {
		divert(standardError())
	}
}

// takePrinted returns the lines since it was called last.
func takePrinted() (lines []string) {
	collectPrinted()
	lines, printed.lines = printed.lines, nil
	return lines
}

func collectPrinted() {
	if !printed.isDiverted {
		return
	}
	file := printedFile()
	size, _ := file.Seek(0, io.SeekEnd)
	if size == 0 {
		return
	}
	// An error here loses some text, which must not fail the node.
	text, _ := io.ReadAll(io.NewSectionReader(file, 0, size))
	_, _ = standardError().Write(text)
	if err := printed.eraser.Truncate(0); err != nil {
		printed.lines = append(printed.lines, "(the next lines may appear again: "+err.Error()+")")
	}
	if len(text) > printedBytesMax {
		printed.lines = append(printed.lines, "(the start of a long output is left out)")
		text = text[len(text)-printedBytesMax:]
	}
	for _, line := range strings.Split(string(text), "\n") {
		if strings.TrimSpace(line) != "" {
			printed.lines = append(printed.lines, line)
		}
	}
}
