package main

import (
	"encoding/base64"
	"slices"
	"strconv"

	"github.com/hashicorp/raft"

	"whitewater/protocol"
)

func namesOf(id int) (raft.ServerID, raft.ServerAddress) {
	name := strconv.Itoa(id)
	return raft.ServerID(name), raft.ServerAddress(name)
}

func numberOf[Name ~string](name Name) int {
	if name == "" {
		return -1
	}
	return must(strconv.Atoi(string(name)))
}

func configurationOf(members protocol.Members) (c raft.Configuration) {
	for suffrage, numbers := range [][]int{raft.Voter: members.Voters, raft.Nonvoter: members.Learners} {
		for _, number := range numbers {
			id, address := namesOf(number)
			c.Servers = append(c.Servers, raft.Server{Suffrage: raft.ServerSuffrage(suffrage), ID: id, Address: address})
		}
	}
	return c
}

func membersOf(c raft.Configuration) *protocol.Members {
	members := &protocol.Members{Voters: []int{}}
	for _, server := range c.Servers {
		if server.Suffrage == raft.Voter {
			members.Voters = append(members.Voters, numberOf(server.ID))
		} else {
			members.Learners = append(members.Learners, numberOf(server.ID))
		}
	}
	slices.Sort(members.Voters)
	slices.Sort(members.Learners)
	return members
}

// barrier is the data of a no-op that is a LogBarrier.
const barrier = "barrier"

func entryOf(log *raft.Log) protocol.Entry {
	entry := protocol.Entry{Index: log.Index, Term: log.Term}
	switch log.Type {
	case raft.LogNoop:
		entry.Kind = "no-op"
	case raft.LogBarrier:
		entry.Kind, entry.Data = "no-op", barrier
	case raft.LogConfiguration:
		entry.Kind, entry.Data = "configuration", textOf(log.Data)
		entry.Members = membersOf(raft.DecodeConfiguration(log.Data))
	default:
		entry.Data = string(log.Data)
	}
	return entry
}

func logOf(entry protocol.Entry) *raft.Log {
	log := &raft.Log{Index: entry.Index, Term: entry.Term}
	switch entry.Kind {
	case "no-op":
		log.Type = raft.LogNoop
		if entry.Data == barrier {
			log.Type = raft.LogBarrier
		}
	case "configuration":
		log.Type, log.Data = raft.LogConfiguration, bytesOf(entry.Data)
	default:
		log.Data = []byte(entry.Data)
	}
	return log
}

func textOf(data []byte) string  { return base64.StdEncoding.EncodeToString(data) }
func bytesOf(text string) []byte { return must(base64.StdEncoding.DecodeString(text)) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
