package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func yes(error) bool { return true }
func no(error) bool  { return false }

// oldGo is the real go command under the name of an old one.
func oldGo() toolchain {
	old := must(installedGo())
	old.GOVERSION = "go1.26.8"
	return old
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("want %q, got %v", text, err)
	}
}

func TestTheOfferedGoIsSupported(t *testing.T) {
	if (toolchain{GOVERSION: offered}).minor() != supported {
		t.Error(offered)
	}
}

func TestNothingIsDownloadedWithoutAYes(t *testing.T) {
	proxy := mockDownload(t)
	wantError(t, printToolchain(oldGo(), nil), "simgo toolchain -download")
	if fields := fieldsOf(choose(oldGo(), no)); fields["offer"] != offered {
		t.Error(fields)
	}
	// Not even if the settings ask for another Go.
	t.Setenv("GOTOOLCHAIN", offered)
	wantError(t, run([]string{"build"}), offered)
	if count := proxy.requests.Load(); count != 0 {
		t.Errorf("%d requests", count)
	}
	for answer, want := range map[string]bool{"": false, "\n": false, "no\n": false, "y\n": true, "Yes\r\n": true} {
		if saysYes(strings.NewReader(answer)) != want {
			t.Errorf("%q is not %v", answer, want)
		}
	}
}

func TestADownloadIsKept(t *testing.T) {
	proxy := mockDownload(t)
	check(printToolchain(oldGo(), []string{"-download"}))
	proxy.requests.Store(0)
	proxy.cleanModuleCache()
	t.Setenv("MOCK", "fails")
	for _, installed := range []toolchain{oldGo(), mockNewerGo(t)} {
		chosen := must(choose(installed, no))
		if chosen.GOROOT != must(inCache(offered)) || !strings.Contains(chosen.note, installed.GOVERSION) || proxy.requests.Load() != 0 {
			t.Errorf("%v after %d requests: %s", chosen.toolchain, proxy.requests.Load(), chosen.note)
		}
	}
}

func TestADamagedCopyIsReplaced(t *testing.T) {
	mockDownload(t)
	check(os.Remove(must(choose(oldGo(), yes)).program()))
	must(choose(oldGo(), yes))
	must(choose(oldGo(), no))
}

func TestAFailedDownloadIsNotKept(t *testing.T) {
	proxy := mockDownload(t)
	module := "golang.org/toolchain@" + strings.TrimSuffix(filepath.Base(proxy.zipPath), ".zip")
	other, _ := moduleZip(module, map[string]string{"VERSION": offered})
	for want, archive := range map[string][]byte{"not available": nil, "checksum mismatch": other} {
		proxy.files[proxy.zipPath] = archive
		_, err := choose(oldGo(), yes)
		wantError(t, err, want)
		if _, isKept := kept(offered); isKept {
			t.Error("kept after", want)
		}
	}
}

func TestAGoInTheModuleCacheIsCopiedOut(t *testing.T) {
	proxy := mockDownload(t)
	t.Setenv("GOTOOLCHAIN", must(describe(oldGo().command(), "GOTOOLCHAIN="+offered)).GOVERSION)
	proxy.requests.Store(0)
	installed := must(installedGo())
	chosen := must(choose(installed, no))
	if !installed.isInModuleCache() || chosen.isInModuleCache() || proxy.requests.Load() != 0 {
		t.Errorf("%v became %v after %d requests", installed, chosen.toolchain, proxy.requests.Load())
	}
}

func TestAChangedRuntimeGetsTheOffer(t *testing.T) {
	emptyCache(t)
	changed := mockNewerGo(t)
	check(os.WriteFile(filepath.Join(changed.GOROOT, "src", edits[0].file), []byte("package runtime"), 0o600))
	for _, changed.GOVERSION = range []string{"go1.27.1", "go1.100rc1", "devel go1.100-0a1b2c"} {
		_, err := chooseAloud(changed, no)
		wantError(t, err, "0 times instead of once\nTo let Go download")
	}
}
