"""Selects the lean kernel, which parts/jit/lean.py compiles without the features that a config does not use.

The rules in PLAIN are compile-time constants there. With a single request class, SINGLE_CLASS is constant too: counting by class would
cost a quarter of the speed.
"""

from simulator.parts.jit.lean import Rules
from simulator.systems.load_balancer.layout import State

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


def is_plain(state: State) -> bool:
    """Whether the lean kernel supports everything that this state uses."""
    rules = state.rules[0]
    return all(rules[name] == value for name, value in PLAIN.items())


def settled(state: State) -> Rules:
    """The rules to compile into this state's kernel as constants. Empty for the full kernel."""
    single_class = all(state.rules[0][name] == value for name, value in SINGLE_CLASS.items())
    return tuple((PLAIN | (SINGLE_CLASS if single_class else {})).items()) if is_plain(state) else ()
