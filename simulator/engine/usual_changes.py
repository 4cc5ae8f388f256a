"""Remembers which fields each handler has changed, so that after an event only those are compared one by one.

This is only a hint. One comparison of the whole dict, which is many times faster for each field, shows whether it was complete.
"""

from collections.abc import Callable, Iterable

MAX_LAYOUTS = 500


class UsualChanges:
    """For nodes that start with the same `fields`: by handler, those that it has changed so far, in the order of `fields`."""

    __slots__ = ("by_handler", "fields")

    def __init__(self, fields: tuple[str, ...]) -> None:
        self.fields = fields
        self.by_handler: dict[Callable[..., None], tuple[str, ...]] = {}

    def learn(self, handler: Callable[..., None], changed: Iterable[str]) -> None:
        """Add to the handler's fields. One that a node has created after its start has no fixed position, and is left out."""
        known = {*self.by_handler.get(handler, ()), *changed}
        self.by_handler[handler] = tuple(filter(known.__contains__, self.fields))


def usual_changes(layouts: dict[tuple[str, ...], UsualChanges], fields: tuple[str, ...]) -> UsualChanges:
    """The entry of `layouts` for a node that starts with these fields."""
    found = layouts.get(fields)
    if found is None:
        if len(layouts) >= MAX_LAYOUTS:
            layouts.clear()
        found = layouts[fields] = UsualChanges(fields)
    return found
