package protocol

import (
	"io"
	"log"
	"os"
	"sync"
	"syscall"
	"unsafe"
)

// Pipes returns standard input and output. They wait without telling Go's scheduler, which would wake
// other threads for every call. So nothing else is sure to run between two calls. From then on, what is
// printed goes to standard error.
func Pipes() (io.Reader, io.Writer) {
	leaveOutLogTime()
	answers := duplicate(1)
	divert(standardError())
	return pipe{0}, pipe{answers}
}

var standardError = sync.OnceValue(func() *os.File { return os.NewFile(duplicate(2), "stderr") })

func duplicate(descriptor uintptr) uintptr {
	copied, _, err := syscall.RawSyscall(syscall.SYS_FCNTL, descriptor, syscall.F_DUPFD_CLOEXEC, 3)
	if err != 0 {
		log.Fatal(err)
	}
	return copied
}

// divert leads standard output and error to a file, also for loggers that have kept one of them.
func divert(file *os.File) {
	for _, stream := range []int{1, 2} {
		if err := syscall.Dup3(int(file.Fd()), stream, 0); err != nil {
			log.Fatal(err)
		}
	}
}

type pipe struct {
	descriptor uintptr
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
