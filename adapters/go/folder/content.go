package folder

// The bytes of a file, and what a crash may leave of a change to them.

import (
	"bytes"
	"errors"
	"io"
	"runtime"
	"syscall"
)

// A disk writes a sector whole, or not at all.
const sectorBytes = 512

// content leaves out the zeros at its end, because libraries preallocate.
type content struct {
	data []byte
	size int64
}

var chunk, zeros [64 << 10]byte

func (file *inode) read() (c content, err error) {
	for !file.info.IsDir() && err == nil {
		var count int
		count, err = file.handle.ReadAt(chunk[:], c.size)
		isEmpty := bytes.Equal(chunk[:count], zeros[:count])
		if !isEmpty {
			if c.size > dataBytesMax {
				return c, errTooLarge
			}
			c.data = append(c.data, make([]byte, int(c.size)-len(c.data))...)
			c.data = append(c.data, bytes.TrimRight(chunk[:count], "\x00")...)
		}
		if c.size += int64(count); isEmpty && err == nil {
			c.size = file.endOfHole(c.size)
		}
	}
	if err == io.EOF {
		err = nil
	}
	return c, err
}

// endOfHole returns the start of the next chunk that may have data, or the file's size. Stores such
// as Badger preallocate gigabytes, which would take seconds to read after each change.
func (file *inode) endOfHole(offset int64) int64 {
	seekData, ok := map[string]int{"linux": 3, "darwin": 4}[runtime.GOOS]
	if !ok {
		return offset
	}
	data, err := file.handle.Seek(offset, seekData)
	if err == nil {
		return max(offset, data-data%int64(len(chunk)))
	}
	if errors.Is(err, syscall.ENXIO) {
		if size, err := file.handle.Seek(0, io.SeekEnd); err == nil {
			return size
		}
	}
	return offset
}

func (c content) equals(other content) bool {
	return c.size == other.size && bytes.Equal(c.data, other.data)
}

func (c content) has(text string) bool { return bytes.Contains(c.data, []byte(text)) }

// tear returns the old content, the new one, or some sectors of each. A file that has grown can also
// end at its old size, or with any sector after that.
func tear(before, now content, r *random) content {
	if before.equals(now) {
		return now
	}
	switch r.below(4) {
	case 0:
		return before
	case 1:
		return now
	}
	size := now.size
	if size > before.size && r.below(2) == 0 {
		size = max(before.size, (before.size+r.below(size-before.size+1))/sectorBytes*sectorBytes)
	}
	data := make([]byte, min(size, int64(max(len(before.data), len(now.data)))))
	for at := 0; at < len(data); at += sectorBytes {
		from := [][]byte{before.data, now.data}[r.below(2)]
		copy(data[at:min(at+sectorBytes, len(data))], from[min(at, len(from)):])
	}
	return content{bytes.TrimRight(data, "\x00"), size}
}

// random is SplitMix64. A generator of math/rand could draw from the library's numbers.
type random uint64

func (r *random) below(bound int64) int64 {
	*r += 0x9e3779b97f4a7c15
	z := uint64(*r)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return int64((z ^ z>>31) % uint64(bound))
}
