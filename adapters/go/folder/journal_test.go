//go:build simgo && linux && (amd64 || arm64)

package folder

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

func openWithJournal(t *testing.T) *Folder {
	f := openPOSIX(t, "", Options{})
	Watch(func(os.FileInfo) {})
	Enter(f)
	t.Cleanup(func() { syscall.SimCalled = nil })
	return f
}

func openFile(t *testing.T, f *Folder, name string, flags int) *os.File {
	file, err := os.OpenFile(filepath.Join(f.Path, name), os.O_RDWR|os.O_CREATE|flags, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	return file
}

// costOfSync returns how many bytes the kit reads in a sync, and how often it lists a folder.
func costOfSync(t *testing.T, f *Folder) (bytesRead, listings int) {
	watch := syscall.SimCalled
	defer func() { syscall.SimCalled = watch }()
	syscall.SimCalled = func(trap, first, third, fourth, fifth, sixth, result uintptr) {
		if watch(trap, first, third, fourth, fifth, sixth, result); trap == syscall.SYS_GETDENTS64 {
			listings++
		} else if trap == syscall.SYS_PREAD64 || trap == syscall.SYS_READ {
			bytesRead += int(result)
		}
	}
	if image, _, err := f.Sync(nil); err != nil || image == "" {
		t.Fatalf("the sync has no image (%v)", err)
	}
	return bytesRead, listings
}

func TestASyncReadsWhatWasWritten(t *testing.T) {
	f, large := openWithJournal(t), bytes.Repeat([]byte("x"), 3<<20)
	log, table, small := openFile(t, f, "log", os.O_APPEND), openFile(t, f, "table", 0), openFile(t, f, "small", 0)
	_, _ = log.Write(large)
	_, _ = table.Write(large)
	_, _ = small.Write(large[:blockBytes])
	if read, _ := costOfSync(t, f); read != 2*len(large)+blockBytes {
		t.Fatalf("the first sync reads %d bytes", read)
	}

	_, _ = log.WriteString("entry")
	_, _ = table.WriteAt([]byte("first"), 100)
	_, _ = table.WriteAt([]byte("second"), 2<<20)
	if read, listings := costOfSync(t, f); read != len("entry")+2*blockBytes || listings > 0 {
		t.Errorf("after three writes, a sync reads %d bytes and lists %d folders", read, listings)
	}

	_, _ = log.WriteString("next")
	if _, listings := costOfSync(t, f); listings > 0 {
		t.Errorf("the sync after that lists %d folders", listings)
	}

	_ = os.Rename(table.Name(), table.Name()+".old")
	if read, _ := costOfSync(t, f); read > 0 {
		t.Errorf("after a rename, a sync reads %d bytes", read)
	}

	memory, err := syscall.Mmap(int(small.Fd()), 0, blockBytes, syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		t.Fatal(err)
	}
	defer syscall.Munmap(memory)
	for _, text := range []string{"one", "two"} {
		copy(memory, text)
		if read, _ := costOfSync(t, f); read != blockBytes {
			t.Errorf("after a write to a mapping of one block, a sync reads %d bytes", read)
		}
	}
}

func TestTheJournalMissesNoChange(t *testing.T) {
	f, random := openWithJournal(t), rand.New(rand.NewPCG(1, 2))
	const punchHole = 3 // FALLOC_FL_PUNCH_HOLE, FALLOC_FL_KEEP_SIZE
	var files []*os.File
	for i := range 6 {
		files = append(files, openFile(t, f, fmt.Sprint(i%3), os.O_APPEND*(i/3)))
	}
	for step := range 3000 {
		file, other := files[random.IntN(len(files))], files[random.IntN(len(files))]
		data, offset := bytes.Repeat([]byte{byte(step % 5)}, 1+random.IntN(9000)), random.Int64N(40_000)
		descriptor := int(file.Fd())
		// Some of these fail, as a copy to a file with O_APPEND does.
		switch random.IntN(12) {
		case 0:
			_ = file.Truncate(offset)
		case 1:
			_ = os.Truncate(file.Name(), offset)
		case 2:
			_ = os.WriteFile(file.Name(), data, 0o600)
		case 3:
			_ = syscall.Fallocate(descriptor, uint32(punchHole*random.IntN(2)), offset, int64(len(data)))
		case 4:
			_, _ = syscall.Sendfile(descriptor, int(other.Fd()), &offset, len(data))
		case 5:
			if _, _ = other.Seek(offset, 0); other.Name() != file.Name() {
				_, _ = file.ReadFrom(other)
			}
		case 6, 7, 8:
			_, _ = syscall.Pwrite(descriptor, data, offset)
		default:
			_, _ = file.Seek(offset, 0)
			_, _ = file.Write(data)
		}
		switch random.IntN(6) {
		case 0:
			f.Live(true)
		case 1:
			_, _, err := f.Sync(nil)
			for _, e := range f.entries {
				real, readError := os.ReadFile(filepath.Join(f.Path, e.Path))
				isSame := e.Size == int64(len(real)) && string(e.content.bytes()) == strings.TrimRight(string(real), "\x00")
				if err := cmp.Or(err, readError); err != nil || !isSame {
					t.Fatalf("the file %s differs after step %d (%v)", e.Path, step, err)
				}
			}
		}
	}
}

func TestASyncFindsAWriteToItsFileThatTheJournalLacks(t *testing.T) {
	f := openWithJournal(t)
	file := openFile(t, f, "a", 0)
	_, _ = file.WriteString("old")
	costOfSync(t, f)
	Enter(nil)
	_, _ = file.WriteAt([]byte("new"), 0)
	Enter(f)
	Watch(func(synced os.FileInfo) { _, _, _ = f.Sync(synced) })
	if err := file.Sync(); err != nil || string(f.entries[0].content.bytes()) != "new" {
		t.Errorf("got %q and %v", f.entries[0].content.bytes(), err)
	}
}

// imagesOfRandomSteps has files that are written and synced after they have lost their names.
func imagesOfRandomSteps(t *testing.T, f *Folder, scansAlways bool) (images []string) {
	random, files := rand.New(rand.NewPCG(3, 4)), make([]*os.File, 5)
	pathOfSome := func() string { return filepath.Join(f.Path, fmt.Sprint(random.IntN(3))) }
	for step := range 2000 {
		f.hasNames, f.hasStatus = f.hasNames && !scansAlways, f.hasStatus && !scansAlways
		at, after, during := random.IntN(len(files)), "", ""
		_ = f.Change(time.Unix(int64(1+step/3), 0), nil)
		// Some of these fail, for lack of a file.
		switch random.IntN(16) {
		case 0:
			files[at] = openFile(t, f, filepath.Base(pathOfSome()), 0)
		case 1:
			_ = os.Rename(pathOfSome(), pathOfSome())
		case 2:
			after, _ = f.Live(true)
		case 3:
			after, _ = f.WriteBack()
		case 4, 5, 6, 7, 8:
			if info, err := files[at].Stat(); err == nil {
				after, during, _ = f.Sync(info)
			}
		default:
			_, _ = files[at].WriteAt([]byte(fmt.Sprint(step)), random.Int64N(100))
		}
		images = append(images, after+" "+during)
	}
	return images
}

func TestANeedlessScanChangesNoImage(t *testing.T) {
	var images [2][]string
	for i := range images {
		f := openWithJournal(t)
		f.syncKeepsName = true
		images[i] = imagesOfRandomSteps(t, f, i == 0)
	}
	for step := range images[0] {
		if images[0][step] != images[1][step] {
			t.Fatalf("step %d gives\n%s\ninstead of\n%s", step, images[1][step], images[0][step])
		}
	}
}
