//go:build simgo && !v2.12.1

package main

// The package variables that only this release has. v2.12.go has the same for its release.

import (
	"sync"
	_ "unsafe" // for go:linkname
)

//go:linkname clockLock github.com/nats-io/nats-server/v2/server/ats.lifecycleMu
var clockLock sync.Mutex

//go:linkname clockWorker github.com/nats-io/nats-server/v2/server/ats.workerWG
var clockWorker sync.WaitGroup

var releaseVariables = []any{&clockLock, &clockWorker}
