"""What a change did to a field: of a collection only what went and what came, so that a log costs what it grows by.

An edit of a tuple is a row of (place, how many go, what comes), one after the other; one of a dict is
(keys that go, [(key, value)] that come or change), and one of a dict of logs has [(key, edit)] of those that grew beside
them. `told` makes JSON of them. Who reads a trace gets whole values of them by `whole_changes` and `whole_disk`, whose
twin is trace/edits.js.
"""

from collections.abc import Iterable, Iterator
from itertools import compress
from operator import is_not
from typing import Any

from simulator.engine.log import Log
from simulator.engine.plain import named, plain

FEW = 4
"""A tuple of so many items is written whole."""

_NOTHING = object()
Edit = tuple[int, Any]
"""(what it is, the edit itself)."""
WHOLE, ITEMS, ENTRIES, LOGS = range(4)
"""What an Edit is: the value itself, an edit of a tuple, an edit of a dict, one of a dict of logs."""


def edit(before: Any, after: Any) -> Edit:
    """What makes `after` of `before`: the whole of it where that is no longer."""
    kind = after.__class__
    if kind is not before.__class__:
        return WHOLE, after
    if kind is tuple and len(after) > FEW and before:
        return _items(before, after)
    if kind is Log:
        return _log(before, after)
    if kind is dict and before and after:
        return _entries(before, after)
    if kind is list:
        plain(after)  # which says that a state cannot hold one
    return WHOLE, after


def _entries(before: dict[Any, Any], after: dict[Any, Any]) -> Edit:
    was = before.get
    pairs: Iterable[tuple[Any, Any]] = after.items()
    if len(before) == len(after) and [*before] == [*after]:  # as a rule a few values are new
        pairs = compress(pairs, map(is_not, after.values(), before.values()))
    came = tuple([pair for pair in pairs if (old := was(pair[0], _NOTHING)) is not pair[1] and old != pair[1]])
    logs = came and came[0][1].__class__ is Log
    if len(came) == len(after) and not logs:
        return WHOLE, after
    gone = () if before.keys() <= after.keys() else tuple([key for key in before if key not in after])
    return _logs(before, came, gone) if logs else (ENTRIES, (gone, came))


def _logs(before: dict[Any, Any], came: tuple[Any, ...], gone: tuple[Any, ...]) -> Edit:
    """Of a log that was there already only what it grew by, or lost."""
    edits = [(key, value, edit(before[key], value) if key in before else (WHOLE, value)) for key, value in came]
    return LOGS, (gone, tuple([(key, value) for key, value, how in edits if how[0] == WHOLE]),
                  tuple([(key, how[1]) for key, _value, how in edits if how[0] == ITEMS]))


def _log(before: Log, after: Log) -> Edit:
    """Without a look at what both share."""
    shared_until, until = before.start + before.size, after.start + after.size
    if not before or not after or after.start >= shared_until:
        return WHOLE, after
    if before.items is not after.items or before.start > after.start:
        return _items(before[:], after[:])
    gone, same = after.start - before.start, min(shared_until, until)
    return ITEMS, (*(((0, gone, ()),) if gone else ()), (same - after.start, shared_until - same, tuple(after.items[same:until])))


def _items(before: tuple[Any, ...], after: tuple[Any, ...]) -> Edit:
    """A beginning may have gone, and then one stretch may have been replaced: by nothing, or at the end, among others."""
    start = before.index(after[0]) if before[0] is not after[0] and after[0] in before else 0
    kept = before[start:] if start else before
    same = _alike(kept, after)
    end = min(len(kept), len(after)) - same
    tail = _alike(kept[:-end - 1:-1], after[:-end - 1:-1]) if end else 0
    came = after[same:len(after) - tail]
    if 2 * len(came) > len(after):
        return WHOLE, after
    edits = ((0, start, ()),) if start else ()
    if came or len(kept) > same + tail:
        edits = (*edits, (same, len(kept) - tail - same, came))
    return ITEMS, edits


def _alike(one: tuple[Any, ...], other: tuple[Any, ...]) -> int:
    """How many items at the beginning are the same: by halves, for tuples are compared fast."""
    low, high = 0, min(len(one), len(other))
    if one[:high] == other[:high]:
        return high
    while low < high:
        middle = (low + high + 1) // 2
        if one[low:middle] == other[low:middle]:
            low = middle
        else:
            high = middle - 1
    return low


def told(made: Edit, known: dict[Any, Any] | None = None) -> dict[str, Any]:
    """An Edit as the part of a row that tells of it, as JSON: {"value"} or {"edit"}. known: see plain."""
    kind, what = made
    if kind == WHOLE:
        return {"value": plain(what, known)}
    if kind == ITEMS:
        return {"edit": plain(what, known)}
    gone, came = what[:2]
    parts = {"gone": [named(key) for key in gone], "came": {named(key): plain(value, known) for key, value in came}}
    return {"edit": parts | ({"grew": {named(key): plain(how, known) for key, how in what[2]}} if kind == LOGS else {})}


def edited(before: Any, how: Any) -> Any:
    """What the "edit" of a row makes of the value `before`, both as JSON; `before` stays as it is."""
    if isinstance(how, dict):
        grew = {key: edited(before[key], inner) for key, inner in how.get("grew", {}).items()}
        return {key: value for key, value in before.items() if key not in how["gone"]} | how["came"] | grew
    after = list(before)
    for place, count, came in how:
        after[place:place + count] = came
    return after


Row = dict[str, Any]


def whole_changes(nodes: Iterable[Row], rows: Iterable[Row]) -> Iterator[Row]:
    """The rows of the table `changes` with whole values. nodes: as the keyframe has them, and those that joined."""
    now = {(node["id"], field): value for node in nodes for field, value in node["fields"].items()}
    for row in rows:
        place = row["node"], row["field"]
        value = now[place] = edited(now[place], row["edit"]) if "edit" in row else row["value"]
        yield {"at_ns": row["at_ns"], "node": row["node"], "field": row["field"], "value": value, "event": row["event"]}


def whole_disk(nodes: Iterable[Row], rows: Iterable[Row]) -> Iterator[Row]:
    """The rows of the table `disk` with whole values. nodes: see whole_changes."""
    now = {node["id"]: node["durable"] for node in nodes}
    for row in rows:
        held = now[row["node"]]
        fields = row["fields"] | {field: edited(held[field], how) for field, how in row.get("edits", {}).items()}
        now[row["node"]] = {} if row.get("wiped") else held | fields
        yield {name: fields if name == "fields" else told for name, told in row.items() if name != "edits"}
