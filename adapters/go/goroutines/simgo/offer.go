//go:build go1.21

package main

// How the choice of a toolchain is put to a person, or to `whitewater lab`.

import (
	"bufio"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
)

// chooseAloud prints the note of a choice, and adds advice to an error.
func chooseAloud(installed toolchain, mayDownload func(problem error) bool) (choice, error) {
	chosen, err := choose(installed, mayDownload)
	install := fmt.Sprintf("install Go 1.%d from https://go.dev/dl, and put it first on your PATH", supported)
	if errors.As(err, &needsDownload{}) {
		// A build in the project file may run in another folder than the user's.
		folder, _ := os.Getwd()
		return chosen, fmt.Errorf(`%w
To let Go download %s into your cache folder, type this once:
  go run -C "%s" whitewater/goroutines/simgo toolchain -download
Or %s`, err, offered, folder, install)
	}
	if err != nil {
		return chosen, fmt.Errorf("%w\nYou can also %s", err, install)
	}
	if chosen.note != "" {
		fmt.Fprintln(os.Stderr, "simgo: note:", chosen.note)
	}
	if chosen.minor() < installed.minor() {
		fmt.Fprintf(os.Stderr, "simgo: note: the `go` lines of go.mod and go.work can say at most 1.%d\n", chosen.minor())
	}
	return chosen, nil
}

func askInTerminal(problem error) bool {
	for _, file := range []*os.File{os.Stdin, os.Stderr} {
		if info, err := file.Stat(); err != nil || info.Mode()&os.ModeCharDevice == 0 {
			return false
		}
	}
	fmt.Fprintf(os.Stderr, "simgo: %v\nLet Go download %s into your cache folder? [y/N] ", problem, offered)
	return saysYes(os.Stdin)
}

func saysYes(input io.Reader) bool {
	line, _ := bufio.NewReader(input).ReadString('\n')
	answer := strings.ToLower(strings.TrimSpace(line))
	return answer == "y" || answer == "yes"
}

// printToolchain is the command `simgo toolchain`.
func printToolchain(installed toolchain, arguments []string) error {
	flags := flag.NewFlagSet("simgo toolchain", flag.ExitOnError)
	isAllowed := flags.Bool("download", false, "download "+offered+" if the installed Go does not work")
	isJSON := flags.Bool("json", false, "print the toolchain or the problem as JSON")
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	mayDownload := func(error) bool { return *isAllowed }
	if *isJSON {
		return json.NewEncoder(os.Stdout).Encode(fieldsOf(choose(installed, mayDownload)))
	}
	chosen, err := chooseAloud(installed, mayDownload)
	if err == nil {
		fmt.Println(chosen.GOROOT)
	}
	return err
}

func fieldsOf(chosen choice, err error) map[string]string {
	if err == nil {
		return map[string]string{"program": chosen.program(), "root": chosen.GOROOT, "note": chosen.note}
	}
	fields := map[string]string{"problem": err.Error()}
	if errors.As(err, &needsDownload{}) {
		fields["offer"] = offered
	}
	return fields
}
