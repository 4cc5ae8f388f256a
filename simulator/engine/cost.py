"""The memory and CPU time that a run needs at least, as far as they follow from its options.

These are lower bounds, measured with `python -m tests.bench maxima`: they refuse a run that cannot succeed, and admit every doubtful one.
"""

from dataclasses import dataclass
from math import inf

from simulator.engine.words import N_

MB = 1024 * 1024
NODES_AT_MOST = 65_500
"""A row of the trace has 16 bits for a node; the rest is for nodes that join."""

LOWER = N_("reduce {field}")


@dataclass(frozen=True, slots=True)
class Cost:
    """The cost of one option. `option` is its dotted path in the config, `cpu_s` is on the reference machine.

    `advice` ends the sentence that refuses the run. It is marked with N_ and may contain {field}.
    `of_overload`: an action may avoid this cost, so it counts only in a scenario without actions.
    """

    option: str
    memory_bytes: float = 0.0
    cpu_s: float = 0.0
    advice: str = LOWER
    of_overload: bool = False


def never_advances(option: str) -> Cost:
    """Events follow each other without end at one instant, because `option` is 0."""
    return Cost(option, cpu_s=inf)
