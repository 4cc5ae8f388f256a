"""Bounds the work of regular expressions that backtrack: for one match, and for all requests of a log together."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

MAX_MATCH_STEPS, MAX_LOG_STEPS = 1_000_000, 100_000_000
"""In the worst case, a million take about 10 ms."""
REQUEST_STEPS = 10_000
"""Each request of a log adds these, which take about as long as the rest of its routing. Ordinary patterns need far fewer."""


class Budget:
    """The steps that are left for one reading of a log. Every reading has its own, so that it gives the same routes."""

    def __init__(self) -> None:
        self.steps = MAX_LOG_STEPS

    @contextmanager
    def cover_request(self) -> Iterator[None]:
        """The matches within are charged to this budget. It is not passed down, because they are many calls deep in a router."""
        self.steps += REQUEST_STEPS
        token = _budget.set(self)
        try:
            yield
        finally:
            _budget.reset(token)


_budget: ContextVar[Budget | None] = ContextVar("budget", default=None)


def spend_steps(steps: int) -> bool:
    """Whether a match that takes at most so many may run. If not, its result must be left open."""
    budget = _budget.get()
    if steps > MAX_MATCH_STEPS or (budget and steps > budget.steps):
        return False
    if budget:
        budget.steps -= steps
    return True
