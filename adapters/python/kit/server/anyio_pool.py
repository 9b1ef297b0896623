"""FastAPI runs plain functions in anyio's pool of threads, which newer versions keep in a global.

Nodes share installed packages, so one node would hand its requests to another's threads.
"""

import functools
import importlib
from typing import Any

from .running import program


class PoolOfNode:
    def __init__(self, kind: type) -> None:
        self.kind = kind

    def __getattr__(self, name: str) -> Any:
        node = program()
        node.anyio_pool = node.anyio_pool or self.kind()
        return getattr(node.anyio_pool, name)


@functools.cache
def install() -> None:
    backend = vars(importlib.import_module("anyio._backends._asyncio"))
    if "_threadpool" in backend:
        backend["_threadpool"] = PoolOfNode(type(backend["_threadpool"]))
