"""Compiles the functions of a strategy. Kernels call them by address, so a kernel is compiled once for all strategies."""

from collections.abc import Callable
from functools import cache
from importlib import import_module
from types import FunctionType, ModuleType
from typing import NamedTuple

from simulator.engine import chance
from simulator.parts import maglev, rendezvous
from simulator.parts.balancing import (
    changes,
    credits,
    distinct,
    forest,
    haproxy_orders,
    hashing,
    outcomes,
    planned_tables,
    proxy_hashes,
    ranking,
    strategies,
    weighted_draw,
)
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit import random_numbers
from simulator.parts.jit.compilation import Unit, address
from simulator.parts.jit.inner import make_jitable
from simulator.parts.jit.state_view import StateView, signature_of

HELPERS = (changes, credits, forest, haproxy_orders, hashing, maglev, planned_tables, proxy_hashes, ranking, rendezvous, weighted_draw)
USED = (chance, random_numbers, distinct, outcomes, strategies, *HELPERS)
"""The modules that a strategy may use besides its own."""


def _list_functions(module: ModuleType) -> list[FunctionType]:
    return [value for value in vars(module).values() if isinstance(value, FunctionType) and value.__module__ == module.__name__]


make_jitable(distinct.another, forceinline=True)
for _module in HELPERS:
    for _function in _list_functions(_module):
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
    for function in functions:
        make_jitable(function, forceinline=True)
    for helper in _list_functions(import_module(module)):
        make_jitable(helper)  # those above keep their first mark
    return tuple(map(address, compiled))
