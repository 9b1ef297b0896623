//go:build simgo && v2.12.1

package main

// The package variables that only this release has. v2.15.go has the same for its release.

import _ "unsafe" // for go:linkname

//go:linkname diskTokens github.com/nats-io/nats-server/v2/server.dios
var diskTokens chan struct{}

var releaseVariables = []any{&diskTokens}
