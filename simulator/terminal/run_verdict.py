"""The verdict of a run as marked sentences, worst first."""

from collections.abc import Iterator
from typing import NamedTuple

from simulator.engine.properties import Property
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import counted, restored
from simulator.terminal.fields import Fields
from simulator.terminal.page import Tone
from simulator.terminal.units import moment, number, quantity

_SEVERITY = (Tone.BAD, Tone.GOOD, Tone.WARNING, Tone.NOTE)


class Finding(NamedTuple):
    """A sentence of the verdict, and what exactly happened."""

    tone: Tone
    sentence: str
    detail: str = ""


def findings(document: ScenarioDocument, summary: Fields) -> list[Finding]:
    """At least one finding. The first is the verdict."""
    load = list(_load(summary))
    found = [*_violations(document, summary), *load]
    if not summary.rows("breaches") and (checked := invariants(document, summary)):
        found.append(Finding(Tone.GOOD, f"No invariant violated ({len(checked)} checked)."))
    found = sorted(found, key=lambda finding: _SEVERITY.index(finding.tone))
    found = found or [Finding(Tone.NOTE, "The run finished. It has no invariants.")]
    return [*found, *_wrong_results(document, summary), *([] if load else _operations(summary))]


def invariants(document: ScenarioDocument, summary: Fields) -> list[Property]:
    """The invariants that the run was checked against."""
    if "promises" in summary.raw:
        return [check for check in document.facts.properties if check.key in summary.texts("promises")]
    return [check for check in document.facts.properties if check.always and check.applies(document.options)]


def invariant_sentence(document: ScenarioDocument, key: str) -> str:
    """What the invariant `key` states."""
    return next((check.sentence for check in document.facts.properties if check.key == key), key)


def violation_detail(violation: Fields) -> str:
    """What happened when an invariant was violated."""
    return str(restored({"template": violation.text("template"), "values": violation.part("values").raw}))


def _violations(document: ScenarioDocument, summary: Fields) -> Iterator[Finding]:
    for violation in sorted(summary.rows("breaches"), key=lambda row: row.count("at_ns")):
        sentence = invariant_sentence(document, violation.text("property"))
        yield Finding(Tone.BAD, f"Invariant violated at {moment(violation.number('at_ns'))}: {sentence}", violation_detail(violation))


def _load(summary: Fields) -> Iterator[Finding]:
    """The sentences repeat each other, so one that another already contains is left out."""
    tones = {
        "service": _tone(summary.get("served")),
        "objective.sentence": _tone(summary.get("objective.met")),
        "stability": _tone(summary.get("stable")),
        "failures": Tone.WARNING,
        "unused_link": Tone.WARNING,
        "bottleneck_sentence": Tone.WARNING if summary.get("bottleneck_details.saturated") else Tone.NOTE,
        "guess_note": Tone.WARNING,
    }
    said = ""
    for path, tone in tones.items():
        sentence = summary.text(path)
        is_implied = path == "stability" and summary.get("stable") and summary.get("served") and said
        if sentence and sentence not in said and not is_implied:
            said += sentence
            yield Finding(tone, sentence)


def _tone(holds: object) -> Tone:
    return Tone.GOOD if holds else Tone.BAD


def _wrong_results(document: ScenarioDocument, summary: Fields) -> Iterator[Finding]:
    for metric in summary.rows("metrics"):
        if metric.text("key") in document.facts.error_metrics and metric.get("value"):
            yield Finding(Tone.WARNING, f"{metric.text('title')}: {quantity(metric.get('value'), metric.text('unit'))}.")


def _operations(summary: Fields) -> Iterator[Finding]:
    ok, failed, unknown, pending = (summary.count(f"operations.{name}") for name in ("ok", "fail", "info", "open"))
    parts = [
        f"{number(count)} {words}"
        for count, words in ((failed, "failed"), (unknown, "with unknown outcome"), (0 if ok else pending, "still pending"))
        if count
    ]
    if parts:
        total = counted(ok + failed + unknown + pending, "operation")
        yield Finding(Tone.WARNING, f"{f'{number(ok)} of {total}' if ok else 'No operation'} succeeded: {', '.join(parts)}.")
