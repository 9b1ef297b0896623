package main

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// course is where a student's Raft is, and how its imports are resolved.
type course struct {
	raft string // the folder with func Make
	root string // the folder with go.mod or, without one, the one above raft
	mod  module
}

// module is what `go mod edit -json` says. It is empty in the layout of 2020.
type module struct {
	Module  struct{ Path string }
	Go      string
	Require []version
	Replace []struct{ Old, New version }
}

type version struct{ Path, Version string }

func findCourse(folder string) (*course, error) {
	raft, err := findRaft(folder)
	if err != nil {
		return nil, err
	}
	c := &course{raft: raft, root: filepath.Dir(raft)}
	for above := raft; above != filepath.Dir(above); above = filepath.Dir(above) {
		if file := filepath.Join(above, "go.mod"); exists(file) {
			text, err := exec.Command("go", "mod", "edit", "-json", file).CombinedOutput()
			if err != nil {
				return nil, refuse("compile", "%s", strings.TrimSpace(string(text)))
			}
			c.root = above
			return c, json.Unmarshal(text, &c.mod)
		}
		if exists(filepath.Join(above, ".git")) {
			break
		}
	}
	return c, nil
}

func findRaft(folder string) (string, error) {
	if real, err := filepath.EvalSymlinks(folder); err == nil {
		folder = real
	}
	usual := []string{".", "src/raft1", "src/raft", "raft1", "raft"}
	if exists(filepath.Join(folder, "..", "labrpc")) {
		usual = append(usual, "../raft1", "../raft")
	}
	for _, name := range usual {
		if path := filepath.Join(folder, name); hasRaft(path) {
			return path, nil
		}
	}
	var found []string
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || name == "." {
			return nil
		}
		if strings.HasPrefix(entry.Name(), ".") || entry.Name() == "node_modules" || strings.Count(name, "/") > 3 {
			return fs.SkipDir
		}
		if strings.Contains(strings.ToLower(entry.Name()), "raft") && hasRaft(filepath.Join(folder, name)) {
			found = append(found, name)
		}
		return nil
	})
	switch len(found) {
	case 0:
		return "", refuse("no-course", "%s is no course repository: it has no src/raft1 or src/raft with a func Make that takes labrpc peers.", folder)
	case 1:
		return filepath.Join(folder, found[0]), nil
	}
	return "", refuse("no-course", "%s has %d Raft folders, so name one, such as %s or %s.", folder, len(found), found[0], found[1])
}

var makesRaft = regexp.MustCompile(`(?m)^func Make\([^{]*ClientEnd`)

func hasRaft(folder string) bool {
	return slices.ContainsFunc(sourcesIn(folder), func(name string) bool {
		text, _ := os.ReadFile(filepath.Join(folder, name))
		return makesRaft.Match(text)
	})
}

func sourcesIn(folder string) (names []string) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		name := entry.Name()
		if strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") && !strings.ContainsAny(name[:1], "._") && !entry.IsDir() {
			names = append(names, name)
		}
	}
	return names
}

// folderOf returns the folder of a package of the repository, or "" for any other package.
func (c *course) folderOf(path, importer string) string {
	var tried []string
	if rest, ok := strings.CutPrefix(path+"/", c.mod.Module.Path+"/"); ok {
		tried = []string{filepath.Join(c.root, rest)}
	} else if strings.HasPrefix(path, ".") {
		tried = []string{filepath.Join(importer, path)}
	} else if c.mod.Module.Path == "" && !isStandard(path) {
		// The repository was somewhere in GOPATH.
		for rest, ok := path, true; ok; _, rest, ok = strings.Cut(rest, "/") {
			tried = append(tried, filepath.Join(c.root, rest))
		}
	}
	if at := slices.IndexFunc(tried, func(folder string) bool { return len(sourcesIn(folder)) > 0 }); at >= 0 {
		return tried[at]
	}
	return ""
}

func (c *course) layout() string {
	name := filepath.Base(filepath.Dir(c.raft)) + "/" + filepath.Base(c.raft)
	if c.mod.Module.Path == "" {
		return name + ", without go.mod"
	}
	return name + ", module " + c.mod.Module.Path
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
