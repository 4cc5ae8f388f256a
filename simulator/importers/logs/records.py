"""Parsers for logs whose lines name their own fields, and for requests that are described in a message column."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from simulator.importers.logs.formats import MAX_COLUMNS, RECORD, Cutter, Objects, Rows, as_texts, field_getter, field_names
from simulator.importers.logs.json_lines import object_in
from simulator.importers.logs.messages import Record, message_fields, prefixed_object
from simulator.importers.logs.vocabulary import ROLES, plain

_MESSAGE = re.compile(r"(?:.*_)?(?:message|msg|log|event|content|text_payload|body|line|raw|m)")


class Records:
    """One record per line. A line from which `parse` gets no field is not a request."""

    has_records = True

    def __init__(self, head: Sequence[str], parse: Callable[[str], Record]):
        self._parse = parse
        self.columns = _columns(map(parse, head))

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """A missing field is ""."""
        first = 1
        for text in texts:
            lines = text[:-1].split("\n")
            parsed = {first + at: self._parse(line) for at, line in enumerate(lines) if line.strip()}
            records = {number: record for number, record in parsed.items() if record}
            values = list(records.values())
            yield Rows(
                [values if at == RECORD else field_cells(values, self.columns[at]) for at in wanted],
                list(records),
                skipped=len(parsed) - len(records),
            )
            first += len(lines)


class WithMessage:
    """Adds the fields found in a message column to the columns of another parser: "message.duration" and so on."""

    def __init__(self, inner: Cutter, message: int, fields: list[str]):
        self._inner, self._message, self._fields = inner, message, fields
        self.columns = inner.columns + [f"{inner.columns[message]}.{name}" for name in fields]
        self.sources = dict.fromkeys(self.columns[len(inner.columns) :], (inner.columns[message],))
        self.has_records = getattr(inner, "has_records", False)

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """As for any parser."""
        own = len(self._inner.columns)
        for rows in self._inner.cut(texts, [at if at < own else self._message for at in wanted]):
            derived = [place for place, at in enumerate(wanted) if at >= own]
            records = [message_fields(text) for text in rows.columns[derived[0]]] if derived else []
            for place in derived:
                rows.columns[place] = field_cells(records, self._fields[wanted[place] - own])
            yield rows


def objects(head: list[str]) -> Objects:
    """A parser for JSON lines, which may follow a collector's prefix or a console logger's timestamp and level."""
    bare = sum(line.lstrip().startswith("{") for line in head)
    prefixed = sum(not line.lstrip().startswith("{") and prefixed_object(line) is not None for line in head)
    return Objects(head, prefixed_object if prefixed > bare else object_in)


def with_message(inner: Cutter, head: list[str]) -> Cutter:
    """`inner`, extended by the fields of its message column if only that column describes the requests."""
    names = [plain(name) for name in inner.columns]
    candidates = [at for at, name in enumerate(names) if _MESSAGE.fullmatch(name)]
    if not head or not candidates or any(re.search(ROLES["duration"][0], name) for name in names):
        return inner
    chunks = list(inner.cut(["\n".join([*head, ""])], candidates))
    for place, at in enumerate(candidates):
        fields = _columns(message_fields(text) for rows in chunks for text in rows.columns[place])
        roles = ("duration",) if any(re.search(ROLES["status"][0], name) and name != "status" for name in names) else ("duration", "status")
        if any(re.search(ROLES[role][0], plain(name)) for name in fields for role in roles):
            return WithMessage(inner, at, fields)
    return inner


def _columns(records: Iterable[Record]) -> list[str]:
    return list(dict.fromkeys(name for record in records for name in field_names(record)))[:MAX_COLUMNS]


def field_cells(records: Iterable[Record], name: str) -> list[str]:
    """The text of a field in each record; "" where it is missing."""
    return as_texts(list(map(field_getter(name), records)))
