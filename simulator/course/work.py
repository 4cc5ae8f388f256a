"""Limits the work inside the steps of an expression, which depends on the sizes of their operands.

A list can hold another one many times, so a few steps can make a value that takes hours to print, compare or hash. An operand is
therefore charged before it is used. The unit is roughly the time of comparing two numbers.
"""

import ast
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from itertools import chain, islice

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase

MAX_WORK = 100_000_000
SMALL_SIZE = 16
"""A value up to this size is measured again instead of being remembered."""

MAX_HELD_ITEMS = 2_000_000
CONTAINERS = (list, tuple, dict)
TEXTS = (str, bytes)


class Work:
    """A budget of MAX_WORK. Each method charges one use of a value, and raises ValueError when the budget is spent."""

    def __init__(self) -> None:
        self.spent = 0
        self._sizes: dict[int, tuple[int, object]] = {}  # holds each value, so that its id is not reused
        self._held_items = 0

    def scan(self, value: object) -> None:
        """Its items are read or copied, but not their contents."""
        self._spend((10 if isinstance(value, TEXTS) else 2) * _length(value))  # each character may become an object

    def sort(self, value: object) -> None:
        """Its items are compared or hashed."""
        self._spend(2 * max(self._size(value), _length(value)))

    def index(self, value: object) -> None:
        """It becomes a dictionary."""
        self._spend(10 * (len(value) if isinstance(value, dict) else self._size(value)))

    def format(self, value: object) -> None:
        """It may become text, if only in an error message. This is the most expensive use."""
        self._spend(20 * max(self._size(value), _length(value)))

    def compare(self, left: object, right: object) -> None:
        """A comparison ends with the smaller value."""
        if _length(left) and _length(right):
            self._spend(min(self._size(left), self._size(right)))

    def contains(self, item: object, items: Container[object]) -> bool:
        """Charge and evaluate `item in items`."""
        if isinstance(items, dict):
            self.sort(item)
            return item in items
        self._spend(_length(items))
        if isinstance(items, list | tuple):
            items = _candidates(item, items)
            self._spend((self._size(item) - 1) * len(items))
        return item in items

    def _spend(self, work: int) -> None:
        self.spent += work
        if self.spent > MAX_WORK:
            raise ValueError(Phrase(N_("it processes too much data")))

    def _size(self, value: object) -> int:
        if self._held_items > MAX_HELD_ITEMS:
            self._sizes.clear()
            self._held_items = 0
        return self._measure(value)

    def _measure(self, value: object) -> int:
        """The number of items at every depth, counting each occurrence. A long text or number counts as several."""
        if isinstance(value, int):
            return 1 + value.bit_length() // 64
        if isinstance(value, TEXTS):
            return 1 + len(value) // 16
        if not isinstance(value, CONTAINERS):
            return 1
        if known := self._sizes.get(id(value)):
            return known[0]
        size = 1 + sum(map(self._measure, chain(value, value.values()) if isinstance(value, dict) else value))
        if size > SMALL_SIZE:
            self._sizes[id(value)] = size, value
            self._held_items += len(value)
            self._spend(len(value))  # measuring is work too
        return size


Charge = Callable[[Work, object], None]
Charges = Mapping[ast.AST, list[Charge]]

ARGUMENTS: Mapping[str, Charge | None] = {
    **dict.fromkeys(("first", "len"), None),
    **dict.fromkeys(("all", "any", "list", "mean", "sum", "tuple", "zip"), Work.scan),
    **dict.fromkeys(("max", "min", "percentile", "sorted", "unique"), Work.sort),
    "dict": Work.index,
}
"""The functions whose arguments cost less than `Work.format`. A new function is safe without an entry."""


def find_charges(tree: ast.AST) -> Charges:
    """The charges for the values of an expression's nodes. Comparisons are not among them, because they depend on two values."""
    charges: dict[ast.AST, list[Charge]] = {}
    for parent in ast.walk(tree):
        for node, charge in _uses(parent):
            charges.setdefault(node, []).append(charge)
    return charges


def _uses(node: ast.AST) -> Iterator[tuple[ast.AST, Charge]]:
    match node:
        case ast.Call(func=ast.Name(id="get")):
            paths = [*node.args[1:2], *(keyword.value for keyword in node.keywords if keyword.arg == "path")]
            yield from ((path, Work.format) for path in paths)
        case ast.Call(func=ast.Name(id=name)) if charge := ARGUMENTS.get(name, Work.format):
            keywords = [] if name == "dict" else [keyword.value for keyword in node.keywords]
            yield from ((argument, charge) for argument in (*node.args, *keywords))
        case ast.BinOp(op=ast.BitOr()):
            yield node, Work.index
        case ast.BinOp() | ast.JoinedStr() | ast.Subscript(slice=ast.Slice()):
            yield node, Work.scan
        case ast.Starred():
            yield node.value, Work.scan
        case ast.Subscript(slice=operand) | ast.DictComp(key=operand) | ast.FormattedValue(value=operand):
            yield operand, Work.format
        case ast.Dict():
            for key, value in zip(node.keys, node.values, strict=True):
                yield (key, Work.format) if key else (value, Work.index)


def _length(value: object) -> int:
    return len(value) if isinstance(value, (list, tuple, dict, str, bytes)) else 0


def _candidates(item: object, items: Sequence[object]) -> Sequence[object]:
    """The items that may equal `item`. One number tells most rows of a table apart, so charging for whole rows would be far too much."""
    for name, value in islice(item.items(), SMALL_SIZE) if isinstance(item, dict) else ():
        if isinstance(name, str) and isinstance(value, int | float):
            return [other for other in items if other is item or (isinstance(other, dict) and other.get(name) == value)]
    return items
