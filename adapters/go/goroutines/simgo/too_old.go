//go:build !go1.21
// +build !go1.21

package main

import (
	"fmt"
	"os"
	"runtime"
)

func main() {
	fmt.Fprintf(os.Stderr, "simgo: %s is too old, and cannot download a newer Go: install one from https://go.dev/dl, and put it first on your PATH\n", runtime.Version())
	os.Exit(1)
}
