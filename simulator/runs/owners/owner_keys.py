"""The keys that own work made without an account: the values of `Owned.session_key`.

    "local"             the user of a single-user installation
    "browser-" + 32     one browser, on a shared installation or through a proxy
    32 characters       a browser session of a release that had no single-user mode

Changing the mode rewrites no row. The last kind belongs both to the browser that still has its cookie and, in single-user mode, to the
local user.
"""

from django.db.models import Q

from simulator.runs.owners.owned import Owned

LOCAL = "local"
"""Shorter than any session key that Django accepts, so no cookie can claim it."""

BROWSER = "browser-"


def of_session(session_key: str) -> str:
    """The key under which a session stores new work; "" without a session."""
    return BROWSER + session_key.removeprefix(BROWSER) if session_key else ""


def aliases(*keys: str) -> set[str]:
    """`keys`, and the keys under which the same browsers stored work in an earlier release."""
    return {alias for key in keys for alias in (key, key.removeprefix(BROWSER)) if alias}


def is_local(key: str) -> bool:
    """Whether work under `key` belongs to the local user in single-user mode."""
    return bool(key) and not key.startswith(BROWSER)


def local_work() -> Q:
    """The rows for whose key `is_local` holds."""
    return Q(owner=None) & ~Q(session_key="") & ~Q(session_key__startswith=BROWSER)


def same_owner(item: Owned) -> Q:
    """The rows with the same owner as `item`."""
    if item.owner_id is not None:
        return Q(owner=item.owner_id)
    return local_work() if item.session_key == LOCAL else Q(owner=None, session_key__in=aliases(item.session_key))


def usable_by_owner(item: Owned) -> Q:
    """Like `same_owner`, plus the local user's rows for an account: they remain usable after signing in on the same machine."""
    return same_owner(item) | Q(owner=None, session_key=LOCAL) if item.owner_id is not None else same_owner(item)
