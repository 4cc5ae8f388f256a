"""Renders the stored entries of an import report. Every interface shows these rows and this warning."""

from collections.abc import Callable, Iterable, Mapping
from string import Formatter
from typing import Generic, TypedDict, TypeVar

from simulator.engine.words import N_
from simulator.importers.report.reason import Reason
from simulator.importers.report.reasons import REASONS
from simulator.scenarios.import_report import ImportEntry
from simulator.scenarios.mistake import Phrase

Text = TypeVar("Text")
_PLACES_SHOWN, _WARNED = 3, 10
_OWN_WARNINGS = {
    "trace_strays": N_("Spans without a parent were not counted as requests, and their calls are not in the diagram: {names}."),
    "trace_exceeded_limit": N_("Check the given threads and pools. The traces show more requests at once: {names}."),
    "trace_fewer_cores": N_("Check the given cores. Spans slow down as if they were limited to: {names}."),
    "trace_rejected_limit": N_(
        "These limits were inferred, but are left unknown because they did not reproduce the traced latencies: {names}."
    ),
    "guessed_call": N_("The import guessed these calls, which could change the result: {names}."),
    "cyclic_call": N_("The import dropped these calls to avoid a cycle, which could change the result: {names}."),
    "startup_order": N_("The import took these dependencies for startup order and not for calls, which could change the result: {names}."),
    "several_entries": N_(
        "The import guessed that clients split their load among these entry points, which could change the result: {names}."
    ),
}


class Row(TypedDict, Generic[Text]):
    """`place` names the objects that have the field. `important`: the results may be noticeably off."""

    field: str
    place: str
    status: str
    important: bool
    note: Text


def rows_of(entries: Iterable[ImportEntry], render: Callable[[Phrase], Text]) -> list[Row[Text]]:
    """The entries with their sentences rendered."""
    return [
        {
            "field": entry.field,
            "place": _places(entry, len(entry.places)),
            "status": entry.status,
            "important": _reason(entry).warns,
            "note": render(explanation(_reason(entry), entry.values)),
        }
        for entry in entries
    ]


def warnings_of(entries: Iterable[ImportEntry]) -> list[Phrase]:
    """The sentences that belong beside every result: those of _OWN_WARNINGS, and one for all other important entries."""
    warning = [entry for entry in entries if _reason(entry).warns]
    own = [Phrase(_OWN_WARNINGS[entry.reason], names=_places(entry, _WARNED)) for entry in warning if entry.reason in _OWN_WARNINGS]
    important = [entry for entry in warning if entry.reason not in _OWN_WARNINGS]
    names = list(dict.fromkeys(map(_name, important)))
    listed = "; ".join(names[:_WARNED]) + (f"; … (+{len(names) - _WARNED})" if len(names) > _WARNED else "")
    sentence = N_("The import ignored or approximated these, which could change the result: {names}. The import report has the reasons.")
    return [*own, Phrase(sentence, names=listed)] if important else own


def explanation(reason: Reason, values: Mapping[str, int | str]) -> Phrase:
    """The reason's sentence. A scenario may come from anywhere, so values may be missing."""
    return Phrase(reason.template, **{name: values.get(name, "?") for _, name, _, _ in Formatter().parse(reason.template) if name})


def _reason(entry: ImportEntry) -> Reason:
    return REASONS.get(entry.reason, REASONS["unknown"])


def _name(entry: ImportEntry) -> str:
    places = _places(entry, _PLACES_SHOWN)
    return f"{entry.field} ({places})" if entry.field and places else entry.field or places


def _places(entry: ImportEntry, most: int) -> str:
    shown = entry.places[:most]
    return ", ".join(shown) + (f", … (+{entry.count - len(shown)})" if shown and entry.count > len(shown) else "")
