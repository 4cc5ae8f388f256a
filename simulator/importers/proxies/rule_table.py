"""Finds the rules whose conditions a request may meet, in three-valued logic, without trying each rule in turn."""

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import Generic, Literal, NamedTuple, TypeAlias, TypeVar

from simulator.importers.proxies.matching import compile_regex, find_literal_start

Texts = tuple[str, ...] | None
"""The values that a part of a request has: none if it is absent, and None if they are not known."""
Place = Literal["whole", "start", "end"]
Subject = TypeVar("Subject", bound=Hashable)
Item = TypeVar("Item")
CACHE_SIZE = 1 << 14


class Pattern(NamedTuple):
    """A value matches if it has `text` at `place`, and passes `check`."""

    place: Place = "start"
    text: str = ""
    check: Callable[[str], bool] | None = None


@dataclass(frozen=True, eq=False)
class Test(Generic[Subject]):
    """It holds if a value of any subject matches that subject's pattern. is_open: it may also hold for a reason that is not evaluated."""

    patterns: Sequence[tuple[Subject, Pattern]] = ()
    is_open: bool = False

    @cached_property
    def subjects(self) -> frozenset[Subject]:
        """The parts of a request that it reads."""
        return frozenset(subject for subject, _ in self.patterns)


@dataclass(frozen=True)
class Group(Generic[Subject]):
    """Conditions of which all, any or none must hold."""

    needs: Literal["all", "any", "none"]
    parts: "Sequence[Condition[Subject]]" = ()


Condition: TypeAlias = Test[Subject] | Group[Subject]


@dataclass(frozen=True, eq=False)
class Matches:
    """The numbers of the rules that may hold, in order, up to the first that surely does. Equal requests get the same object."""

    possible: tuple[int, ...]
    certain: int | None

    def list_numbers(self) -> tuple[int, ...]:
        """The possible rules, and then the certain one."""
        return self.possible if self.certain is None else (*self.possible, self.certain)


def parse_regex(expression: str) -> Pattern | None:
    """None for an expression that cannot be matched in linear time."""
    search = compile_regex(expression)
    return search and Pattern("start", find_literal_start(expression) if expression.startswith("^") else "", search)


def list_tests(condition: Condition[Subject]) -> Iterator[Test[Subject]]:
    """All that a condition has."""
    if isinstance(condition, Test):
        yield condition
        return
    for part in condition.parts:
        yield from list_tests(part)


class RuleTable(Generic[Subject]):
    """Conditions in the order in which a proxy tries them. Each is filed under tests without which it cannot hold."""

    def __init__(self, conditions: Sequence[Condition[Subject]], ranks: Sequence[float] = ()) -> None:
        """ranks: one for each condition, if the order among those of equal rank is not defined."""
        self._conditions, self._ranks = conditions, ranks or range(len(conditions))
        self._uses = Counter(test for condition in conditions for test in list_tests(condition))
        self._indexes: dict[Subject, _Index[Subject]] = defaultdict(_Index)
        for test in self._uses:
            for subject, pattern in test.patterns:
                self._indexes[subject].add(pattern, test)
        self._filed: dict[Test[Subject], list[int]] = defaultdict(list)
        self._unfiled: list[int] = []
        for number, condition in enumerate(conditions):
            keys = self._find_keys(condition)
            for numbers in [self._unfiled] if keys is None else [self._filed[test] for test in keys]:
                numbers.append(number)
        self._match_cached = lru_cache(CACHE_SIZE)(self._match)

    def match(self, read: Callable[[Subject], Texts], start: int = 0) -> Matches:
        """Among the rules from `start` on, for the request whose parts `read` gives."""
        facts = tuple(None if (texts := read(subject)) is None else index.find(texts) for subject, index in self._indexes.items())
        return self._match_cached(facts, start)

    def _find_keys(self, condition: Condition[Subject]) -> list[Test[Subject]] | None:
        """Tests of which one must hold, as rare as possible. None if there are none."""
        if isinstance(condition, Test):
            return None if condition.is_open else [condition]
        found = [self._find_keys(part) for part in condition.parts]
        known = [keys for keys in found if keys is not None]
        if condition.needs == "all":
            return min(known, key=lambda keys: sum(self._uses[test] for test in keys), default=None)
        return [test for keys in known for test in keys] if condition.needs == "any" and len(known) == len(found) else None

    def _match(self, facts: tuple[frozenset[Test[Subject]] | None, ...], start: int) -> Matches:
        passed = {test for tests in facts for test in tests or ()}
        unknown = {test for tests, index in zip(facts, self._indexes.values(), strict=True) if tests is None for test in index.tests}
        candidates = {number for test in passed | unknown for number in self._filed.get(test, ())}.union(self._unfiled)
        possible: list[int] = []
        certain: int | None = None
        for number in sorted(number for number in candidates if number >= start):
            if certain is not None and self._ranks[number] != self._ranks[certain]:
                break
            holds = _evaluate(self._conditions[number], passed, unknown)
            if holds and certain is None:
                certain = number
            elif holds is not False:
                possible.append(number)
        return Matches(tuple(possible), certain)


def _evaluate(condition: Condition[Subject], passed: set[Test[Subject]], unknown: set[Test[Subject]]) -> bool | None:
    if isinstance(condition, Test):
        if condition in passed:
            return True
        return None if condition.is_open or condition in unknown else False
    results = {_evaluate(part, passed, unknown) for part in condition.parts}
    decisive = condition.needs != "all"
    if decisive in results:
        return condition.needs == "any"
    return None if None in results else condition.needs != "any"


class PatternIndex(Generic[Item]):
    """Items by their patterns. A look-up takes one step for each length of pattern, however many patterns there are."""

    def __init__(self) -> None:
        self._slices: dict[tuple[Place, int], dict[str, list[tuple[Pattern, Item]]]] = {}

    def add(self, pattern: Pattern, item: Item) -> None:
        """File an item."""
        length = 0 if pattern.place == "whole" else len(pattern.text)
        self._slices.setdefault((pattern.place, length), {}).setdefault(pattern.text, []).append((pattern, item))

    def look_up(self, value: str) -> Iterator[Item]:
        """The items whose patterns the value matches."""
        for (place, length), entries in self._slices.items():
            text = value if place == "whole" else value[:length] if place == "start" else value[len(value) - length :]
            for pattern, item in entries.get(text, ()):
                if pattern.check is None or pattern.check(value):
                    yield item


class _Index(Generic[Subject]):
    """The tests of one subject."""

    def __init__(self) -> None:
        self.tests: set[Test[Subject]] = set()
        self._patterns = PatternIndex[Test[Subject]]()
        self.find = lru_cache(CACHE_SIZE)(self._find)

    def add(self, pattern: Pattern, test: Test[Subject]) -> None:
        self.tests.add(test)
        self._patterns.add(pattern, test)

    def _find(self, texts: Iterable[str]) -> frozenset[Test[Subject]]:
        return frozenset(test for text in texts for test in self._patterns.look_up(text))
