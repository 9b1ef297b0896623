package main

// The places at which a test can pause a goroutine: its start, and the moment before a lock, a send or a
// select. They are found by syntax alone. A wrong guess does no harm, because a real scheduler can stop a
// goroutine anywhere, and ../hooks never pauses one that holds a lock.

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
)

// A place is named after its function and its ordinal there, so that an added line changes no name.
type place struct {
	name, where string
	at          token.Pos
	hook        string
}

// placeFinder knows what the files of a student's code share.
type placeFinder struct {
	started map[string]bool // the names that follow `go`
	counts  map[string]int  // by function; methods with one name share their ordinals
}

func newPlaceFinder() *placeFinder {
	return &placeFinder{started: map[string]bool{}, counts: map[string]int{}}
}

// noteGoroutines must see all files of a package before placesIn does.
func (f *placeFinder) noteGoroutines(text string) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil || isOfTester(file) {
		return
	}
	ast.Inspect(file, func(node ast.Node) bool {
		if statement, ok := node.(*ast.GoStmt); ok {
			f.started[calledName(statement.Call)] = true
		}
		return true
	})
}

// placesIn returns the places of a file in the order of its text.
func (f *placeFinder) placesIn(file *ast.File, lines *token.FileSet) (all []place) {
	if isOfTester(file) {
		return nil
	}
	for _, declaration := range file.Decls {
		function, ok := declaration.(*ast.FuncDecl)
		if !ok || function.Body == nil {
			continue
		}
		name := function.Name.Name
		for _, p := range f.unnamedPlacesIn(function) {
			f.counts[name]++
			position := lines.PositionFor(p.at, false)
			p.name = fmt.Sprintf("%s/%d", name, f.counts[name])
			p.where = fmt.Sprintf("%s:%d", position.Filename, position.Line)
			all = append(all, p)
		}
	}
	return all
}

func (f *placeFinder) unnamedPlacesIn(function *ast.FuncDecl) (found []place) {
	if f.started[function.Name.Name] {
		found = append(found, place{at: function.Body.Lbrace + 1, hook: "Pause"})
	}
	ast.Inspect(function.Body, func(node ast.Node) bool {
		if statement, ok := node.(*ast.GoStmt); ok {
			if literal, ok := statement.Call.Fun.(*ast.FuncLit); ok {
				found = append(found, place{at: literal.Body.Lbrace + 1, hook: "Pause"})
			}
		}
		for _, statement := range statementsOf(node) {
			if hook := hookBefore(statement); hook != "" {
				found = append(found, place{at: statement.Pos(), hook: hook})
			}
		}
		return true
	})
	slices.SortStableFunc(found, func(a, b place) int { return cmp.Compare(a.at, b.at) })
	return found
}

// statementsOf returns those before which another statement can stand.
func statementsOf(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.BlockStmt:
		return node.List
	case *ast.CaseClause:
		return node.Body
	case *ast.CommClause:
		return node.Body
	}
	return nil
}

var (
	// Also a student's own wrapper, such as lock("Start"), and the persister, which has a lock.
	locking    = regexp.MustCompile(`^[rw]?lock|Lock|^Save(RaftState|StateAndSnapshot)?$`)
	notLocking = regexp.MustCompile(`(?i)unlock|locked|release|with(out)?lock|nolock`)
)

// hookBefore is empty unless the statement is a place.
func hookBefore(statement ast.Stmt) string {
	switch statement := statement.(type) {
	case *ast.LabeledStmt:
		return hookBefore(statement.Stmt)
	case *ast.SendStmt, *ast.SelectStmt:
		return "Pause"
	case *ast.ExprStmt:
		call, ok := statement.X.(*ast.CallExpr)
		if !ok {
			return ""
		}
		if name := calledName(call); name == "Wait" {
			return "PauseAfterWait"
		} else if locking.MatchString(name) && !notLocking.MatchString(name) {
			return "Pause"
		}
	}
	return ""
}

func calledName(call *ast.CallExpr) string {
	switch function := call.Fun.(type) {
	case *ast.Ident:
		return function.Name
	case *ast.SelectorExpr:
		return function.Sel.Name
	}
	return ""
}

// testerFunctions tell the files that the course puts into the Raft's own package.
var testerFunctions = []string{"MakePersister", "make_config", "makeTest", "newRfsrv", "NewRfsrv"}

func isOfTester(file *ast.File) bool {
	return slices.ContainsFunc(file.Decls, func(declaration ast.Decl) bool {
		function, ok := declaration.(*ast.FuncDecl)
		return ok && slices.Contains(testerFunctions, function.Name.Name)
	})
}
