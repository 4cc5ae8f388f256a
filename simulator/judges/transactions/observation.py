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
    found = Observed(transactions, [transaction.outcome == "ok" for transaction in transactions])
    keys = _written(found)
    for key in keys.values():
        if initial is not None and not key.lists:
            key.several |= {named(initial): True} if named(initial) in key.writers else {}
            key.writers.setdefault(named(initial), INITIAL)
    for place, transaction in enumerate(transactions):
        if transaction.outcome == "ok":
            _Walk(found, keys, place, initial).follow(transaction)
    for name, key in keys.items():
        found.versions[name] = versions(found, key)
    for name, key in keys.items():
        known = found.versions[name]
        shown = dict.fromkeys(known.shown)
        free = [writer for writer, value in key.last.items() if found.committed[writer] and value not in shown]
        known.free = [writer for writer in free if known.chain[-1:] != [writer]]
    return found


def _written(found: Observed) -> dict[str, Key]:
    """All written keys, with the writer of each value."""
    keys: dict[str, Key] = {}
    mixed: dict[str, bool] = {}
    for place, transaction in enumerate(found.transactions):
        for f, name, value in transaction.steps:
            if f == READ:
                continue
            key = keys.get(name)
            if key is None:
                key = keys[name] = Key(name, f == APPEND)
            elif key.lists != (f == APPEND):
                mixed[name] = True
            _write(found, key, place, named(value))
    found.mixed = list(mixed)
    return keys


def _write(found: Observed, key: Key, place: int, value: Name) -> None:
    """Record that a transaction wrote `value`. An aborted one counts only if no other wrote the same value."""
    before, previous = key.writers.get(value), key.last.get(place)
    key.last[place] = value
    if before is None or (before != place and found.transactions[before].outcome == "fail"):
        key.writers.pop(value, None)  # keeps the values in write order
        key.writers[value] = place
        key.previous.pop(value, None)
        if previous is not None:
            key.previous[value] = previous
    elif key.lists if before == place else found.transactions[place].outcome != "fail":
        key.several[value] = True


class _Walk:
    """A walk through one transaction. By key, `own` holds its writes so far, `first` the external version and `last` the latest read."""

    def __init__(self, found: Observed, keys: dict[str, Key], place: int, initial: object):
        self.found, self.keys, self.place = found, keys, place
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
                there, key = self.first[step.key], self.keys[step.key]
                version = there[-1] if there else NULL
                if version not in key.several and (key.writers.get(version) != self.place if there else version not in key.writers):
                    self.found.updated[step.key, version, len(there)].append(self.place)
            if step.f == APPEND:
                self.own.setdefault(step.key, []).append(named(step.value))
            else:
                self.own[step.key] = [named(step.value)]

    def _read(self, step: Step) -> None:
        key, value = self.keys.get(step.key), step.value
        if key is None:
            key = self.keys[step.key] = Key(step.key, isinstance(value, list))
        if value is None and self.silent and not key.lists:
            return
        told = [named(element) for element in value] if key.lists and isinstance(value, list) else [] if value is None else [named(value)]
        there = self._of_others(key, step, told)
        if there is not None and told != self.last.get(key.name):
            self.first.setdefault(key.name, there)
            self.last[key.name] = told
            key.reads.append((self.place, told, len(there)))

    def _of_others(self, key: Key, step: Step, told: list[Name]) -> list[Name] | None:
        """The part of a read that other transactions wrote; None if it saw only its own write. Records internal inconsistencies."""
        own, before = self.own.get(key.name), self.first.get(key.name)
        text = str(named(step.value))
        values: dict[str, object] = {"who": self.found.called(self.place), "key": key.name,
                                     "value": text if len(text) <= LONG else "[…" + text[-LONG:]}
        if own and told[-len(own):] != own:
            self.found.unseen.append((self.place, key.name))
            template = N_("{who} read {value} from {key}, which does not reflect its own earlier write.")
            self.found.note("internal", template, values, (self.place,))
            return told
        if own and not key.lists:
            return None
        there = told[:len(told) - len(own or ())]
        if before is not None and there != before:
            template = N_("{who} read {key} twice, and the second read returned a different value: {value}.")
            if own:
                template = N_("{who} read {key} twice, and its own appends do not explain the second result: {value}.")
            self.found.note("internal", template, values, (self.place,))
        return there
