//go:build go1.21

package main

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// toolchain is what `go env` says.
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE, GOEXPERIMENT string }

// alone keeps the settings of the user's project away from a command that is not about that project.
// An empty GOFLAGS would not hide those of `go env -w`.
var alone = []string{"GO111MODULE=on", "GOWORK=off", "GOFLAGS=-buildvcs=false"}

// installedGo is the Go that the current folder selects. Without a proxy, a go.mod cannot start a download.
func installedGo() (toolchain, error) {
	return describe(exec.Command("go"), "GOPROXY=off")
}

func describe(command *exec.Cmd, settings ...string) (t toolchain, err error) {
	command.Args = append(command.Args, "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE", "GOEXPERIMENT")
	command.Env = append(command.Environ(), settings...)
	answer, err := command.Output()
	if err != nil {
		return t, errors.New(complaint(err))
	}
	err = json.Unmarshal(answer, &t)
	return t, err
}

var progressLine = regexp.MustCompile(`(?m)^(#|go: downloading) .*\n`)

// complaint is what a failed command has printed, or else how it ended.
func complaint(err error) string {
	var exit *exec.ExitError
	if errors.As(err, &exit) && len(exit.Stderr) > 0 {
		return strings.TrimSpace(progressLine.ReplaceAllString(string(exit.Stderr), ""))
	}
	return err.Error()
}

// minor is 28 for go1.28rc1, and 0 if the version has no number.
func (t toolchain) minor() int {
	number := regexp.MustCompile(`go1\.\d+`).FindString(t.GOVERSION)
	minor, _ := strconv.Atoi(strings.TrimPrefix(number, "go1."))
	return minor
}

func (t toolchain) isInModuleCache() bool {
	path, err := filepath.Rel(t.GOMODCACHE, t.GOROOT)
	return err == nil && filepath.IsLocal(path)
}

// program is the go command. Some distributions have it only on the PATH.
func (t toolchain) program() string {
	if path, err := exec.LookPath(filepath.Join(t.GOROOT, "bin", "go")); err == nil {
		return path
	}
	return "go"
}

// command runs this toolchain, and never lets it switch to another.
func (t toolchain) command(arguments ...string) *exec.Cmd {
	command := exec.Command(t.program(), arguments...)
	command.Env = append(os.Environ(), "GOROOT="+t.GOROOT, "GOTOOLCHAIN=local")
	return command
}
