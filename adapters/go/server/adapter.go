//go:build simgo && go1.22

// The adapter is one more file in the server's package. Only simgo builds it.
package main

import (
	"fmt"
	"net/http"
	"strings"

	"whitewater/protocol"
	"whitewater/sockets"
)

func init() {
	sockets.Run(sockets.Server{ // runs in the place of main
		About:           protocol.About{Name: "server.go", Can: []string{"reads"}},
		ElectionTimeout: electionTimeout, // the shortest one
		Heartbeat:       heartbeat,
		Addresses:       func(id int) []string { return []string{addressOf(id)} },
		PerNode:         []any{}, // package variables that change, such as &mu, &store
		Start:           startNode,
	})
}

func addressOf(id int) string { return fmt.Sprint("localhost:", 8000+id) }

func startNode(host *sockets.Host) sockets.Node {
	var addresses []string
	for _, id := range host.Voters {
		addresses = append(addresses, addressOf(id))
	}
	r := NewRaft(host.ID, addresses)
	go serve(r, addressOf(host.ID))
	url, reported := "http://"+addressOf(host.ID)+"/commands", 0
	return sockets.Node{
		Propose: func(command string) error { // an error that comes at once rejects the command
			return errorOf(http.Post(url, "text/plain", strings.NewReader(command)))
		},
		Read: func() error { return errorOf(http.Get(url)) }, // nil if the server's handler has served the read
		Status: func() (role string, term int) { // runs after every event, and needs no lock
			for ; reported < len(r.applied); reported++ {
				host.Apply(r.applied[reported]) // commands only, without no-ops
			}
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
