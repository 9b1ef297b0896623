//go:build simgo && linux && (amd64 || arm64)

package folder

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"unsafe"
)

func msync(file *os.File, flags uintptr) error {
	memory, err := syscall.Mmap(int(file.Fd()), 0, 1, syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		return err
	}
	if _, _, errno := syscall.Syscall(syscall.SYS_MSYNC, uintptr(unsafe.Pointer(&memory[0])), 1, flags); errno != 0 {
		return errno
	}
	return nil
}

func TestEachKindOfSyncIsSeen(t *testing.T) {
	write := func(file *os.File) error { _, err := file.WriteString("x"); return err }
	writeAt := func(file *os.File) error { _, err := file.WriteAt([]byte("x"), 0); return err }
	copyInto := func(file *os.File) error {
		source, err := os.Open(file.Name())
		if err == nil {
			_, err = file.ReadFrom(source)
		}
		return err
	}
	folder := open(t, "").Path
	for name, test := range map[string]struct {
		flags  int
		act    func(*os.File) error
		isSync bool
	}{
		"fsync":     {0, (*os.File).Sync, true},
		"fdatasync": {0, func(file *os.File) error { return syscall.Fdatasync(int(file.Fd())) }, true},
		"O_SYNC":    {os.O_SYNC, write, true},
		"O_DSYNC":   {syscall.O_DSYNC, writeAt, true},
		"copy":      {os.O_SYNC, copyInto, true},
		"MS_SYNC":   {0, func(file *os.File) error { return msync(file, syscall.MS_SYNC) }, true},
		"MS_ASYNC":  {0, func(file *os.File) error { return msync(file, syscall.MS_ASYNC) }, false},
		"write":     {0, write, false},
		"close":     {0, (*os.File).Close, false},
	} {
		path := filepath.Join(folder, name)
		_ = os.WriteFile(path, []byte("x"), 0o600)
		info, _ := os.Stat(path)
		isSeen := false
		Watch(func(synced os.FileInfo) { isSeen = os.SameFile(info, synced) })
		file, err := os.OpenFile(path, os.O_RDWR|test.flags, 0)
		if err == nil {
			err = test.act(file)
		}
		if err != nil || isSeen != test.isSync {
			t.Errorf("%s: seen is %v (%v)", name, isSeen, err)
		}
	}
	syscall.SimCalled = nil
	if unmapBelow([]string{folder}); len(mappings()) > 0 {
		t.Errorf("still mapped: %v", mappings())
	}
}
