"""Strategies that come, change and go while distviz runs: those in a folder of one's own.

They register themselves as all others do. That code stays as it is, for the kernel is compiled anew whenever it changes.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager

from simulator.parts.balancing import strategies as registry
from simulator.parts.balancing.choice import offer_all
from simulator.parts.balancing.strategies import Strategy, strategies


@contextmanager
def apart(old: Collection[str]) -> Iterator[dict[str, Strategy]]:
    """What registers itself meanwhile is in the dict that this yields, once the block is over; `old` ones are not in its way."""
    found: dict[str, Strategy] = {}
    others = {name: one for name, one in strategies().items() if name not in old}
    before, registry._strategies = registry._strategies, dict(others)
    try:
        yield found
        found |= {name: one for name, one in registry._strategies.items() if name not in others}
    finally:
        registry._strategies = before


def exchange(gone: Collection[str], new: Mapping[str, Strategy]) -> None:
    """Offer `new` strategies in the place of those that are `gone`, wherever one may be chosen."""
    registry._strategies = {name: one for name, one in strategies().items() if name not in gone} | dict(new)
    offer_all()
