"""A transport that behaves like the library's own for TCP, and says what each message is."""

import base64
import pickle
from typing import Any

from kit.blocking import Host
from kit.messages import Message, StartCall

# isort: split
from pysyncobj.node import Node
from pysyncobj.transport import Transport

from storage import Disk

Json = dict[str, Any]


class Network(Transport):
    def __init__(self, host: Host, call: StartCall, disk: Disk) -> None:
        super().__init__(None, None, None)
        self.host, self.disk, self.seed = host, disk, call["seed"]
        # The TCP transport accepts connections only from the nodes that the library has named.
        self.accepts: dict[int, bool] = {}
        # An operator starts a new node with the present members, but `start` has only the first.
        self.accepts_strangers = call.get("joins", False)
        # The message that the library is handling.
        self.request: Json = {}
        self.pieces_sent = 0
        self.last_piece: tuple[int, int, int] | None = None

    def addNode(self, node: Node) -> None:
        self.accepts[int(node.id)] = True
        self._onNodeConnected(node)

    def dropNode(self, node: Node) -> None:
        self.accepts[int(node.id)] = False
        self._onNodeDisconnected(node)

    def send(self, node: Node, message: Json) -> bool:
        piece = None
        if message.get("serialized"):
            self.pieces_sent += 1
            piece = (self.seed, self.pieces_sent)
        body = base64.b64encode(pickle.dumps((message, piece))).decode()
        self.host.send(self.describe(message, int(node.id), body))
        return True

    def receive(self, body: str, sender: int) -> None:
        if not self.accepts.get(sender, self.accepts_strangers):
            return
        self.request, piece = pickle.loads(base64.b64decode(body))
        if piece is not None:
            # The library sends all pieces of a dump at once. A connection that loses one of them
            # loses the rest too.
            (seed, number), is_first = piece, self.request["serialized"][1]
            if not is_first and self.last_piece != (sender, seed, number - 1):
                return
            self.last_piece = (sender, seed, number)
        self._onMessageReceived(Node(str(sender)), self.request)

    def describe(self, message: Json, to: int, body: str) -> Message:
        # A response to an append has no term, so it is described by that of its sender.
        term: Any = message.get("term", self.disk.term)
        about: Message = {"kind": "other", "to": to, "term": term, "body": body}
        kind = message["type"]
        if kind == "append_entries" and "serialized" in message:
            about["kind"], about["index"] = "snapshot-request", self.disk.dumped[-1][1] - 1
        elif kind == "append_entries":
            about["kind"], about["entries"] = "append-request", len(message["entries"])
            about["commit"] = message["commit_index"] - 1
            if message["prevLogIdx"] is not None:
                about["index"], about["logTerm"] = message["prevLogIdx"] - 1, message["prevLogTerm"]
        elif kind == "next_node_idx":
            is_of_dump = "serialized" in self.request
            about["kind"] = "snapshot-response" if is_of_dump else "append-response"
            about["refused"] = not message["success"]
            if message["success"]:
                about["index"] = message["next_node_idx"] - 2
            elif self.request["prevLogIdx"] is not None:
                about["index"] = self.request["prevLogIdx"] - 1
        elif kind == "request_vote":
            about["kind"], about["index"] = "vote-request", message["last_log_index"] - 1
            about["logTerm"] = message["last_log_term"]
        elif kind == "response_vote":
            about["kind"], about["refused"] = "vote-response", False
        elif kind == "timeout_now":
            about["kind"] = "timeout-now"
        else:
            about["name"] = kind
        return about
