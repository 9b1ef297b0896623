package main

// The packages that the Raft imports are copied to a temporary folder, as the module `course`, and
// edited there. So all layouts build alike, and the student's code keeps its version of Go.

import (
	"cmp"
	"fmt"
	goversion "go/version"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
)

const program = `package main

import (
	raft "course"
	"whitewater/course/adapter"
)

func main() { adapter.Main(raft.Make) }
`

// given are the packages that come with the course. No failure is placed in them.
var given = []string{"labrpc", "labgob", "tester", "tester1", "raftapi"}

func compile(c *course, adapter string) (notes []any, err error) {
	message, err := compileWith(allEdits, c, adapter)
	if message == "" {
		return nil, err
	}
	// The message must be about the student's code, and not about an edit.
	if message, err = compileWith(neededEdits, c, adapter); message == "" {
		return []any{"Your code does not compile with Whitewater's checks of locks and loops, so a deadlock or an endless loop has no line, no goroutine is paused, and DPrintf is as you set it."}, err
	}
	return nil, refuse("compile", "%s", message)
}

// compileWith returns what the compiler says if it fails.
func compileWith(level editLevel, c *course, adapter string) (message string, err error) {
	folder, err := os.MkdirTemp("", "whitewater-lab")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(folder)
	kit, err := os.Getwd()
	if err != nil {
		return "", err
	}
	copied := copier{course: c, level: level, places: newPlaceFinder(), paths: map[string]string{}, files: c.moduleFiles(kit)}
	copied.add(c.raft)
	for name, text := range copied.files {
		path := filepath.Join(folder, name)
		if err := cmp.Or(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			return "", err
		}
	}
	if err := os.MkdirAll(filepath.Dir(adapter), 0o777); err != nil {
		return "", err
	}
	command := exec.Command("go", "run", "-C", folder, "-mod=mod", "-trimpath", "whitewater/goroutines/simgo",
		"build", "-mod=mod", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", adapter, ".")
	if output, err := command.CombinedOutput(); err != nil {
		return cmp.Or(copied.translate(string(output)), err.Error()), nil
	}
	return "", nil
}

func (c *course) moduleFiles(kit string) map[string]string {
	installed := strings.TrimPrefix(goversion.Lang(runtime.Version()), "go")
	// Without go.mod, Go compiles as 1.21 did.
	language := cmp.Or(strings.TrimPrefix(goversion.Lang("go"+c.mod.Go), "go"), "1.21")
	if goversion.Compare("go"+language, "go"+installed) > 0 {
		language = installed
	}
	mod := fmt.Sprintf("module adapter\ngo %s\nrequire course v0.0.0\nreplace course => ./course\nrequire whitewater v0.0.0\nreplace whitewater => %q\n", installed, kit)
	for _, required := range c.mod.Require {
		mod += fmt.Sprintf("require %q %s\n", required.Path, required.Version)
	}
	for _, r := range c.mod.Replace {
		if r.New.Version == "" && !filepath.IsAbs(r.New.Path) {
			r.New.Path = filepath.Join(c.root, r.New.Path)
		}
		mod += fmt.Sprintf("replace %q %s => %q %s\n", r.Old.Path, r.Old.Version, r.New.Path, r.New.Version)
	}
	sums, _ := os.ReadFile(filepath.Join(c.root, "go.sum"))
	return map[string]string{"go.mod": mod, "go.sum": string(sums), "main.go": program, "course/go.mod": "module course\ngo " + language + "\n"}
}

type copier struct {
	*course
	level  editLevel
	places *placeFinder
	paths  map[string]string // the new import path of each folder
	files  map[string]string
}

// add copies a package with all that it imports, and returns its new import path.
func (c *copier) add(folder string) string {
	if path, ok := c.paths[folder]; ok {
		return path
	}
	path, level := c.newPath(folder), c.level
	if c.paths[folder] = path; strings.HasPrefix(path, "course/given/") {
		level = neededEdits
	}
	names, texts := sourcesIn(folder), map[string]string{}
	for _, name := range names {
		text, _ := os.ReadFile(filepath.Join(folder, name))
		texts[name] = string(text)
		if level == allEdits {
			c.places.noteGoroutines(texts[name])
		}
	}
	for _, name := range names {
		file := path + "/" + name
		c.files[file] = edit(strings.TrimPrefix(file, "course/"), texts[name], level, c.places, func(imported string) string {
			if found := c.folderOf(imported, folder); found != "" {
				return c.add(found)
			}
			return imported
		})
	}
	return path
}

func (c *copier) newPath(folder string) string {
	if folder == c.raft {
		return "course"
	}
	path := "course/" + filepath.Base(folder)
	if relative, _ := filepath.Rel(c.root, folder); slices.ContainsFunc(strings.Split(filepath.ToSlash(relative), "/"), func(name string) bool { return slices.Contains(given, name) }) {
		path = "course/given/" + filepath.Base(folder)
	}
	for _, other := range c.paths {
		if other == path {
			return fmt.Sprint(path, len(c.paths))
		}
	}
	return path
}

var (
	noise      = regexp.MustCompile(`(?m)^(# .*|go: (downloading|finding) .*|simgo: (note:|testing) .*|(simgo: )?exit status \d+|package adapter|\timports course.*)\n`)
	copiedFile = regexp.MustCompile(`(?m)^(\s*)(?:\./)?(course(?:@v0\.0\.0)?[^\s:]*)[/\\]([^/\\:]+\.go):`)
)

// translate names the files as `go build` would in the Raft folder.
func (c *copier) translate(output string) string {
	return strings.TrimSpace(copiedFile.ReplaceAllStringFunc(noise.ReplaceAllString(output, ""), func(match string) string {
		parts := copiedFile.FindStringSubmatch(match)
		for folder, path := range c.paths {
			if path == filepath.ToSlash(strings.Replace(parts[2], "@v0.0.0", "", 1)) {
				relative, _ := filepath.Rel(c.raft, filepath.Join(folder, parts[3]))
				return parts[1] + relative + ":"
			}
		}
		return match
	}))
}

var goroot = sync.OnceValue(func() string {
	answer, _ := exec.Command("go", "env", "GOROOT").Output()
	return strings.TrimSpace(string(answer))
})

func isStandard(path string) bool { return exists(filepath.Join(goroot(), "src", path)) }
