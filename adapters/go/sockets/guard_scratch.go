//go:build simgo && (linux || darwin) && (amd64 || arm64)

package sockets

// The scratch folder mirrors the root: /home/me/raft/log becomes SCRATCH/home/me/raft/log. The
// process works in the mirror of the project, so that the relative paths of C code lead there too.

import (
	"cmp"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"

	"whitewater/folder"
)

const (
	// The package folder names its own folders alike, and removes those of adapters that were killed.
	scratchPrefix = "/whitewater-go-"
	// The guard's own system calls spell the root like this, so that it does not check them again.
	unguarded = "/.//./."
)

var scratch string

func enterScratch() {
	project, err := syscall.Getwd()
	temporary, _ := syscall.Getenv("TMPDIR")
	syscall.SimWorkingFolder = project
	for attempt := 0; attempt == 0 && err == nil || err == syscall.EEXIST; attempt++ {
		scratch = absolute(cmp.Or(temporary, "/tmp") + scratchPrefix + strconv.Itoa(syscall.Getpid()) + "-" + strconv.Itoa(attempt))
		err = syscall.Mkdir(scratch, 0o700)
	}
	if err == nil {
		err = syscall.Chdir(changeFolder(project))
	}
	if err != nil {
		stop("cannot make the scratch folder " + scratch + ": " + err.Error() + "; set TMPDIR to a folder that you can write")
	}
}

func scratchFolder() string { return scratch }

func removeScratch() {
	_ = os.RemoveAll(scratch)
	folder.RemoveOrphans(path.Dir(scratch))
}

// changeFolder returns the folder to enter instead.
func changeFolder(whole string) string {
	if kindOf(visible(whole)) == syscall.S_IFDIR {
		syscall.SimWorkingFolder = whole
		makeFolders(scratch + whole)
	}
	return scratch + whole
}

// isScratch is also true in the folders of nodes.
func isScratch(whole string) bool {
	before, rest, _ := strings.Cut(whole, scratchPrefix)
	name, _, _ := strings.Cut(rest, "/")
	isNumbered := strings.Count(name, "-") == 1 && strings.Trim(name, "0123456789-") == ""
	return isNumbered && !isBelow(syscall.SimWorkingFolder, before+scratchPrefix+name) || isBelow(whole, scratch)
}

// visible is the path that a read gets: the scratch folder's file if there is one, or else the real one.
func visible(whole string) string {
	if exists(scratch+whole) && kindOf(whole) != syscall.S_IFDIR {
		return scratch + whole
	}
	return whole
}

func absolute(name string) string {
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join(syscall.SimWorkingFolder, name)
}

func shown(whole string) string { return strings.TrimPrefix(whole, syscall.SimWorkingFolder+"/") }

func exists(whole string) bool { return syscall.Lstat(unguarded+whole, new(syscall.Stat_t)) == nil }

// kindOf is a constant such as S_IFDIR, or 0 if there is no such file.
func kindOf(whole string) int {
	var status syscall.Stat_t
	_ = syscall.Stat(unguarded+whole, &status)
	return int(status.Mode & syscall.S_IFMT)
}

func makeFolders(whole string) {
	if !exists(whole) {
		makeFolders(path.Dir(whole))
		_ = syscall.Mkdir(unguarded+whole, 0o700) // The call that needs the folder reports the error.
	}
}

// copyToScratch copies a real file, if there is one and it has no copy yet.
func copyToScratch(whole string) {
	if kindOf(whole) != syscall.S_IFREG || exists(scratch+whole) {
		return
	}
	check := func(result int, err error) int {
		if err != nil {
			stop("cannot copy " + shown(whole) + " to the scratch folder: " + err.Error())
		}
		return result
	}
	makeFolders(scratch + path.Dir(whole))
	from := check(syscall.Open(unguarded+whole, syscall.O_RDONLY, 0))
	defer syscall.Close(from)
	to := check(syscall.Open(unguarded+scratch+whole, syscall.O_WRONLY|syscall.O_CREAT, 0o600))
	defer syscall.Close(to)
	for buffer := make([]byte, 1<<16); ; {
		rest := buffer[:check(syscall.Read(from, buffer))]
		if len(rest) == 0 {
			return
		}
		for len(rest) > 0 {
			rest = rest[check(syscall.Write(to, rest)):]
		}
	}
}
