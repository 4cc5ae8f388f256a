"""Turns a reader's findings into the entries that are stored: merged, bounded, and with the important ones first."""

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import NamedTuple

from simulator.importers.report.log_reasons import LOG_REASONS
from simulator.importers.report.reasons import REASONS
from simulator.scenarios.import_report import MAX_ENTRIES, MAX_PLACES, MAX_TEXT, ImportEntry

Values = Mapping[str, int | str]
_STATUSES = ("ignored", "approximated", "used")
_OF_CALLS = ("guessed_call", "cyclic_call", "route_dropped", "startup_order", "proxy_store", "equal_split", "guessed_consumer")


class Finding(NamedTuple):
    """What became of a field of the object `place`. Either may be empty. `reason` is a key of REASONS."""

    field: str
    reason: str
    place: str = ""
    values: Values = MappingProxyType({})


def condensed(findings: Iterable[Finding]) -> list[ImportEntry]:
    """One entry for the same finding in several places, in the order in which every interface shows them."""
    places: dict[tuple[str, str, tuple[tuple[str, int | str], ...]], dict[str, None]] = {}
    for found in findings:
        places.setdefault((found.field, found.reason, tuple(found.values.items())), {})[found.place] = None
    keys = sorted(places, key=lambda key: _rank(key[1]))
    shown = keys if len(keys) <= MAX_ENTRIES else keys[: MAX_ENTRIES - 1]
    entries = [_entry(field, reason, list(places[field, reason, values]), dict(values)) for field, reason, values in shown]
    return entries if shown is keys else [*entries, _entry("…", "truncated", [""], {"count": len(keys) - len(shown)})]


def with_finding(entries: Iterable[ImportEntry], found: Finding) -> list[ImportEntry]:
    """The entries with a later finding in its place."""
    return sorted([*entries, *condensed([found])], key=lambda entry: _rank(entry.reason))


def _rank(key: str) -> tuple[int, bool, int]:
    """Guessed and dropped calls, the other entries that warn, then the rest by status. What a log has beside its requests comes last."""
    reason = REASONS.get(key, REASONS["unknown"])
    is_surplus = (key in LOG_REASONS or key == "truncated") and reason.status == "ignored" and not reason.warns
    of_calls = _OF_CALLS.index(key) if key in _OF_CALLS else len(_OF_CALLS)
    return of_calls, not reason.warns, len(_STATUSES) if is_surplus else _STATUSES.index(reason.status)


def _entry(field: str, reason: str, places: list[str], values: Values) -> ImportEntry:
    return ImportEntry(
        field=_text(field),
        places=[_text(place) for place in places[:MAX_PLACES] if place],
        count=len(places),
        status=REASONS[reason].status,
        reason=reason,
        values={name: _text(value) or "?" if isinstance(value, str) else value for name, value in values.items()},
    )


def _text(text: str) -> str:
    """Names from a file must neither control a terminal nor break a database."""
    shown = text if len(text) <= MAX_TEXT else f"{text[: MAX_TEXT - 1]}…"
    return "".join(character if character.isprintable() else "\ufffd" for character in shown)
