//go:build go1.21

package main

// Which Go builds: the installed one if it works, and otherwise a supported one from the user's cache.

import "fmt"

// offered is the release that simgo offers to download.
var offered = "go1.27.5"

// A choice is a toolchain that works, with its edited files by path.
type choice struct {
	toolchain
	files map[string]string
	note  string
}

// needsDownload says why the installed Go does not work, if the user has not allowed a download.
type needsDownload struct{ error }

func choose(installed toolchain, mayDownload func(problem error) bool) (choice, error) {
	chosen, problem := prepare(installed)
	if problem == nil {
		return chosen, nil
	}
	other, isKept := kept(offered)
	if !isKept {
		// Go downloads no release that it takes for itself.
		if installed.GOVERSION == offered {
			return choice{}, problem
		}
		if !mayDownload(problem) {
			return choice{}, needsDownload{problem}
		}
		var err error
		if other, err = download(installed, offered); err != nil {
			return choice{}, fmt.Errorf("cannot download %s: %w", offered, err)
		}
	}
	chosen, err := prepare(other)
	if err != nil {
		return choice{}, fmt.Errorf("%w; delete %s, and try again", err, other.GOROOT)
	}
	chosen.note = fmt.Sprintf("building with %s, because %v", offered, problem)
	return chosen, nil
}

// prepare edits a toolchain's files, or says why that toolchain does not work.
func prepare(t toolchain) (choice, error) {
	name := t.GOVERSION
	if t.minor() < supported {
		return choice{}, fmt.Errorf("the deterministic runtime is made for Go 1.%d, and yours is %s", supported, name)
	}
	if t.isInModuleCache() {
		var err error
		if t, err = keep(t); err != nil {
			return choice{}, fmt.Errorf("cannot copy %s out of the module cache: %w", name, err)
		}
	}
	files, err := t.editedFiles()
	if err != nil {
		return choice{}, fmt.Errorf("the runtime patches do not apply to %s: %w", name, err)
	}
	chosen := choice{toolchain: t, files: files}
	if t.minor() == supported {
		return chosen, nil
	}
	if err := selfTestOnce(chosen); err != nil {
		return choice{}, fmt.Errorf("%s failed the determinism self-test: %w", name, err)
	}
	chosen.note = fmt.Sprintf("Whitewater was tested with Go 1.%d. Your %s is newer, and passed a determinism self-test", supported, name)
	return chosen, nil
}
