"""The modules of grpcio that the kit builds on. It has no types, and need not be installed."""

from importlib import import_module
from typing import Any

grpc: Any = import_module("grpc")
native: Any = import_module("grpc._cython.cygrpc")
common: Any = import_module("grpc._common")
channels: Any = import_module("grpc._channel")
servers: Any = import_module("grpc._server")
aio_calls: Any = import_module("grpc.aio._call")
