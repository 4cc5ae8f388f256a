"""Walks each transaction to find the versions that it read and to check its internal consistency.

A read observes another transaction's version once the reader's own earlier writes to the key are removed. Element order is taken from the
whole list.
"""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.judges.transactions.observed import INITIAL, Key, Observed
from simulator.judges.transactions.transaction import APPEND, READ, Name, Step, Transaction, named
from simulator.judges.transactions.versions import versions

NULL = named(None)
LONG = 60


def observe(transactions: Sequence[Transaction], initial: object = None) -> Observed:
    """Analyse the reads of committed transactions. `initial` is the initial value of registers."""
    observed = Observed(transactions, [transaction.outcome == "ok" for transaction in transactions])
    keys = _written(observed)
    for key in keys.values():
        if initial is not None and not key.is_list:
            key.duplicates |= {named(initial): True} if named(initial) in key.writers else {}
            key.writers.setdefault(named(initial), INITIAL)
    for index, transaction in enumerate(transactions):
        if transaction.outcome == "ok":
            _Walk(observed, keys, index, initial).follow(transaction)
    for name, key in keys.items():
        observed.versions[name] = versions(observed, key)
    for name, key in keys.items():
        known = observed.versions[name]
        shown = dict.fromkeys(known.shown)
        unordered = [writer for writer, value in key.last.items() if observed.committed[writer] and value not in shown]
        known.unordered = [writer for writer in unordered if known.chain[-1:] != [writer]]
    return observed


def _written(observed: Observed) -> dict[str, Key]:
    """All written keys, with the writer of each value."""
    keys: dict[str, Key] = {}
    mixed: dict[str, bool] = {}
    for index, transaction in enumerate(observed.transactions):
        for f, name, value in transaction.steps:
            if f == READ:
                continue
            key = keys.get(name)
            if key is None:
                key = keys[name] = Key(name, f == APPEND)
            elif key.is_list != (f == APPEND):
                mixed[name] = True
            _write(observed, key, index, named(value))
    observed.mixed = list(mixed)
    return keys


def _write(observed: Observed, key: Key, index: int, value: Name) -> None:
    """Record that a transaction wrote `value`. An aborted one counts only if no other wrote the same value."""
    before, previous = key.writers.get(value), key.last.get(index)
    key.last[index] = value
    if before is None or (before != index and observed.transactions[before].outcome == "fail"):
        key.writers.pop(value, None)  # keeps the values in write order
        key.writers[value] = index
        key.previous.pop(value, None)
        if previous is not None:
            key.previous[value] = previous
    elif key.is_list if before == index else observed.transactions[index].outcome != "fail":
        key.duplicates[value] = True


class _Walk:
    """A walk through one transaction. By key, `own` holds its writes so far, `first` the external version and `last` the latest read."""

    def __init__(self, observed: Observed, keys: dict[str, Key], index: int, initial: object):
        self.observed, self.keys, self.index = observed, keys, index
        self.silent = initial is not None
        """Whether a read of null is uninformative, because the register never holds null."""
        self.own: dict[str, list[Name]] = {}
        self.first: dict[str, list[Name]] = {}
        self.last: dict[str, list[Name]] = {}

    def follow(self, transaction: Transaction) -> None:
        """Record all reads of the transaction."""
        for step in transaction.steps:
            if step.f == READ:
                self._read(step)
                continue
            if step.key in self.first and step.key not in self.own:
                current, key = self.first[step.key], self.keys[step.key]
                version = current[-1] if current else NULL
                if version not in key.duplicates and (key.writers.get(version) != self.index if current else version not in key.writers):
                    self.observed.updated[step.key, version, len(current)].append(self.index)
            if step.f == APPEND:
                self.own.setdefault(step.key, []).append(named(step.value))
            else:
                self.own[step.key] = [named(step.value)]

    def _read(self, step: Step) -> None:
        key, value = self.keys.get(step.key), step.value
        if key is None:
            key = self.keys[step.key] = Key(step.key, isinstance(value, list))
        if value is None and self.silent and not key.is_list:
            return
        elements = (
            [named(element) for element in value] if key.is_list and isinstance(value, list) else [] if value is None else [named(value)]
        )
        current = self._of_others(key, step, elements)
        if current is not None and elements != self.last.get(key.name):
            self.first.setdefault(key.name, current)
            self.last[key.name] = elements
            key.reads.append((self.index, elements, len(current)))

    def _of_others(self, key: Key, step: Step, elements: list[Name]) -> list[Name] | None:
        """The part of a read that other transactions wrote; None if it saw only its own write. Records internal inconsistencies."""
        own, before = self.own.get(key.name), self.first.get(key.name)
        if own and elements[-len(own) :] != own:
            self.observed.unseen.append((self.index, key.name))
            template = N_("{who} read {value} from {key}, which does not reflect its own earlier write.")
            self._note_internal(template, key, step)
            return elements
        if own and not key.is_list:
            return None
        current = elements[: len(elements) - len(own or ())]
        if before is not None and current != before:
            template = N_("{who} read {key} twice, and the second read returned a different value: {value}.")
            if own:
                template = N_("{who} read {key} twice, and its own appends do not explain the second result: {value}.")
            self._note_internal(template, key, step)
        return current

    def _note_internal(self, template: str, key: Key, step: Step) -> None:
        text = str(named(step.value))
        values: dict[str, object] = {
            "who": self.observed.name_of(self.index),
            "key": key.name,
            "value": text if len(text) <= LONG else "[…" + text[-LONG:],
        }
        self.observed.note("internal", template, values, (self.index,))
