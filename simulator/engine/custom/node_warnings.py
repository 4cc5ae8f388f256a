"""Reports risky patterns in a custom system that an earlier release accepted: as a warning, or as an error under `check-system`."""

import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from simulator.engine.custom.checked_calls import NodeError
    from simulator.engine.system import System

_strict: ContextVar[bool] = ContextVar("strict", default=False)
printers: list[Callable[[str], None]] = []
"""A command adds a function that shows a warning. Without one, it becomes a Python warning."""


class NodeWarning(RuntimeWarning):
    """A custom system runs, but breaks a rule of the node API."""


class Findings:
    """What one run has found. `warnings` has each by its English sentence."""

    def __init__(self, system: "System") -> None:
        self.is_strict = _strict.get()
        self.warnings: dict[str, NodeError] = {}
        self._system = system

    def report(self, finding: "NodeError") -> None:
        """Raise `finding` in a strict run. Otherwise keep it, and show it unless an earlier run of the system has."""
        if self.is_strict:
            raise finding
        text = str(finding)
        if text in self.warnings:
            return
        self.warnings[text] = finding
        shown = self._system.cache.setdefault("shown warnings", set())
        if text not in shown:
            shown.add(text)
            self._show(text)

    def _show(self, text: str) -> None:
        if printers:
            printers[-1](text)
            return
        code = getattr(self._system.cast, "__code__", None)
        file, line = (code.co_filename, code.co_firstlineno) if code else (sys.argv[0], 0)
        warnings.warn_explicit(text, NodeWarning, file, line)


@contextmanager
def strict() -> Iterator[None]:
    """Runs that are created inside the block raise NodeError for every broken rule, for as long as they last."""
    token = _strict.set(True)
    try:
        yield
    finally:
        _strict.reset(token)


def is_strict(node: object) -> bool:
    """Whether the run of `node` is strict."""
    findings = _findings_of(node)
    return findings.is_strict if findings else _strict.get()


def report(node: object, finding: "NodeError") -> None:
    """See Findings.report. A node has no run yet during its `__init__`."""
    if findings := _findings_of(node):
        findings.report(finding)
    elif _strict.get():
        raise finding


def _findings_of(node: object) -> Findings | None:
    return getattr(getattr(node, "cluster", None), "findings", None)
