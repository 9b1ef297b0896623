//go:build go1.21

// Command simgo is the go command with a runtime in which goroutines are deterministic:
//
//	go run whitewater/goroutines/simgo build -o my-adapter
//
// It edits copies of a few files, and passes them with -overlay. The installed Go stays as it is.
// For a tool that ignores overlays, `simgo edits FOLDER` writes those copies at their paths below GOROOT.
// `simgo toolchain` prints that GOROOT, and with -download gets a supported Go if it needs one.
//
// Go 1.21 must be able to compile this command, so that `whitewater lab` can offer the download to a student
// whose course prescribes an old Go. Each file says so, and `go vet` checks it.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "simgo:", err)
		os.Exit(1)
	}
}

func run(arguments []string) error {
	if len(arguments) == 0 || strings.HasPrefix(arguments[0], "-") {
		return errors.New("name a command of go, as in `simgo build -o my-adapter` or `simgo test`")
	}
	installed, err := installedGo()
	if err != nil {
		return err
	}
	if arguments[0] == "toolchain" {
		return printToolchain(installed, arguments[1:])
	}
	chosen, err := chooseAloud(installed, askInTerminal)
	if err != nil {
		return err
	}
	if arguments[0] == "edits" && len(arguments) == 2 {
		return writeTree(arguments[1], chosen.GOROOT, chosen.files)
	}
	if arguments[0] == "build" {
		if err := chosen.addPlaces(chosen.files, arguments[1:]); err != nil {
			return err
		}
	}
	folder, err := os.MkdirTemp("", "simgo")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	overlay, err := writeOverlay(folder, chosen.files)
	if err != nil {
		return err
	}
	command := chosen.command(arguments[0], "-overlay", overlay, "-tags", "simgo")
	command.Args = append(command.Args, arguments[1:]...)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, os.Stdout, os.Stderr
	return command.Run()
}

// writeTree makes a new folder, because an old one may be the installed Go, or have links to it.
func writeTree(folder, root string, files map[string]string) error {
	if err := os.Mkdir(folder, 0o777); err != nil {
		return err
	}
	for path, text := range files {
		target := filepath.Join(folder, strings.TrimPrefix(path, root))
		if err := errors.Join(os.MkdirAll(filepath.Dir(target), 0o777), os.WriteFile(target, []byte(text), 0o666)); err != nil {
			return err
		}
	}
	return nil
}

// writeOverlay returns the file for -overlay.
func writeOverlay(folder string, files map[string]string) (string, error) {
	copies := map[string]string{}
	for path, text := range files {
		copies[path] = filepath.Join(folder, fmt.Sprint(len(copies), ".go"))
		if err := os.WriteFile(copies[path], []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": copies})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(folder, "overlay.json")
	return overlay, os.WriteFile(overlay, list, 0o600)
}
