"""The results of the conformance checks."""

import shlex
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Literal, NamedTuple

from simulator.scenarios.mistake import counted

Severity = Literal["failure", "warning"]
Status = Literal["passed", "warning", "failed", "skipped"]


class Location(NamedTuple):
    """A line of a file, and its text."""

    file: str
    line: int
    text: str = ""

    def __str__(self) -> str:
        path = Path(self.file)
        return f"{path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path}:{self.line}"


@dataclass(frozen=True)
class Finding:
    """One problem. A failure makes runs wrong or impossible; a warning is probably a mistake, or an omission.

    `context` says in which run it occurred, and `command` holds the arguments of the `distviz` command that repeats that run.
    """

    severity: Severity
    message: str
    advice: str
    location: Location | None = None
    context: str = ""
    seed: int | None = None
    command: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join(filter(None, [self.location and f"{self.location}:", f"{self.severity}:", self.message, self.advice, self.context]))

    def document(self) -> dict[str, object]:
        """The finding as JSON."""
        file, line, text = self.location or (None, None, None)
        return {
            "severity": self.severity,
            "message": self.message,
            "advice": self.advice,
            "file": file,
            "line": line,
            "source": text,
            "context": self.context or None,
            "seed": self.seed,
            "command": list(self.command) or None,
        }


@dataclass(frozen=True)
class CheckResult:
    """The outcome of one check. `detail` says how much it covered, or why it was skipped."""

    name: str
    title: str
    findings: tuple[Finding, ...] = ()
    detail: str = ""
    skipped: bool = False

    @property
    def status(self) -> Status:
        """The worst severity among the findings, or else whether the check ran."""
        if any(finding.severity == "failure" for finding in self.findings):
            return "failed"
        return "warning" if self.findings else "skipped" if self.skipped else "passed"

    def document(self) -> dict[str, object]:
        """The result as JSON."""
        return {
            "name": self.name,
            "title": self.title,
            "status": self.status,
            "detail": self.detail,
            "findings": [finding.document() for finding in self.findings],
        }


@dataclass(frozen=True, repr=False)
class Report:
    """All checks of one system or strategy, or of one file that failed to load."""

    key: str
    kind: Literal["system", "strategy", "file"]
    checks: tuple[CheckResult, ...]

    @property
    def findings(self) -> list[Finding]:
        """The failures and warnings, in the order of the checks."""
        return [finding for check in self.checks for finding in check.findings]

    @property
    def failures(self) -> list[Finding]:
        """The findings that must be fixed."""
        return [finding for finding in self.findings if finding.severity == "failure"]

    @property
    def warnings(self) -> list[Finding]:
        """The other findings."""
        return [finding for finding in self.findings if finding.severity == "warning"]

    @property
    def ok(self) -> bool:
        """Whether there is no failure. Warnings do not count."""
        return not self.failures

    @property
    def verdict(self) -> str:
        """The outcome in one sentence."""
        return verdict_of(self.key, self.findings)

    def document(self) -> dict[str, object]:
        """The report as JSON."""
        return {
            "key": self.key,
            "kind": self.kind,
            "ok": self.ok,
            "failures": len(self.failures),
            "warnings": len(self.warnings),
            "checks": [check.document() for check in self.checks],
        }

    def lines(self, more_arguments: tuple[str, ...] = ()) -> Iterator[str]:
        """A line for each finding, then one for each check. `more_arguments` are added to every command."""
        for finding in self.findings:
            yield str(finding)
            if finding.command:
                yield f"  reproduce: {shlex.join(['distviz', *finding.command, *more_arguments])}"
        for check in self.checks:
            yield f"check {self.key} {check.name}: {check.status}{check.detail and f' ({check.detail})'}"

    def __repr__(self) -> str:
        return "\n".join([self.verdict, *self.lines()])


def failure(message: str, advice: str, location: Location | None) -> Finding:
    """A finding that makes the check fail."""
    return Finding("failure", message, advice, location)


def warning(message: str, advice: str, location: Location | None) -> Finding:
    """A finding that does not."""
    return Finding("warning", message, advice, location)


def verdict_of(subject: str, findings: list[Finding]) -> str:
    """A sentence such as "lease_lock failed: 2 failures, 1 warning."."""
    failures = sum(finding.severity == "failure" for finding in findings)
    counts = [counted(count, noun) for count, noun in ((failures, "failure"), (len(findings) - failures, "warning")) if count]
    return f"{subject} {'failed' if failures else 'passed'}{': ' if counts else ''}{', '.join(counts)}."
