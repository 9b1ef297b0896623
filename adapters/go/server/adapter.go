//go:build simgo && go1.22

// The adapter is one more file in the server's package. Only simgo builds it.
package main

import (
	"fmt"
	"net/http"
	"strings"

	"whitewater/sockets"
)

func init() {
	sockets.Run(sockets.Server{ // runs in the place of main
		About:           sockets.About{Name: "server.go", Can: []string{"reads"}},
		ElectionTimeout: electionTimeout, // the shortest one
		Heartbeat:       heartbeat,
		Addresses:       func(id int) []string { return []string{fmt.Sprint("localhost:", 8000+id)} },
		PerNode:         []any{}, // package variables that change, such as &mu, &store
		Start:           startNode,
	})
}

func startNode(host *sockets.Host) sockets.Node {
	r := NewRaft(host.ID, host.Addresses)
	go serve(r, host.Addresses[host.ID])
	url := "http://" + host.Addresses[host.ID] + "/commands"
	return sockets.Node{
		Propose: func(command string) error { // an error that comes at once rejects the command
			err := errorOf(http.Post(url, "text/plain", strings.NewReader(command)))
			if err == nil {
				host.ConfirmWrite(command)
			}
			return err
		},
		Read: func() error { return errorOf(http.Get(url)) }, // nil if the server's handler has served the read
		Status: func() (role string, term int) { // runs after every event, and needs no lock
			host.ApplyUpTo(r.commit, func(i int) (string, error) { return r.Log[i].Command, nil })
			return r.role, r.Term // "follower", "candidate" or "leader"
		},
	}
}

func errorOf(response *http.Response, err error) error {
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("status %s", response.Status)
	}
	return nil
}
