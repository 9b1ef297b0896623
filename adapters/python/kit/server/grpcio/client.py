"""The channel of the blocking API."""

import functools
import threading
import time
from collections.abc import Callable
from typing import Any

from ...plain import Json
from ..calls import failure
from ..scheduler import Strand, wait, wake
from .completions import Callbacks
from .link import Exchange, Link
from .real import channels, common, grpc
from .wire import refuse_stream, text_of, unpacked


class Channel(grpc.Channel):  # type: ignore[misc]
    def __init__(self, target: str, options: Any, credentials: object, compression: object) -> None:
        self.link = Link(text_of(target), options, credentials)
        self.subscribers: dict[object, Callable[[], None]] = {}

    def unary_unary(
        self,
        method: str,
        request_serializer: Any = None,
        response_deserializer: Any = None,
        *rest: Any,
        **named: Any,
    ) -> Method:
        return Method(self.link, text_of(method), request_serializer, response_deserializer)

    def stream_stream(self, method: str, *values: Any, **named: Any) -> Stream:
        return Stream(method)

    unary_stream = stream_unary = stream_stream

    def subscribe(self, callback: Callable[[Any], None], try_to_connect: bool = False) -> None:
        told = None

        def tell() -> None:
            nonlocal told
            if self.link.state not in (told, "SHUTDOWN"):
                told = self.link.state
                callback(grpc.ChannelConnectivity[told])

        self.subscribers[callback] = functools.partial(in_background, tell)
        self.link.watchers.append(self.subscribers[callback])
        in_background(tell)
        if try_to_connect:
            self.link.connect()

    def unsubscribe(self, callback: object) -> None:
        if callback in self.subscribers:
            self.link.watchers.remove(self.subscribers.pop(callback))

    def close(self, *_: object) -> None:
        self.link.close()

    def __enter__(self) -> Any:
        return self

    __exit__ = close


class Stream:
    """A service may have streams that the Raft never calls."""

    def __init__(self, method: str) -> None:
        self.method = method

    def __call__(self, *values: Any, **named: Any) -> None:
        refuse_stream(self.method)

    with_call = future = __call__


class Method(grpc.UnaryUnaryMultiCallable):  # type: ignore[misc]
    def __init__(self, link: Link, name: str, serializer: Any, deserializer: Any) -> None:
        self.link = link
        self.name = name
        self.serializer = serializer
        self.deserializer = deserializer

    def __call__(self, *values: Any, **named: Any) -> Any:
        return self.await_success(*values, **named)["object"]

    def with_call(self, *values: Any, **named: Any) -> Any:
        state = state_of(self.await_success(*values, **named))
        return state.response, channels._MultiThreadedRendezvous(state, None, None, None)

    def future(self, request: Any, timeout: float | None = None, *values: Any, **named: Any) -> Any:
        state = channels._RPCState((), None, None, None, None)

        def complete(response: Json) -> Callbacks:
            with state.condition:
                if state.code is None:
                    fill(state, self.decoded(response))
                callbacks, state.callbacks = state.callbacks, None
                state.condition.notify_all()
            return callbacks or ()

        def end(response: Json) -> None:
            self.link.completions.add(functools.partial(complete, response))

        exchange = self.start(end, request, timeout, *values, **named)
        deadline = None if timeout is None else time.time() + timeout
        return channels._MultiThreadedRendezvous(state, exchange, self.deserializer, deadline)

    def await_success(self, *values: Any, **named: Any) -> Json:
        responses: list[Json] = []
        waiters: list[Strand] = []

        def end(response: Json) -> None:
            responses.append(response)
            wake(waiters)

        self.start(end, *values, **named)
        wait(responses.__len__, None, waiters)
        response = self.decoded(responses[0])
        if response["code"] != "OK":
            raise channels._InactiveRpcError(state_of(response))
        return response

    def start(
        self,
        on_end: Callable[[Json], None],
        request: Any,
        timeout: float | None = None,
        metadata: Any = None,
        credentials: object = None,
        wait_for_ready: bool | None = None,
        compression: object = None,
    ) -> Exchange:
        payload = common.serialize(request, self.serializer)
        if payload is None:
            raise channels._InactiveRpcError(
                state_of(failure("INTERNAL", "Exception serializing request!"))
            )
        if self.link.state == "SHUTDOWN":
            raise ValueError("Cannot invoke RPC on closed channel!")
        exchange = Exchange(self.link, self.name, bool(wait_for_ready), on_end)
        exchange.start(request, payload, metadata, timeout)
        return exchange

    def decoded(self, response: Json) -> Json:
        if response["code"] != "OK":
            return response
        decoded = common.deserialize(response["payload"].encode("latin-1"), self.deserializer)
        if decoded is None:
            return failure("INTERNAL", "Exception deserializing response!")
        return {**response, "object": decoded}


def in_background(function: Callable[[], object]) -> None:
    threading.Thread(target=function, daemon=True).start()


def state_of(response: Json) -> Any:
    state = channels._RPCState((), None, None, None, None)
    state.callbacks = None
    fill(state, response)
    return state


def fill(state: Any, response: Json) -> None:
    state.code = grpc.StatusCode[response["code"]]
    state.details = state.debug_error_string = response.get("details", "")
    state.response = response.get("object")
    state.initial_metadata = unpacked(response.get("initial"))
    state.trailing_metadata = unpacked(response.get("trailing"))


def install() -> None:
    channels.Channel = Channel
