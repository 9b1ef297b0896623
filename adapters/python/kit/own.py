"""The values that a node reports with its method `own`. Conditions read them as `0.own.NAME`."""

from collections.abc import Callable, Mapping
from typing import Any

from .errors import Misuse, call_adapter


class OwnValues:
    def __init__(self, ask: Callable[[], Mapping[str, object]]) -> None:
        self.ask = ask
        self.reported: dict[str, str] = {}

    def add_to(self, answer: dict[str, Any]) -> dict[str, Any]:
        """Adds those that have changed. A name that the node leaves out has no value."""
        values = call_adapter(self.ask, "own")
        if not isinstance(values, Mapping):
            raise Misuse('`own` must return a dict, such as `{"termStart": 1}`')
        texts = dict.fromkeys(self.reported, "")
        texts.update((str(name), text_of(value)) for name, value in values.items())
        changed = [
            {"name": name, "value": text}
            for name, text in texts.items()
            if self.reported.get(name) != text
        ]
        self.reported = texts
        return {**answer, "own": [*answer.get("own", []), *changed]} if changed else answer


def text_of(value: object) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)
