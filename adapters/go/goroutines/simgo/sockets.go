//go:build go1.21

package main

// socketEdits are the hooks of the package whitewater/sockets. Each does nothing until that package sets it.
var socketEdits = []edit{
	// The adapter can take the place of main, and each node has its own queues for its package variables' locks.
	{"runtime/proc.go", "fn := main_main", "fn := simMain()"},
	{"runtime/sema.go", "func (t *semTable) rootFor(addr *uint32) *semaRoot {", "$ if root := simRootFor(uintptr(unsafe.Pointer(addr))); root != nil { return root }"},
	{"runtime/debug.go", "func GOMAXPROCS(n int) int {", "$ if SimIsServer() { return 1 }"},
	{"runtime/sema.go", "reason := waitReasonSyncWaitGroupWait", "$; synctestDurable = synctestDurable || SimIsServer()"},

	// TCP. The hooks are beneath net.TCPConn, because programs assert that type.
	{"net/fd_posix.go", "type netFD struct {", "$ sim SimConn; simListener SimListener"},
	{"net/fd_posix.go", "func (fd *netFD) Read(p []byte) (n int, err error) {", "$ if fd.sim != nil { return fd.sim.Read(p) }"},
	{"net/fd_posix.go", "func (fd *netFD) Write(p []byte) (nn int, err error) {", "$ if fd.sim != nil { return fd.sim.Write(p) }"},
	{"net/fd_posix.go", "func (fd *netFD) Close() error {", "$ if s := fd.simSocket(); s != nil { return s.Close() }"},
	{"net/fd_posix.go", "func (fd *netFD) closeRead() error {", "$ if fd.sim != nil { return fd.sim.CloseRead() }"},
	{"net/fd_posix.go", "func (fd *netFD) closeWrite() error {", "$ if fd.sim != nil { return fd.sim.CloseWrite() }"},
	{"net/fd_posix.go", "SetDeadline(t time.Time) error {", "$ if s := fd.simSocket(); s != nil { return s.SetDeadline(t) }"},
	{"net/fd_posix.go", "SetReadDeadline(t time.Time) error {", "$ if fd.sim != nil { return fd.sim.SetReadDeadline(t) }"},
	{"net/fd_posix.go", "SetWriteDeadline(t time.Time) error {", "$ if fd.sim != nil { return fd.sim.SetWriteDeadline(t) }"},
	{"net/net.go", "w.(buffersWriter); ok", "$ && Sim == nil"},
	{"net/tcpsock_posix.go", "readFrom(r io.Reader) (int64, error) {", "$ if Sim != nil { return genericReadFrom(c, r) }"},
	{"net/tcpsock_posix.go", "accept() (*TCPConn, error) {", "$ if l := ln.fd.simListener; l != nil { return simConn(l.Accept()) }"},
	{"net/tcpsock_posix.go", "raddr *TCPAddr, proto int) (*TCPConn, error) {", "$ if Sim != nil { return simConn(Sim.Dial(raddr)) }"},
	{"net/tcpsock_posix.go", "laddr *TCPAddr, proto int) (*TCPListener, error) {", "$ if Sim != nil { return simListener(Sim.Listen(laddr)) }"},
	{"net/dial.go", "func (d *Dialer) MultipathTCP() bool {", "$ if Sim != nil { return false }"},
	{"net/dial.go", "func (lc *ListenConfig) MultipathTCP() bool {", "$ if Sim != nil { return false }"},
	{"internal/poll/sockopt.go", "SetsockoptInt(level, name, arg int) error {", "$ if fd.Sysfd == SimSysfd { return nil }"},
	{"internal/poll/sockopt.go", "l *syscall.Linger) error {", "$ if fd.Sysfd == SimSysfd { return nil }"},
	{"internal/poll/fd.go", "type errNetClosing struct{}", "$; const SimSysfd = 1<<31 - 1"},

	// The timeouts of requests. A context's timeout is an AfterFunc.
	{"time/sleep.go", "func NewTimer(d Duration) *Timer {", "var SimLength func(d Duration, hasChannel bool) Duration; $ if SimLength != nil { d = SimLength(d, true) }"},
	{"time/sleep.go", "func AfterFunc(d Duration, f func()) *Timer {", "$ if SimLength != nil { d = SimLength(d, false) }"},

	// Names, and the sockets that are not carried.
	{"net/lookup.go", "trace, _ := ctx.Value(nettrace.TraceKey{})", "if Sim != nil { return Sim.Lookup(host) }; $"},
	{"net/lookup.go", "return r.lookupHost(ctx, host)", "if Sim != nil { return simLookupHost(host) }; $"},
	{"net/conf.go", "func systemConf() *conf {", `$ if Sim != nil { Sim.Refuse("a query of DNS or of the system's services") }`},
	{"net/ipsock_posix.go", "syscall.RawConn) error) (fd *netFD, err error) {", `$ if Sim != nil { Sim.Refuse("a socket for " + net) }`},
	{"syscall/syscall_unix.go", "func Socket(domain, typ, proto int) (fd int, err error) {", "$ SimSocket(domain)"},

	// What a process has only once.
	{"net/http/server.go", "func (mux *ServeMux) registerErr(patstr string, handler Handler) error {", "var SimRoutes = map[string]Handler{}; $ if mux == &defaultServeMux { SimRoutes[patstr] = handler }"},
	{"net/http/transport.go", "func (t *Transport) roundTrip(req *Request) (_ *Response, err error) {", "var SimTransport = func(t *Transport) *Transport { return t }; $ t = SimTransport(t)"},
	{"net/http/transport.go", "func (t *Transport) CloseIdleConnections() {", "$ t = SimTransport(t)"},
	{"encoding/gob/type.go", "var typeInfoMap atomic.Value", "$; func SimTypes() []any { return []any{&types, &idToTypeSlice, &typeInfoMap} }"},
	{"syscall/env_unix.go", "func Clearenv() {", "func SimEnvironment() []any { Environ(); return []any{&env, &envs} }; $"},
	{"syscall/syscall.go", "func Exit(code int)", "$; var SimSocket = func(domain int) {}"},
	{"os/signal/signal.go", "\npackage signal", `$; import simruntime "runtime"`},
	{"os/signal/signal.go", "func Notify(c chan<- os.Signal, sig ...os.Signal) {", "$ if simruntime.SimIsServer() { return }"},
	{"os/proc.go", "func Exit(code int) {", "$ if runtime.SimIsServer() { Sim.Exit(code) }"},
	{"os/exec.go", "argv []string, attr *ProcAttr) (*Process, error) {", `$ simRefuse("a child process")`},
	{"os/file_posix.go", "func (f *File) read(b []byte) (n int, err error) {", "$ if f == Stdin && runtime.SimIsServer() { select {} }; simUseAsStore(f)"},

	// Every path leads into the node's folder.
	{"os/file_open_unix.go", "syscall.Open(path,", "syscall.Open(simPath(path),"},
	{"os/stat_unix.go", "syscall.Stat(name,", "syscall.Stat(simPath(name),"},
	{"os/stat_unix.go", "syscall.Lstat(name,", "syscall.Lstat(simPath(name),"},
	{"os/file.go", "syscall.Mkdir(longName,", "syscall.Mkdir(simChanged(longName),"},
	{"os/file.go", "return chmod(name,", "return chmod(simChanged(name),"},
	{"os/file_posix.go", "syscall.Chown(name,", "syscall.Chown(simChanged(name),"},
	{"os/file_posix.go", "syscall.Lchown(name,", "syscall.Lchown(simChanged(name),"},
	{"os/file_posix.go", "syscall.UtimesNano(fixLongPath(name),", "syscall.UtimesNano(fixLongPath(simChanged(name)),"},
	{"os/file_unix.go", "syscall.Rename(oldname, newname)", "syscall.Rename(simChanged(oldname), simChanged(newname))"},
	{"os/file_unix.go", "syscall.Link(oldname, newname)", "syscall.Link(simChanged(oldname), simChanged(newname))"},
	{"os/file_unix.go", "syscall.Truncate(name,", "syscall.Truncate(simChanged(name),"},
	{"os/file_unix.go", "syscall.Unlink(name)", "syscall.Unlink(simChanged(name))"},
	{"os/file_unix.go", "syscall.Rmdir(name)", "syscall.Rmdir(simChanged(name))"},
	{"os/path.go", "return removeAll(path)", "return removeAll(simChanged(path))"},
	{"os/getwd.go", "func Getwd() (dir string, err error) {", `$ if runtime.SimIsServer() { return "/", nil }; if syscall.SimWorkingFolder != "" { return syscall.SimWorkingFolder, nil }`},
	{"os/file.go", "func Chdir(dir string) error {", `$ simRefuse("os.Chdir")`},
	{"os/file_unix.go", "func Symlink(oldname, newname string) error {", `$ simRefuse("a symbolic link")`},
}
