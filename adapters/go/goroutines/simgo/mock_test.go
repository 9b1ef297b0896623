package main

// A local module proxy and checksum database, from which the real go command downloads a mock toolchain.

import (
	"archive/zip"
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
)

// TestMain also plays the go command of a mock toolchain, and the self-test that it builds.
func TestMain(m *testing.M) {
	switch strings.TrimSuffix(filepath.Base(must(os.Executable())), ".exe") {
	case "go":
		playGo(os.Getenv("GOROOT"))
	case "selftest":
		failIf("fails")
		if os.Getenv("MOCK") == "differs" {
			fmt.Println(os.Getpid())
		}
	default:
		m.Run()
	}
}

func playGo(root string) {
	if os.Args[1] == "env" {
		release := string(must(os.ReadFile(filepath.Join(root, "VERSION"))))
		check(json.NewEncoder(os.Stdout).Encode(toolchain{GOVERSION: release, GOROOT: root, GOMODCACHE: os.Getenv("GOMODCACHE")}))
		return
	}
	failIf("does not compile")
	check(os.WriteFile(os.Args[len(os.Args)-1], must(os.ReadFile(must(os.Executable()))), 0o700))
}

func failIf(behaviour string) {
	if os.Getenv("MOCK") == behaviour {
		fmt.Fprintln(os.Stderr, "the mock", behaviour)
		os.Exit(2)
	}
}

var goProgram = "bin/go" + map[string]string{"windows": ".exe"}[runtime.GOOS]

// mockFiles are a toolchain to which the edits apply.
func mockFiles(release string) map[string]string {
	files := map[string]string{"VERSION": release, "bin/gofmt": "", "pkg/tool/none": "", "lib/none": ""}
	files[goProgram] = string(must(os.ReadFile(must(os.Executable()))))
	for _, e := range allEdits() {
		files["src/"+e.file] += e.old + "\n"
	}
	return files
}

func mockNewerGo(t *testing.T) toolchain {
	newer := toolchain{GOVERSION: "go1.100rc1", GOROOT: filepath.Join(t.TempDir(), "new go")}
	check(writeTree(newer.GOROOT, "", mockFiles(newer.GOVERSION)))
	check(os.Chmod(filepath.Join(newer.GOROOT, goProgram), 0o700))
	return newer
}

type proxy struct {
	files       map[string][]byte
	zipPath     string
	moduleCache string
	requests    atomic.Int64
}

// mockDownload gives the test empty caches, and leaves Go no other host to ask.
func mockDownload(t *testing.T) *proxy {
	emptyCache(t)
	set(t, &offered, fmt.Sprintf("go1.%d.999", supported))
	version := fmt.Sprintf("v0.0.1-%s.%s-%s", offered, runtime.GOOS, runtime.GOARCH)
	archive, sum := moduleZip("golang.org/toolchain@"+version, mockFiles(offered))
	key, files := checksumDatabase("golang.org/toolchain", version, sum)
	p := &proxy{files: files, zipPath: "/golang.org/toolchain/@v/" + version + ".zip"}
	files[p.zipPath] = archive
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.requests.Add(1)
		if files[r.URL.Path] == nil {
			w.WriteHeader(http.StatusNotFound)
		}
		w.Write(files[r.URL.Path])
	}))
	t.Cleanup(server.Close)
	path := t.TempDir()
	p.moduleCache = filepath.Join(path, "mod")
	for name, value := range map[string]string{
		"GOPROXY": server.URL, "GOSUMDB": key + " " + server.URL, "GOPRIVATE": "", "GONOPROXY": "",
		"GOENV": "off", "GOTOOLCHAIN": "local", "GOPATH": path, "GOMODCACHE": p.moduleCache,
	} {
		t.Setenv(name, value)
	}
	t.Cleanup(p.cleanModuleCache) // its folders are read-only
	return p
}

func (p *proxy) cleanModuleCache() {
	command := exec.Command("go", "clean", "-modcache")
	command.Env = append(os.Environ(), "GOMODCACHE="+p.moduleCache)
	check(command.Run())
}

func emptyCache(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "my cache")
	set(t, &userCache, func() (string, error) { return folder, nil })
}

var encode = base64.StdEncoding.EncodeToString

// Source: golang.org/x/mod/sumdb/dirhash.
func moduleZip(module string, files map[string]string) (archive []byte, sum string) {
	var names []string
	for name := range files {
		names = append(names, name)
	}
	slices.Sort(names)
	var buffer bytes.Buffer
	writer, hash := zip.NewWriter(&buffer), sha256.New()
	for _, name := range names {
		path, content := module+"/"+name, []byte(files[name])
		must(must(writer.CreateHeader(&zip.FileHeader{Name: path})).Write(content))
		fmt.Fprintf(hash, "%x  %s\n", sha256.Sum256(content), path)
	}
	check(writer.Close())
	return buffer.Bytes(), "h1:" + encode(hash.Sum(nil))
}

// checksumDatabase is a signed tree of one record. Source: go.dev/design/25530-sumdb.
func checksumDatabase(module, version, sum string) (key string, files map[string][]byte) {
	const name = "localhost"
	private := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	public := append([]byte{1}, private.Public().(ed25519.PublicKey)...)
	id := sha256.Sum256(append([]byte(name+"\n"), public...))
	record := fmt.Sprintln(module, version, sum)
	leaf := sha256.Sum256([]byte("\x00" + record))
	tree := fmt.Sprintf("go.sum database tree\n1\n%s\n", encode(leaf[:]))
	signature := encode(slices.Concat(id[:4], ed25519.Sign(private, []byte(tree))))
	return fmt.Sprintf("%s+%x+%s", name, id[:4], encode(public)), map[string][]byte{
		"/lookup/" + module + "@" + version: fmt.Appendf(nil, "0\n%s\n%s\n— %s %s\n", record, tree, name, signature),
		"/tile/8/0/000.p/1":                 leaf[:],
	}
}

func set[T any](t *testing.T, variable *T, value T) {
	before := *variable
	*variable = value
	t.Cleanup(func() { *variable = before })
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
