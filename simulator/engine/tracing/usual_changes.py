"""Remembers which fields each handler has changed, so that after an event only those are compared one by one.

This is only a hint. One comparison of the whole dict, which is many times faster for each field, shows whether it was complete.
"""

from collections.abc import Callable, Iterable

MAX_LAYOUTS = 500


class UsualChanges:
    """For nodes that start with the same fields. by_handler: the fields that it has changed so far, in their order.

    Each comes as (name, (name,), whether the trace records it).
    """

    __slots__ = ("_traced", "by_handler", "fields")

    def __init__(self, fields: tuple[str, ...], traced: bool) -> None:
        self.fields, self._traced = fields, traced
        self.by_handler: dict[Callable[..., None], list[tuple[str, tuple[str], bool]]] = {}

    def learn(self, handler: Callable[..., None], changed: Iterable[str]) -> None:
        """Add to the handler's fields. One that a node has created after its start has no fixed position, and is left out."""
        new = [name for name in changed if name in self.fields]
        if new:
            known = {*new, *(entry[0] for entry in self.by_handler.get(handler, ()))}
            self.by_handler[handler] = [(name, (name,), self._traced and name[0] != "_") for name in self.fields if name in known]


def usual_changes(layouts: dict[tuple[str, ...], UsualChanges], fields: tuple[str, ...], traced: bool) -> UsualChanges:
    """The entry of `layouts` for a node that starts with these fields."""
    found = layouts.get(fields)
    if found is None:
        if len(layouts) >= MAX_LAYOUTS:
            layouts.clear()
        found = layouts[fields] = UsualChanges(fields, traced)
    return found
