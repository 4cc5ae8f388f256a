"""Replays transactions in every permitted serial order, for histories in which repeated values make reads ambiguous.

This is Wing and Gong's search (JPDC 17, 1993) with memoisation (Lowe, Concurrency and Computation 29(4), 2017).
"""

from collections.abc import Sequence

from simulator.judges.consistency.verdict import Budget
from simulator.judges.transactions.observed import Observed
from simulator.judges.transactions.ordering import Ordered
from simulator.judges.transactions.transaction import APPEND, READ, Name, Transaction, named

Value = Name | tuple[Name, ...] | None
"""The value of a key. None is the initial value."""
State = tuple[Value, ...]
Chain = tuple["Chain", int] | None
"""The order so far, as a linked list with the newest entry first."""


def replay(observed: Observed, initial: object, timed: bool, budget: Budget) -> Ordered:
    """Find a serial order in which every read returns the current value. If `timed`, it must also respect real time."""
    return _Replay(observed, initial, timed, budget).run()


class _Replay:
    """The search state. `indices` lists the possibly committed transactions by start time; a bit mask marks those already applied."""

    def __init__(self, observed: Observed, initial: object, timed: bool, budget: Budget):
        listed = observed.transactions
        self.indices = sorted(
            (
                index
                for index, transaction in enumerate(listed)
                if transaction.outcome == "ok" or (transaction.outcome == "info" and transaction.steps)
            ),
            key=lambda index: listed[index].begins,
        )
        self.replayed: Sequence[Transaction] = [listed[index] for index in self.indices]
        self.keys = {key: number for number, key in enumerate(observed.versions)}
        self.initial, self.timed, self.budget = initial, timed, budget
        self.last = max((transaction.ends or transaction.begins for transaction in listed), default=0) + 1

    def run(self) -> Ordered:
        """See replay."""
        sure = sum(1 << number for number, transaction in enumerate(self.replayed) if transaction.outcome == "ok")
        stack: list[tuple[int, State, Chain]] = [(0, (None,) * len(self.keys), None)]
        seen: dict[tuple[int, State], bool] = {}
        while stack:
            done, state, chain = stack.pop()
            if done & sure == sure:
                return Ordered(self._unrolled(chain))
            if (done, state) in seen:
                continue
            seen[done, state] = True
            following = self._following(done)
            if not self.budget.take(1 + len(following) // 4):
                return Ordered(None, known=False)
            for number in following:
                after = self._apply(self.replayed[number], state)
                if after is not None:
                    stack.append((done | 1 << number, after, (chain, number)))
        return Ordered(None)

    def _following(self, done: int) -> list[int]:
        """The transactions that may come next, with the likeliest (earliest completion) last."""
        limit, found = self.last, []
        for number in range((~done & (done + 1)).bit_length() - 1, len(self.replayed)):
            transaction = self.replayed[number]
            if self.timed and transaction.begins > limit:
                break
            if not done >> number & 1:
                found.append(number)
                if transaction.ends is not None:
                    limit = min(limit, transaction.ends)
        return sorted(
            (number for number in found if not self.timed or self.replayed[number].begins <= limit),
            key=lambda number: -(self.replayed[number].ends or self.last),
        )

    def _apply(self, transaction: Transaction, state: State) -> State | None:
        """The state after a transaction; None if its reads do not match."""
        after = list(state)
        for f, key, value in transaction.steps:
            index = self.keys[key]
            current = after[index]
            if f == APPEND:
                after[index] = (*(current if isinstance(current, tuple) else ()), named(value))
            elif f != READ:
                after[index] = named(value)
            elif isinstance(value, list) or isinstance(current, tuple):
                if tuple(map(named, value if isinstance(value, list) else ())) != (current or ()):
                    return None
            elif value is None and self.initial is not None:
                continue  # a register with an initial value never holds null, so the read is uninformative
            elif named(value) != (named(self.initial) if current is None else current):
                return None
        return tuple(after)

    def _unrolled(self, chain: Chain) -> list[int]:
        order = []
        while chain is not None:
            chain, number = chain
            order.append(self.indices[number])
        return order[::-1]
