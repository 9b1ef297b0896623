//go:build simgo

package main

// Reads the files of the stream's Raft group. The server's own reader takes locks and repairs the files, so a view
// cannot call it, and it would triple the cost of a twin.

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/klauspost/compress/s2"
	"github.com/minio/highwayhash"
	"github.com/nats-io/nats-server/v2/server"

	"whitewater/sockets"
)

const (
	groupsFolder = dataFolder + "/jetstream/$SYS/_js_/"
	// A stream's group has a name such as S-R3F-1a2b3c4d.
	groupPrefix = "S-R"
)

var recoveryFiles = []string{
	groupsFolder + groupPrefix + "*/tav.idx",
	groupsFolder + groupPrefix + "*/msgs/*.blk",
	groupsFolder + groupPrefix + "*/snapshots/snap.*[0-9]",
}

var order = binary.LittleEndian

// recoverLog returns what the stream's Raft node finds when it starts.
func recoverLog(*sockets.Host) sockets.View {
	view := sockets.View{Role: "follower", Term: uint64(0), Commit: 0}
	// There are several groups only if the cluster has forgotten the stream, and has created it again.
	for _, name := range namesIn(groupsFolder) {
		if !strings.HasPrefix(name, groupPrefix) {
			continue
		}
		if stored := readGroup(groupsFolder + name); stored.Term.(uint64) >= view.Term.(uint64) {
			view = stored
		}
	}
	return view
}

// namesIn returns nothing for a folder that is not there.
func namesIn(folder string) (names []string) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

func readGroup(folder string) sockets.View {
	var snapshot position
	for _, name := range namesIn(folder + "/snapshots") {
		if one := positionOf(name); one.term > snapshot.term || one.term == snapshot.term && one.index > snapshot.index {
			snapshot = one
		}
	}
	log := readLog(folder, snapshot.index)
	var term uint64
	var vote string
	if content, _ := os.ReadFile(folder + "/tav.idx"); len(content) >= 8 {
		term, vote = order.Uint64(content), string(content[8:])
	}
	lastTerm := snapshot.term
	if len(log) > 0 {
		lastTerm = uint64(log[len(log)-1].Term)
	}
	if lastTerm > term { // The replay of the log raises the term.
		term, vote = lastTerm, ""
	}
	return sockets.View{
		Role: "follower", Term: term, Vote: vote, Commit: 0,
		SnapshotIndex: snapshot.index, SnapshotTerm: snapshot.term, Log: log,
	}
}

type position struct{ term, index uint64 }

// positionOf reads the name of a snapshot's file. It is zero for any other name.
func positionOf(file string) position {
	numbers, isSnapshot := strings.CutPrefix(filepath.Base(file), "snap.")
	first, second, _ := strings.Cut(numbers, ".")
	term, termErr := strconv.ParseUint(first, 10, 64)
	index, indexErr := strconv.ParseUint(second, 10, 64)
	if !isSnapshot || termErr != nil || indexErr != nil {
		return position{}
	}
	return position{term, index}
}

// readLog returns the entries that follow an index without a gap. If two blocks have an index, the first counts.
func readLog(folder string, after uint64) (log []sockets.Entry) {
	var blocks []int
	for _, name := range namesIn(folder + "/msgs") {
		if number, err := strconv.Atoi(strings.TrimSuffix(name, ".blk")); err == nil {
			blocks = append(blocks, number)
		}
	}
	slices.Sort(blocks)
	for _, number := range blocks {
		content, _ := os.ReadFile(fmt.Sprintf("%s/msgs/%d.blk", folder, number))
		key := sha256.Sum256(fmt.Appendf(nil, "%s-%d", filepath.Base(folder), number))
		for index, payload := range records(content, key[:]) {
			if index == after+uint64(len(log))+1 {
				log = append(log, entryOf(payload))
			}
		}
	}
	return log
}

// records yields the index and the payload of each record in a block, up to the first damaged one. A record has its
// length (4 bytes), its index (8), a time (8), the length of an empty subject (2), the payload and a checksum (8).
// The index of an erased record or a tombstone has a high bit set.
func records(block, key []byte) func(yield func(uint64, []byte) bool) {
	const header, trailer = 22, 8
	hash := must(highwayhash.New64(key))
	return func(yield func(uint64, []byte) bool) {
		for len(block) >= header+trailer {
			length := int(order.Uint32(block))
			if length < header+trailer || length > len(block) {
				return
			}
			payload := block[header : length-trailer]
			hash.Reset()
			hash.Write(block[4:20])
			hash.Write(payload)
			if !bytes.Equal(hash.Sum(nil), block[length-trailer:length]) || !yield(order.Uint64(block[4:]), payload) {
				return
			}
			block = block[length:]
		}
	}
}

// The first byte of a command.
const (
	messageOp           = 4
	compressedMessageOp = 14
)

// entryOf reads one AppendEntries request, which is what the log has at each index. Its term is at byte 8, and its
// number of items at byte 40. The items that publish no message, such as a new leader's list of peers, are left out.
func entryOf(request []byte) sockets.Entry {
	entry := sockets.Entry{Term: int(order.Uint64(request[8:]))}
	rest := request[42:]
	for range order.Uint16(request[40:]) {
		item := rest[4 : 4+order.Uint32(rest)]
		rest = rest[4+len(item):]
		if server.EntryType(item[0]) != server.EntryNormal {
			continue
		}
		switch op, command := item[1], item[2:]; op {
		case messageOp:
			entry.Values = append(entry.Values, messageIn(command))
		case compressedMessageOp:
			entry.Values = append(entry.Values, messageIn(must(s2.Decode(nil, command))))
		}
	}
	return entry
}

// messageIn skips a command's sequence and time, and then its subject, its reply subject and its headers.
func messageIn(command []byte) string {
	rest := command[16:]
	for range 3 {
		rest = rest[2+int(order.Uint16(rest)):]
	}
	return string(rest[4 : 4+order.Uint32(rest)])
}
