package folder

// The bytes of a file, in blocks. Its versions share the blocks that have not changed, so that each
// is copied, hashed and sent only once.

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
)

const blockBytes = 8 * sectorBytes

// A block leaves out the zeros at its end, because libraries preallocate. It is nil if it has nothing else.
type block struct {
	data string
	hash []byte // once it is needed
}

func blockOf(data []byte) *block {
	if data = withoutEndZeros(data); len(data) == 0 {
		return nil
	}
	return &block{data: string(data)}
}

func withoutEndZeros(data []byte) []byte {
	for len(data) >= sectorBytes && bytes.Equal(data[len(data)-sectorBytes:], zeros[:sectorBytes]) {
		data = data[:len(data)-sectorBytes]
	}
	return bytes.TrimRight(data, "\x00")
}

func (b *block) text() string {
	if b == nil {
		return ""
	}
	return b.data
}

func (b *block) equals(other *block) bool { return b == other || b.text() == other.text() }

func (b *block) appendHash(text []byte) []byte {
	if b == nil {
		return append(text, 0)
	}
	if b.hash == nil {
		hash := sha256.Sum256([]byte(b.data))
		b.hash = hash[:16]
	}
	return append(append(text, 1), b.hash...)
}

// content never ends with a nil block.
type content struct {
	blocks []*block
	size   int64
}

func contentOf(data []byte, size int64) content {
	c := content{size: size}
	for _, part := range slices.Collect(slices.Chunk(data, blockBytes)) {
		c.blocks = append(c.blocks, blockOf(part))
	}
	c.trim()
	return c
}

func (c content) at(index int) *block {
	if index < 0 || index >= len(c.blocks) {
		return nil
	}
	return c.blocks[index]
}

// set is for a content that is being made. Nothing changes one afterwards.
func (c *content) set(index int, b *block) {
	if index >= len(c.blocks) && b == nil {
		return
	}
	for len(c.blocks) <= index {
		c.blocks = append(c.blocks, nil)
	}
	c.blocks[index] = b
	c.trim()
}

func (c *content) trim() {
	for len(c.blocks) > 0 && c.blocks[len(c.blocks)-1] == nil {
		c.blocks = c.blocks[:len(c.blocks)-1]
	}
}

// length is the size without the zeros at the end.
func (c content) length() int64 {
	last := max(len(c.blocks)-1, 0)
	return int64(last*blockBytes + len(c.at(last).text()))
}

func (c content) bytes() []byte {
	data := make([]byte, c.length())
	for i, b := range c.blocks {
		copy(data[i*blockBytes:], b.text())
	}
	return data
}

func (c content) equals(other content) bool {
	return c.size == other.size && slices.EqualFunc(c.blocks, other.blocks, (*block).equals)
}

// gains reports whether a text is in a block that has changed, or reaches into one.
func (c content) gains(text string, before content) bool {
	for i, b := range c.blocks {
		if b.equals(before.at(i)) {
			continue
		}
		left, right := c.at(i-1).text(), c.at(i+1).text()
		if strings.Contains(left[max(len(left)-len(text), 0):]+b.text()+right[:min(len(right), len(text))], text) {
			return true
		}
	}
	return false
}

func (c content) prefix(size int64) content {
	if size >= c.length() {
		return content{c.blocks, size}
	}
	last := int(size / blockBytes)
	cut, text := content{slices.Clone(c.blocks[:last+1]), size}, c.at(last).text()
	cut.set(last, blockOf([]byte(text[:min(len(text), int(size%blockBytes))])))
	return cut
}
