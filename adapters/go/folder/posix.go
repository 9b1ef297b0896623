package folder

// The stricter rules for whole servers. A power cut leaves whatever POSIX allows, and files have
// the times of the node's clock.

import (
	"cmp"
	"os"
	"time"
)

// Options are what a server's adapter declares about its files.
type Options struct {
	// SyncKeepsName makes the sync of a file include its name, which POSIX does not promise.
	SyncKeepsName bool
	// RecoveryFiles are patterns for the only files that a twin reads, or nil. A digest covers no others.
	RecoveryFiles []string
	// OnlyRecovers leaves all other files out of the new folder.
	OnlyRecovers bool
	// Recalled takes the place of the image, unless it is nil.
	Recalled Files
}

// OpenPOSIX is Open with those rules. now is the time of the node's clock.
func OpenPOSIX(image string, seed uint64, now time.Time, options Options) (*Folder, error) {
	t := tree{isPOSIX: true, syncKeepsName: options.SyncKeepsName, limit: &serverLimit}
	return create(&Folder{tree: t, options: options, matches: map[string]bool{}, changedAt: now}, image, seed)
}

// Change comes before each change of a file or a name. file is the open file that it is made to, or nil.
func (f *Folder) Change(now time.Time, file os.FileInfo) (err error) {
	if err = f.begin(); err == nil && f.hasRealTimes && !now.Equal(f.changedAt) {
		err = f.refresh()
	}
	f.changedAt, f.hasRealTimes = now, true
	for _, known := range f.known {
		if file != nil && os.SameFile(known.info, file) {
			known.truncated = max(known.truncated, known.synced.size-file.Size())
		}
	}
	return err
}

// TimeOf turns the time that the system has for a file into the time of the node's clock.
func (f *Folder) TimeOf(modTime time.Time) time.Time {
	if f.isRealTime(modTime) {
		return f.changedAt
	}
	return modTime
}

// The clock of a node is decades behind the real one.
func (f *Folder) isRealTime(modTime time.Time) bool {
	return modTime.Sub(f.madeAt).Abs() < 30*24*time.Hour
}

// refresh reads the live names, and gives each file that has changed the time of the node's clock.
func (f *Folder) refresh() error {
	err := f.update()
	if err != nil || !f.isPOSIX {
		return err
	}
	if f.madeAt.IsZero() {
		f.madeAt = f.root.modTime
	}
	walk(f.root, "", liveNames, func(path string, file *inode) {
		if f.isRealTime(file.modTime) {
			file.modTime = f.changedAt
			err = cmp.Or(err, file.setTime(f.Path+"/"+path, f.changedAt))
		}
		file.modified = file.modTime.UnixNano()
	})
	f.hasRealTimes = false
	f.hasNames, f.hasStatus = true, true // The journal has taken the new times for changes.
	return err
}

// Unnamed returns the path of a file that has been synced, and that a power cut would lose all the same
// because its folder has not. It is empty if there is none.
func (f *Folder) Unnamed() string { return f.unnamed }

func (f *Folder) findUnnamed() (found string) {
	durable := map[*inode]bool{}
	collect(f.root, durableNames, durable)
	walk(f.root, "", liveNames, func(path string, file *inode) {
		if file.isSynced && !durable[file] {
			found = cmp.Or(found, path)
		}
	})
	return found
}

// WriteBack makes some unsynced changes durable, as a system does by itself at any time and in any
// order. It returns the image, which is empty if nothing has changed.
func (f *Folder) WriteBack() (image string, err error) {
	if err := f.refresh(); err != nil {
		return "", err
	}
	visit := func(_ string, file *inode) {
		for _, name := range file.names() {
			if f.random.below(2) == 0 {
				f.settle(file, name)
			}
		}
		file.synced = f.partialContent(file)
		file.truncated = 0
	}
	visit("", f.root)
	walk(f.root, "", liveNames, visit)
	return f.newImage()
}

// tearAnywhere adds two outcomes to those of tear. If "old" is overwritten with "new", the truncation
// alone may survive, which leaves "", and a file that has grown may end at any byte, as in "ne".
func tearAnywhere(file *inode, now content, r *random) content {
	before := file.synced
	if file.truncated > 0 {
		if r.below(4) == 0 {
			return before
		}
		before = before.prefix(before.size - file.truncated)
	}
	torn := tear(before, now, r)
	if torn.size > before.size && r.below(2) == 0 {
		return torn.prefix(before.size + r.below(torn.size-before.size))
	}
	return torn
}
