"""Sorts the changed lines of an edit into those that the simulation depends on and the rest, by reading the files with them reverted."""

from collections.abc import Iterator, Mapping, Sequence
from math import ceil
from typing import NamedTuple

from simulator.importers.proxies.edits.differences import Hunk, find_keyword, list_hunks, revert, split_hunk
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.variants import Variant

MAX_SUSPECTS = 8
"""Each is run in every test that changed, so a larger edit is reverted in groups of lines."""
MIN_READINGS, MAX_READINGS, MAX_READ_CHARACTERS = 2 * MAX_SUSPECTS, 100, 1_000_000
"""A reading takes time in proportion to the size of the files, so large ones get fewer. The least suffices for a small edit."""

Signatures = Mapping[str, str]
"""Those of a Variant, which itself is as large as a parsed configuration and so is not kept."""


class Suspect(NamedTuple):
    """Changed lines that the simulation depends on. reverted: of the edit without them; None if that is not a valid configuration."""

    hunks: tuple[Hunk, ...]
    reverted: Signatures | None


class Suspects:
    """hunks: all changes but those of comments and formatting. `search` fills `simulated` and `unsimulated`.

    unsorted: those of `simulated` that were not checked one by one, because the readings were used up.
    """

    def __init__(self, baseline: Baseline, base: Variant, edited: Variant) -> None:
        self._baseline, self._base, self._edited = baseline, base, edited
        self._is_alike = base.signatures == edited.signatures
        self._addresses = base.list_addresses() | edited.list_addresses()
        self._read: dict[tuple[Hunk, ...], Signatures | None] = {}
        size = sum(map(len, edited.version.texts.values()))
        self._most_readings = min(max(MAX_READ_CHARACTERS // size, MIN_READINGS), MAX_READINGS)
        self.hunks = list_hunks(base.version, edited.version)
        if not self.hunks and (not self._is_alike or _is_nested_differently(base, edited)):
            self.hunks = list_hunks(base.version, edited.version, counts_indentation=True)
        self.simulated: list[Suspect] = []
        self.unsimulated: list[Hunk] = list(self.hunks) if self._is_alike else []
        self.unsorted: list[Hunk] = []

    def search(self) -> Iterator[None]:
        """Yields after each reading, so that the caller can give up."""
        if self._is_alike:
            return
        self._read[tuple(self.hunks)] = self._base.signatures
        found: list[tuple[Hunk, ...]] = []
        yield from self._bisect(tuple(self.hunks), found)
        found = _merge_by_directive(found) if len(found) > MAX_SUSPECTS else found
        size = max(1, ceil(len(found) / MAX_SUSPECTS))
        for first in range(0, len(found), size):
            hunks = tuple(hunk for group in found[first : first + size] for hunk in group)
            self.simulated.append(Suspect(hunks, self._revert(hunks)))
            yield

    def read_reverted(self, hunks: tuple[Hunk, ...]) -> Variant:
        """The edit without these lines. Raises Mistake."""
        return self._base if hunks == tuple(self.hunks) else Variant(self._baseline, revert(self._edited.version, hunks))

    def _bisect(self, hunks: tuple[Hunk, ...], found: list[tuple[Hunk, ...]]) -> Iterator[None]:
        """Halves that cannot be reverted alone, such as the two ends of a block or of a renaming, stay together."""
        if not self._matters(hunks):
            self.unsimulated += hunks
            return
        parts = hunks if hunks[1:] else self._split(hunks[0])
        if len(parts) < 2:
            found.append(parts)
            return
        if len(self._read) >= self._most_readings:
            found.append(parts)
            self.unsorted += parts
            return
        alone = []
        for half in _halve(parts):
            alone.append(self._revert(half) is not None)
            yield
        if all(alone) and any(map(self._matters, _halve(parts))):
            for half in _halve(parts):
                yield from self._bisect(half, found)
        else:
            yield from self._take_singly(parts, found)

    def _split(self, hunk: Hunk) -> tuple[Hunk, ...]:
        """Its lines, unless it is their order that matters."""
        parts = tuple(split_hunk(hunk))
        if parts == (hunk,):
            return parts
        return parts if parts and self._revert((hunk,)) == self._revert(parts) else (hunk,)

    def _take_singly(self, parts: Sequence[Hunk], found: list[tuple[Hunk, ...]]) -> Iterator[None]:
        separable: list[Hunk] = []
        affordable = max(0, self._most_readings - len(self._read))
        for part in parts[:affordable]:
            separable += [part] if self._revert((part,)) is not None else []
            yield
        rest = tuple(part for part in parts if part not in separable)
        if not any(self._matters(group) for group in (rest, *((part,) for part in separable)) if group):
            found.append(tuple(parts))  # each of them alone is enough
            return
        for part in separable:
            yield from self._bisect((part,), found)
        if rest and self._matters(rest):
            found.append(rest)
            self.unsorted += parts[affordable:]
        else:
            self.unsimulated += rest

    def _matters(self, hunks: tuple[Hunk, ...]) -> bool:
        return self._revert(hunks) != self._edited.signatures

    def _revert(self, hunks: tuple[Hunk, ...]) -> Signatures | None:
        if hunks not in self._read:
            try:
                variant = self.read_reverted(hunks)
            except Mistake:
                self._read[hunks] = None
            else:
                self._read[hunks] = variant.signatures if self._is_between(variant) else None
        return self._read[hunks]

    def _is_between(self, variant: Variant) -> bool:
        """Half an edit may lose a route or a pool, and NGINX takes the name of an upstream that is gone for a new server."""
        keeps_requests = variant.pools.keys() >= self._edited.pools.keys() and variant.list_strayed() <= self._edited.list_strayed()
        return keeps_requests and variant.list_addresses() <= self._addresses


def _is_nested_differently(base: Variant, edited: Variant) -> bool:
    """In YAML, indentation can move a key to where the reader does not miss it."""
    product = edited.setup.product
    if product not in ("envoy", "traefik") or base is edited:
        return False
    from simulator.importers.proxies.patching.outline import read_outline  # it imports the parsers of all products

    pairs = zip(base.version.texts.values(), edited.version.texts.values(), strict=False)
    return any(read_outline(product, old.encode()) != read_outline(product, new.encode()) for old, new in pairs if old != new)


def _merge_by_directive(groups: Sequence[tuple[Hunk, ...]]) -> list[tuple[Hunk, ...]]:
    """An edit is often large because it changes every server alike."""
    merged: dict[str, tuple[Hunk, ...]] = {}
    for hunks in groups:
        keyword = find_keyword((hunks[0].new or hunks[0].old)[0])
        merged[keyword] = merged.get(keyword, ()) + hunks
    return list(merged.values())


def _halve(hunks: tuple[Hunk, ...]) -> tuple[tuple[Hunk, ...], tuple[Hunk, ...]]:
    middle = len(hunks) // 2
    return hunks[:middle], hunks[middle:]
