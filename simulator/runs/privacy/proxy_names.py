"""Who sees the names of a proxy's pools, servers and routes: only the owner of the object that has them, and staff."""

from copy import copy
from typing import TypeVar, cast

from simulator.runs.access import Who
from simulator.runs.owners.owned import Owned
from simulator.scenarios.proxy_names import anonymise, has_names

Item = TypeVar("Item", bound=Owned)

_KEEPS_NAMES = "keeps_names"


def hides_names(item: Owned, who: Who) -> bool:
    """Whether the scenario of `item` has names that `who` may not see."""
    may_see = who.made(item) or who.role == "staff" or _KEEPS_NAMES in vars(item)
    return not may_see and has_names(getattr(item, "document", {}))


def copy_document(item: Owned, who: Who) -> dict[str, object]:
    """The scenario of `item` for a new object of `who`. They will own that, so no redaction would hide the names later."""
    return cast(dict[str, object], anonymise(item.document) if hides_names(item, who) else item.document)


def show_to(item: Item, who: Who) -> Item:
    """`item` with the scenario from which the labels for `who` are made. Never save it."""
    if not hides_names(item, who):
        return item
    seen = copy(item)
    seen.document = anonymise(item.document)
    return seen


def keep_names(item: Item, who: Who) -> Item:
    """`item` for a download by `who` that is otherwise redacted as for a stranger. Never save it."""
    if hides_names(item, who):
        return item
    named = copy(item)
    setattr(named, _KEEPS_NAMES, True)
    return named
