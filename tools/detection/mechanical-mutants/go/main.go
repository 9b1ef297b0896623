// Prints the mechanical changes to one Go file as JSON, in the form of `Change` in ../mutant.ts.
package main

import (
	"encoding/json"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"log"
	"os"
	"regexp"
	"slices"
	"strings"
)

type object = map[string]any

var (
	files   = token.NewFileSet()
	info    = types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	parents = map[ast.Node]ast.Node{}
	checked *types.Package
	source  []byte

	boundaries = map[string][]string{"<": {"<="}, "<=": {"<"}, ">": {">="}, ">=": {">"}}
	// Each variable is taken for every other one of its sort that is in scope.
	sorts = [][]string{
		{"s.lastIndex()", "s.Commit", "m.Index", "m.Commit", "index", "before", "entry.Index", "e.Index"},
		{"s.Term", "m.Term", "m.LogTerm", "lastTerm", "term", "e.Term", "s.termAt(s.lastIndex())", "s.termAt(before)"},
	}
	// A site is evaluated more than once, so it must not call these.
	impure = regexp.MustCompile(`\b(grant|follow|ElectionTicks|append)\(`)
)

func main() {
	var err error
	source, err = os.ReadFile(os.Args[len(os.Args)-1])
	must(err)
	file, err := parser.ParseFile(files, "", source, 0)
	must(err)
	config := types.Config{Importer: importer.Default()}
	checked, err = config.Check("raft", files, []*ast.File{file}, &info)
	must(err)
	var changes []object
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok {
			changes = append(changes, changesIn(function)...)
		}
	}
	must(json.NewEncoder(os.Stdout).Encode(changes))
}

func changesIn(function *ast.FuncDecl) (changes []object) {
	add := func(site ast.Node, kind, wrong, summary string) {
		if kind == "statement" || !impure.MatchString(text(site)) {
			changes = append(changes, object{
				"line": files.Position(site.Pos()).Line, "within": function.Name.Name, "wrong": wrong, "summary": summary,
				"site": object{"start": offset(site.Pos()), "end": offset(site.End()), "type": kind},
			})
		}
	}
	var parent ast.Node
	ast.Inspect(function.Body, func(node ast.Node) bool {
		if node == nil {
			parent = parents[parent]
			return true
		}
		parents[node], parent = parent, node
		switch node := node.(type) {
		case *ast.ExprStmt, *ast.IncDecStmt:
			add(node, "statement", "", "without "+text(node))
		case *ast.AssignStmt:
			for i, left := range node.Lhs {
				if node.Tok == token.ASSIGN && len(node.Lhs) == len(node.Rhs) {
					add(node.Rhs[i], typeOf(node.Rhs[i]), text(left), "without "+text(left)+" = "+text(node.Rhs[i]))
				}
			}
		case ast.Expr:
			site := siteOf(node)
			for _, wrong := range append(replacements(node), wrongVariables(node)...) {
				whole := between(site.Pos(), node.Pos()) + "(" + wrong + ")" + between(node.End(), site.End())
				add(site, typeOf(site), whole, text(node)+" → "+wrong)
			}
		}
		return true
	})
	return changes
}

func replacements(node ast.Expr) (texts []string) {
	own, outer := operatorOf(node), operatorOf(parents[node])
	_, isIf := parents[node].(*ast.IfStmt)
	_, isCase := parents[node].(*ast.CaseClause)
	if text(node) == "false" || own != "&&" && (isIf || isCase || outer == "&&") {
		texts = append(texts, "true")
	}
	if text(node) == "true" || own != "||" && (isIf || isCase || outer == "||") {
		texts = append(texts, "false")
	}
	switch node := node.(type) {
	case *ast.CallExpr:
		if own != "" {
			texts = append(texts, text(node.Args[0]), text(node.Args[1]))
		}
	case *ast.BinaryExpr:
		others := boundaries[own]
		if own == "==" && typeOf(node.X) == "uint64" {
			others = []string{">=", "<="}
		}
		for _, other := range others {
			texts = append(texts, text(node.X)+" "+other+" "+text(node.Y))
		}
		if own == "+" || own == "-" {
			texts = append(texts, text(node.X))
		}
	}
	return texts
}

func wrongVariables(node ast.Expr) (texts []string) {
	beside := []string{text(node)}
	switch parent := parents[node].(type) {
	case *ast.IncDecStmt, *ast.RangeStmt:
		return nil
	case *ast.AssignStmt:
		if slices.Contains(parent.Lhs, node) {
			return nil
		}
	case *ast.BinaryExpr:
		beside = []string{text(parent.X), text(parent.Y)}
	}
	for _, sort := range sorts {
		if !slices.Contains(sort, text(node)) {
			continue
		}
		for _, other := range sort {
			// A call of termAt is only replaced: an author does not type one by mistake.
			if slices.Contains(beside, other) || strings.HasPrefix(other, "s.termAt") {
				continue
			}
			if _, err := types.Eval(files, checked, node.Pos(), other); err == nil {
				texts = append(texts, other)
			}
		}
	}
	return texts
}

// siteOf returns the largest expression around a node that only computes.
func siteOf(node ast.Expr) ast.Expr {
	if parent := parents[node]; operatorOf(parent) != "" {
		return siteOf(parent.(ast.Expr))
	}
	return node
}

func operatorOf(node ast.Node) string {
	switch node := node.(type) {
	case *ast.BinaryExpr:
		return node.Op.String()
	case *ast.CallExpr:
		if name := text(node.Fun); name == "min" || name == "max" {
			return name
		}
	}
	return ""
}

func typeOf(node ast.Expr) string {
	return types.TypeString(types.Default(info.TypeOf(node)), types.RelativeTo(checked))
}

func offset(at token.Pos) int { return files.Position(at).Offset }

func between(start, end token.Pos) string { return string(source[offset(start):offset(end)]) }

func text(node ast.Node) string { return between(node.Pos(), node.End()) }

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
