package folder

// A patch is a line end and a list of the entries that have changed. Appended to the image before
// it, it makes the new image. So a sync sends what was written, however large the files are.

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

const (
	// Smaller files are sent whole.
	patchedBytesMin = 8 << 10
	// They are sent whole again once the patches have made their image so many times as long as their data.
	growthMax = 16
)

// An edit replaces a block from At to its end, with Data and then zeros.
type edit struct {
	At   int64  `json:"at"`
	Data []byte `json:"data,omitempty"`
}

// sent is the image that Whitewater has.
type sent struct {
	files  Files
	length int64
}

// imageOf returns a patch, or a whole image if that is small or the patches have become too long.
func (s sent) imageOf(files Files) (string, error) {
	if length := files.length(); s.length == 0 || length < patchedBytesMin || s.length > growthMax*length {
		return files.image()
	}
	before := s.files.byPath()
	changed := []entry{}
	for _, e := range files {
		old, isKnown := before[e.Path]
		if delete(before, e.Path); !isKnown || !e.equals(old) || e.Modified != old.Modified {
			e.Edits = editsBetween(old.content, e.content)
			changed = append(changed, e)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(before)) {
		changed = append(changed, entry{Path: path, IsRemoved: true})
	}
	text, err := json.Marshal(changed)
	return "\n" + string(text), err
}

func (s *sent) add(image string, files Files) {
	if !isPatch(image) {
		s.length = 0
	}
	s.files, s.length = files, s.length+int64(len(image))
}

func isPatch(image string) bool { return strings.HasPrefix(image, "\n") }

func editsBetween(before, now content) (edits []edit) {
	for i := range max(len(before.blocks), len(now.blocks)) {
		old, data := before.at(i).text(), now.at(i).text()
		if old == data {
			continue
		}
		kept := 0
		for kept < min(len(old), len(data)) && old[kept] == data[kept] {
			kept++
		}
		edits = append(edits, edit{int64(i*blockBytes + kept), []byte(data[kept:])})
	}
	return edits
}

// parse reads a whole image, and the patches after it.
func parse(image string) (Files, error) {
	all := map[string]entry{}
	for _, line := range slices.Collect(strings.Lines(image)) {
		var changed []entry
		if err := json.Unmarshal([]byte(line), &changed); err != nil {
			return nil, err
		}
		for _, e := range changed {
			e.content = content{all[e.Path].content.blocks, e.Size}
			if e.Data != nil {
				e.content = contentOf(e.Data, e.Size)
			}
			for _, one := range e.Edits {
				i := int(one.At / blockBytes)
				e.content.set(i, blockOf(append([]byte(e.content.at(i).text()[:one.At%blockBytes]), one.Data...)))
			}
			e.Data, e.Edits = nil, nil
			if all[e.Path] = e; e.IsRemoved {
				delete(all, e.Path)
			}
		}
	}
	// This is the order of walk, in which a folder precedes its files, and a file its links.
	return slices.SortedFunc(maps.Values(all), func(a, b entry) int {
		return slices.Compare(strings.Split(a.Path, "/"), strings.Split(b.Path, "/"))
	}), nil
}

func (files Files) byPath() map[string]entry {
	all := make(map[string]entry, len(files))
	for _, e := range files {
		all[e.Path] = e
	}
	return all
}
