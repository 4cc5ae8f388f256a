"""Records which fields of a YAML or JSON document a reader consumes, and lists the others.

A reader works on a `tracked` copy, and calls `take` or `mark` for what it uses. Merely looking at a field does not count. `findings` then
walks the whole document, so a field that no reader thought of is reported as unknown. Plain dictionaries are accepted, and not tracked.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from typing import TypeAlias, TypeVar

from simulator.importers.report.entries import Finding
from simulator.importers.report.reasons import REASONS

T = TypeVar("T")
HARMLESS = ""
"""In place of a reason: the field is known not to affect traffic, and is not listed."""
OTHERS = "*"
_NAME = re.compile(r"[\w./-]{1,150}")

Treatment: TypeAlias = "str | Callable[[str, object], str] | Mapping[str, Treatment]"
"""What to report of a field that was not consumed: a reason, a function of its key and value that gives one, or those of its own fields.

The key OTHERS stands for the fields that are not named. Without it, they are unknown.
"""


class Fields(dict[str, object]):
    """A mapping of the document. notes: by key. whole: replaces the notes of everything in it. remarks: are reported in addition.

    The `field` of these findings is only what follows the path, such as the name of an entry in a list.
    """

    __slots__ = ("notes", "remarks", "whole")

    def __init__(self, items: Mapping[str, object]) -> None:
        super().__init__(items)
        self.notes: dict[str, Finding] = {}
        self.whole: Finding | None = None
        self.remarks: list[Finding] = []


def tracked(mapping: Mapping[str, object]) -> Fields:
    """A deep copy. What YAML aliases share is copied for each use, because one use may be simulated and another not."""
    return Fields({key: _tracked(value) for key, value in mapping.items()})


def field(value: object, *path: str) -> object:
    """The value under the keys of `path`, or None."""
    for key in path:
        value = value.get(key) if isinstance(value, dict) else None
    return value


def mark(node: object, reason: str, *path: str, **values: int | str) -> object:
    """Record what became of the field at `path`, with everything in it, and return its value. A warning is not overwritten."""
    parent, key = field(node, *path[:-1]), path[-1]
    if isinstance(parent, Fields) and not _is_empty(parent.get(key)) and not _warns(parent.notes.get(key)):
        parent.notes[key] = Finding("", reason, values=values)
    return field(parent, key)


def take(node: object, *path: str, parse: Callable[[object], T | None], option: str = "", reason: str = "sets") -> T | None:
    """The parsed value at `path`, recorded as setting `option`, or with `reason`.

    None if it is missing, or unreadable and recorded as that.
    """
    written = field(node, *path)
    value = None if written is None else parse(written)
    mark(node, "unreadable", *path) if value is None else mark(node, reason, *path, **({"option": option} if option else {}))
    return value


def mark_whole(node: object, reason: str, suffix: str = "", /, **values: int | str) -> None:
    """Record what became of a whole object, or of an entry in a list. A warning is not overwritten."""
    if isinstance(node, Fields) and not _warns(node.whole):
        node.whole = Finding(suffix, reason, values=values)


def remark(node: object, reason: str, suffix: str = "", /, **values: int | str) -> None:
    """Report something about an object, besides what became of its fields."""
    if isinstance(node, Fields):
        node.remarks.append(Finding(suffix, reason, values=values))


def harmless(keys: str) -> dict[str, Treatment]:
    """The treatment of the fields, separated by spaces, that are known not to affect traffic."""
    return treated(HARMLESS, keys)


def treated(reason: str, keys: str) -> dict[str, Treatment]:
    """The same treatment for the fields, separated by spaces."""
    return dict.fromkeys(keys.split(), reason)


def unless(reason: str, *defaults: object) -> Treatment:
    """The treatment of a field that is harmless if it has one of the default values."""
    return lambda _key, value: HARMLESS if value in defaults else reason


def safe_name(key: object) -> str:
    """A key as the report shows it. A malformed one may be a misplaced secret."""
    return str(key) if _NAME.fullmatch(str(key)) else "?"


def findings(node: Mapping[str, object], place: str, known: Treatment) -> Iterator[Finding]:
    """What became of each field of a tracked object."""
    for path, note in _walk(node, "", known) if isinstance(node, Fields) else ():
        if note.reason:
            yield note._replace(field=f"{path}{note.field}".removeprefix("."), place=place)


def _walk(node: Fields, path: str, known: Treatment) -> Iterator[tuple[str, Finding]]:
    if node.whole:
        yield path, node.whole
        return
    yield from ((path, note) for note in node.remarks)
    for key, value in node.items():
        inner = known.get(key, known.get(OTHERS, "unknown")) if isinstance(known, Mapping) else known
        inner = inner(str(key), value) if callable(inner) else inner
        children, own = _children(value), f"{path}.{safe_name(key)}"
        if key in node.notes:
            yield own, node.notes[key]
        elif children and (not isinstance(inner, str) or any(map(_is_touched, children))):
            yield from (found for child in children for found in _walk(child, own, inner))
        elif not _is_empty(value):
            yield own, Finding("", inner if isinstance(inner, str) else "unreadable")


def _tracked(value: object) -> object:
    return tracked(value) if isinstance(value, dict) else [*map(_tracked, value)] if isinstance(value, list) else value


def _children(value: object) -> list[Fields]:
    return [item for item in (value if isinstance(value, list) else [value]) if isinstance(item, Fields)]


def _is_touched(node: Fields) -> bool:
    return bool(node.notes or node.whole or node.remarks) or any(
        _is_touched(child) for value in node.values() for child in _children(value)
    )


def _is_empty(value: object) -> bool:
    return value is None or value in ("", [], {})


def _warns(note: Finding | None) -> bool:
    return note is not None and note.reason != HARMLESS and REASONS[note.reason].warns
