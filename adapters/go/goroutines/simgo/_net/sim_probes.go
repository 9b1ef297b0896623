// simgo adds this file to the package net. It answers a program that only looks at what its machine has.

package net

import (
	"os"
	"syscall"
)

// simProbe returns the error of a machine on which nothing listens on any Unix socket. It returns nil
// for a socket on which the program itself would serve, because no error could stand for that.
func simProbe(network string, local, remote sockaddr) error {
	if Sim == nil {
		return nil
	}
	switch to, _ := remote.(*UnixAddr); {
	case to != nil && (to.Name[0] == '@' || to.Name[0] == 0): // an abstract name
		return os.NewSyscallError("connect", syscall.ECONNREFUSED)
	case to != nil:
		return os.NewSyscallError("connect", syscall.ENOENT)
	case network == "unixgram" && (local == nil || local.isWildcard()):
		// Without a name, it could only send, as to the system's journal.
		return os.NewSyscallError("socket", syscall.EAFNOSUPPORT)
	}
	return nil
}

// simAddresses has one address for each of simInterfaces.
func simAddresses() []Addr {
	all := []Addr{&IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)}}
	if home := Sim.Home(); home != nil && !home.IsLoopback() {
		all = append(all, &IPNet{IP: home, Mask: CIDRMask(8*len(home), 8*len(home))})
	}
	return all
}

func simInterfaces() []Interface {
	return []Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagRunning | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: FlagUp | FlagRunning},
	}[:len(simAddresses())]
}

func simInterface(index int, name string) (*Interface, error) {
	for _, one := range simInterfaces() {
		if one.Index == index || one.Name == name {
			return &one, nil
		}
	}
	return nil, &OpError{Op: "route", Net: "ip+net", Err: errNoSuchInterface}
}

func simAddressesOf(one *Interface) []Addr {
	if all := simAddresses(); one.Index >= 1 && one.Index <= len(all) {
		return all[one.Index-1 : one.Index]
	}
	return nil
}
