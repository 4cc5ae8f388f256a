"""Diffs of node fields. For a collection the trace stores only what was removed and added, so a log costs only its growth.

The diff of a tuple is a sequence of splices (position, number removed, items added), applied in order. The diff of a dict is (removed
keys, [(key, value)] added or changed). A dict of logs also has [(key, splices)] for the logs that grew. `to_json` serialises a diff.
Readers of a trace restore whole values with `whole_changes` and `whole_disk`; the browser does the same in trace/edits.js.
"""

from collections.abc import Callable, Iterable, Iterator
from itertools import compress, filterfalse, repeat
from operator import is_not
from typing import Any

from simulator.engine.log import Log
from simulator.engine.plain import named, plain

FEW = 4
"""A tuple with at most this many items is stored whole."""

MANY = 8
"""A dict with more entries than this is searched for changes by iterators, which are slower to set up and faster for each entry."""

_NOTHING = object()
Edit = tuple[int, Any]
"""(kind, payload)."""
WHOLE, ITEMS, ENTRIES, LOGS = range(4)
"""The kinds of Edit: the whole value, the diff of a tuple, of a dict, and of a dict of logs."""


def edit(before: Any, after: Any) -> Edit:
    """The diff from `before` to `after`, or the whole value if the diff would be no shorter."""
    editor = EDITORS.get(type(after))
    return editor(before, after) if editor else (WHOLE, after)


def tolerant_edit(before: object, after: object) -> Edit:
    """`edit` for values that no node has compared: the whole value if their items cannot be compared."""
    try:
        return edit(before, after)
    except Exception:  # an array, or whatever a user's __eq__ raises
        return WHOLE, after


def _entries(before: object, after: dict[object, object]) -> Edit:
    if not after or type(before) is not dict or not before:
        return WHOLE, after
    pairs: Iterable[tuple[object, object]] = after.items()
    size = len(after)
    if size > MANY:
        same_keys = len(before) == size and [*before] == [*after]
        pairs = compress(pairs, map(is_not, after.values(), before.values() if same_keys else map(before.get, after, repeat(_NOTHING))))
    came, kept = [], size
    for key, value in pairs:
        if key not in before:
            came.append((key, value))
            kept -= 1
        elif before[key] is not value and before[key] != value:
            came.append((key, value))
    logs = came and type(came[0][1]) is Log
    if len(came) == size and not logs:
        return WHOLE, after
    gone: tuple[object, ...] = ()
    missing = len(before) - kept
    if missing == 1:  # the usual case is one key, often the first
        for key in before:
            if key not in after:
                gone = (key,)
                break
    elif missing:
        gone = tuple(filterfalse(after.__contains__, before))
    return _logs(before, came, gone) if logs else (ENTRIES, (gone, tuple(came)))


def _logs(before: dict[object, object], came: list[tuple[object, object]], gone: tuple[object, ...]) -> Edit:
    """The diff of a dict of logs: an existing log contributes only its own splices."""
    whole, grown = [], []
    for key, value in came:
        kind, what = edit(before[key], value) if key in before else (WHOLE, value)
        if kind == WHOLE:
            whole.append((key, value))
        elif kind == ITEMS:
            grown.append((key, what))
    return LOGS, (gone, tuple(whole), tuple(grown))


def _log(before: object, after: Log) -> Edit:
    """The diff of two logs, without comparing the entries that they share."""
    if type(before) is not Log:
        return WHOLE, after
    shared_until, until = before.start + before.size, after.start + after.size
    if not before.size or not after.size or after.start >= shared_until:
        return WHOLE, after
    if before.items is not after.items or before.start > after.start:
        return _items(before[:], after[:])
    gone, same = after.start - before.start, shared_until if shared_until < until else until
    splice = (same - after.start, shared_until - same, tuple(after.items[same:until]))
    return ITEMS, ((0, gone, ()), splice) if gone else (splice,)


def _tuple(before: object, after: tuple[object, ...]) -> Edit:
    return _items(before, after) if len(after) > FEW and type(before) is tuple and before else (WHOLE, after)


def _list(before: object, after: list[object]) -> Edit:
    kind, what = _tuple(tuple(before), tuple(after)) if type(before) is list else (WHOLE, after)
    return kind, after if kind == WHOLE else what


EDITORS: dict[type, Callable[..., Edit]] = {dict: _entries, tuple: _tuple, Log: _log, list: _list}
"""`edit` by the type of the new value. A value of any other type is stored whole."""


def _items(before: tuple[object, ...], after: tuple[object, ...]) -> Edit:
    """At most two splices: a dropped prefix, and one replaced range."""
    if after[: len(before)] == before:  # the usual case: it has grown
        grown = after[len(before) :]
        return (WHOLE, after) if 2 * len(grown) > len(after) else (ITEMS, ((len(before), 0, grown),) if grown else ())
    start = before.index(after[0]) if before[0] is not after[0] and after[0] in before else 0
    kept = before[start:] if start else before
    same = _common_prefix(kept, after)
    end = (len(kept) if len(kept) < len(after) else len(after)) - same
    tail = _common_prefix(kept[: -end - 1 : -1], after[: -end - 1 : -1]) if end else 0
    came = after[same : len(after) - tail]
    if 2 * len(came) > len(after):
        return WHOLE, after
    edits = ((0, start, ()),) if start else ()
    if came or len(kept) > same + tail:
        edits = (*edits, (same, len(kept) - tail - same, came))
    return ITEMS, edits


def _common_prefix(first: tuple[object, ...], other: tuple[object, ...]) -> int:
    """The length of the common prefix. It bisects, because slices of tuples compare fast."""
    low, high = 0, len(first) if len(first) < len(other) else len(other)
    if first[:high] == other[:high]:
        return high
    while low < high:
        middle = (low + high + 1) // 2
        if first[low:middle] == other[low:middle]:
            low = middle
        else:
            high = middle - 1
    return low


def to_json(diff: Edit, known: dict[int, object] | None = None) -> dict[str, object]:
    """An Edit as the JSON part of a trace row: {"value"} or {"edit"}. `known` is the memo of `plain`."""
    kind, what = diff
    if kind == WHOLE:
        return {"value": plain(what, known)}
    if kind == ITEMS:
        return {"edit": plain(what, known)}
    gone, came = what[:2]
    parts = {"gone": [named(key) for key in gone], "came": {named(key): plain(value, known) for key, value in came}}
    return {"edit": parts | ({"grew": {named(key): plain(how, known) for key, how in what[2]}} if kind == LOGS else {})}


def edited(before: Any, how: Any) -> Any:
    """Apply the "edit" of a row to `before`, both JSON. `before` is not modified."""
    if isinstance(how, dict):
        grew = {key: edited(before[key], inner) for key, inner in how.get("grew", {}).items()}
        return {key: value for key, value in before.items() if key not in how["gone"]} | how["came"] | grew
    after = list(before)
    for place, count, came in how:
        after[place : place + count] = came
    return after


Row = dict[str, Any]


def whole_changes(nodes: Iterable[Row], rows: Iterable[Row]) -> Iterator[Row]:
    """The rows of the table `changes` with whole values. `nodes` are those of the keyframe and those that joined later."""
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
        yield {name: fields if name == "fields" else value for name, value in row.items() if name != "edits"}
