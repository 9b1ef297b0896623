package folder

// What the system calls of a node have changed, so that a sync need not search its files for that.
// syncs_simgo.go keeps the journal. Without one, each sync lists all folders and reads all files.

import (
	"math"
	"os"
	"slices"
)

type journal struct {
	// hasJournal is true once the kit sees each system call that can change the folder.
	hasJournal bool
	// hasNames says that no name has changed since the last scan, and hasStatus that no file has without a note.
	hasNames, hasStatus bool
	// A write to memory changes these files without a system call.
	mapped []os.FileInfo
}

// entered is the folder of the node that runs, or nil.
var entered *Folder

// Enter says that the node of a folder runs from now on, or none if f is nil. Once a folder has been
// entered, nothing may change its files while it is not.
func Enter(f *Folder) { entered = f }

// A span is a range of blocks, without its end.
type span struct{ from, to int }

const (
	endOfFile = math.MaxInt32
	// With more spans than this, a file is read whole.
	spansMax = 1024
)

func (file *inode) noteWrite(offset, count int64) {
	if count > 0 {
		file.noteSpan(span{int(offset / blockBytes), int((offset + count + blockBytes - 1) / blockBytes)})
	}
}

func (file *inode) noteChangeFrom(offset int64) {
	file.noteSpan(span{int(min(offset/blockBytes, endOfFile)), endOfFile})
}

// noteSpan keeps the spans in order, and apart.
func (file *inode) noteSpan(added span) {
	first := 0
	for first < len(file.unread) && file.unread[first].to < added.from {
		first++
	}
	end := first
	for ; end < len(file.unread) && file.unread[end].from <= added.to; end++ {
		added = span{min(added.from, file.unread[end].from), max(added.to, file.unread[end].to)}
	}
	if file.unread = slices.Replace(file.unread, first, end, added); len(file.unread) > spansMax {
		file.noteChangeFrom(0)
	}
}

// update brings the live names and the status of each file up to date. Its result must be the same with
// and without a scan, because a system call that only the first node of a process makes can cause one.
func (f *Folder) update() error {
	if err := f.begin(); err != nil {
		return err
	}
	if f.isUpToDate() {
		if f.hasSettled {
			f.forgetUnnamed()
		}
		return nil
	}
	err := f.scan(f.Path)
	f.hasNames, f.hasStatus = err == nil, err == nil
	return err
}

func (j *journal) isUpToDate() bool { return j.hasNames && j.knowsStatus() }

func (j *journal) knowsStatus() bool {
	return j.hasJournal && j.hasStatus && len(j.mapped) == 0 && !hasUnseenWrites()
}

// hasUnnotedChange compares a file with its status at a scan. It relies on refresh, which gives each file a
// time of the node's clock. The system replaces that with the real time at each write.
func (j *journal) hasUnnotedChange(file *inode, info os.FileInfo) bool {
	return !j.hasJournal || !info.ModTime().Equal(file.modTime) || info.Size() != file.size || j.isMapped(info)
}

func (j *journal) isMapped(info os.FileInfo) bool {
	return slices.ContainsFunc(j.mapped, func(mapped os.FileInfo) bool { return os.SameFile(mapped, info) })
}
