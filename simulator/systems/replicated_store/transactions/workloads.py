"""What clients want of transactions: first they read, then they write what was planned, unless what they read forbids it."""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from simulator.engine.words import N_
from simulator.systems.replicated_store.client import LETTERS

READ, WRITE, APPEND = "r", "w", "append"
MOST = 3
"""Keys of a transaction."""
OPENING, MOVED = 100, 40
"""What is on an account at first, and what a transfer moves."""
AMOUNT = re.compile(r"[+-]?\d+(?= |$)")
BOOK = 24
"""A list is followed by a new one after about so many transactions a key, so that none grows for ever."""


class Step(NamedTuple):
    """One read or write. value: what it writes, but for the mark that makes each written value unique."""

    f: str
    key: str
    value: str = ""


class Workload(NamedTuple):
    """title: for menus. draw(node): the steps of one transaction, reads first. writes(steps, seen): those of its writes that it does
    after it has seen these values. lists: whether keys are lists."""

    title: str
    draw: Callable[[Any], tuple[Step, ...]]
    writes: Callable[[Sequence[Step], Mapping[str, Any]], tuple[Step, ...]]
    lists: bool = False


def named(place: int) -> str:
    """The name of a key."""
    return LETTERS[place] if place < len(LETTERS) else f"k{place}"


def place_of(key: str) -> int:
    """The place of a key among all; whatever list it is, in the order in which they follow each other."""
    key = key.partition("-")[0]
    if len(key) == 1 and key in LETTERS:
        return LETTERS.index(key)
    return int(key[1:]) if key[1:].isdigit() else sum(map(ord, key))


def _all(steps: Sequence[Step], _seen: Mapping[str, Any]) -> tuple[Step, ...]:
    return tuple(step for step in steps if step.f != READ)


def _drawn(node: Any, least: int, most: int, among: int) -> list[int]:
    """Places of some keys, each once."""
    count = min(among, least + node.below(most - least + 1))
    found: list[int] = []
    while len(found) < count:
        place = node.below(among)
        if place not in found:
            found.append(place)
    return found


def _book(node: Any, place: int) -> str:
    """The list that is in use now."""
    number = len(node.cluster.operations) // (BOOK * max(2, node.options.keys))
    return f"{named(place)}-{number}" if number else named(place)


def _registers(node: Any) -> tuple[Step, ...]:
    """Read some registers, and replace what is in some of them."""
    keys = [named(place) for place in _drawn(node, 1, MOST, node.options.keys)]
    return (*(Step(READ, key) for key in keys), *(Step(WRITE, key) for key in keys if node.uniform() >= node.options.read_share))


def _lists(node: Any) -> tuple[Step, ...]:
    """Read some lists, and append to others."""
    reads, appends = [], []
    for place in _drawn(node, 1, MOST, node.options.keys):
        key = _book(node, place)
        if node.uniform() < node.options.read_share:
            reads.append(Step(READ, key))
        else:
            appends.append(Step(APPEND, key))
    return (*reads, *appends)


def _on_call(node: Any) -> tuple[Step, ...]:
    """One of two doctors wants to go, or to come back."""
    pair = 2 * node.below(max(1, node.options.keys // 2))
    doctors = named(pair), named(pair + 1)
    return (*(Step(READ, doctor) for doctor in doctors), Step(WRITE, doctors[node.below(2)], ("off", "on")[node.below(2)]))


def on_call(value: str | None) -> bool:
    """Whether a doctor is; at first all are."""
    return value is None or value.startswith("on")


def _somebody_stays(steps: Sequence[Step], seen: Mapping[str, Any]) -> tuple[Step, ...]:
    """Who is on call may go only if the other one is, too."""
    wanted = steps[-1]
    if wanted.f == READ:
        return ()
    may = all(map(on_call, seen.values())) if wanted.value == "off" else not on_call(seen[wanted.key])
    return (wanted,) if may else ()


def _transfers(node: Any) -> tuple[Step, ...]:
    """Move money from one account to another. An account is the list of what came and went."""
    source, target = (_book(node, place) for place in _drawn(node, 2, 2, max(2, node.options.keys)))
    return Step(READ, source), Step(READ, target), Step(APPEND, source, f"-{MOVED}"), Step(APPEND, target, f"+{MOVED}")


def balance(moves: Sequence[str] | None) -> int:
    """What is on an account. What was written by hand counts if it is a number."""
    return OPENING + sum(int(found[0]) for one in moves or () if (found := AMOUNT.match(one)))


def _covered(steps: Sequence[Step], seen: Mapping[str, Any]) -> tuple[Step, ...]:
    """Only what is there can be moved."""
    return _all(steps, seen) if balance(seen[steps[0].key]) >= MOVED else ()


WORKLOADS = {
    "registers": Workload(N_("Registers: reads and overwrites"), _registers, _all),
    "lists": Workload(N_("Lists: reads and appends"), _lists, _all, lists=True),
    "transfers": Workload(N_("Bank: transfers without overdrafts"), _transfers, _covered, lists=True),
    "on_call": Workload(N_("On-call doctors: leave only if the other stays"), _on_call, _somebody_stays),
}
