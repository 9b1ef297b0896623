//go:build simgo

package hooks

import (
	"fmt"
	"io"
	"log"
	"reflect"
	"strings"
)

// Output leads to the log of whichever node writes to it.
var Output io.Writer = output{}

type output struct{}

func (output) Write(text []byte) (int, error) {
	if n := current(); n.Log != nil {
		n.prints++
		return n.Log.Write(text)
	}
	return len(text), nil
}

// Prints counts how often the node has printed.
func Prints() int { return current().prints }

// Debug is deferred by functions like DPrintf. It prints their line unless they have done so.
// Topics are the arguments before the format.
func Debug(printsBefore int, format string, values []any, topics ...any) {
	if n := current(); n.Log == nil || n.prints != printsBefore {
		return
	}
	line := ""
	for _, topic := range topics {
		if reflect.ValueOf(topic).Kind() == reflect.String {
			line += fmt.Sprint(topic, " ")
		}
	}
	if format == "" {
		line += fmt.Sprintln(values...)
	} else {
		line += fmt.Sprintf(format, values...)
	}
	Println(strings.TrimRight(line, "\n"))
}

// These take the place of the functions of fmt, log and os, and of the annotations of the course's tester.

func Print(values ...any) (int, error)                 { return fmt.Fprint(Output, values...) }
func Println(values ...any) (int, error)               { return fmt.Fprintln(Output, values...) }
func Printf(format string, values ...any) (int, error) { return fmt.Fprintf(Output, format, values...) }
func Annotate(values ...any)                           { Println(values...) }

func New(_ io.Writer, prefix string, _ int) *log.Logger { return log.New(Output, prefix, 0) }
func SetOutput(io.Writer)                               {}
func SetFlags(int)                                      {}

func Fatal(values ...any)                 { exit("log.Fatal: " + fmt.Sprint(values...)) }
func Fatalln(values ...any)               { exit("log.Fatal: " + fmt.Sprintln(values...)) }
func Fatalf(format string, values ...any) { exit("log.Fatal: " + fmt.Sprintf(format, values...)) }
func Exit(status int)                     { exit(fmt.Sprintf("os.Exit(%d)", status)) }

func exit(why string) { halt("panic", "%s, at %s", strings.TrimSpace(why), trail(callers())) }
