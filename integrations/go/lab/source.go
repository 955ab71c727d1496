package lab

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"sync"
)

// site is a call in the lab's source.
type site struct {
	position
	lastLine int
	call     *ast.CallExpr
	// function is the declaration that contains the call.
	function *ast.FuncDecl
}

// sources has the calls of each directory that was read.
var sources = struct {
	sync.Mutex
	calls map[string][]site
}{calls: map[string][]site{}}

// callsBeside returns the calls in the directory of a file, or none if the source cannot be read.
func callsBeside(file string) []site {
	dir := filepath.Dir(file)
	sources.Lock()
	defer sources.Unlock()
	if _, isRead := sources.calls[dir]; !isRead {
		sources.calls[dir] = readCalls(dir)
	}
	return sources.calls[dir]
}

func readCalls(dir string) (calls []site) {
	set := token.NewFileSet()
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, path := range paths {
		file, err := parser.ParseFile(set, path, nil, 0)
		if err != nil {
			continue
		}
		var function *ast.FuncDecl
		ast.Inspect(file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.FuncDecl:
				function = node
			case *ast.CallExpr:
				if function != nil {
					at := position{filepath.ToSlash(path), set.Position(node.Pos()).Line}
					calls = append(calls, site{at, set.Position(node.Rparen).Line, node, function})
				}
			}
			return true
		})
	}
	return calls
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

// variable returns the variable of an expression such as &args or job.args, or nil.
func variable(expression ast.Expr) *ast.Object {
	switch e := expression.(type) {
	case *ast.Ident:
		return e.Obj
	case *ast.UnaryExpr:
		if e.Op == token.AND {
			return variable(e.X)
		}
	case *ast.StarExpr:
		return variable(e.X)
	case *ast.ParenExpr:
		return variable(e.X)
	case *ast.SelectorExpr:
		return variable(e.X)
	case *ast.TypeAssertExpr:
		return variable(e.X)
	}
	return nil
}

func (s site) argument(number int) *ast.Object {
	if number >= len(s.call.Args) {
		return nil
	}
	return variable(s.call.Args[number])
}

// parameter is one of a function's parameters.
type parameter struct {
	// function is empty for a function literal without a name.
	function string
	number   int
	// count is the number of all parameters.
	count int
}

func parameterOf(name string, function *ast.FuncType, v *ast.Object) parameter {
	return parameter{name, numberIn(function, v), function.Params.NumFields()}
}

// origin returns the parameter that a variable is or copies. The result is false if the site's function makes the value.
func (s site) origin(v *ast.Object) (p parameter, isParameter bool) {
	if v == nil {
		return p, false
	}
	if copied := assigned(v); copied != nil && copied != v {
		return s.origin(copied)
	}
	if numberIn(s.function.Type, v) >= 0 {
		return parameterOf(s.function.Name.Name, s.function.Type, v), true
	}
	isFound := false
	ast.Inspect(s.function, func(node ast.Node) bool {
		if isFound {
			return false
		}
		switch node := node.(type) {
		case *ast.FuncLit:
			if isFound = numberIn(node.Type, v) >= 0; isFound {
				p, isParameter = parameterOf("", node.Type, v), true
			}
		case *ast.CallExpr:
			// A function literal that is called in place is a part of its function.
			if literal, ok := node.Fun.(*ast.FuncLit); ok && numberIn(literal.Type, v) >= 0 {
				p, isParameter = s.origin(site{call: node}.argument(numberIn(literal.Type, v)))
				isFound = true
			}
		case *ast.AssignStmt:
			name, isNamed := node.Lhs[0].(*ast.Ident)
			if literal, ok := node.Rhs[0].(*ast.FuncLit); ok && isNamed && numberIn(literal.Type, v) >= 0 {
				p, isParameter, isFound = parameterOf(name.Name, literal.Type, v), true, true
			}
		}
		return true
	})
	return p, isParameter
}

// assigned returns the variable that a declaration such as "own := *args" copies, or nil.
func assigned(v *ast.Object) *ast.Object {
	if declaration, ok := v.Decl.(*ast.AssignStmt); ok && len(declaration.Lhs) == 1 {
		return variable(declaration.Rhs[0])
	}
	return nil
}

// numberIn returns the number of a variable among a function's parameters, or -1.
func numberIn(function *ast.FuncType, v *ast.Object) int {
	number := 0
	for _, group := range function.Params.List {
		for _, name := range group.Names {
			if name.Obj == v {
				return number
			}
			number++
		}
	}
	return -1
}

// uses returns whether the site's function acts on a reply, which is more than to print it, and whether it returns it.
func (s site) uses(reply *ast.Object) (handles, returns bool) {
	mentions := func(node ast.Node) (found bool) {
		ast.Inspect(node, func(inner ast.Node) bool {
			name, ok := inner.(*ast.Ident)
			found = found || ok && name.Obj == reply
			_, isCall := inner.(*ast.CallExpr)
			return !isCall
		})
		return found
	}
	ast.Inspect(s.function, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.IfStmt:
			handles = handles || node.Pos() > s.call.Pos() && mentions(node.Cond)
		case *ast.SwitchStmt:
			handles = handles || node.Pos() > s.call.Pos() && mentions(node)
		case *ast.ReturnStmt:
			returns = returns || mentions(node)
		case *ast.CallExpr:
			for _, argument := range node.Args {
				handles = handles || node.Pos() > s.call.End() && mentions(argument) && contains(strings.ToLower(calledName(node)), "handle", "process")
			}
		}
		return true
	})
	return handles, returns
}
