//go:build go1.21

package main

// Builds and runs the program in selftest/ with a Go that is newer than the supported one.

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

var (
	//go:embed selftest/main.go
	selfTestSource string
	//go:embed chances/chances.go
	chancesSource string
)

const (
	selfTestProcesses = 3
	selfTestTimeMax   = time.Minute // for each process, which usually takes less than a second
	passed            = "passed"
)

// selfTestOnce remembers the verdict for this Go, these edits and this test. It remembers a failure
// too, because a runtime that is nondeterministic may pass the next time.
func selfTestOnce(c choice) error {
	key := sha256.Sum256([]byte(fmt.Sprint(c.GOVERSION, c.GOEXPERIMENT, c.files, selfTestSource, chancesSource)))
	file, cacheErr := inCache(fmt.Sprintf("self-test-%x", key[:8]))
	saved, _ := os.ReadFile(file)
	verdict := string(saved)
	if cacheErr != nil || verdict == "" {
		fmt.Fprintf(os.Stderr, "simgo: testing whether %s can be made deterministic\n", c.GOVERSION)
		var err error
		if verdict, err = selfTest(c); err != nil {
			return errors.New(firstLine(complaint(err)))
		}
		if cacheErr == nil && os.MkdirAll(filepath.Dir(file), 0o777) == nil {
			_ = os.WriteFile(file, []byte(verdict), 0o666) // without the file, the test runs again
		}
	}
	if verdict != passed {
		return errors.New(verdict)
	}
	return nil
}

// selfTest returns an error instead of a verdict if the machine may be at fault, as with a full disk.
func selfTest(c choice) (verdict string, err error) {
	folder, err := os.MkdirTemp("", "simgo")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(folder)
	program, err := buildSelfTest(c, folder)
	if err != nil {
		return "", err
	}
	outputs := map[string]bool{}
	for i := 0; i < selfTestProcesses; i++ {
		deadline, cancel := context.WithTimeout(context.Background(), selfTestTimeMax)
		command := exec.CommandContext(deadline, program)
		output, err := command.Output()
		isLate := deadline.Err() != nil
		cancel()
		switch {
		case isLate:
			return fmt.Sprint("the test did not end within ", selfTestTimeMax), nil
		case command.ProcessState.ExitCode() == 2: // a failed check, or a fatal error of the runtime
			return firstLine(complaint(err)), nil
		case err != nil:
			return "", err
		}
		outputs[string(output)] = true
	}
	if len(outputs) > 1 {
		return "one seed gives different results in two processes", nil
	}
	return passed, nil
}

func buildSelfTest(c choice, folder string) (program string, err error) {
	overlay, err := writeOverlay(folder, c.files)
	if err != nil {
		return "", err
	}
	module := filepath.Join(folder, "module")
	if err := writeTree(module, "", map[string]string{
		"go.mod":             fmt.Sprintf("module whitewater/goroutines/simgo\ngo 1.%d\n", c.minor()),
		"main.go":            selfTestSource,
		"chances/chances.go": chancesSource,
	}); err != nil {
		return "", err
	}
	program = filepath.Join(folder, "selftest.exe") // Windows needs the ending
	command := c.command("build", "-C", module, "-overlay", overlay, "-tags", "simgo", "-trimpath", "-o", program)
	command.Env = append(append(command.Env, alone...), "GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH)
	_, err = command.Output()
	return program, err
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
