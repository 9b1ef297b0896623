"""Runs a server's main file, which blocks in a call such as `asyncio.run`.

The file needs a stack of its own, so it has a thread. That thread and the kit's take turns.
"""

from __future__ import annotations

import asyncio
import threading
from _thread import start_new_thread
from collections.abc import Callable
from typing import Any

from ..errors import Misuse


class Killed(BaseException):
    """Unwinds the main file of a node that has crashed."""


class MainThread:
    def __init__(
        self, loop: asyncio.AbstractEventLoop, fail: Callable[[BaseException], None]
    ) -> None:
        self.loop = loop
        self.fail = fail
        self.ident: int | None = None
        self.has_waited = self.is_killed = False
        self.own_turn, self.kits_turn = threading.Semaphore(0), threading.Semaphore(0)

    def start(self, execute: Callable[[], None]) -> None:
        if self.ident is not None:
            raise Misuse("this node already runs a program: call `run` only once")
        self.ident = start_new_thread(self.run, (execute,))
        self.loop.call_soon(self.resume)

    def run(self, execute: Callable[[], None]) -> None:
        self.own_turn.acquire()
        try:
            asyncio.set_event_loop(self.loop)
            execute()
            if self.has_waited:
                self.fail(RuntimeError("the server has reached the end of its main file"))
        except BaseException as error:  # noqa: BLE001
            self.fail(error)
        finally:
            self.ident = None
            self.kits_turn.release()

    def wait_for(self, future: asyncio.Future[Any]) -> Any:
        if threading.get_ident() != self.ident:
            raise RuntimeError("the event loop is already running: start a main file with `run`")
        if not self.is_killed:
            self.has_waited = True
            future.add_done_callback(self.resume)
            self.kits_turn.release()
            self.own_turn.acquire()
        if self.is_killed:
            raise Killed
        return future.result()

    def resume(self, _: object = None) -> None:
        if self.ident is not None:
            self.own_turn.release()
            self.kits_turn.acquire()

    def kill(self) -> None:
        self.is_killed = True
        self.resume()
