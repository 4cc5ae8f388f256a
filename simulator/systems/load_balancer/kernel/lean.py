"""Selects the lean kernel, which parts/jit/lean.py compiles without the features that a config does not use.

The rules in PLAIN are compile-time constants there. With a single request class, SINGLE_CLASS is constant too: counting by class would
cost a quarter of the speed. For large work, WebAssembly is specialized further, for all flags: the rules that are 0 or 1.
"""

from functools import lru_cache

from simulator.parts.jit.lean import Rules
from simulator.systems.load_balancer.layout import RULES, State

PLAIN = dict.fromkeys(
    (
        "timed",
        "ordered",
        "restless",
        "watchful",
        "pooled",
        "fronted",
        "watches",
        "guarded",
        "sheds",
        "cancels",
        "zoned",
        "cross",
        "serves",
        "truthful",
        "several",
        "curved",
        "closed",
        "routed",
        "placement",
        "selects",
        "reuses",
        "faulty",
        "counts_repeats",
        "has_routes",
        "queues_checks",
        "sessions",
        "caches",
    ),
    0,
) | {"fan_out": 1}
"""The rule values that the lean kernel assumes."""
SINGLE_CLASS = {"kinds": 0}
"""The additional constant if there is only one request class."""
VARYING = ("observes", "serves", "truthful", "tables", "narrows", "indexed", "follows_load", "index_cells", "population", "faulty")
"""The rules that differ between the strategies and faults of a stress test, which should need only one kernel."""
_INTEGERS = [name for name in RULES.names or () if RULES[name].kind == "i"]
"""They are the first fields of the record."""


def select_rules(state: State) -> tuple[Rules, Rules]:
    """The rules of a state's variant of the kernel, which are empty for the full one, and its flags."""
    return _select_rules(state.rules.item()[: len(_INTEGERS)])


@lru_cache(256)
def _select_rules(values: tuple[int, ...]) -> tuple[Rules, Rules]:
    rules = dict(zip(_INTEGERS, values, strict=True))
    fitting = (variant for variant in (PLAIN | SINGLE_CLASS, PLAIN, {}) if variant.items() <= rules.items())
    variant = next(fitting)
    flags = {name: value for name, value in rules.items() if value in (0, 1) and name not in VARYING}
    return tuple(variant.items()), tuple((variant | flags).items())
