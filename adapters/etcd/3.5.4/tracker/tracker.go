// Package tracker is that of version 3.5.4 under the import path that the library has now.
package tracker

import "go.etcd.io/etcd/raft/v3/tracker"

type Progress = tracker.Progress
