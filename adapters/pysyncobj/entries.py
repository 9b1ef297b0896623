"""Translates the library's entries.

Its log begins with an empty entry of term 0 at index 1, which is the paper's index 0. So each of
its indexes is one higher than Whitewater's.
"""

import pickle
from collections.abc import Iterable

from kit.messages import Entry

# The command, the index and the term. The first byte of a command is its type.
Record = tuple[bytes, int, int]

COMMAND, NO_OP, MEMBERSHIP = b"\0", b"\1", b"\2"
FIRST_RECORD: Record = (NO_OP, 1, 0)
# The library numbers the replicated methods, and there is only one.
METHOD = 0


def to_entry(record: Record) -> Entry:
    """A `configuration` entry still lacks its members."""
    command, index, term = record
    if command.startswith(NO_OP):
        return {"index": index - 1, "term": term, "kind": "no-op"}
    if command.startswith(MEMBERSHIP):
        return {"index": index - 1, "term": term, "kind": "configuration", "data": command.hex()}
    _, (data,) = pickle.loads(command[1:])
    return {"index": index - 1, "term": term, "data": data}


def to_record(entry: Entry) -> Record:
    if entry.get("kind") == "no-op":
        command = NO_OP
    elif entry.get("kind") == "configuration":
        command = bytes.fromhex(entry["data"])
    else:
        command = COMMAND + pickle.dumps((METHOD, (entry["data"],)), 2)
    return command, entry["index"] + 1, entry["term"]


def voters_after(voters: Iterable[int], records: Iterable[Record]) -> set[int]:
    """An entry names only the node that it adds or removes."""
    result = set(voters)
    for command, _, _ in records:
        if command.startswith(MEMBERSHIP):
            change, node, _ = pickle.loads(command[1:])
            (result.add if change == "add" else result.discard)(int(node))
    return result
