package protocol

import (
	"io"
	"os"
	"syscall"
	"unsafe"
)

// Pipes returns standard input and output. They wait without telling Go's scheduler, which would wake
// other threads for every call. So nothing else is sure to run between two calls.
func Pipes() (io.Reader, io.Writer) { return pipe{0, os.Stdin}, pipe{1, os.Stdout} }

type pipe struct {
	descriptor uintptr
	// Once os.Stdout is replaced, the garbage collector would close a file that nothing else holds.
	file *os.File
}

func (p pipe) Read(bytes []byte) (int, error) {
	count, err := p.transfer(syscall.SYS_READ, bytes)
	if count == 0 && err == nil {
		return 0, io.EOF
	}
	return count, err
}

func (p pipe) Write(bytes []byte) (done int, err error) {
	for count := 0; done < len(bytes) && err == nil; done += count {
		count, err = p.transfer(syscall.SYS_WRITE, bytes[done:])
	}
	return done, err
}

func (p pipe) transfer(call uintptr, bytes []byte) (int, error) {
	for {
		count, _, err := syscall.RawSyscall(call, p.descriptor, uintptr(unsafe.Pointer(&bytes[0])), uintptr(len(bytes)))
		if err == 0 {
			return int(count), nil
		} else if err != syscall.EINTR {
			return 0, err
		}
	}
}
