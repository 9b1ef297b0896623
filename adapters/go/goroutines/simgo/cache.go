//go:build go1.21

package main

// Go downloads toolchains into its module cache, where it allows no overlay. So simgo keeps a copy
// of each in the user's cache folder.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

var userCache = os.UserCacheDir

func inCache(name string) (string, error) {
	folder, err := userCache()
	return filepath.Join(folder, "whitewater", "go", name+"."+runtime.GOOS+"-"+runtime.GOARCH), err
}

// download lets Go fetch and verify a release, with the user's GOPROXY and GOSUMDB.
func download(installed toolchain, release string) (toolchain, error) {
	fmt.Fprintln(os.Stderr, "simgo: downloading", release)
	command := installed.command()
	command.Dir = os.TempDir() // Go ignores a go.mod there
	command.Env = append(command.Env, alone...)
	fetched, err := describe(command, "GOTOOLCHAIN="+release)
	if err != nil {
		return toolchain{}, err
	}
	if fetched.GOVERSION != release {
		return toolchain{}, fmt.Errorf("%s does not switch to it", installed.GOVERSION)
	}
	return keep(fetched)
}

// kept returns the copy of a release, if there is one that runs.
func kept(release string) (toolchain, bool) {
	root, err := inCache(release)
	t := toolchain{GOROOT: root}
	if err != nil || t.program() == "go" {
		return toolchain{}, false
	}
	command := t.command()
	command.Dir = os.TempDir()
	t, err = describe(command, alone...)
	return t, err == nil
}

// keep returns the copy of a toolchain. A copy gets its name only when it is complete.
func keep(t toolchain) (toolchain, error) {
	if copied, isKept := kept(t.GOVERSION); isKept {
		return copied, nil
	}
	root, err := inCache(t.GOVERSION)
	if err != nil {
		return t, err
	}
	if err := os.MkdirAll(filepath.Dir(root), 0o777); err != nil {
		return t, err
	}
	partial, err := os.MkdirTemp(filepath.Dir(root), "partial")
	if err != nil {
		return t, err
	}
	defer os.RemoveAll(partial)
	if err := copyTree(t.GOROOT, partial); err != nil {
		return t, err
	}
	t.GOROOT = root
	if os.Rename(partial, root) == nil {
		return t, nil
	}
	// Either another build was faster, or a damaged copy is in the way.
	if copied, isKept := kept(t.GOVERSION); isKept {
		return copied, nil
	}
	return t, errors.Join(os.RemoveAll(root), os.Rename(partial, root))
}

// copyTree prefers hard links, which take no space. Symbolic links would need a privilege on Windows.
func copyTree(from, to string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		source, target := filepath.Join(from, path), filepath.Join(to, path)
		if entry.IsDir() {
			return os.MkdirAll(target, 0o777)
		}
		if os.Link(source, target) == nil {
			return nil
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		content, err := os.ReadFile(source)
		if err != nil {
			return err
		}
		return os.WriteFile(target, content, info.Mode().Perm())
	})
}
