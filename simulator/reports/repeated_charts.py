"""Keeps a report from showing the same chart twice."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.reports.model import ReportFinding


def without_repeated_charts(findings: Iterable[ReportFinding]) -> tuple[ReportFinding, ...]:
    """`findings` in their order. One whose chart equals an earlier one's has none."""
    kept: list[ReportFinding] = []
    for finding in findings:
        is_repeated = any(earlier.chart == finding.chart for earlier in kept)
        kept.append(replace(finding, chart=None) if is_repeated else finding)
    return tuple(kept)
