"""The parts of an adapter that are the same for all libraries.

`kit.blocking` is for a library that waits for its storage, `kit.plain` for one that writes
asynchronously, `kit.tasks` for one that uses asyncio, and `kit.server` for a whole server with its
own sockets and files. `kit.messages` has the types of the protocol.
"""

import sys

# 3.14 is let through for a library or a system that has no build for 3.15 yet.
if sys.version_info < (3, 14):  # noqa: UP036
    sys.exit(
        f"The kit needs Python 3.15 or newer, but {sys.executable} is {sys.version.split()[0]}."
    )
