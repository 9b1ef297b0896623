package folder

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func openPOSIX(t *testing.T, image string, options Options) *Folder {
	f, err := OpenPOSIX(image, 1, time.Unix(1, 0), options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.Remove)
	return f
}

func continued(image, next string) string {
	if next == "" || isPatch(next) {
		return image + next
	}
	return next
}

func writeAt(t *testing.T, f *Folder, name, data string, offset int64) {
	file, err := os.OpenFile(filepath.Join(f.Path, name), os.O_WRONLY|os.O_CREATE, 0o600)
	if err == nil {
		defer file.Close()
		_, err = file.WriteAt([]byte(data), offset)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestPatchesAddUpToTheWholeImage(t *testing.T) {
	random, patches := rand.New(rand.NewPCG(1, 2)), 0
	f, image := openPOSIX(t, "", Options{}), ""
	for step := range 300 {
		name, other := fmt.Sprint("f", random.IntN(4)), fmt.Sprint("f", random.IntN(4))
		// Some of these fail, for lack of a file.
		switch random.IntN(8) {
		case 0:
			_, _ = run(f, fmt.Sprint("resize ", name, " ", random.IntN(20_000)))
		case 1:
			_, _ = run(f, fmt.Sprint([]string{"rename ", "link ", "remove "}[random.IntN(3)], name, " ", other))
		default:
			writeAt(t, f, name, strings.Repeat([]string{"a", "b", "\x00", "c\x00"}[random.IntN(4)], random.IntN(5000)), random.Int64N(15_000))
		}
		after, during, err := f.Sync(nil)
		_, tornError := parse(continued(image, during))
		if image = continued(image, after); isPatch(after) {
			patches++
		}
		whole, _ := f.entries.image()
		if err := cmp.Or(err, tornError); err != nil || restored(t, image) != restored(t, whole) {
			t.Fatalf("the files differ after step %d (%v)", step, err)
		}
		if step%100 == 99 {
			f = openPOSIX(t, image, Options{})
		}
	}
	if patches < 200 {
		t.Errorf("only %d images were patches", patches)
	}
}

func TestASyncSendsWhatWasWritten(t *testing.T) {
	f := openPOSIX(t, "", Options{})
	if _, err := run(f, "write other "+strings.Repeat("x", 3<<20)+"; write log "+strings.Repeat("y", 3<<20+100)+"; sync log; sync other; sync ."); err != nil {
		t.Fatal(err)
	}
	writeAt(t, f, "log", "entry", 3<<20+100)
	if image, err := run(f, "sync log"); err != nil || !isPatch(image) || len(image) > 150 {
		t.Errorf("got %d bytes and %v", len(image), err)
	}
	if _, err := run(f, "write third "+strings.Repeat("z", 3<<20)+"; sync third; sync ."); err == nil || !strings.Contains(err.Error(), "more than 8 MB") {
		t.Error(err)
	}
}

func TestPatchesDoNotGrowWithoutEnd(t *testing.T) {
	f, image := openPOSIX(t, "", Options{}), ""
	for i := range 100 {
		next, err := run(f, "write a "+strings.Repeat(fmt.Sprint(i%10), 10_000)+"; sync a; sync .")
		if image = continued(image, next); err != nil || len(image) > (growthMax+2)*10_000 {
			t.Fatalf("got %d bytes and %v", len(image), err)
		}
	}
}

func TestOnlyADeclarationLetsASyncKeepTheName(t *testing.T) {
	for keeps, want := range map[bool]string{false: "nothing, d/a", true: "d/ d/a=1, "} {
		f := openPOSIX(t, "", Options{SyncKeepsName: keeps})
		image, err := run(f, "mkdir d; write d/a 1; sync d/a")
		if got := restored(t, image) + ", " + f.Unnamed(); got != want || err != nil {
			t.Errorf("got %q and %v, want %q", got, err, want)
		}
		if _, err := run(f, "sync d"); f.Unnamed() != "" || err != nil {
			t.Error(f.Unnamed(), err)
		}
	}
}

func TestATwinGetsOnlyTheRecoveryFilesByTheirDigest(t *testing.T) {
	options := Options{RecoveryFiles: []string{"wal", "./*.snap"}}
	f := openPOSIX(t, "", options)
	digestAfter := func(steps string) string {
		if _, err := run(f, steps); err != nil {
			t.Fatal(err)
		}
		return f.Digest()
	}
	first := digestAfter("mkdir wal; write wal/0 a; write 1.snap b; write db c; sync wal/0; sync 1.snap; sync db; sync wal; sync .")
	if digestAfter("write db d; sync db") != first || digestAfter("write wal/0 e; sync wal/0") == first {
		t.Error("a digest must cover the recovery files, and no others")
	}
	options.Recalled, _ = Recall(first)
	if image, _ := openPOSIX(t, "", options).entries.image(); restored(t, image) != "1.snap=b wal/ wal/0=a" {
		t.Error(image)
	}
	options.OnlyRecovers = true
	twin := openPOSIX(t, "", options)
	if err := twin.Change(time.Unix(2, 0), nil); err != nil {
		t.Fatal(err)
	}
	if _, err := run(twin, "write wal/0 f"); err != nil || fmt.Sprint(twin.Unsynced()) != "[the data of wal/0]" {
		t.Errorf("a twin that writes has not synced %v (%v)", twin.Unsynced(), err)
	}
	for i := range 2 * generationImagesMax {
		Files{{Path: fmt.Sprint(i)}}.hold()
	}
	if _, ok := Recall(first); ok {
		t.Error("the kit holds files for ever")
	}
}
