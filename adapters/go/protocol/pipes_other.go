//go:build !linux

package protocol

import (
	"io"
	"os"
)

// Pipes returns standard input and output.
func Pipes() (io.Reader, io.Writer) { return os.Stdin, os.Stdout }
