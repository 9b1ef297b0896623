// Contender: etcd's raft, driven through its RawNode in the same loop as the others. It has no disk
// and no checks. Usage: etcd <ticks> <warm-up ticks>; prints one measurement as JSON.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"strconv"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const blockTicks = 100

var members = pb.ConfState{Voters: []uint64{1, 2, 3, 4, 5}}

type cluster struct {
	nodes                    []*raft.RawNode
	storages                 []*raft.MemoryStorage
	queue                    []pb.Message
	now, messages, committed int
}

func newCluster() *cluster {
	logger := &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}
	raft.SetLogger(logger)
	c := &cluster{}
	for _, id := range members.Voters {
		storage := raft.NewMemoryStorage()
		storage.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{ConfState: members, Index: 1, Term: 1}})
		node, err := raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxSizePerMsg: 1e6,
			MaxInflightMsgs: 256, Logger: logger, CheckQuorum: true, PreVote: true,
		})
		if err != nil {
			log.Fatal(err)
		}
		c.nodes, c.storages = append(c.nodes, node), append(c.storages, storage)
	}
	return c
}

func (c *cluster) tick() {
	c.now++
	for _, node := range c.nodes {
		node.Tick()
	}
	for _, node := range c.nodes {
		if node.BasicStatus().RaftState == raft.StateLeader {
			node.Propose([]byte("p" + strconv.Itoa(c.now)))
			break
		}
	}
	for position := range c.nodes {
		c.flush(position)
	}
	for len(c.queue) > 0 {
		batch := c.queue
		c.queue = nil
		for k := range batch {
			c.messages++
			position := int(batch[k].To) - 1
			c.nodes[position].Step(batch[k])
			c.flush(position)
		}
	}
}

// flush does what a host owes: persist, then send, then apply.
func (c *cluster) flush(position int) {
	node, storage := c.nodes[position], c.storages[position]
	for node.HasReady() {
		ready := node.Ready()
		if !raft.IsEmptySnap(ready.Snapshot) {
			storage.ApplySnapshot(ready.Snapshot)
		}
		if len(ready.Entries) > 0 {
			storage.Append(ready.Entries)
		}
		if !raft.IsEmptyHardState(ready.HardState) {
			storage.SetHardState(ready.HardState)
		}
		c.queue = append(c.queue, ready.Messages...)
		if entries := ready.CommittedEntries; len(entries) > 0 {
			if position == 0 {
				c.committed += len(entries)
			}
			if last := entries[len(entries)-1].Index; last%500 == 0 {
				storage.CreateSnapshot(last, &members, nil)
				storage.Compact(last - 100)
			}
		}
		node.Advance(ready)
	}
}

func (c *cluster) timeBlocks(argument string) (blocks []float64, seconds float64) {
	ticks, err := strconv.Atoi(argument)
	if err != nil {
		log.Fatal(err)
	}
	for ; ticks > 0; ticks -= blockTicks {
		start := time.Now()
		for range blockTicks {
			c.tick()
		}
		elapsed := time.Since(start).Seconds()
		blocks, seconds = append(blocks, elapsed), seconds+elapsed
	}
	return blocks, seconds
}

func main() {
	c := newCluster()
	c.timeBlocks(os.Args[2])
	c.messages, c.committed = 0, 0
	blocks, seconds := c.timeBlocks(os.Args[1])
	json.NewEncoder(os.Stdout).Encode(map[string]any{
		"ticks": len(blocks) * blockTicks, "committed": c.committed, "messages": c.messages,
		"seconds": seconds, "blocks": blocks,
	})
}
