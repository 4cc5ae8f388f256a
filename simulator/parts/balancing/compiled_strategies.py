"""Compiles the functions of a strategy. Kernels call them by address, so a kernel is compiled once for all strategies."""

from collections.abc import Callable
from functools import cache
from importlib import import_module
from types import FunctionType, ModuleType
from typing import NamedTuple

from simulator.engine import chance
from simulator.parts import rendezvous
from simulator.parts.balancing import distinct, hashing, outcomes, proxy_hashes, strategies, weighted_draw
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit import random_numbers
from simulator.parts.jit.compilation import Unit, address
from simulator.parts.jit.inner import make_jitable
from simulator.parts.jit.state_view import StateView, signature_of

USED = (chance, random_numbers, distinct, hashing, outcomes, proxy_hashes, rendezvous, strategies, weighted_draw)
"""The modules that a strategy may use besides its own."""

make_jitable(distinct.another, forceinline=True)
for _function in (
    hashing.hashed,
    hashing.successor,
    rendezvous.score,
    proxy_hashes.hash_of,
    proxy_hashes.is_among,
    proxy_hashes.next_among,
    proxy_hashes.nearest_point,
    proxy_hashes.avalanche,
    weighted_draw.least_loaded,
    weighted_draw.was_drawn,
):
    make_jitable(_function)


class Calls(NamedTuple):
    """A kernel's calling convention: `make(function, "pick")` builds the adapter behind `s.pick(...)`, which passes the arguments.

    `modules` are those whose code `make` depends on.
    """

    make: Callable[[FunctionType, str], FunctionType]
    modules: tuple[ModuleType, ...]


def units(strategy: Strategy, view: StateView, calls: Calls) -> list[Unit]:
    """The compilation units of the strategy's functions that `view` calls by address, in the view's order."""
    return [Unit(getattr(strategy, name), signature_of(view, name), USED + calls.modules, calls.make, name) for name in view.functions]


@cache
def places(strategy: Strategy, view: StateView, calls: Calls) -> tuple[int, ...]:
    """The addresses of those functions, as state_view.addresses() needs them."""
    compiled, module = units(strategy, view, calls), strategy.pick.__module__
    functions = [unit.function for unit in compiled]
    helpers = [value for value in vars(import_module(module)).values() if isinstance(value, FunctionType) and value.__module__ == module]
    for function in functions:
        make_jitable(function, forceinline=True)
    for helper in helpers:
        make_jitable(helper)  # those above keep their first mark
    return tuple(map(address, compiled))
