"""Who sees the names of a proxy's pools, servers and routes: only the owner of the object that has them, and staff."""

from typing import cast

from simulator.runs.access import Who
from simulator.runs.owners.owned import Owned
from simulator.scenarios.proxy_names import drop_names, has_names


def hides_names(item: Owned, who: Who) -> bool:
    """Whether the scenario of `item` has names that `who` may not see."""
    return not (who.made(item) or who.role == "staff") and has_names(getattr(item, "document", {}))


def copy_document(item: Owned, who: Who) -> dict[str, object]:
    """The scenario of `item` for a new object of `who`. They will own that, so no redaction would hide the names later."""
    return cast(dict[str, object], drop_names(item.document) if hides_names(item, who) else item.document)
