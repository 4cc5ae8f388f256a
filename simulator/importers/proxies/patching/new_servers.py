"""New servers are comments until the user enters their addresses.

Their lines are found by comparing the change with and without them, so no writer needs to know about comments.
"""

from collections.abc import Sequence

from simulator.engine.words import N_

COMMENTED = N_(
    "New servers are written as comments where the file's layout allows that. "
    "The fix is complete once you replace 192.0.2.x with their addresses and uncomment those lines."
)
LEFT_OUT = N_(
    "The patch leaves out the new servers, because they cannot be written as comments here. The fix is complete once you add them."
)
_MARK = b"\0"
"""Stands for the comment sign, to tell these comments from the user's. A file with a zero byte is refused."""


def mark_servers(without: bytes, whole: bytes) -> bytes | None:
    """`whole` with a mark on each line that `without` lacks. None if they also differ within a line, as for a list of weights."""
    lines = whole.split(b"\n")
    is_new = _find_new([line.removesuffix(b"\r") for line in without.split(b"\n")], [line.removesuffix(b"\r") for line in lines])
    if is_new is None:
        return None
    margin = min((len(line) - len(line.lstrip()) for line, new in zip(lines, is_new, strict=True) if new and line.strip()), default=0)
    return b"\n".join(
        line[:margin] + _MARK + line[margin:] if new and line.strip() else line for line, new in zip(lines, is_new, strict=True)
    )


def show_servers(marked: bytes) -> bytes:
    """With the new servers as comments."""
    return marked.replace(_MARK, b"# ")


def activate_servers(marked: bytes) -> bytes:
    """With the new servers uncommented."""
    return marked.replace(_MARK, b"")


def _find_new(without: Sequence[bytes], whole: Sequence[bytes]) -> list[bool] | None:
    """For each line of `whole`, whether it is new. None unless the others are those of `without`."""
    position, is_new = 0, []
    for line in whole:
        is_new.append(position == len(without) or line != without[position])
        position += not is_new[-1]
    return is_new if position == len(without) else None
