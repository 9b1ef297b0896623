//go:build simgo && linux && (amd64 || arm64)

package folder

// Notes in the journal what a system call has changed.

import (
	"bytes"
	"encoding/binary"
	"io"
	"os"
	"runtime"
	"strconv"
	"syscall"
	"time"
	"unsafe"
)

// A call has those arguments of a system call that the kit needs.
type call struct{ trap, first, third, fourth, fifth, sixth, result uintptr }

// These have the same numbers on both processors.
const sysIoUringSetup, sysOpenat2 = 425, 437

// The package syscall has these only for amd64.
var (
	sysOpen    = map[string]uintptr{"amd64": 2, "arm64": sysOpenat2}[runtime.GOARCH]
	sysCreat   = map[string]uintptr{"amd64": 85, "arm64": sysOpenat2}[runtime.GOARCH]
	sysFstatat = map[string]uintptr{"amd64": 262, "arm64": 79}[runtime.GOARCH]
)

var (
	// The runtime makes some calls of C for itself, before any package is initialized.
	runtimeCallsOfC = runtime.NumCgoCall()
	hasQueuedWrites bool
)

// hasUnseenWrites is true once C code or a queue of the system may write. Only the files' times show that.
func hasUnseenWrites() bool { return hasQueuedWrites || runtime.NumCgoCall() > runtimeCallsOfC }

// note must be right for any call. So one that it does not know leads to a scan.
func (f *Folder) note(c call) {
	f.hasJournal = f.isPOSIX
	switch c.trap {
	case syscall.SYS_READ, syscall.SYS_PREAD64, syscall.SYS_LSEEK, syscall.SYS_GETDENTS64, syscall.SYS_READLINKAT,
		syscall.SYS_FSTAT, sysFstatat, syscall.SYS_CLOSE, syscall.SYS_FCNTL, syscall.SYS_FLOCK, syscall.SYS_MADVISE,
		syscall.SYS_MUNMAP, syscall.SYS_MSYNC, syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
	case syscall.SYS_WRITE, syscall.SYS_WRITEV, syscall.SYS_SENDFILE:
		if file := f.changed(c.first); file != nil {
			end, _ := syscall.Seek(int(c.first), 0, io.SeekCurrent)
			file.noteWrite(end-int64(c.result), int64(c.result))
		}
	case syscall.SYS_PWRITE64, syscall.SYS_PWRITEV:
		if file := f.changed(c.first); file != nil {
			count, offset := int64(c.result), int64(c.fourth)
			if flagsOf(c.first)&syscall.O_APPEND != 0 { // Linux then ignores the offset.
				offset = file.size - count
			}
			file.noteWrite(offset, count)
		}
	case syscall.SYS_FTRUNCATE:
		if file := f.changed(c.first); file != nil {
			file.noteChangeFrom(file.size)
		}
	case syscall.SYS_FALLOCATE:
		if file := f.changed(c.first); file != nil {
			file.noteChangeFrom(int64(c.third))
		}
	case sysPwritev2, syscall.SYS_IOCTL:
		f.noteAnyChange(c.first)
	case sysCopyFileRange, syscall.SYS_SPLICE:
		f.noteAnyChange(c.third)
	case syscall.SYS_OPENAT:
		if c.third&syscall.O_TRUNC != 0 {
			f.noteAnyChange(c.result)
		}
		f.hasNames = f.hasNames && c.third&syscall.O_CREAT == 0
	case syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, syscall.SYS_RENAMEAT:
		f.hasNames = false
	case sysOpen, sysCreat, sysOpenat2:
		f.noteAnyChange(c.result)
		f.hasNames = false
	case syscall.SYS_TRUNCATE:
		for _, file := range f.known {
			file.noteChangeFrom(0)
		}
		f.hasStatus = false
	case syscall.SYS_MMAP:
		if c.third&syscall.PROT_WRITE != 0 && c.fourth&syscall.MAP_SHARED != 0 {
			f.noteMapping(pathOf(c.fifth))
		}
	case syscall.SYS_MPROTECT:
		for _, m := range mappings() {
			if c.third&syscall.PROT_WRITE != 0 && m.end > c.first {
				f.noteMapping(m.path)
			}
		}
	case syscall.SYS_IO_SETUP, sysIoUringSetup:
		hasQueuedWrites = true
	default:
		f.hasNames, f.hasStatus = false, false
	}
}

// changed returns the file of a descriptor with its new status, or nil if the last scan has not seen it.
func (f *Folder) changed(descriptor uintptr) *inode {
	file, status := f.fileOf(descriptor)
	if file != nil {
		file.size, file.modTime = status.Size, time.Unix(status.Mtim.Unix())
		if hasUnseenWrites() { // The new time could hide one of those.
			file.noteChangeFrom(0)
		}
	}
	return file
}

func (f *Folder) noteAnyChange(descriptor uintptr) {
	if file := f.changed(descriptor); file != nil {
		file.noteChangeFrom(0)
	}
}

func (f *Folder) noteMapping(path string) {
	if info, err := os.Stat(path); err == nil && !f.isMapped(info) {
		f.mapped = append(f.mapped, info)
	}
}

func (f *Folder) fileOf(descriptor uintptr) (_ *inode, status syscall.Stat_t) {
	if syscall.Fstat(int(descriptor), &status) == nil {
		for _, file := range f.known {
			if file.hasNumber(status.Ino) && file.info.Sys().(*syscall.Stat_t).Dev == status.Dev {
				return file, status
			}
		}
	}
	return nil, status
}

// infoOf returns the file that a node has synced. That file at least is checked for a change without a note.
func infoOf(descriptor uintptr) (os.FileInfo, error) {
	if f := entered; f != nil {
		if file, status := f.fileOf(descriptor); file != nil {
			f.hasStatus = f.hasStatus && status.Size == file.size && file.modTime.Equal(time.Unix(status.Mtim.Unix()))
			return file.info, nil
		}
	}
	return os.Stat(pathOf(descriptor))
}

func pathOf(descriptor uintptr) string { return "/proc/self/fd/" + strconv.Itoa(int(descriptor)) }

func flagsOf(descriptor uintptr) uintptr {
	flags, _, err := syscall.RawSyscall(syscall.SYS_FCNTL, descriptor, syscall.F_GETFL, 0)
	if err != 0 {
		return 0
	}
	return flags
}

// readNames returns the entries of a folder, each with the number of its file.
func (folder *inode) readNames() (names []listed, err error) {
	const lengthAt, nameAt = 16, 19 // in a struct linux_dirent64, which begins with the number
	for {
		count, err := syscall.ReadDirent(int(folder.handle.Fd()), chunk[:])
		if err != nil || count == 0 {
			return names, err
		}
		for rest := chunk[:count]; len(rest) > 0; rest = rest[binary.NativeEndian.Uint16(rest[lengthAt:]):] {
			if name, _, _ := bytes.Cut(rest[nameAt:], []byte{0}); string(name) != "." && string(name) != ".." {
				names = append(names, listed{string(name), binary.NativeEndian.Uint64(rest)})
			}
		}
	}
}

func (file *inode) hasNumber(number uint64) bool {
	return file.info.Sys().(*syscall.Stat_t).Ino == number
}

// setTime is os.Chtimes on the open handle.
func (file *inode) setTime(_ string, now time.Time) error {
	moment := syscall.NsecToTimespec(now.UnixNano())
	times := [2]syscall.Timespec{moment, moment}
	if _, _, err := syscall.RawSyscall6(syscall.SYS_UTIMENSAT, file.handle.Fd(), 0, uintptr(unsafe.Pointer(&times)), 0, 0, 0); err != 0 {
		return err
	}
	return nil
}
