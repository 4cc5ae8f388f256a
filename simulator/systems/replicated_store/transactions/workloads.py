"""Transaction workloads. A transaction reads first, then performs those planned writes that the values read allow."""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple, Protocol

from simulator.engine.actor import Node
from simulator.engine.words import N_
from simulator.systems.replicated_store.client import LETTERS

READ, WRITE, APPEND = "r", "w", "append"
MAX_KEYS = 3
"""The maximum number of keys in a transaction."""
OPENING, TRANSFER = 100, 40
"""The opening balance of an account, and the amount of a transfer."""
AMOUNT = re.compile(r"[+-]?\d+(?= |$)")
LIST_LENGTH = 24
"""A list key is replaced after about this many transactions per key, so that lists stay short."""


Values = Mapping[str, object]
"""The values that a transaction has read, by key: a string for a register, a tuple of strings for a list, None if never written."""


class KeyOptions(Protocol):
    """The fields of the store's Config from which transactions are drawn."""

    keys: int
    read_share: float


class Step(NamedTuple):
    """A read or a write. value: the value to write, without the suffix that makes it unique."""

    f: str
    key: str
    value: str = ""


class Workload(NamedTuple):
    """A workload.

    title: its label in menus.
    draw(node, options): the steps of one transaction, reads first.
    writes(steps, seen): the writes to perform, given the values read.
    lists: whether the values are lists.
    """

    title: str
    draw: Callable[[Node, KeyOptions], tuple[Step, ...]]
    writes: Callable[[Sequence[Step], Values], tuple[Step, ...]]
    lists: bool = False


def key_name(index: int) -> str:
    """The name of the key with this index."""
    return LETTERS[index] if index < len(LETTERS) else f"k{index}"


@lru_cache(maxsize=4096)
def index_of(key: str) -> int:
    """The index of a key. All successive lists of a key have the same index."""
    key = key.partition("-")[0]
    if len(key) == 1 and key in LETTERS:
        return LETTERS.index(key)
    return int(key[1:]) if key[1:].isdigit() else sum(map(ord, key))


def _all(steps: Sequence[Step], _seen: Values) -> tuple[Step, ...]:
    return tuple(step for step in steps if step.f != READ)


def _draw_keys(node: Node, least: int, most: int, among: int) -> list[int]:
    """Draw between `least` and `most` distinct key indexes."""
    count = min(among, least + node.below(most - least + 1))
    found: list[int] = []
    while len(found) < count:
        index = node.below(among)
        if index not in found:
            found.append(index)
    return found


def _current_list(node: Node, options: KeyOptions, index: int) -> str:
    """The name of the current list for a key index."""
    number = len(node.cluster.operations) // (LIST_LENGTH * max(2, options.keys))
    return f"{key_name(index)}-{number}" if number else key_name(index)


def _registers(node: Node, options: KeyOptions) -> tuple[Step, ...]:
    """Read some registers and overwrite some of them."""
    keys = [key_name(index) for index in _draw_keys(node, 1, MAX_KEYS, options.keys)]
    return (*(Step(READ, key) for key in keys), *(Step(WRITE, key) for key in keys if node.uniform() >= options.read_share))


def _lists(node: Node, options: KeyOptions) -> tuple[Step, ...]:
    """Read some lists, and append to others."""
    reads, appends = [], []
    for index in _draw_keys(node, 1, MAX_KEYS, options.keys):
        key = _current_list(node, options, index)
        if node.uniform() < options.read_share:
            reads.append(Step(READ, key))
        else:
            appends.append(Step(APPEND, key))
    return (*reads, *appends)


def _on_call(node: Node, options: KeyOptions) -> tuple[Step, ...]:
    """One doctor of a pair requests to go off call or back on call."""
    pair = 2 * node.below(max(1, options.keys // 2))
    doctors = key_name(pair), key_name(pair + 1)
    return (*(Step(READ, doctor) for doctor in doctors), Step(WRITE, doctors[node.below(2)], ("off", "on")[node.below(2)]))


def on_call(value: object) -> bool:
    """Whether a doctor is on call; initially all are."""
    return value is None or (isinstance(value, str) and value.startswith("on"))


def _one_stays_on_call(steps: Sequence[Step], seen: Values) -> tuple[Step, ...]:
    """Allow a doctor to go off call only if both are on call."""
    wanted = steps[-1]
    if wanted.f == READ:
        return ()
    may = all(map(on_call, seen.values())) if wanted.value == "off" else not on_call(seen[wanted.key])
    return (wanted,) if may else ()


def _transfers(node: Node, options: KeyOptions) -> tuple[Step, ...]:
    """Transfer money between two accounts. An account is a list of credits and debits."""
    source, target = (_current_list(node, options, index) for index in _draw_keys(node, 2, 2, max(2, options.keys)))
    return Step(READ, source), Step(READ, target), Step(APPEND, source, f"-{TRANSFER}"), Step(APPEND, target, f"+{TRANSFER}")


def balance(moves: Sequence[str] | None) -> int:
    """The balance of an account. A manually written value counts if it is a number."""
    return OPENING + sum(int(found[0]) for move in moves or () if (found := AMOUNT.match(move)))


def _covered(steps: Sequence[Step], seen: Values) -> tuple[Step, ...]:
    """Allow the transfer only if the source account covers it."""
    moves = seen[steps[0].key]
    return _all(steps, seen) if balance(moves if isinstance(moves, tuple) else None) >= TRANSFER else ()


WORKLOADS = {
    "registers": Workload(N_("Registers: reads and overwrites"), _registers, _all),
    "lists": Workload(N_("Lists: reads and appends"), _lists, _all, lists=True),
    "transfers": Workload(N_("Bank: transfers without overdrafts"), _transfers, _covered, lists=True),
    "on_call": Workload(N_("On-call doctors: one must stay on call"), _on_call, _one_stays_on_call),
}
