"""What is found out about the operations on one key."""

from typing import NamedTuple

from simulator.engine.words import N_

Order = list[tuple[int, int]]
"""(moment, id of an operation) in an order that explains them; moments are places in the order of begins and ends."""

NO_ORDER = N_("These {count} operations cannot be linearized, regardless of the other operations.")


class Answer(NamedTuple):
    """order: None where there is none, or where it was not found out (then not `known`).

    conflict: ids of a smallest part that no order explains. sources: of those that only did what others of it saw.
    template, values: the sentence that says why.
    """

    order: Order | None = None
    known: bool = True
    conflict: tuple[int, ...] = ()
    sources: tuple[int, ...] = ()
    template: str = NO_ORDER
    values: dict[str, object] = {}
    smallest: bool = True
