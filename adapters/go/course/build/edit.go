package main

// Edits to the copy of a source file, which make it call ../hooks. None moves a line.

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

type editLevel int

const (
	neededEdits editLevel = iota // imports, ClientEnd and Persister
	allEdits                     // also locks, loops, printing and places
)

// replaced are the names that the hooks have too, by package.
var replaced = map[string][]string{
	"sync": {"Mutex", "RWMutex"},
	"time": {"Sleep", "After"},
	"fmt":  {"Print", "Printf", "Println"},
	"log":  {"Fatal", "Fatalf", "Fatalln", "New", "SetOutput", "SetFlags"},
	"os":   {"Exit", "Create", "OpenFile", "WriteFile", "Mkdir", "MkdirAll", "Remove", "RemoveAll"},
}

type editor struct {
	changes []change
	imports map[string]string // paths by name
	ending  string            // declarations that keep imports in use
	loops   int
}

type change struct {
	from, to token.Pos
	text     string
}

// edit returns a file with a syntax error as it is, for the compiler to explain.
func edit(name, text string, level editLevel, places *placeFinder, newPath func(string) string) string {
	lines := token.NewFileSet()
	file, err := parser.ParseFile(lines, name, text, 0)
	if err != nil {
		if file, err = parser.ParseFile(lines, name, text, parser.ImportsOnly); err != nil {
			return text
		}
	}
	e := editor{imports: map[string]string{}, ending: "\nvar _ whitewater.Loop"}
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		name := strings.TrimSuffix(path.Base(imported), "1") // tester1 has the package tester
		if spec.Name != nil {
			name = spec.Name.Name
		}
		e.imports[name] = imported
		e.replace(spec.Path, strconv.Quote(newPath(imported)))
	}
	if level == allEdits {
		e.mark(places.placesIn(file, lines))
	}
	ast.Inspect(file, func(node ast.Node) bool {
		if e.connect(node); level == allEdits {
			e.watch(node)
		}
		return true
	})
	e.insert(file.Name.End(), `; import whitewater "whitewater/course/hooks"`)
	slices.SortStableFunc(e.changes, func(a, b change) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	var edited strings.Builder
	done := 0
	for _, c := range e.changes {
		edited.WriteString(text[done:c.from-file.FileStart] + c.text)
		done = int(c.to - file.FileStart)
	}
	return edited.String() + text[done:] + e.ending
}

func (e *editor) replace(node ast.Node, text string) {
	e.changes = append(e.changes, change{node.Pos(), node.End(), text})
}

func (e *editor) insert(at token.Pos, text string) {
	e.changes = append(e.changes, change{at, at, text})
}

func (e *editor) mark(places []place) {
	for _, p := range places {
		e.insert(p.at, fmt.Sprintf("whitewater.%s(%q);", p.hook, p.name))
		e.ending += fmt.Sprintf("\nvar _ = whitewater.Declare(%q, %q)", p.name, p.where)
	}
}

// connect puts Whitewater behind the course's network and persister.
func (e *editor) connect(node ast.Node) {
	switch node := node.(type) {
	case *ast.TypeSpec:
		hook := map[string]string{"ClientEnd": "Caller", "Persister": "Saver"}[node.Name.Name]
		if fields, ok := node.Type.(*ast.StructType); ok && hook != "" {
			e.insert(fields.Fields.Opening+1, "Whitewater whitewater."+hook+";")
		}
	case *ast.FuncDecl:
		if node.Recv == nil || node.Body == nil || len(node.Recv.List[0].Names) == 0 {
			return
		}
		self := node.Recv.List[0].Names[0].Name
		names, kinds := parameters(node.Type)
		switch receiver := types.ExprString(node.Recv.List[0].Type); {
		case receiver == "*ClientEnd" && node.Name.Name == "Call" && len(names) >= 3:
			e.insert(node.Body.Lbrace+1, fmt.Sprintf("if %s.Whitewater != nil { return %[1]s.Whitewater.Call(%s) };", self, strings.Join(names[:3], ", ")))
		case receiver == "*Persister" && slices.Contains(kinds, "[]byte"):
			e.insert(node.Body.Lbrace+1, "defer "+self+".Whitewater.Saved();")
		}
	}
}

func (e *editor) watch(node ast.Node) {
	switch node := node.(type) {
	case *ast.FuncDecl:
		if node.Body != nil {
			e.watchDebugging(node)
			e.watchLoops(node.Body)
		}
	case *ast.FuncLit:
		e.watchLoops(node.Body)
	case *ast.SelectorExpr:
		if from, name := e.imported(node); slices.Contains(replaced[from], name) {
			e.redirect(node, name)
		}
	case *ast.CallExpr:
		if from, name := e.imported(node.Fun); from == "fmt" && strings.HasPrefix(name, "Fprint") && len(node.Args) > 0 {
			if from, name := e.imported(node.Args[0]); from == "os" && strings.HasPrefix(name, "Std") {
				e.redirect(node.Args[0], "Output")
			}
		}
	case *ast.ExprStmt:
		if call, ok := node.X.(*ast.CallExpr); ok {
			if from, name := e.imported(call.Fun); strings.HasSuffix(from, "/tester1") && strings.HasPrefix(name, "Annotate") {
				e.redirect(call.Fun, "Annotate")
			}
			if name, ok := call.Fun.(*ast.Ident); ok && name.Obj == nil && (name.Name == "print" || name.Name == "println") {
				e.replace(name, "whitewater.P"+name.Name[1:])
			}
		}
	}
}

// imported takes apart an expression such as sync.Mutex.
func (e *editor) imported(expression ast.Expr) (from, name string) {
	if selector, ok := expression.(*ast.SelectorExpr); ok {
		// A variable may hide the package, as `log` often does.
		if left, ok := selector.X.(*ast.Ident); ok && left.Obj == nil {
			return e.imports[left.Name], selector.Sel.Name
		}
	}
	return "", ""
}

func (e *editor) redirect(expression ast.Expr, hook string) {
	e.replace(expression, "whitewater."+hook)
	if strings.HasSuffix(hook, "Mutex") {
		e.ending += "\nvar _ " + types.ExprString(expression)
	} else {
		e.ending += "\nvar _ = " + types.ExprString(expression)
	}
}

// watchLoops declares the counters at the start of a function, where no goto can jump over them.
func (e *editor) watchLoops(body *ast.BlockStmt) {
	counter := func() string {
		e.loops++
		name := fmt.Sprint("whitewaterLoop", e.loops)
		e.insert(body.Lbrace+1, "var "+name+" whitewater.Loop;")
		return name
	}
	labels := map[ast.Stmt]token.Pos{}
	ast.Inspect(body, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.LabeledStmt:
			labels[node.Stmt] = cmp.Or(labels[node], node.Pos())
		case *ast.ForStmt:
			name, turn := counter(), ".Turn();"
			if node.Cond != nil && node.Post != nil {
				turn = ".Count();"
			}
			e.insert(cmp.Or(labels[node], node.Pos()), name+" = whitewater.Loop{};")
			e.insert(node.Body.Lbrace+1, name+turn)
		case *ast.BranchStmt:
			if node.Tok == token.GOTO {
				e.insert(node.Pos(), counter()+".Turn();")
			}
		}
		_, isOwnFunction := node.(*ast.FuncLit)
		return !isOwnFunction
	})
}

var (
	printing = regexp.MustCompile(`(?i)print|log|debug|trace`)
	stopping = regexp.MustCompile(`(?i)panic|fatal|exit|assert`)
)

// watchDebugging finds functions like DPrintf, and lets them print whatever the student's switch says.
// The switch stays as it is, because other code may depend on it.
func (e *editor) watchDebugging(function *ast.FuncDecl) {
	names, kinds := parameters(function.Type)
	if len(names) == 1 { // as in DPrintln
		names, kinds = []string{`""`, names[0]}, []string{"string", kinds[0]}
	}
	count := len(names)
	if count < 2 || kinds[count-2] != "string" || kinds[count-1] != "...any" && kinds[count-1] != "...interface{}" ||
		slices.Contains(kinds, "bool") || slices.Contains(names, "_") {
		return
	}
	if results := function.Type.Results; results.NumFields() == 1 {
		return // it makes a text or an error
	}
	words := function.Name.Name
	ast.Inspect(function.Body, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			words += " " + types.ExprString(call.Fun)
		}
		return true
	})
	if printing.MatchString(words) && !stopping.MatchString(words) {
		arguments := strings.Join(slices.Concat(names[count-2:], names[:count-2]), ", ")
		e.insert(function.Body.Lbrace+1, "defer whitewater.Debug(whitewater.Prints(), "+arguments+");")
	}
}

// parameters leaves out those without a name.
func parameters(function *ast.FuncType) (names, kinds []string) {
	for _, field := range function.Params.List {
		for _, name := range field.Names {
			names, kinds = append(names, name.Name), append(kinds, types.ExprString(field.Type))
		}
	}
	return names, kinds
}
