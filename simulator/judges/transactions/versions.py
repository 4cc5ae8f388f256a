"""Derives the writers and version order of a key from its reads, and finds reads that no order explains."""

from simulator.engine.words import N_
from simulator.judges.transactions.anomaly import WR, Link
from simulator.judges.transactions.observed import INITIAL, Key, Observed, Versions
from simulator.judges.transactions.transaction import APPEND, READ, Name, Step, named


def versions(found: Observed, key: Key) -> Versions:
    """The versions of a key, except for the unordered ones."""
    known = Versions(key.name, key.writers)
    witness = _witness(key)
    if key.lists:
        shown = longest(key)
        known.shown = shown[:_check_lists(found, key, witness, shown)]
    places = {value: place for place, value in reversed(list(enumerate(longest(key))))} if key.lists else {}
    for reader, told, others in key.reads:
        writer = _source(found, key, reader, told[others - 1], told) if others else INITIAL
        if writer is not None and not _ends_too_early(told, others, places):
            known.readers[writer].append(reader)
    known.chain = _chain(found, key, witness, known.shown)
    return known


def _ends_too_early(told: list[Name], length: int, places: dict[Name, int]) -> bool:
    """Whether the last element precedes another of these in the longest list, so that the read matches no single version."""
    end = places.get(told[length - 1], length - 1) if length else -1
    return end != length - 1 and any(places.get(value, -1) > end for value in told[:length])


def longest(key: Key) -> list[Name]:
    """The longest list that was read."""
    return max((told for _reader, told, _others in key.reads), key=len, default=[])


def _witness(key: Key) -> int:
    """The reader of the longest list."""
    shown = longest(key)
    return next((reader for reader, told, _others in key.reads if told is shown), INITIAL)


def _chain(found: Observed, key: Key, witness: int, shown: list[Name]) -> list[int]:
    """The writers of a list's elements, in order."""
    chain: list[int] = []
    turns = {value: turn for turn, value in enumerate(key.writers)}
    before: Name | None = None
    present = dict.fromkeys(longest(key))
    for value in dict.fromkeys(shown):
        writer = key.writers.get(value)
        if writer is None or not found.committed[writer] or value in key.several:
            continue
        if key.previous.get(value, value) not in present:
            template = N_("{reader} read {value} from {key} but not {before}, which {writer} had appended earlier.")
            values = _values(found, key, witness, value, writer) | {"before": str(key.previous[value])}
            found.note("incompatible-order", template, values, (writer, witness))
        if chain[-1:] != [writer]:
            chain.append(writer)
        elif before is not None and turns[value] < turns[before]:
            template = N_("{reader} read {value} after {before} in {key}, but {writer} appended them in the opposite order.")
            values = _values(found, key, witness, value, writer) | {"before": str(before)}
            found.note("incompatible-order", template, values, (writer, witness))
        before = value
    return chain


def _values(found: Observed, key: Key, reader: int, value: Name, writer: int | None = None) -> dict[str, object]:
    """The placeholder values for an anomaly's description."""
    values: dict[str, object] = {"reader": found.called(reader), "key": key.name, "value": str(value)}
    return values if writer is None else values | {"writer": found.called(writer)}


def _source(found: Observed, key: Key, reader: int, value: Name, read: list[Name]) -> int | None:
    """The writer of the version that was read; None if it is invalid or ambiguous. `read` is the read's whole result."""
    writer = key.writers.get(value)
    if value in key.several:
        found.repeated = found.repeated or (key.name, value)
        return None
    if writer is None:
        template = N_("{reader} read {value} from {key}, but that value was never written.")
        found.note("thin-air-read", template, _values(found, key, reader, value), (reader,))
        return None
    if writer == INITIAL:
        return writer
    if writer == reader:
        before = _before_read(found, reader, key.name, value)
        if not any(step.f != READ and step.key == key.name and named(step.value) == value for step in before):
            _note_future(found, key, reader, value)
        return None
    values = _values(found, key, reader, value, writer)
    told = values | {"one": values["writer"], "other": values["reader"]}
    link = Link(writer, reader, WR, key.name, N_("{other} read {value} from {key}, written by {one}."), told)
    if found.transactions[writer].outcome == "fail":
        template = N_("{reader} read {value} from {key}, written by {writer}, which aborted.")
        found.note("G1a", template, values, (writer, reader), (link,))
        return None
    found.committed[writer] = True
    last = key.last[writer]
    if last != value:
        template = N_("{reader} read the intermediate value {value} from {key}; {writer} went on to write {last}.")
        if last in read and last not in key.several:
            template = N_("{reader} read a state of {key} that ends with {value}, but the last append by {writer} was {last}.")
        found.note("G1b", template, values | {"last": str(last)}, (writer, reader), (link,))
    return writer


def _before_read(found: Observed, place: int, name: str, value: Name) -> list[Step]:
    """The steps of a transaction before its first read of `value`, alone or in a list."""
    steps = found.transactions[place].steps
    for number, step in enumerate(steps):
        if step.f == READ and step.key == name:
            told = step.value if isinstance(step.value, list) else [step.value]
            if any(named(element) == value for element in told):
                return list(steps[:number])
    return list(steps)


def _note_future(found: Observed, key: Key, reader: int, value: Name) -> None:
    template = N_("{reader} read {value} from {key}, a value that it only wrote later.")
    found.note("future-read", template, _values(found, key, reader, value), (reader,))


def _check_lists(found: Observed, key: Key, witness: int, shown: list[Name]) -> int:
    """Check that every list is a prefix of the longest and holds only committed elements, once each. Returns the undisputed length."""
    agreed = len(shown)
    faulty = _check_elements(found, key, witness, shown)
    places = {value: place for place, value in enumerate(shown)}
    for reader, told, _others in key.reads:
        fits = told == shown[:len(told)]
        if not fits:
            agreed = next((place for place, (element, other) in enumerate(zip(told, shown[:agreed], strict=False)) if element != other), agreed)
            values: dict[str, object] = {"one": found.called(reader), "other": found.called(witness), "key": key.name}
            template = N_("{one} and {other} read incompatible lists from {key}: neither is a prefix of the other.")
            found.note("incompatible-order", template, values, (reader, witness))
        if not fits or (len(told) > faulty and reader != witness):
            _check_elements(found, key, reader, told)
        if reader in key.last:
            _check_own(found, key, reader, told, places)
    return agreed


def _check_own(found: Observed, key: Key, reader: int, told: list[Name], places: dict[Name, int]) -> None:
    """Record a future read if a list contains, before its last element, a value that the reader appended only later."""
    for number, step in enumerate(found.transactions[reader].steps):
        if step.f == APPEND and step.key == key.name:
            value = named(step.value)
            inside = places.get(value, len(told)) < len(told) - 1 and value not in key.several
            if inside and number >= len(_before_read(found, reader, key.name, value)):
                _note_future(found, key, reader, value)


def _check_elements(found: Observed, key: Key, reader: int, told: list[Name]) -> int:
    """Record duplicate, never-appended and aborted elements of a list. Returns the index of the first."""
    seen: dict[Name, bool] = {}
    faulty = len(told)
    for place, value in enumerate(told):
        writer = key.writers.get(value)
        outcome = None if writer is None else found.transactions[writer].outcome
        if value in key.several:
            found.repeated = found.repeated or (key.name, value)
        elif writer is not None and value in seen:
            template = N_("{reader} found {value} twice in {key}, but {writer} appended it once.")
            found.note("duplicate-elements", template, _values(found, key, reader, value, writer), (writer, reader))
        elif outcome in ("ok", "info"):
            found.committed[writer or 0] = True
            seen[value] = True
            continue
        elif place < len(told) - 1:
            _source(found, key, reader, value, told)
        faulty = min(faulty, place)
    return faulty
