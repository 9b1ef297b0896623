// A replicated list of commands, which knows nothing of Whitewater. Peers use net/rpc, and clients HTTP.
//
//	go run ./server -id 0    # and -id 1, and -id 2
//	curl -d hello localhost:8000/commands    # at the leader's port
//	curl localhost:8000/commands
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/rpc"
	"strings"
)

func main() {
	id := flag.Int("id", 0, "this node's position in -cluster, from 0")
	cluster := flag.String("cluster", "localhost:8000,localhost:8001,localhost:8002", "the addresses of all nodes")
	flag.Parse()
	addresses := strings.Split(*cluster, ",")
	if *id < 0 || *id >= len(addresses) {
		log.Fatalf("-id must be from 0 to %d", len(addresses)-1)
	}
	serve(NewRaft(*id, addresses), addresses[*id])
}

func serve(r *Raft, address string) {
	check(rpc.Register(r))
	rpc.HandleHTTP()
	http.HandleFunc("POST /commands", func(w http.ResponseWriter, request *http.Request) {
		command, err := io.ReadAll(request.Body)
		if err == nil {
			err = r.propose(string(command))
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	http.HandleFunc("GET /commands", func(w http.ResponseWriter, _ *http.Request) {
		commands, err := r.read()
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, strings.Join(commands, "\n"))
	})
	log.Fatal(http.ListenAndServe(address, nil))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
