// simgo adds this file to the package syscall, and ../paths.go makes the package call it.

package syscall

import (
	"runtime"
	"unsafe"
)

// SimArgument is a path among the arguments of a system call.
type SimArgument struct {
	Index int
	Use   SimUse
	// IsAt says that the argument before it is the descriptor of a folder.
	IsAt bool
}

// SimArguments has the paths of each system call, by its number.
var SimArguments [512][]SimArgument

// SimBefore sees each system call for which SimArguments is not nil.
var SimBefore func(trap uintptr, arguments [6]uintptr)

const simOpenat2 = 437

//go:nosplit
//go:norace
func simHasPaths(trap uintptr) bool {
	return trap < uintptr(len(SimArguments)) && SimArguments[trap] != nil && runtime.SimCanGrow()
}

// simCall holds the arguments of a system call while Go code runs, which may move the stack. Stat, for
// example, passes the address of a local variable as a plain number. Go updates only real pointers.
type simCall struct {
	numbers  [6]uintptr
	pointers [6]unsafe.Pointer
}

// simSyscall has no loop, because a build with -gcflags='all=-N -l' has no stack left for a bounds check.
//
//go:nosplit
func simSyscall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	var call simCall
	call.numbers[0] = a1
	call.pointers[0] = simOnStack(a1)
	call.numbers[1] = a2
	call.pointers[1] = simOnStack(a2)
	call.numbers[2] = a3
	call.pointers[2] = simOnStack(a3)
	call.numbers[3] = a4
	call.pointers[3] = simOnStack(a4)
	call.numbers[4] = a5
	call.pointers[4] = simOnStack(a5)
	call.numbers[5] = a6
	call.pointers[5] = simOnStack(a6)
	r1, r2, err = call.run(trap)
	return
}

//go:nosplit
//go:nocheckptr
func simOnStack(address uintptr) unsafe.Pointer {
	if runtime.SimIsOnStack(address) {
		return unsafe.Pointer(address)
	}
	return nil
}

//go:noinline
//go:norace
func (c *simCall) run(trap uintptr) (r1, r2 uintptr, err Errno) {
	if SimBefore != nil {
		SimBefore(trap, c.numbers)
	}
	c.locate(trap)
	a := &c.numbers
	for i := range a {
		if c.pointers[i] != nil {
			a[i] = uintptr(c.pointers[i])
		}
	}
	runtime_entersyscall()
	r1, r2, err = RawSyscall6(trap, a[0], a[1], a[2], a[3], a[4], a[5])
	runtime_exitsyscall()
	runtime.KeepAlive(c)
	if SimCalled != nil && err == 0 {
		SimCalled(trap, a[0], a[2], a[3], a[4], a[5], r1)
	}
	return
}

//go:nocheckptr
func (c *simCall) pointer(index int) unsafe.Pointer {
	if c.pointers[index] != nil {
		return c.pointers[index]
	}
	return unsafe.Pointer(c.numbers[index])
}

//go:noinline
//go:nocheckptr
func (c *simCall) locate(trap uintptr) {
	for _, argument := range SimArguments[trap] {
		start, length := c.pointer(argument.Index), 0
		for start != nil && *(*byte)(unsafe.Add(start, length)) != 0 {
			length++
		}
		path := string(unsafe.Slice((*byte)(start), length))
		folder, flags := -1, int(c.numbers[argument.Index+1])
		if argument.IsAt {
			folder = int(int32(c.numbers[argument.Index-1]))
		}
		if trap == simOpenat2 && flags != 0 {
			flags = int(*(*uint64)(c.pointer(2)))
		}
		if other := SimPath(folder, path, argument.Use, flags); other != path {
			c.pointers[argument.Index] = unsafe.Pointer(unsafe.StringData(other + "\x00"))
		}
	}
}
