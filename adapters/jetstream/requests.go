//go:build simgo

package main

// What clients and the operator ask of a node. The node's server passes each request on to the stream's leader.

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go/jetstream"

	"whitewater/sockets"
)

// This is the client's default for a publish.
const requestTimeout = 5 * time.Second

// put does not retry, because Whitewater's clients do.
func (n *node) put(w sockets.Write) error {
	_, err := n.client.Publish(context.Background(), subjectPrefix+w.Key, []byte(w.Value), jetstream.WithRetryAttempts(0))
	return err
}

func (n *node) get(key string) (string, error) {
	var response server.JSApiMsgGetResponse
	err := n.call(server.JSApiMsgGetT, server.JSApiMsgGetRequest{LastFor: subjectPrefix + key}, &response)
	if server.IsNatsErr(err, server.JSNoMessageFoundErr) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	return string(response.Message.Data), nil
}

func (n *node) transfer(id int) error {
	request := map[string]any{"placement": map[string]string{"preferred": nameOf(id)}}
	return n.call(server.JSApiStreamLeaderStepDownT, request, &server.JSApiStreamLeaderStepDownResponse{})
}

// call makes one request of JetStream's API. subject has a place for the stream's name.
func (n *node) call(subject string, request any, response interface{ ToError() error }) error {
	reply, err := n.conn.Request(fmt.Sprintf(subject, streamName), must(json.Marshal(request)), requestTimeout)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(reply.Data, response); err != nil {
		return err
	}
	return response.ToError()
}

func (n *node) snapshot() {
	if err := n.server.JetStreamSnapshotStream(server.DEFAULT_GLOBAL_ACCOUNT, streamName); err != nil {
		fmt.Println("no snapshot:", err)
	}
}
