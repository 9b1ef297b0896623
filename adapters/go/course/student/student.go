//go:build simgo

// Package student calls a student's Raft as the course's tester does. It uses reflection, because the
// types differ from year to year.
package student

import (
	"fmt"
	"reflect"
	"strings"

	"whitewater/course/hooks"
)

// Code is a student's func Make.
type Code struct{ make reflect.Value }

// Saved is what a persister holds.
type Saved struct{ State, Snapshot []byte }

// Applied is an ApplyMsg. Command is "" for anything but a command of the test.
type Applied struct {
	IsCommand, IsSnapshot bool
	Index, Term           int
	Command               string
	Snapshot              []byte
}

// Surroundings are what a Raft is made with.
type Surroundings struct {
	Me, Size int
	Saved    Saved
	Call     func(to int, method string, args, reply any) bool
	Save     func(Saved)
}

// Raft is one server. Its Value is invalid until Make has returned.
type Raft struct {
	Value   reflect.Value
	applyCh reflect.Value
	make    func() reflect.Value
}

type persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

// Load returns a sentence for the student if Make is not as the course gives it.
func Load(make any) (Code, error) {
	t := reflect.TypeOf(make)
	if t.NumIn() != 4 || t.NumOut() != 1 || t.In(0).Kind() != reflect.Slice || !hasHook(t.In(0).Elem()) || !isNumber(t.In(1)) ||
		!hasHook(t.In(2)) || !t.In(2).Implements(reflect.TypeFor[persister]()) || t.In(3).Kind() != reflect.Chan {
		return Code{}, changed("Make", "Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)")
	}
	return Code{reflect.ValueOf(make)}, nil
}

func changed(name, signature string) error {
	//lint:ignore ST1005 The student reads it as a sentence.
	return fmt.Errorf("Your %s does not have the signature that the course's tests call, so change it back to %s.", name, signature)
}

func hasHook(t reflect.Type) bool {
	if t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct {
		return false
	}
	_, has := t.Elem().FieldByName("Whitewater")
	return has
}

func isNumber(t reflect.Type) bool { return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64 }

// New prepares a server. Call Make next.
func (c Code) New(s Surroundings) *Raft {
	t := c.make.Type()
	peers := reflect.MakeSlice(t.In(0), s.Size, s.Size)
	for to := range s.Size {
		peers.Index(to).Set(reflect.New(t.In(0).Elem().Elem()))
		setHook(peers.Index(to), hooks.Caller(func(method string, args, reply any) bool { return s.Call(to, method, args, reply) }))
	}
	disk := reflect.New(t.In(2).Elem())
	for _, name := range []string{"SaveStateAndSnapshot", "Save"} {
		if method := disk.MethodByName(name); method.IsValid() && method.Type().NumIn() == 2 && len(s.Saved.State)+len(s.Saved.Snapshot) > 0 {
			call(method, s.Saved.State, s.Saved.Snapshot)
			break
		}
	}
	reader := disk.Interface().(persister)
	setHook(disk, hooks.Saver(func() { s.Save(Saved{reader.ReadRaftState(), reader.ReadSnapshot()}) }))
	r := &Raft{applyCh: reflect.MakeChan(reflect.ChanOf(reflect.BothDir, t.In(3).Elem()), 0)}
	r.make = func() reflect.Value {
		return call(c.make, peers.Interface(), s.Me, disk.Interface(), r.applyCh.Interface())[0]
	}
	return r
}

func setHook(owner reflect.Value, hook any) {
	owner.Elem().FieldByName("Whitewater").Set(reflect.ValueOf(hook))
}

// Make may block.
func (r *Raft) Make() { r.Value = reflect.ValueOf(r.make().Interface()) }

// CheckSignatures allows other types of numbers, with which the course's tests may still compile.
func (r *Raft) CheckSignatures() error {
	for _, method := range [][3]string{
		{"Start", "a:nnb", "Start(command interface{}) (int, int, bool)"},
		{"GetState", ":nb", "GetState() (int, bool)"},
		{"Snapshot", "ns:", "Snapshot(index int, snapshot []byte)"},
		{"CondInstallSnapshot", "nns:b", "CondInstallSnapshot(lastIncludedTerm int, lastIncludedIndex int, snapshot []byte) bool"},
	} {
		if !r.Has(method[0]) && strings.HasSuffix(method[0], "Snapshot") {
			continue
		}
		if !r.Has(method[0]) || shape(r.Value.MethodByName(method[0]).Type()) != method[1] {
			return changed(method[0], method[2])
		}
	}
	return nil
}

// shape has a letter for each parameter and, after a colon, for each result.
func shape(function reflect.Type) (letters string) {
	letter := func(t reflect.Type) string {
		switch {
		case isNumber(t):
			return "n"
		case t.Kind() == reflect.Bool:
			return "b"
		case t.Kind() == reflect.Interface && t.NumMethod() == 0:
			return "a"
		case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
			return "s"
		}
		return "?"
	}
	for in := range function.Ins() {
		letters += letter(in)
	}
	letters += ":"
	for out := range function.Outs() {
		letters += letter(out)
	}
	return letters
}

// Has reports whether the server has a method.
func (r *Raft) Has(method string) bool {
	return r.Value.IsValid() && r.Value.MethodByName(method).IsValid()
}

func (r *Raft) Start(command string) (index, term int, isLeader bool) {
	results := call(r.Value.MethodByName("Start"), command)
	return number(results[0]), number(results[1]), results[2].Bool()
}

func (r *Raft) GetState() (term int, isLeader bool) {
	results := call(r.Value.MethodByName("GetState"))
	return number(results[0]), results[1].Bool()
}

func (r *Raft) Snapshot(index int, snapshot []byte) {
	call(r.Value.MethodByName("Snapshot"), index, snapshot)
}

// CallIfAny calls a method without parameters that only some years of the course have, such as Kill.
func (r *Raft) CallIfAny(name string) {
	if method := r.Value.MethodByName(name); method.IsValid() && method.Type().NumIn() == 0 {
		call(method)
	}
}

// Installs asks CondInstallSnapshot, in the years that have it.
func (r *Raft) Installs(m Applied) bool {
	return !r.Has("CondInstallSnapshot") || call(r.Value.MethodByName("CondInstallSnapshot"), m.Term, m.Index, m.Snapshot)[0].Bool()
}

// Receive waits for an ApplyMsg, or else for a job, which it runs. It is false once applyCh is closed.
func (r *Raft) Receive(jobs chan func()) (m Applied, isOpen bool) {
	chosen, value, isOpen := reflect.Select([]reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: r.applyCh}, {Dir: reflect.SelectRecv, Chan: reflect.ValueOf(jobs)},
	})
	if chosen == 1 {
		value.Call(nil)
	}
	if chosen == 1 || !isOpen {
		return m, isOpen
	}
	field := reflect.Indirect(value).FieldByName
	if valid := field("SnapshotValid"); valid.IsValid() && valid.Bool() {
		return Applied{IsSnapshot: true, Index: number(field("SnapshotIndex")), Term: number(field("SnapshotTerm")), Snapshot: field("Snapshot").Bytes()}, true
	}
	m.IsCommand, m.Index = field("CommandValid").Bool(), number(field("CommandIndex"))
	m.Command, _ = field("Command").Interface().(string)
	return m, true
}

// Handler is a method that peers call, with its arguments and an empty reply.
type Handler struct{ method, Args, Reply reflect.Value }

// Handler takes a name such as "Raft.RequestVote". It is false if there is no such RPC.
func (r *Raft) Handler(name string, args []byte) (Handler, bool) {
	method := r.Value.MethodByName(name[strings.LastIndex(name, ".")+1:])
	if !method.IsValid() || method.Type().NumIn() != 2 || method.Type().In(1).Kind() != reflect.Pointer {
		return Handler{}, false
	}
	h := Handler{method, reflect.New(method.Type().In(0)).Elem(), reflect.New(method.Type().In(1).Elem())}
	Decode(args, h.Args)
	return h, true
}

// TakesBytes reports whether the arguments of any RPC can hold a snapshot.
func (r *Raft) TakesBytes() bool {
	for _, method := range r.Value.Methods() {
		if t := method.Type(); t.NumIn() == 2 && t.In(1).Kind() == reflect.Pointer && holdsBytes(t.In(0), 3) {
			return true
		}
	}
	return false
}

func holdsBytes(t reflect.Type, depth int) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	for i := 0; t.Kind() == reflect.Struct && depth > 0 && i < t.NumField(); i++ {
		if field := t.Field(i).Type; isBytes(field) || holdsBytes(field, depth-1) {
			return true
		}
	}
	return false
}

// Run fills in Reply, and may block.
func (h Handler) Run() { h.method.Call([]reflect.Value{h.Args, h.Reply}) }

func call(function reflect.Value, arguments ...any) []reflect.Value {
	values := make([]reflect.Value, len(arguments))
	for i, argument := range arguments {
		values[i] = reflect.ValueOf(argument).Convert(function.Type().In(i))
	}
	return function.Call(values)
}

func number(value reflect.Value) int { return int(value.Convert(reflect.TypeFor[int]()).Int()) }
