"""The base of the results that can pass or fail a test."""

from abc import ABC, abstractmethod

from simulator.python_api.errors import InvariantViolation
from simulator.reports.model import Report


class Outcome(ABC):
    """A result whose `repr` is its full report."""

    report: Report

    @property
    def verdict(self) -> str:
        """The headline of the report."""
        return str(self.report.headline)

    @property
    @abstractmethod
    def ok(self) -> bool:
        """Whether it passes."""

    def assert_ok(self) -> None:
        """Raise InvariantViolation, an AssertionError with the full report, unless `ok`."""
        __tracebackhide__ = True
        if not self.ok:
            raise InvariantViolation(repr(self))


class StrictOutcome(Outcome):
    """A result without a truth value, so that `assert result` cannot pass by mistake."""

    def __bool__(self) -> bool:
        raise TypeError(f"{type(self).__name__} has no truth value: use .ok or .assert_ok().")
