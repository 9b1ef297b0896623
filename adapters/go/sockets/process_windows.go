//go:build simgo

package sockets

// simgo has no hooks in the files and the environment of Windows, so nodes would change the real ones.
func init() {
	exit("The Go kit for servers does not support Windows. Build and test this adapter in WSL.")
}

func environment() []any { return nil }
