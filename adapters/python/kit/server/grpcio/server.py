"""The server of the blocking API, and the native server beneath `grpc.aio`."""

import asyncio
import contextlib
import contextvars
import functools
import inspect
import threading
from typing import Any

from ...plain import Json
from ..calls import failure
from ..network import Inbox
from ..running import SOCKETS, refuse
from ..scheduler import deadline_after
from .context import AioContext, Context
from .real import common, grpc, native, servers
from .wire import address_of, calls_of_node, headers_failure, size_failure, text_of


class Listener:
    loop: Any = None

    def __init__(
        self,
        pool: Any,
        services: Any,
        interceptors: Any,
        options: Any,
        calls_max: int | None,
        *rest: Any,
    ) -> None:
        self.calls = calls_of_node()
        self.pool = pool
        self.services = list(services)
        self.methods: Json = {}
        self.interceptors = list(interceptors)
        self.options = dict(options)
        self.calls_max = calls_max
        self.ports: list[int] = []
        self.serving: dict[Context, None] = {}
        # A handler counts against `calls_max` until it returns, even if its call has ended.
        self.handlers = 0
        self.has_started = self.is_stopping = False
        self.stopped: Any = threading.Event()

    def add_generic_rpc_handlers(self, generic_rpc_handlers: Any) -> None:
        self.services.extend(generic_rpc_handlers)

    def add_insecure_port(self, address: Any) -> int:
        network = self.calls.network
        port = address_of(text_of(address))[1] or network.free_port()
        if port in network.listeners and port not in (*self.ports, *self.calls.servers):
            common.validate_port_binding_result(address, 0)
        # A peer may check the port with a plain socket.
        network.listeners[port] = Inbox(network)
        self.ports.append(port)
        return port

    def add_secure_port(self, address: object, server_credentials: object) -> int:
        refuse("TLS", SOCKETS)

    def listen(self) -> None:
        self.calls.servers.update(dict.fromkeys(self.ports, self.admit))

    def admit(self, body: Json) -> None:
        too_large = headers_failure(body.get("metadata", ()), self.options)
        if too_large := too_large or size_failure(body["payload"], self.options, "receive"):
            self.calls.respond(body, too_large)
        elif self.calls_max is not None and self.handlers >= self.calls_max:
            self.calls.respond(
                body, failure("RESOURCE_EXHAUSTED", "Concurrent RPC limit exceeded!")
            )
        else:
            context = (AioContext if self.loop else Context)(self, body)
            self.serving[context] = None
            self.handlers += 1
            self.dispatch(context)

    def dispatch(self, context: Context) -> None:
        raise NotImplementedError

    def find(self, details: Any) -> Any:
        found = (service.service(details) for service in self.services)
        return self.methods.get(details.method) or next(filter(None, found), None)

    def intercepted(self, find: Any, context: Context) -> Any:
        for interceptor in reversed(self.interceptors):
            find = functools.partial(interceptor.intercept_service, find)
        return find(
            servers._HandlerCallDetails(context.body["grpc"], context.invocation_metadata())
        )

    def forget(self, context: Context) -> None:
        del self.serving[context]
        if self.is_stopping and not self.serving:
            self.note_stopped()

    def note_stopped(self) -> None:
        self.stopped.set()

    def close(self, grace: float | None) -> None:
        self.is_stopping = True
        while self.ports:
            self.calls.servers.pop(self.ports[-1], None)
            self.calls.network.listeners.pop(self.ports.pop(), None)
        if not self.serving:
            self.note_stopped()
        elif grace:
            self.calls.threads.set_timer(deadline_after(grace), self.cancel_all)
        else:
            self.cancel_all()

    def cancel_all(self) -> None:
        for context in list(self.serving):
            context.interrupt(failure("UNAVAILABLE", "Cancelling all calls"))


class Server(Listener, grpc.Server):  # type: ignore[misc]
    def add_registered_method_handlers(self, service_name: str, method_handlers: Json) -> None:
        for name, handler in method_handlers.items():
            self.methods[f"/{service_name}/{name}"] = handler

    def start(self) -> None:
        if self.has_started:
            raise ValueError("Cannot start already-started server!")
        self.has_started = True
        self.listen()

    def stop(self, grace: float | None) -> Any:
        self.close(grace)
        return self.stopped

    def wait_for_termination(self, timeout: float | None = None) -> bool:
        return not self.stopped.wait(timeout)

    def dispatch(self, context: Context) -> None:
        """The pool is the server's own, so it can run out of workers."""
        self.pool.submit(contextvars.Context().run, self.serve, context)

    def serve(self, context: Context) -> None:
        try:
            if not context.is_active():
                return
            handler = self.intercepted(self.find, context)
            request = context.request_for(handler)
            context.answer(handler, request, handler.unary_unary(request, context))
        except Exception as error:  # noqa: BLE001
            context.fail(error, f"Exception calling application: {error}")
        finally:
            self.handlers -= 1


class AioServer(Listener):
    def __init__(self, loop: Any, *values: Any) -> None:
        super().__init__(*values)
        self.loop = loop
        self.stopped = asyncio.Event()

    def add_registered_method_handlers(self, methods: Json) -> None:
        self.methods.update(methods)

    async def start(self) -> None:
        self.listen()

    async def shutdown(self, grace: float | None) -> None:
        self.close(grace)
        await self.stopped.wait()

    async def wait_for_termination(self, timeout: float | None) -> bool:
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self.stopped.wait(), timeout)
        return not self.stopped.is_set()

    def is_running(self) -> bool:
        """Only a destructor asks, which would stop the server at a random moment."""
        return False

    def note_stopped(self) -> None:
        self.loop.call_soon_threadsafe(self.stopped.set)

    def dispatch(self, context: Context) -> None:
        self.loop.call_soon_threadsafe(lambda: self.loop.create_task(self.serve(context)))

    async def find_async(self, details: Any) -> Any:
        return self.find(details)

    async def serve(self, context: Any) -> None:
        try:
            if not context.is_active():
                return
            context.task = asyncio.current_task()
            handler = await self.intercepted(self.find_async, context)
            request, handle = context.request_for(handler), handler.unary_unary
            if not inspect.iscoroutinefunction(handle):
                context.is_plain = True
                handle = functools.partial(self.loop.run_in_executor, self.pool, handle)
            response = await handle(request, context)
            is_empty = response is None and handler.response_serializer is None
            context.answer(handler, request, b"" if is_empty else response)
        except asyncio.CancelledError:
            pass  # grpcio takes it for the end of the call, and sends no status.
        except Exception as error:  # noqa: BLE001
            context.fail(error, f"Unexpected {type(error)}: {error}")
        finally:
            self.handlers -= 1


def install() -> None:
    servers._Server = Server
    native.AioServer = AioServer
