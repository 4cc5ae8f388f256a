"""Sequential specifications of the object types, for the linearizability search.

Every state is interned as an integer. A read-only operation is a READ of the state that it observed.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence

from simulator.judges.consistency.history import Operation, named
from simulator.judges.consistency.specification import APPEND, READ, REFUSED, WRITE, Step

ACQUIRE = 6
RELEASE = 7
ADD = 8
ENQUEUE = 9
DEQUEUE = 10  # removes a given element
TAKE = 11  # removes the first element
FREE, HELD = 0, 1
MAX_SCANNED = 10_000_000_000
"""The number of characters that may be scanned to find unread appends: a few seconds at most."""


class ObjectModel:
    """The base class of non-register specifications. `all_states` lists the states if there are only a few."""

    initial = 0
    all_states: tuple[int, ...] = ()

    def leads(self, state: int, awaited: int) -> bool:
        """See Specification."""
        return state == awaited

    def idle(self, state: int, kind: int, a: int) -> bool:
        """See Specification."""
        return False

    def step(self, state: int, kind: int, a: int, b: int) -> int:
        """See Specification."""
        raise NotImplementedError

    def matters(self, kind: int, a: int) -> bool:
        """Whether an optional operation can affect any result."""
        return True

    def compiled(self, operation: Operation) -> Iterable[tuple[int, int]]:
        """The (kind, a) steps of an operation, in order; usually just one."""
        raise NotImplementedError


class Lock(ObjectModel):
    """A mutex. As in Knossos, the holder is not tracked: the lock only has to be free when it is acquired."""

    all_states = (FREE, HELD)

    def __init__(self, initial: object):
        self.initial = HELD if initial else FREE

    def step(self, state: int, kind: int, a: int, b: int) -> int:
        """See Specification."""
        if kind == ACQUIRE:
            return HELD if state == FREE else REFUSED
        return FREE if state == HELD else REFUSED

    def compiled(self, operation: Operation) -> Iterable[tuple[int, int]]:
        """See ObjectModel."""
        return [(ACQUIRE if operation.f == "acquire" else RELEASE, 0)]


class Counter(ObjectModel):
    """An integer counter."""

    def __init__(self, initial: object):
        self._values: list[int] = []
        self._numbers: dict[int, int] = {}
        self.initial = self._number(initial if isinstance(initial, int) else 0)

    def _number(self, value: int) -> int:
        number = self._numbers.setdefault(value, len(self._values))
        if number == len(self._values):
            self._values.append(value)
        return number

    def step(self, state: int, kind: int, a: int, b: int) -> int:
        """See Specification."""
        if kind == READ:
            return state if state == a else REFUSED
        return self._number(self._values[state] + a)

    def compiled(self, operation: Operation) -> Iterable[tuple[int, int]]:
        """See ObjectModel."""
        value = operation.result if operation.f == "read" else operation.value
        assert isinstance(value, int), "unsupported values are rejected before the search"
        return [(READ, self._number(value))] if operation.f == "read" else [(ADD, value)]


class Text(ObjectModel):
    """A string with write, append and read, as in Porcupine's key-value store. It starts empty, and null means empty.

    Only prefixes of strings that were read can matter. All other strings share one state.
    """

    OTHER = 0

    def __init__(self, initial: object, operations: Sequence[Operation]):
        read = {str(operation.result or ""): True for operation in operations if operation.f == "read" and operation.outcome == "ok"}
        self._read = sorted(read)
        self._texts: list[str | None] = [None]
        self._numbers: dict[tuple[int, int], int] = {}
        self._next: dict[tuple[int, int], int] = {}
        self._pieces: list[str] = []
        self._unread: list[bool] = []
        self._all = "\0".join(self._read)
        self._searching = len(self._all) * len(operations) < MAX_SCANNED
        self._named: dict[str, int] = {}
        self.initial = self._number(initial if isinstance(initial, str) else "")

    def _number(self, text: str) -> int:
        index = bisect_left(self._read, text)
        if index == len(self._read) or not self._read[index].startswith(text):
            return self.OTHER
        number = self._numbers.setdefault((index, len(text)), len(self._texts))
        if number == len(self._texts):
            self._texts.append(text)
        return number

    def leads(self, state: int, awaited: int) -> bool:
        """See Specification: whether the state is a prefix of the awaited string."""
        text, wanted = self._texts[state], self._texts[awaited]
        return text is not None and wanted is not None and wanted.startswith(text)

    def idle(self, state: int, kind: int, a: int) -> bool:
        """See Specification: an operation whose result is never read completes at once."""
        return state == self.OTHER and kind != READ and not self.matters(kind, a)

    def matters(self, kind: int, a: int) -> bool:
        """See ObjectModel: whether the result is ever read."""
        return a != self.OTHER if kind == WRITE else not self._unread[a]

    def _piece(self, text: str) -> int:
        number = self._named.setdefault(text, len(self._pieces))
        if number == len(self._pieces):
            self._pieces.append(text)
            self._unread.append(self._searching and text not in self._all)
        return number

    def step(self, state: int, kind: int, a: int, b: int) -> int:
        """See Specification."""
        if kind == READ:
            return state if state == a else REFUSED
        if kind == WRITE:
            return a
        text = self._texts[state]
        if text is None:
            return self.OTHER
        after = self._next.get((state, a))
        if after is None:
            after = self._next[state, a] = self._number(text + self._pieces[a])
        return after

    def compiled(self, operation: Operation) -> Iterable[tuple[int, int]]:
        """See ObjectModel."""
        if operation.f == "read":
            return [(READ, self._number(str(operation.result or "")))]
        return [(WRITE, self._number(str(operation.value)))] if operation.f == "write" else [(APPEND, self._piece(str(operation.value)))]


class Queue(ObjectModel):
    """A FIFO or unordered queue. A dequeue that returns null observed it empty, unless null was enqueued."""

    def __init__(self, initial: object, operations: Sequence[Operation], ordered: bool):
        self.ordered = ordered
        self._contents: list[tuple[int, ...]] = [()]
        self._states: dict[tuple[int, ...], int] = {(): 0}
        self._elements: dict[str, int] = {}
        self._nulls = any(operation.f == "enqueue" and operation.value is None for operation in operations)
        self.initial = self._state(tuple(self._element(value) for value in initial) if isinstance(initial, list) else ())

    def _element(self, value: object) -> int:
        return self._elements.setdefault(named(value), len(self._elements))

    def _state(self, content: tuple[int, ...]) -> int:
        content = content if self.ordered else tuple(sorted(content))
        number = self._states.setdefault(content, len(self._contents))
        if number == len(self._contents):
            self._contents.append(content)
        return number

    def step(self, state: int, kind: int, a: int, b: int) -> int:
        """See Specification."""
        if kind == READ:
            return state if state == a else REFUSED
        content = self._contents[state]
        if kind == ENQUEUE:
            return self._state((*content, a))
        if self.ordered:
            return self._state(content[1:]) if content and (kind == TAKE or content[0] == a) else REFUSED
        return self._state((*content[: content.index(a)], *content[content.index(a) + 1 :])) if a in content else REFUSED

    def compiled(self, operation: Operation) -> Iterable[tuple[int, int]]:
        """See ObjectModel."""
        if operation.f == "enqueue":
            return [(ENQUEUE, self._element(operation.value))]
        if operation.outcome != "ok":
            return [(TAKE, 0)] * (len(self._elements) if operation.f == "drain" else 1)
        if isinstance(operation.result, list) and operation.f == "drain":
            return [(DEQUEUE, self._element(value)) for value in operation.result]
        return [(READ, 0)] if operation.result is None and not self._nulls else [(DEQUEUE, self._element(operation.result))]


def steps(model: ObjectModel, operations: Iterable[Operation]) -> tuple[list[Step], list[int]]:
    """The steps, numbered from 0 in invocation order, and their operation IDs. Failed operations and indeterminate reads are dropped."""
    compiled_steps: list[Step] = []
    owners = []
    for operation in operations:
        if operation.outcome == "ok" or (operation.outcome == "info" and operation.f != "read"):
            for kind, a in model.compiled(operation):
                compiled_steps.append(Step(len(compiled_steps), kind, a, 0, operation.outcome == "ok", operation.begins, operation.ends))
                owners.append(operation.id)
    return compiled_steps, owners
