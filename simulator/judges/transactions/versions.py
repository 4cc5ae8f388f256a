"""Derives the writers and version order of a key from its reads, and finds reads that no order explains."""

from simulator.engine.words import N_
from simulator.judges.transactions.anomaly import WR, Link
from simulator.judges.transactions.observed import INITIAL, Key, Observed, Versions
from simulator.judges.transactions.transaction import APPEND, READ, Name, Step, named


def versions(observed: Observed, key: Key) -> Versions:
    """The versions of a key, except for the unordered ones."""
    known = Versions(key.name, key.writers)
    shown = longest(key) if key.is_list else []
    witness = next((reader for reader, elements, _others in key.reads if elements is shown), INITIAL)
    indices = {value: index for index, value in reversed(list(enumerate(shown)))}
    if key.is_list:
        known.shown = shown[: _check_lists(observed, key, witness, shown)]
    for reader, elements, others in key.reads:
        writer = _source(observed, key, reader, elements[others - 1], elements) if others else INITIAL
        if writer is not None and not _ends_too_early(elements, others, indices):
            known.readers[writer].append(reader)
    known.chain = _chain(observed, key, witness, known.shown, indices)
    return known


def _ends_too_early(elements: list[Name], length: int, indices: dict[Name, int]) -> bool:
    """Whether the last element precedes another of these in the longest list, so that the read matches no single version."""
    end = indices.get(elements[length - 1], length - 1) if length else -1
    return end != length - 1 and any(indices.get(value, -1) > end for value in elements[:length])


def longest(key: Key) -> list[Name]:
    """The longest list that was read."""
    return max((elements for _reader, elements, _others in key.reads), key=len, default=[])


def _chain(observed: Observed, key: Key, witness: int, shown: list[Name], indices: dict[Name, int]) -> list[int]:
    """The writers of a list's elements, in order. `indices` has all elements of the longest list, also those after `shown`."""
    chain: list[int] = []
    ranks = {value: rank for rank, value in enumerate(key.writers)}
    before: Name | None = None
    for value in dict.fromkeys(shown):
        writer = key.writers.get(value)
        if writer is None or not observed.committed[writer] or value in key.duplicates:
            continue
        if key.previous.get(value, value) not in indices:
            template = N_("{reader} read {value} from {key} but not {before}, which {writer} had appended earlier.")
            values = _values(observed, key, witness, value, writer) | {"before": str(key.previous[value])}
            observed.note("incompatible-order", template, values, (writer, witness))
        if chain[-1:] != [writer]:
            chain.append(writer)
        elif before is not None and ranks[value] < ranks[before]:
            template = N_("{reader} read {value} after {before} in {key}, but {writer} appended them in the opposite order.")
            values = _values(observed, key, witness, value, writer) | {"before": str(before)}
            observed.note("incompatible-order", template, values, (writer, witness))
        before = value
    return chain


def _values(observed: Observed, key: Key, reader: int, value: Name, writer: int | None = None) -> dict[str, object]:
    """The placeholder values for an anomaly's description."""
    values: dict[str, object] = {"reader": observed.name_of(reader), "key": key.name, "value": str(value)}
    return values if writer is None else values | {"writer": observed.name_of(writer)}


def _source(observed: Observed, key: Key, reader: int, value: Name, read: list[Name]) -> int | None:
    """The writer of the version that was read; None if it is invalid or ambiguous. `read` is the read's whole result."""
    writer = key.writers.get(value)
    if value in key.duplicates:
        observed.repeated = observed.repeated or (key.name, value)
        return None
    if writer is None:
        template = N_("{reader} read {value} from {key}, but that value was never written.")
        observed.note("thin-air-read", template, _values(observed, key, reader, value), (reader,))
        return None
    if writer == INITIAL:
        return writer
    if writer == reader:
        before = _before_read(observed, reader, key.name, value)
        if not any(step.f != READ and step.key == key.name and named(step.value) == value for step in before):
            _note_future(observed, key, reader, value)
        return None
    values = _values(observed, key, reader, value, writer)
    elements = values | {"one": values["writer"], "other": values["reader"]}
    link = Link(writer, reader, WR, key.name, N_("{other} read {value} from {key}, written by {one}."), elements)
    if observed.transactions[writer].outcome == "fail":
        template = N_("{reader} read {value} from {key}, written by {writer}, which aborted.")
        observed.note("G1a", template, values, (writer, reader), (link,))
        return None
    observed.committed[writer] = True
    last = key.last[writer]
    if last != value:
        template = N_("{reader} read the intermediate value {value} from {key}; {writer} went on to write {last}.")
        if last in read and last not in key.duplicates:
            template = N_("{reader} read a state of {key} that ends with {value}, but the last append by {writer} was {last}.")
        observed.note("G1b", template, values | {"last": str(last)}, (writer, reader), (link,))
    return writer


def _before_read(observed: Observed, index: int, name: str, value: Name) -> list[Step]:
    """The steps of a transaction before its first read of `value`, alone or in a list."""
    steps = observed.transactions[index].steps
    for number, step in enumerate(steps):
        if step.f == READ and step.key == name:
            elements = step.value if isinstance(step.value, list) else [step.value]
            if any(named(element) == value for element in elements):
                return list(steps[:number])
    return list(steps)


def _note_future(observed: Observed, key: Key, reader: int, value: Name) -> None:
    template = N_("{reader} read {value} from {key} before writing that value itself.")
    observed.note("future-read", template, _values(observed, key, reader, value), (reader,))


def _check_lists(observed: Observed, key: Key, witness: int, shown: list[Name]) -> int:
    """Check that every list is a prefix of the longest and holds only committed elements, once each. Returns the undisputed length."""
    agreed = len(shown)
    faulty = _check_elements(observed, key, witness, shown)
    indices = {value: index for index, value in enumerate(shown)}
    for reader, elements, _others in key.reads:
        fits = elements == shown[: len(elements)]
        if not fits:
            agreed = next(
                (index for index, (element, other) in enumerate(zip(elements, shown[:agreed], strict=False)) if element != other), agreed
            )
            values: dict[str, object] = {"one": observed.name_of(reader), "other": observed.name_of(witness), "key": key.name}
            template = N_("{one} and {other} read incompatible lists from {key}: neither is a prefix of the other.")
            observed.note("incompatible-order", template, values, (reader, witness))
        if not fits or (len(elements) > faulty and reader != witness):
            _check_elements(observed, key, reader, elements)
        if reader in key.last:
            _check_own(observed, key, reader, elements, indices)
    return agreed


def _check_own(observed: Observed, key: Key, reader: int, elements: list[Name], indices: dict[Name, int]) -> None:
    """Record a future read if a list contains, before its last element, a value that the reader appended only later."""
    for number, step in enumerate(observed.transactions[reader].steps):
        if step.f == APPEND and step.key == key.name:
            value = named(step.value)
            inside = indices.get(value, len(elements)) < len(elements) - 1 and value not in key.duplicates
            if inside and number >= len(_before_read(observed, reader, key.name, value)):
                _note_future(observed, key, reader, value)


def _check_elements(observed: Observed, key: Key, reader: int, elements: list[Name]) -> int:
    """Record duplicate, never-appended and aborted elements of a list. Returns the index of the first."""
    seen: dict[Name, bool] = {}
    faulty = len(elements)
    for index, value in enumerate(elements):
        writer = key.writers.get(value)
        outcome = None if writer is None else observed.transactions[writer].outcome
        if value in key.duplicates:
            observed.repeated = observed.repeated or (key.name, value)
        elif writer is not None and value in seen:
            template = N_("{reader} found {value} twice in {key}, but {writer} appended it once.")
            observed.note("duplicate-elements", template, _values(observed, key, reader, value, writer), (writer, reader))
        elif outcome in ("ok", "info"):
            observed.committed[writer or 0] = True
            seen[value] = True
            continue
        elif index < len(elements) - 1:
            _source(observed, key, reader, value, elements)
        faulty = min(faulty, index)
    return faulty
