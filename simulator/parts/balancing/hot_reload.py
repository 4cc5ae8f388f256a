"""Adds, replaces and removes the strategies of a user's folder while distviz is running.

They register like built-in strategies. This code is kept out of the registry's module, because any change there recompiles the kernel.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager

from simulator.parts.balancing import strategies as registry
from simulator.parts.balancing.choice import refresh_strategy_options
from simulator.parts.balancing.strategies import Strategy, strategies


@contextmanager
def collect_registrations(old: Collection[str]) -> Iterator[dict[str, Strategy]]:
    """Collect the strategies that register inside the block, without changing the registry.

    The yielded dict is filled when the block ends. The names in `old` may be registered again.
    """
    registered: dict[str, Strategy] = {}
    others = _without(old)
    saved, registry._strategies = registry._strategies, dict(others)
    try:
        yield registered
        registered |= {name: strategy for name, strategy in registry._strategies.items() if strategy is not others.get(name)}
    finally:
        registry._strategies = saved


def replace_strategies(gone: Collection[str], new: Mapping[str, Strategy]) -> None:
    """Replace the strategies named in `gone` with `new`, in the registry and in every `strategy` option."""
    registry._strategies = _without(gone) | dict(new)
    refresh_strategy_options()


def _without(names: Collection[str]) -> dict[str, Strategy]:
    """The registry without these custom strategies. A built-in one that was replaced returns."""
    kept = {name: strategy for name, strategy in strategies().items() if name not in names}
    return registry._built_in | kept
