"""The file of a dump, in memory. The library's serializer gets it in the place of a file name."""

import io

from kit.blocking import Host

# isort: split
from pysyncobj import serializer


class DumpFile:
    def __init__(self, host: Host, is_own: bool = False) -> None:
        self.host, self.is_own = host, is_own
        self.content: bytes | None = None
        self.temporary: dict[str, DumpFile] = {}
        # How often a temporary file has replaced it.
        self.version = 0

    def __add__(self, suffix: str) -> DumpFile:
        """The library writes its own dump to `.tmp`, and that of a leader to `.1.tmp`."""
        return self.temporary.setdefault(suffix, DumpFile(self.host, suffix == ".tmp"))

    def open(self, mode: str) -> io.BytesIO:
        if mode == "wb":
            if self.is_own:
                self.host.access("save")
            return Writer(self)
        if self.content is None:
            raise FileNotFoundError("there is no dump")
        return io.BytesIO(self.content)

    def rename(self, target: DumpFile) -> None:
        self.host.access("write")
        target.content = self.content
        target.version += 1


class Writer(io.BytesIO):
    def __init__(self, file: DumpFile) -> None:
        super().__init__()
        self.file = file

    def write(self, data: bytes) -> int:  # type: ignore[override]
        count = super().write(data)
        self.file.content = self.getvalue()
        return count


serializer.open, serializer.atomicReplace = DumpFile.open, DumpFile.rename
