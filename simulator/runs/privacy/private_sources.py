"""The recordings that an object is based on, and what it contains of them. Works for any owned model with a `document` or a `plan`."""

from collections.abc import Iterator

import orjson
from django.db.models import F

from simulator.runs.models import Comparison, Recording
from simulator.runs.owners.owned import Owned


def recording_keys(item: Owned) -> list[str]:
    """The keys of the recordings that `item` replays, in any of its lanes or cells."""
    # fast path: lists call this for every row
    mentioned = b'recording"' in orjson.dumps([getattr(item, "document", None), getattr(item, "plan", None)])
    return _values(item, "recording") if mentioned else []


def named_endpoints(item: Owned) -> list[str]:
    """The endpoints of those recordings that its request classes name."""
    return _values(item, "endpoint", within="classes")


def server_hashes(item: Owned) -> list[str]:
    """The checksums of server addresses that were stored to replay those recordings on NGINX's ring."""
    return _values(item, "server_hashes")


def recordings_of(item: Owned) -> list[Recording]:
    """The rows of those recordings for all owners, annotated with `listed`: their endpoints, [{"name", ...}] or None.

    Cached on `item`, because websockets need it where they must not query the database.
    """
    cached = item.__dict__
    if "recordings_of" not in cached:
        keys = recording_keys(item)
        cached["recordings_of"] = _with_endpoints(keys) if keys else []
    return list(cached["recordings_of"])


def _with_endpoints(keys: list[str]) -> list[Recording]:
    rows = Recording.objects.filter(key__in=keys).only("key", "name", "owner", "session_key", "visibility")
    return list(rows.annotate(listed=F("figures__reading__endpoints")))


def with_parts(item: Owned) -> list[Owned]:
    """`item`, and the objects with their own document that are shared together with it."""
    return [item, *item.runs.all()] if isinstance(item, Comparison) else [item]


def _values(item: Owned, option: str, within: str = "") -> list[str]:
    """The distinct values of every option called `option`, in order; within: a part that the option's path must have."""
    document, plan = getattr(item, "document", {}), getattr(item, "plan", {})
    found = [
        *_strings([document, *(lane["document"] for lane in plan.get("lanes", ()))], ()),
        *(string for axis in plan.get("axes", ()) for string in _strings(axis["values"], axis["path"].split("."))),
    ]
    return list(dict.fromkeys(value for path, value in found if value and path[-1] == option and (not within or within in path)))


def _strings(value: object, path: tuple[str, ...] | list[str]) -> Iterator[tuple[tuple[str, ...], str]]:
    """Every string in a JSON value, with the keys that lead to it."""
    if isinstance(value, str):
        yield tuple(path), value
    elif isinstance(value, dict):
        for key, inner in value.items():
            yield from _strings(inner, (*path, key))
    elif isinstance(value, list):
        for inner in value:
            yield from _strings(inner, path)
