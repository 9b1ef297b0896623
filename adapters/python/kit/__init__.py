"""Everything of an adapter that is the same for all libraries.

`kit.plain` is for a library that leaves time, messages and storage to its host, and `kit.tasks` for
one that uses asyncio. `kit.messages` has the types of the protocol.
"""
