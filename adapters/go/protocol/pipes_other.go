//go:build !linux

package protocol

import (
	"io"
	"log"
	"os"
)

var realStdout, realStderr = os.Stdout, os.Stderr

// Pipes returns standard input and output. From then on, what is printed goes to standard error.
func Pipes() (io.Reader, io.Writer) {
	leaveOutLogTime()
	os.Stdout = os.Stderr
	return os.Stdin, realStdout
}

func standardError() *os.File { return realStderr }

// divert leads standard output and error to a file. A logger that has kept one of them is not affected.
func divert(file *os.File) {
	if log.Writer() == os.Stderr {
		log.SetOutput(file)
	}
	os.Stdout, os.Stderr = file, file
}
