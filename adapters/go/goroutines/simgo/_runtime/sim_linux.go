// simgo adds this file to Go's runtime, and ../edits.go makes the runtime call it.

package runtime

import "unsafe"

// Servers give each connection a buffer of a megabyte or so, and use its first page. So the pages of a
// large object go back to the system, which clears each one when it is first used.
func init() {
	simClear = func(start unsafe.Pointer, size uintptr) bool {
		const sizeMin = 512 << 10
		isWholePages := (uintptr(start)|size)%physPageSize == 0
		return sim.isOn.Load() && size >= sizeMin && isWholePages && madvise(start, size, _MADV_DONTNEED) == 0
	}
}
