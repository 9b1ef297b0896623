"""The part of `hello` that an adapter with a view declares in `about`."""

import contextlib
from collections.abc import Callable, Mapping
from typing import Any

from ..errors import Misuse
from ..plain import Json
from .addresses import NODES_MAX
from .view import text_of

FUNCTIONS = ("delete", "snapshot", "save", "change", "transfer")
FIELDS = ("reads", "sessions", "inMemory", "anyValues", "firstIndex", "rpcs", "id")
NEEDS_READS = 'add `reads` to `about`, which is "quorum", "lease", "log" or "local"'


def with_server(about: Mapping[str, Any], address: Callable[[int], str] | None) -> Json:
    """Moves those declarations into the field `server`. Without `reads`, the adapter has no view."""
    rest = dict(about)
    server = {name: rest.pop(name) for name in FIELDS if name in rest}
    if not server:
        return rest
    if "reads" not in server:
        raise Misuse(f"`{next(iter(server))}` is for an adapter with a view: {NEEDS_READS}")
    server.setdefault("anyValues", True)
    server["failingCalls"] = ["accept", "file sync", "folder sync", "rename"]
    can = rest.get("can", [])
    server["functions"] = [name for name in can if name in FUNCTIONS]
    server["rpcs"] = {
        kind: {"name": rpc} if isinstance(rpc, str) else rpc
        for kind, rpc in server.get("rpcs", {}).items()
    }
    if id_of := server.pop("id", None):
        server["ids"] = [name_by(id_of, node) for node in range(NODES_MAX)]
    else:
        server["ids"] = [[f"{n}", f"n{n}", *name_by(address, n)] for n in range(NODES_MAX)]
    others = [name for name in can if name not in FUNCTIONS]
    return {**rest, "can": others, "reports": [], "server": server}


def name_by(function: Callable[[int], object] | None, node: int) -> list[str]:
    with contextlib.suppress(LookupError):  # The adapter may have a list of three nodes.
        return [text_of(function(node))] if function else []
    return []
