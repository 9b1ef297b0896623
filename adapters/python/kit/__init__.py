"""Everything of an adapter that is the same for all libraries.

`kit.blocking` is for a library that waits for its storage, `kit.plain` for one that goes on while
its host writes, and `kit.tasks` for one that uses asyncio. `kit.messages` has the types of the
protocol.
"""
