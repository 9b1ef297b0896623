"""The parts of an adapter that are the same for all libraries.

`kit.blocking` is for a library that waits for its storage, `kit.plain` for one that writes
asynchronously, and `kit.tasks` for one that uses asyncio. `kit.messages` has the types of the
protocol.
"""
