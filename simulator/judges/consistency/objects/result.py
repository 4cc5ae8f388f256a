"""The result of checking the operations on one key."""

from typing import NamedTuple

from simulator.engine.words import N_

Order = list[tuple[int, int]]
"""A linearization as (point, operation ID) pairs. Points are positions in the sequence of invocations and completions."""

NO_ORDER = N_("These {count} operations cannot be linearized, regardless of the other operations.")


class Result(NamedTuple):
    """The result for one key.

    order: a linearization; None if none exists or, if not `known`, the check was inconclusive.
    conflict: the IDs of a minimal set of operations that cannot be linearized.
    sources: the IDs of operations that only produced values which the conflict observed.
    template, values: the explanation.
    """

    order: Order | None = None
    known: bool = True
    conflict: tuple[int, ...] = ()
    sources: tuple[int, ...] = ()
    template: str = NO_ORDER
    values: dict[str, object] = {}
    smallest: bool = True
