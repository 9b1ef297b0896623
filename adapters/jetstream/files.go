//go:build simgo

package main

// Reads the files of the stream's Raft group. A twin uses the server's own file store. That takes locks and
// repairs the files, so a view reads the blocks of the log by itself.

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/klauspost/compress/s2"
	"github.com/minio/highwayhash"
	"github.com/nats-io/nats-server/v2/server"

	"whitewater/sockets"
)

const (
	// A stream's group has a name such as S-R3F-1a2b3c4d.
	groupPrefix  = "S-R"
	groupFolders = dataFolder + "/jetstream/$SYS/_js_/" + groupPrefix + "*"
	termFile     = "tav.idx"
	blockFiles   = "msgs/*.blk"
	snapshots    = "snapshots/snap.*"
	blockBytes   = 4 << 20
)

var recoveryFiles = []string{groupFolders + "/" + termFile, groupFolders + "/msgs", groupFolders + "/" + snapshots}

var order = binary.LittleEndian

// recoverLog returns what the stream's Raft node finds when it starts.
func recoverLog(*sockets.Host) sockets.View {
	renewIDs()
	return storedView(loadLog)
}

// A logReader returns the entries of a group that follow an index without a gap.
type logReader func(folder string, after uint64) []sockets.Entry

func storedView(read logReader) sockets.View {
	view := sockets.View{Role: "follower", Term: uint64(0), Commit: 0}
	// There are several groups only if the cluster has forgotten the stream, and has created it again.
	for _, folder := range must(filepath.Glob(groupFolders)) {
		if stored := readGroup(folder, read); stored.Term.(uint64) >= view.Term.(uint64) {
			view = stored
		}
	}
	return view
}

func readGroup(folder string, read logReader) sockets.View {
	var snapshot position
	for _, file := range must(filepath.Glob(folder + "/" + snapshots)) {
		if one := positionOf(file); one.term > snapshot.term || one.term == snapshot.term && one.index > snapshot.index {
			snapshot = one
		}
	}
	log := read(folder, snapshot.index)
	var term uint64
	var vote string
	if content, _ := os.ReadFile(folder + "/" + termFile); len(content) >= 8 {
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
func positionOf(file string) (p position) {
	if file == "" {
		return p
	}
	const format = "snap.%d.%d"
	name := filepath.Base(file)
	if _, err := fmt.Sscanf(name, format, &p.term, &p.index); err != nil || name != fmt.Sprintf(format, p.term, p.index) {
		return position{}
	}
	return p
}

func loadLog(folder string, after uint64) (log []sockets.Entry) {
	store := must(newFileStore(
		server.FileStoreConfig{StoreDir: folder, BlockSize: blockBytes},
		server.StreamConfig{Name: filepath.Base(folder), Storage: server.FileStorage},
	))
	for {
		message, err := loadMessage(store, after+uint64(len(log))+1, nil)
		if err != nil {
			return log
		}
		log = append(log, entryOf(sockets.Field[[]byte](message, "msg")))
	}
}

func readLog(folder string, after uint64) (log []sockets.Entry) {
	var blocks []int
	for _, file := range must(filepath.Glob(folder + "/" + blockFiles)) {
		var number int
		if _, err := fmt.Sscanf(filepath.Base(file), "%d.blk", &number); err == nil {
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
