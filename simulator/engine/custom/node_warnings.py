"""Reports risky patterns in a custom system that an earlier release accepted: as a warning, or as an error under `check-system`."""

import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_strict: ContextVar[bool] = ContextVar("strict", default=False)
printers: list[Callable[[str], None]] = []
"""A command adds a function that shows a warning. Without one, it becomes a Python warning."""


class NodeError(Exception):
    """A custom node breaks a rule of the engine. The message is one sentence: `template`, marked with N_, filled with `values`."""

    def __init__(self, template: str, **values: str) -> None:
        super().__init__(template.format(**values) if values else template)
        self.template, self.values = template, values


class NodeWarning(RuntimeWarning):
    """A custom system runs, but breaks a rule of the node API."""


class Findings:
    """What one run has found. `warnings` has each by its English sentence. `items_copied` counts the work that mutations have caused.

    shown: the warnings that earlier runs of the system have shown. cast: the system's function, to which a warning points.
    """

    def __init__(self, shown: set[str], cast: object) -> None:
        self.is_strict = _strict.get()
        self.warnings: dict[str, NodeError] = {}
        self.items_copied = 0
        self._shown, self._cast = shown, cast

    def report(self, finding: NodeError) -> None:
        """Raise `finding` in a strict run. Otherwise keep it, and show it unless an earlier run of the system has."""
        if self.is_strict:
            raise finding
        text = str(finding)
        if text in self.warnings:
            return
        self.warnings[text] = finding
        if text not in self._shown:
            self._shown.add(text)
            self._show(text)

    def _show(self, text: str) -> None:
        if printers:
            printers[-1](text)
            return
        code = getattr(self._cast, "__code__", None)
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


def report(node: object, finding: NodeError) -> None:
    """See Findings.report. A node has no run yet during its `__init__`."""
    if findings := _findings_of(node):
        findings.report(finding)
    elif _strict.get():
        raise finding


def _findings_of(node: object) -> Findings | None:
    return getattr(getattr(node, "cluster", None), "findings", None)
