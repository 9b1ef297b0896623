"""The collector is off, because it would close forgotten sockets and files at random moments.

So garbage piles up between collections. Each start sets it aside, or `newest` would go through it.
"""

import gc
from typing import Any

count_aside = 0


def new_objects() -> int:
    """How many there are since the last collection."""
    return count_aside + gc.get_count()[0]


def set_aside() -> None:
    global count_aside
    count_aside = new_objects()
    gc.freeze()


def collect() -> None:
    global count_aside
    gc.freeze()  # This keeps the objects in the order of their age.
    gc.unfreeze()
    gc.collect()
    gc.freeze()
    count_aside = 0


def newest(kind: type) -> Any:
    """None if the class has no object."""
    found = newest_in_sight(kind)
    if found is None:
        set_aside()
        gc.unfreeze()
        found = newest_in_sight(kind)
        set_aside()
    return found


def newest_in_sight(kind: type) -> Any:
    return next((one for one in reversed(gc.get_objects()) if kind in type(one).__mro__), None)
