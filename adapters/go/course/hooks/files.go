//go:build simgo

package hooks

// Some students log to files. None may appear in their repository, and thousands of runs would fill a disk.

import (
	"log"
	"os"
	"path/filepath"
)

// This runs before the student's own func init.
func init() {
	log.SetFlags(0)
	log.SetOutput(Output)
	// What another module writes goes beside the adapter.
	if program, err := os.Executable(); err == nil {
		_ = os.Chdir(filepath.Dir(program))
	}
}

func Create(name string) (*os.File, error) { return OpenFile(name, os.O_RDWR, 0) }

func OpenFile(name string, flags int, mode os.FileMode) (*os.File, error) {
	if flags == os.O_RDONLY {
		return os.OpenFile(name, flags, mode)
	}
	return os.OpenFile(os.DevNull, os.O_RDWR, 0)
}

func WriteFile(string, []byte, os.FileMode) error { return nil }
func Mkdir(string, os.FileMode) error             { return nil }
func MkdirAll(string, os.FileMode) error          { return nil }
func Remove(string) error                         { return nil }
func RemoveAll(string) error                      { return nil }
