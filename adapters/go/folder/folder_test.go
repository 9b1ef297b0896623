package folder

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestMain(m *testing.M) {
	defer RemoveAll()
	m.Run()
}

func open(t *testing.T, image string) *Folder {
	f, err := Open(image, 1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.Remove)
	return f
}

// run returns the last image.
func run(f *Folder, steps string) (image string, err error) {
	for step := range strings.SplitSeq(steps, "; ") {
		words := append(strings.Fields(step), "")
		path, other := filepath.Join(f.Path, words[1]), filepath.Join(f.Path, words[2])
		switch words[0] {
		case "write":
			err = os.WriteFile(path, []byte(words[2]), 0o600)
		case "mkdir":
			err = os.Mkdir(path, 0o700)
		case "remove":
			err = os.Remove(path)
		case "rename":
			err = os.Rename(path, other)
		case "link":
			err = os.Link(path, other)
		case "symlink":
			err = os.Symlink(path, other)
		case "resize":
			size, _ := strconv.ParseInt(words[2], 10, 64)
			err = os.Truncate(path, size)
		case "sync":
			info, _ := os.Stat(path)
			var after string
			after, _, err = f.Sync(info)
			image = cmp.Or(after, image)
		}
		if err != nil {
			return "", err
		}
	}
	return image, nil
}

func restored(t *testing.T, image string) string {
	var files []string
	disk := os.DirFS(open(t, image).Path)
	err := fs.WalkDir(disk, ".", func(path string, _ fs.DirEntry, err error) error {
		if data, err := fs.ReadFile(disk, path); err == nil {
			files = append(files, path+"="+strings.ReplaceAll(string(data), "\x00", "0"))
		} else if path != "." {
			files = append(files, path+"/")
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return cmp.Or(strings.Join(files, " "), "nothing")
}

func TestACrashLeavesWhatWasSynced(t *testing.T) {
	cases, err := os.ReadFile("../../files/crashes.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(string(cases), "\n") {
		if steps, want, isCase := strings.Cut(line, " => "); isCase {
			image, err := run(open(t, ""), steps)
			if got := restored(t, image); got != want || err != nil {
				t.Errorf("%s, but got %s (%v)", line, got, err)
			}
		}
	}
}

func TestATornAppendKeepsOrLosesWholeSectors(t *testing.T) {
	old := bytes.Repeat([]byte("a"), 500)
	now := append(bytes.Clone(old), bytes.Repeat([]byte("b"), 100)...)
	var shapes []string
	for seed := range random(500) {
		torn := tear(contentOf(old, 500), contentOf(now, 600), &seed)
		if !bytes.HasPrefix(torn.bytes(), old) {
			t.Fatalf("synced data is lost: %q", torn.bytes())
		}
		shapes = append(shapes, fmt.Sprint(torn.size, ":", bytes.Count(torn.bytes(), []byte("b"))))
	}
	slices.Sort(shapes)
	if got := strings.Join(slices.Compact(shapes), " "); got != "500:0 512:0 512:12 600:0 600:100 600:12 600:88" {
		t.Error(got)
	}
}

func TestUnsyncedChangesAreNamed(t *testing.T) {
	f := open(t, "")
	_, err := run(f, "write a 1; write b 1; sync a; sync b; write a 2; rename b c")
	if got := strings.Join(f.Unsynced(), ", "); got != "the data of a, the name of c, the removal of b" {
		t.Error(got, err)
	}
	if image, err := f.Capture(); restored(t, image) != "a=2 c=1" {
		t.Error(image, err)
	}
}

// Reading the terabyte would take minutes.
func TestAHoleIsSkippedAndKeepsItsSize(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the kit finds no holes there")
	}
	image, err := run(open(t, ""), "write a 1; resize a 1000000000000; sync a")
	if err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(filepath.Join(open(t, image).Path, "a")); err != nil || info.Size() != 1e12 {
		t.Error(info, err)
	}
}

func TestDataBehindAHoleIsKept(t *testing.T) {
	f := open(t, "")
	file, err := os.Create(filepath.Join(f.Path, "a"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if _, err := file.WriteAt([]byte("x"), 300_001); err != nil {
		t.Fatal(err)
	}
	image, err := run(f, "sync a")
	if err != nil || !strings.HasSuffix(restored(t, image), "="+strings.Repeat("0", 300_001)+"x") {
		t.Error("the file has changed", err)
	}
}

func TestPreallocationTakesNoRoomInAnImage(t *testing.T) {
	if image, err := run(open(t, ""), "write a 1; resize a 4000000; sync a"); err != nil || len(image) > 100 {
		t.Error(len(image), err)
	}
}

func TestWhatCannotBeRestoredIsRefused(t *testing.T) {
	for want, steps := range map[string]string{
		"more than 1 MB": "write a " + strings.Repeat("x", 1<<21) + "; sync a",
		"relative paths": "write a PATH; sync a",
		"symbolic link":  "write a 1; symlink a b; sync a",
	} {
		f := open(t, "")
		if _, err := run(f, strings.ReplaceAll(steps, "PATH", f.Path)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

func TestTheFoldersOfAKilledAdapterAreRemoved(t *testing.T) {
	parent := t.TempDir()
	// Linux has no such process.
	names := []string{fmt.Sprintf(scratchName, 1<<23, 0), fmt.Sprintf(scratchName, os.Getpid(), 0), "other"}
	for _, name := range names {
		if err := os.Mkdir(filepath.Join(parent, name), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	RemoveOrphans(parent)
	for at, name := range names {
		if _, err := os.Stat(filepath.Join(parent, name)); (err == nil) != (at > 0) {
			t.Error(name, err)
		}
	}
}
