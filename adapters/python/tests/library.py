"""Stands in for a library in test_errors.py. It must be a file of its own."""

from collections.abc import Callable


def crash() -> None:
    raise KeyError("of the library")


def call_back(callback: Callable[[], object]) -> None:
    callback()


def wrap(callback: Callable[[], object]) -> None:
    try:
        callback()
    except KeyError as error:
        raise RuntimeError("wrapped") from error


def crash_in_handler(callback: Callable[[], object]) -> None:
    try:
        callback()
    except KeyError:
        crash()
