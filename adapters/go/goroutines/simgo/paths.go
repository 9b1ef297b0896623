//go:build go1.21

package main

// pathEdits let the package whitewater/sockets see each path before the system does.
var pathEdits = append([]edit{
	// On Linux, golang.org/x/sys/unix calls these too.
	{"syscall/syscall_linux.go", "func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {", "$ if simHasPaths(trap) { return simSyscall(trap, a1, a2, a3, 0, 0, 0) }"},
	{"syscall/syscall_linux.go", "func Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {", "$ if simHasPaths(trap) { return simSyscall(trap, a1, a2, a3, a4, a5, a6) }"},
	{"syscall/syscall_linux.go", "func RawSyscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {", "$ if simHasPaths(trap) { return simSyscall(trap, a1, a2, a3, a4, a5, a6) }"},

	{"syscall/exec_unix.go", "func forkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {", `$ if p := SimPath(-1, argv0, SimExecute, 0); attr == nil || attr.Dir == "" { argv0 = p }`},
	{"syscall/exec_unix.go", "func Exec(argv0 string, argv []string, envv []string) (err error) {", "$ argv0 = SimPath(-1, argv0, SimExecute, 0)"},
	{"os/file_posix.go", "func (f *File) pread(b []byte, off int64) (n int, err error) {", "$ simUseAsStore(f)"},
	{"os/file_posix.go", "func (f *File) pwrite(b []byte, off int64) (n int, err error) {", "$ simUseAsStore(f)"},

	// A driver in C makes its system calls unseen.
	{"database/sql/sql.go", "\npackage sql", `$; import simsyscall "syscall"`},
	{"database/sql/sql.go", "if driverCtx, ok := driveri.(driver.DriverContext); ok {", "if t := reflect.TypeOf(driveri); simsyscall.SimDatabase != nil { if t.Kind() == reflect.Pointer { t = t.Elem() }; dataSourceName = simsyscall.SimDatabase(t.PkgPath(), dataSourceName) }; $"},

	{"internal/syscall/unix/at_darwin.go", "func Mkdirat(dirfd int, path string, mode uint32) error {", "$ path = syscall.SimPath(dirfd, path, syscall.SimMakeFolder, 0)"},
	{"internal/syscall/unix/at_darwin.go", "func Renameat(olddirfd int, oldpath string, newdirfd int, newpath string) error {", "$ oldpath = syscall.SimPath(olddirfd, oldpath, syscall.SimChange, 0); newpath = syscall.SimPath(newdirfd, newpath, syscall.SimReplace, 0)"},
}, append(darwinEdits("amd64"), darwinEdits("arm64")...)...)

// darwinEdits has one edit for each function, because macOS has no numbers for its system calls.
func darwinEdits(processor string) (all []edit) {
	locate := func(name, use string) string { return name + " = SimPath(-1, " + name + ", Sim" + use + ", 0);" }
	examine, change := locate("path", "Examine"), locate("path", "Change")
	for _, function := range [][2]string{
		{"Open(path string, mode int, perm uint32) (fd int, err error)", "path = SimPath(-1, path, SimOpen, mode)"},
		{"openat(fd int, path string, flags int, perm uint32) (fdret int, err error)", "path = SimPath(fd, path, SimOpen, flags)"},
		{"unlinkat(fd int, path string, flags int) (err error)", "path = SimPath(fd, path, SimChange, 0)"},
		{"utimensat(dirfd int, path string, times *[2]Timespec, flags int) (err error)", "path = SimPath(dirfd, path, SimChange, 0)"},
		{"Access(path string, mode uint32) (err error)", examine},
		{"Stat(path string, stat *Stat_t) (err error)", examine},
		{"Lstat(path string, stat *Stat_t) (err error)", examine},
		{"Statfs(path string, stat *Statfs_t) (err error)", examine},
		{"Readlink(path string, buf []byte) (n int, err error)", examine},
		{"Chmod(path string, mode uint32) (err error)", change},
		{"Chown(path string, uid int, gid int) (err error)", change},
		{"Lchown(path string, uid int, gid int) (err error)", change},
		{"Rmdir(path string) (err error)", change},
		{"Truncate(path string, length int64) (err error)", change},
		{"Unlink(path string) (err error)", change},
		{"Rename(from string, to string) (err error)", locate("from", "Change") + locate("to", "Replace")},
		{"Link(path string, link string) (err error)", change + locate("link", "Replace")},
		{"Symlink(path string, link string) (err error)", change + locate("link", "Replace")},
		{"Mkfifo(path string, mode uint32) (err error)", locate("path", "Replace")},
		{"Mkdir(path string, mode uint32) (err error)", locate("path", "MakeFolder")},
		{"Chdir(path string) (err error)", locate("path", "Enter")},
	} {
		all = append(all, edit{"syscall/zsyscall_darwin_" + processor + ".go", "func " + function[0] + " {", "$ " + function[1]})
	}
	return all
}
