"""EDN with the line breaks of Fipp, Jepsen's pretty printer. Scripts pick values by line number and with `grep -A`."""

from collections.abc import Mapping
from struct import pack, unpack

from simulator.judges.telling.jepsen import edn

WIDTH = 70
Map = dict[str, object]
"""Its keys are EDN text, such as ":valid?"."""


class Raw(str):
    """Text that is EDN already."""


def pretty(value: object, column: int = 0) -> str:
    """`value` on one line if it fits from `column` on, otherwise with an item a line. Lists become vectors, and tuples become lists."""
    line = flat(value)
    if column + len(line) <= WIDTH or not isinstance(value, (Mapping, list, tuple)):
        return line
    newline = "\n" + " " * (column + 1)
    if isinstance(value, Mapping):
        return "{" + f",{newline}".join(f"{key} {pretty(item, column + len(key) + 2)}" for key, item in value.items()) + "}"
    return line[0] + newline.join(pretty(item, column + 1) for item in value) + line[-1]


def flat(value: object) -> str:
    """Like `pretty`, on one line."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{key} {flat(item)}" for key, item in value.items()) + "}"
    if isinstance(value, (list, tuple)):
        return ("[{}]" if isinstance(value, list) else "({})").format(" ".join(map(flat, value)))
    return value if isinstance(value, Raw) else edn(value)


def keyword(name: object) -> Raw:
    """The keyword with one of distviz's own names."""
    return Raw(f":{name}".replace("_", "-"))


def single_precision(number: float) -> float:
    """The shortest decimal that identifies `number` as a 32-bit float, which is how Maelstrom prints ratios."""
    bits = pack("f", number)
    decimals = (float(f"{unpack('f', bits)[0]:.{digits}g}") for digits in range(1, 10))
    return next(decimal for decimal in decimals if pack("f", decimal) == bits)
