"""Warnings about how a log was parsed, and errors for implausible mappings."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from simulator.engine.clock import MAX_NS, MS, S
from simulator.engine.words import N_
from simulator.importers.logs.choice import is_phase
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.unit_evidence import CERTAIN, unit_weights
from simulator.importers.logs.vocabulary import UNIT_SECONDS
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.columns import Column, Columns, slices

if TYPE_CHECKING:
    from simulator.importers.logs.roles import Roles

_UNITS = {"s": N_("seconds"), "ms": N_("milliseconds"), "us": N_("microseconds"), "ns": N_("nanoseconds")}
_TICKS = {60 * S: N_("whole minutes"), S: N_("whole seconds"), 100 * MS: N_("tenths of a second"), 10 * MS: N_("hundredths of a second")}
_FEW = 20
_SAMPLE = 100_000

EXCLUDED = N_("Requests that were left out by Row conditions (mapping.only): {count:,}.")


def no_requests(refused: Sequence[tuple[int, Phrase]], count: int = 0) -> Mistake:
    """The error for a log without a valid row. `refused` holds the first of `count` rejected rows, with reasons."""
    if not refused:
        return Mistake("file", N_("The file contains no requests: it is empty or has only a header."))
    line, reason = refused[0]
    sentence = N_("No rows could be parsed (total: {count:,}). Line {line}: {reason}.")
    return Mistake("file", Phrase(sentence, count=count or len(refused), line=line, reason=reason))


def none_selected(count: int) -> Mistake:
    """The error for conditions that exclude `count` requests and leave only invalid rows."""
    sentence = N_("Row conditions (mapping.only): {count:,} requests were left out, and none of the other rows could be parsed.")
    return Mistake("mapping.only", Phrase(sentence, count=count))


def settle_unit(columns: Columns, mapping: Mapping, roles: "Roles") -> None:
    """Replace the duration unit that was guessed from the first rows by the one that the log supports. Raises Mistake if none is clear."""
    if not roles.length_guess or "duration" not in columns:
        return
    guessed = UNIT_SECONDS[roles.length_guess]
    timed = columns["duration"][:_SAMPLE] >= 0
    values = np.round(columns["duration"][:_SAMPLE][timed] / (guessed * S), 9)
    if len(values) < _FEW or not values.any():
        return
    weights = unit_weights(columns["time"][:_SAMPLE][timed], values, roles.notation, mapping.time_is == "start")
    unit, other = sorted(weights, key=weights.__getitem__, reverse=True)[:2]
    if weights[unit] < CERTAIN:
        sentence = N_(
            "The unit of {column} is ambiguous: the mean request duration is {mean} if the values are {unit}, and {other_mean} "
            "if they are {other}. Which is correct?"
        )
        raise Mistake(
            "mapping.duration_factor",
            Phrase(
                sentence,
                column=mapping.duration,
                unit=Phrase(_UNITS[unit]),
                mean=length(values.mean() * UNIT_SECONDS[unit] * S),
                other=Phrase(_UNITS[other]),
                other_mean=length(values.mean() * UNIT_SECONDS[other] * S),
            ),
        )
    for name in ("duration", "upstream", "queued") if unit != roles.length_guess else ():
        for part in slices(columns[name]) if name in columns else ():
            part[part > 0] = np.rint(np.minimum(part[part > 0] * (UNIT_SECONDS[unit] / guessed), MAX_NS))
    roles.length_guess = unit


def check(columns: Columns, mapping: Mapping, roles: "Roles") -> None:
    """Reject a guessed duration unit if it makes most requests last longer than the whole log."""
    if "duration" not in columns or mapping.duration_factor is not None or columns.count < _FEW or mapping.format.startswith("gatling"):
        return
    duration, times = columns["duration"], columns["time"]
    if np.count_nonzero(duration > max(int(times.max() - times.min()), S)) * 2 > len(duration):
        sentence = N_(
            "With these settings, most requests would last longer than the time span of the log. Check that {column} is the "
            "request duration and that its unit is correct."
        )
        raise Mistake("mapping.duration_factor", Phrase(sentence, column=mapping.duration))


def remarks(columns: Columns, refused: int, mapping: Mapping, roles: "Roles") -> list[Phrase]:
    """Warnings about the parsed rows, which must still be in file order. `refused` is the number of rejected rows."""
    known, times = KNOWN.get(mapping.format), columns["time"]
    found = [
        _refused(len(times), refused),
        Phrase(known.note) if known and known.note else None,
        _time_guess(times, mapping, roles.time_guess),
        _length_guess(columns.get("duration"), mapping, roles.length_guess),
        *_left_out(roles.selection.skipped, roles.selection.excluded),
        *roles.survey.streams.list_warnings(),
        *roles.survey.cache.list_warnings(),
        roles.doubt,
        _durations(columns.get("duration"), mapping),
    ]
    if "duration" not in columns:
        found.append(_disorder(times))
    return [remark for remark in found if remark]


def spread_remark(tick: int) -> Phrase:
    """The warning that requests with the same timestamp were spread over a tick."""
    ticks = Phrase(_TICKS[tick]) if tick in _TICKS else Phrase(N_("increments of {tick}"), tick=length(tick))
    return Phrase(
        N_("Timestamps are recorded in {grain}, so requests that share a timestamp were spread deterministically across that interval."),
        grain=ticks,
    )


def length(ns: float) -> Phrase:
    """A human-readable duration: 84.1 s, 23.4 h."""
    for least, size, words in (
        (2 * 86_400 * S, 86_400 * S, N_("{number} days")),
        (7200 * S, 3600 * S, N_("{number} h")),
        (120 * S, 60 * S, N_("{number} min")),
        (S, S, N_("{number} s")),
    ):
        if ns >= least:
            return Phrase(words, number=f"{ns / size:.3g}")
    return Phrase(N_("{number} ms"), number=f"{ns / 1e6:.3g}")


def _time_guess(times: Column, mapping: Mapping, unit: str) -> Phrase | None:
    if not unit:
        return None
    span, other = float(times.max() - times.min()), "s" if unit == "ms" else "ms"
    return Phrase(
        N_(
            "The unit of {column} was guessed. If the values are {unit}, the log spans {span}; if they were {other}, it would span "
            "{other_span}."
        ),
        column=mapping.time,
        unit=Phrase(_UNITS[unit]),
        span=length(span),
        other=Phrase(_UNITS[other]),
        other_span=length(span * 1000 if other == "s" else span / 1000),
    )


def _length_guess(duration: Column | None, mapping: Mapping, unit: str) -> Phrase | None:
    if not unit or (mapping.duration, unit) == ("%D", "us") or duration is None or not np.any(duration >= 0):
        return None
    return Phrase(
        N_("The unit of {column} was guessed. If the values are {unit}, the mean request duration is {mean}."),
        column=mapping.duration,
        unit=Phrase(_UNITS[unit]),
        mean=length(float(duration[duration >= 0].mean())),
    )


def _left_out(skipped: int, excluded: int) -> list[Phrase]:
    sentences = (N_("Lines that were left out because they are not separate requests: {count:,}."), EXCLUDED)
    return [Phrase(sentence, count=count) for sentence, count in zip(sentences, (skipped, excluded), strict=True) if count]


def _durations(duration: Column | None, mapping: Mapping) -> Phrase | None:
    if duration is None:
        return None
    if len(duration) >= _FEW and duration.min() == duration.max() >= 0:
        return Phrase(N_("{column} has the same value in every row. Check that it is the request duration."), column=mapping.duration)
    if mapping.format != "aws_nlb" and " + " not in (mapping.duration or "") and is_phase(mapping.duration or ""):
        return Phrase(N_("{column} may cover only a part of each request. Check that it is the request duration."), column=mapping.duration)
    count = int(np.count_nonzero(duration < 0))
    return Phrase(N_("Requests without a duration: {count:,}."), count=count) if count else None


def _disorder(times: Column) -> Phrase | None:
    count = int(np.count_nonzero(times[1:] < times[:-1]))
    return Phrase(N_("Rows out of order: {count:,}. All rows were sorted by timestamp."), count=count) if count else None


def _refused(read: int, refused: int) -> Phrase | None:
    if refused <= read:
        return None
    return Phrase(N_("More rows were rejected ({refused:,}) than parsed ({read:,}). Check the column mapping."), refused=refused, read=read)
