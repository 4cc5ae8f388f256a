"""Finds the sections of a valid module in the binary format."""

from typing import NamedTuple

HEADER_BYTES = 8
TABLE_SECTION, MEMORY_SECTION, CODE_SECTION = 4, 5, 10


class Section(NamedTuple):
    """How many entries a section has, and the offset of the first."""

    entries: int
    start: int


def find_section(module: bytes, kind: int) -> Section:
    """A section that is absent has no entries."""
    at = HEADER_BYTES
    while at < len(module):
        size, content = read_number(module, at + 1)
        if module[at] == kind:
            return Section(*read_number(module, content))
        at = content + size
    return Section(0, at)


def read_number(module: bytes, at: int) -> tuple[int, int]:
    """An unsigned LEB128, and its end."""
    value = shift = 0
    while (byte := module[at]) & 0x80:
        value, shift, at = value | (byte & 0x7F) << shift, shift + 7, at + 1
    return value | byte << shift, at + 1
