"""The output of `simulate` for pipes: `key: value` lines, or JSON."""

import json
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from simulator.advice.simulation_advice import Advice
    from simulator.inputs.simulation_inputs import Inputs
    from simulator.reports.model import Report
    from simulator.scenarios.summary import RunSummary


VERDICTS = ("stability", "service", "objective", "failures", "bottleneck_sentence", "unused_link", "guess_note")
"""The verdicts on a load. They come first, one sentence each."""


def as_json(inputs: "Inputs", summary: Mapping[str, object], advice: "Advice", report: "Report") -> str:
    """The complete summary, the advice and the report."""
    document = dict(summary) | advice.document(always_warnings=bool(inputs.log or inputs.setup))
    return json.dumps(document | {"report": report.document(str)}, indent=1, ensure_ascii=False, allow_nan=False)


def as_lines(summary: "RunSummary", advice: "Advice", report: "Report") -> str:
    """The verdicts and single figures. Tables are only in the JSON. The report comes last, so that released lines keep their places."""
    reported = [f"verdict: {report.headline}", *assumption_lines(report), *(f"finding: {finding.title}" for finding in report.findings)]
    tables = [*_classes(summary), *_connection_pools(summary)]
    leading = [*_verdicts(summary), *advice.beside_verdicts()]
    lines = [*leading, *tables, *_found(summary), *_without_repeats(_lines(summary), leading), *reported]
    if not advice.calibration:  # there is none, or a missed baseline overrules it
        lines = [line for line in lines if not line.startswith("recording.calibration.")]
    return "\n\n".join(["\n".join(lines), *advice.sections])


def assumption_lines(report: "Report") -> list[str]:
    """The line that goes with `verdict:`, if the verdict has assumptions."""
    return [f"assumptions: {'; '.join(report.assumptions)}"] if report.assumptions else []


def _without_repeats(lines: Iterator[str], leading: list[str]) -> Iterator[str]:
    """The lines, apart from those whose sentence one of the `leading` lines has."""
    sentences = {line.partition(": ")[2] for line in leading if line.endswith(".")}
    return (line for line in lines if line.partition(": ")[2] not in sentences)


def _verdicts(summary: Mapping[str, object]) -> Iterator[str]:
    for name in VERDICTS:
        found = summary.get(name)
        if (found and f"{name}_template" in summary) or isinstance(found, dict):
            yield f"{name}: {found['sentence'] if isinstance(found, dict) else found}"


def _classes(summary: "RunSummary") -> Iterator[str]:
    for row in summary.get("classes") or ():
        figures = row["latency_ms"].items()
        latency = ", ".join(f"{name} {value:.4g} ms" for name, value in figures if name in ("mean", "p50", "p99") and value is not None)
        yield f"classes.{row['name']}: {row['sent']} sent, {row['failed']} failed{latency and f', {latency}'}"


def _connection_pools(summary: "RunSummary") -> Iterator[str]:
    for row in summary.get("connection_pools") or ():
        yield (
            f"connection_pools.{row['source']}.{row['target']}: size {row['size']}, {row['open']} open, "
            f"utilisation {row['utilisation']:.3g}, mean queue {row['mean_queued']:.3g}, {row['waits']} waits, {row['timeouts']} timeouts"
        )


def _found(summary: "RunSummary") -> Iterator[str]:
    """The violated invariants, and the system's own metrics."""
    for violation in summary.get("breaches") or ():
        yield f"breaches.{violation['property']}: after {violation['at_ns'] / 1e9:.6g} s"
    for row in summary.get("metrics") or ():
        value = row["value"]
        yield f"metrics.{row['key']}: {value:.6g}" if isinstance(value, float) else f"metrics.{row['key']}: {value}"


def _lines(value: object, path: str = "") -> Iterator[str]:
    """The single figures, without the parts of verdicts."""
    if isinstance(value, dict):
        verdicts = {name for name in VERDICTS if f"{name}_template" in value or (name == "objective" and not path)}
        verdicts |= {f"{name}_{rest}" for name in verdicts for rest in ("template", "values")}
        for name, inner in value.items():
            if name not in verdicts:
                yield from _lines(inner, f"{path}.{name}" if path else name)
    elif not isinstance(value, list):
        yield f"{path}: {value:.6g}" if isinstance(value, float) else f"{path}: {value}"
