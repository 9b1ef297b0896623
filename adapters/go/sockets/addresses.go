//go:build simgo

package sockets

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

var localhost = netip.AddrFrom4([4]byte{127, 0, 0, 1})

// addresses say which node a dial reaches.
type addresses struct {
	names  map[string]netip.Addr
	hosts  map[netip.Addr][]int
	owners map[netip.AddrPort]int
	homes  map[int]netip.Addr // where a node's connections come from
}

func (a *addresses) fill(ids []int, addressesOf func(id int) []string) error {
	a.names, a.hosts = map[string]netip.Addr{"localhost": localhost}, map[netip.Addr][]int{}
	a.owners, a.homes = map[netip.AddrPort]int{}, map[int]netip.Addr{}
	for _, id := range ids {
		a.addHost(fmt.Sprint("n", id), id)
		if addressesOf == nil {
			continue
		}
		for _, address := range addressesOf(id) {
			host, digits, _ := net.SplitHostPort(address)
			port, err := strconv.ParseUint(digits, 10, 16)
			if err != nil {
				return fmt.Errorf("%q of n%d is not a host and a port, such as localhost:8000", address, id)
			}
			at := netip.AddrPortFrom(a.addHost(host, id), uint16(port))
			if other, isTaken := a.owners[at]; isTaken && other != id {
				return fmt.Errorf("n%d and n%d both have %s", other, id, address)
			}
			a.owners[at] = id
		}
	}
	return nil
}

func (a *addresses) addHost(host string, id int) netip.Addr {
	ip, err := netip.ParseAddr(host)
	if name := strings.ToLower(host); err != nil && name != "" {
		if !a.names[name].IsValid() {
			// This range is reserved for tests of networks.
			a.names[name] = netip.AddrFrom4([4]byte{198, 18, byte(len(a.names) >> 8), byte(len(a.names))})
		}
		ip = a.names[name]
	}
	ip = canonical(ip)
	if !slices.Contains(a.hosts[ip], id) {
		a.hosts[ip] = append(a.hosts[ip], id)
	}
	a.homes[id] = ip
	return ip
}

func (a *addresses) lookup(host string) ([]net.IPAddr, error) {
	ip, ok := a.names[strings.ToLower(host)]
	if !ok {
		return nil, &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}
	}
	return []net.IPAddr{{IP: ip.AsSlice()}}, nil
}

func (a *addresses) nodeAt(to netip.AddrPort, caller int) (id int, ok bool) {
	ip := canonical(to.Addr())
	if id, ok := a.owners[netip.AddrPortFrom(ip, to.Port())]; ok {
		return id, true
	}
	if ids := a.hosts[ip]; len(ids) == 1 && ip != localhost {
		return ids[0], true
	}
	return caller, ip.IsLoopback() || slices.Contains(a.hosts[ip], caller)
}

func (a *addresses) of(id, port int) *net.TCPAddr {
	return &net.TCPAddr{IP: a.homes[id].AsSlice(), Port: port}
}

// canonical turns all names of the local machine into one.
func canonical(ip netip.Addr) netip.Addr {
	if ip = ip.Unmap(); !ip.IsValid() || ip.IsUnspecified() || ip == netip.IPv6Loopback() {
		return localhost
	}
	return ip
}
