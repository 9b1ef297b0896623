package folder

// A twin starts from files that its node has just had. So the kit holds the latest, by their digest,
// and Whitewater sends an image only if the kit has forgotten it.

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"path"
	"slices"
	"strconv"
	"strings"
)

// A generation ends at either limit. Files are forgotten at the end of the next one.
const (
	generationImagesMax = 256
	generationBytesMax  = 64 << 20 // as if the images shared no blocks
)

// Files are what an image holds.
type Files []entry

var held struct {
	recent, older map[string]Files
	bytes         int64
}

// Recall returns the files with this digest, unless the kit has forgotten them.
func Recall(digest string) (files Files, ok bool) {
	if files, ok = held.recent[digest]; !ok {
		files, ok = held.older[digest]
	}
	return files, ok
}

// hold returns the digest, which is the same for all files that differ only in their times.
func (files Files) hold() string {
	text := make([]byte, 0, 1024)
	for _, e := range files {
		text = append(append(append(append(text, e.Path...), 0), e.LinkTo...), 0)
		text = binary.AppendVarint(strconv.AppendBool(text, e.IsFolder), e.Size)
		text = binary.AppendVarint(text, int64(len(e.content.blocks)))
		for _, b := range e.content.blocks {
			text = b.appendHash(text)
		}
	}
	hash := sha256.Sum256(text)
	digest := hex.EncodeToString(hash[:16])
	if held.recent == nil || len(held.recent) >= generationImagesMax || held.bytes > generationBytesMax {
		held.recent, held.older, held.bytes = map[string]Files{}, held.recent, 0
	}
	held.recent[digest] = files
	held.bytes += files.length()
	return digest
}

// Matches reports whether a path, or a folder above it, matches one of the patterns.
func Matches(patterns []string, name string) bool {
	for ; name != "." && name != "/"; name = path.Dir(name) {
		for _, pattern := range patterns {
			if isMatch, _ := path.Match(strings.TrimPrefix(path.Clean(pattern), "/"), name); isMatch {
				return true
			}
		}
	}
	return false
}

// forRecovery keeps the RecoveryFiles, and all folders. Without patterns, it keeps everything.
func (f *Folder) forRecovery(files Files) Files {
	if f.options.RecoveryFiles == nil {
		return files
	}
	isWanted := func(e entry) bool { return e.IsFolder || f.isForRecovery(e.Path) }
	return slices.DeleteFunc(slices.Clone(files), func(e entry) bool {
		return !isWanted(e) && !slices.ContainsFunc(files, func(link entry) bool { return link.LinkTo == e.Path && isWanted(link) })
	})
}

// isForRecovery reports whether a path is among the RecoveryFiles.
func (f *Folder) isForRecovery(name string) bool {
	isMatch, isKnown := f.matches[name]
	if !isKnown {
		isMatch = Matches(f.options.RecoveryFiles, name)
		f.matches[name] = isMatch
	}
	return isMatch
}
