package protocol

import (
	"os"
	"time"
)

// Disk is for the package sockets, which sees each change of a server's files. It needs Call.Choices.
type Disk struct{ files *files }

// ActiveDisk is that of the node that is being asked. Call Folder first.
func ActiveDisk() Disk { return Disk{active} }

// IsBusy reports whether the kit itself is using the files.
func (d Disk) IsBusy() bool { return d.files.isBusy }

// Change comes before each change of a file or a name. file is the open file that it is made to, or nil.
func (d Disk) Change(file os.FileInfo) {
	f := d.files
	defer f.use()()
	f.hasChanged = true
	f.fail(f.folder.Change(time.Now(), file))
}

// NoteInjectedError says that a test has made a call fail for lack of space or of descriptors.
func (d Disk) NoteInjectedError() { d.files.hasInjectedError = true }

// TimeOf returns the time of a file by the node's clock.
func (d Disk) TimeOf(file os.FileInfo) time.Time { return d.files.folder.TimeOf(file.ModTime()) }

// Store is a write without a sync: of all changes if syncs are unseen, or else of some. It reports
// whether there was anything to write.
func (d Disk) Store() bool {
	f := d.files
	defer f.use()()
	store := f.folder.WriteBack
	if f.about.UnseenSyncs != "" {
		store = f.folder.Capture
	}
	image, err := store()
	f.fail(err)
	f.storeSync(image, "")
	return image != ""
}

// ReportKillState reports the files as they are now. It returns false if the last write has them already.
func (d Disk) ReportKillState(after string, isWhole bool) bool {
	f := d.files
	defer f.use()()
	image, digest := f.folder.Live(isWhole)
	if image != "" {
		f.out.KillStates = append(f.out.KillStates, KillState{image, digest, after, isWhole})
	}
	return image != ""
}
