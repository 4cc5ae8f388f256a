"""Warnings about how a log was parsed, and errors for implausible mappings."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.mapping import Mapping
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.columns import Column, Columns

if TYPE_CHECKING:
    from simulator.importers.logs.roles import Roles

_UNITS = {"s": N_("seconds"), "ms": N_("milliseconds"), "us": N_("microseconds"), "ns": N_("nanoseconds")}
_TICKS = {60 * S: N_("whole minutes"), S: N_("whole seconds"), 100 * MS: N_("tenths of a second"), 10 * MS: N_("hundredths of a second")}
_FEW = 20


def no_requests(refused: Sequence[tuple[int, Phrase]], count: int = 0) -> Mistake:
    """The error for a log without a valid row. `refused` holds the first of `count` rejected rows, with reasons."""
    if not refused:
        return Mistake("file", N_("The file contains no requests: it is empty or has only a header."))
    line, reason = refused[0]
    sentence = N_("No rows could be parsed (total: {count:,}). Line {line}: {reason}.")
    return Mistake("file", Phrase(sentence, count=count or len(refused), line=line, reason=reason))


def check(columns: Columns, mapping: Mapping, roles: "Roles") -> None:
    """Reject a guessed duration unit if it makes most requests last longer than the whole log."""
    if "duration" not in columns or mapping.duration_factor is not None or columns.count < _FEW:
        return
    duration, times = columns["duration"], columns["time"]
    if np.count_nonzero(duration > max(int(times.max() - times.min()), S)) * 2 > len(duration):
        sentence = N_("With these settings, most requests would last longer than the time span of the log. Check that {column} is the "
                      "request duration and that its unit is correct.")
        raise Mistake("mapping.duration_factor", Phrase(sentence, column=mapping.duration))


def remarks(columns: Columns, refused: int, mapping: Mapping, roles: "Roles") -> list[Phrase]:
    """Warnings about the parsed rows, which must still be in file order. `refused` is the number of rejected rows."""
    known, times = KNOWN.get(mapping.format), columns["time"]
    found = [_refused(len(times), refused), Phrase(known.note) if known and known.note else None,
             _time_guess(times, mapping, roles.time_guess), _length_guess(columns.get("duration"), mapping, roles.length_guess)]
    if "duration" not in columns:
        found.append(_disorder(times))
    return [remark for remark in found if remark]


def spread_remark(tick: int) -> Phrase:
    """The warning that requests with the same timestamp were spread over a tick."""
    ticks = Phrase(_TICKS[tick]) if tick in _TICKS else Phrase(N_("increments of {tick}"), tick=length(tick))
    return Phrase(
        N_("Timestamps are recorded in {grain}, so requests that share a timestamp were spread deterministically across that interval."),
                  grain=ticks)


def length(ns: float) -> Phrase:
    """A human-readable duration: 84.1 s, 23.4 h."""
    for least, size, words in ((2 * 86_400 * S, 86_400 * S, N_("{number} days")), (7200 * S, 3600 * S, N_("{number} h")),
                               (120 * S, 60 * S, N_("{number} min")), (S, S, N_("{number} s"))):
        if ns >= least:
            return Phrase(words, number=f"{ns / size:.3g}")
    return Phrase(N_("{number} ms"), number=f"{ns / 1e6:.3g}")


def _time_guess(times: Column, mapping: Mapping, unit: str) -> Phrase | None:
    if not unit:
        return None
    span, other = float(times.max() - times.min()), "s" if unit == "ms" else "ms"
    return Phrase(
        N_("The unit of {column} was guessed. If the values are {unit}, the log spans {span}; if they were {other}, it would span "
           "{other_span}."),
        column=mapping.time, unit=Phrase(_UNITS[unit]), span=length(span), other=Phrase(_UNITS[other]),
        other_span=length(span * 1000 if other == "s" else span / 1000))


def _length_guess(duration: Column | None, mapping: Mapping, unit: str) -> Phrase | None:
    if not unit or duration is None or not np.any(duration >= 0):
        return None
    return Phrase(N_("The unit of {column} was guessed. If the values are {unit}, the mean request duration is {mean}."),
                  column=mapping.duration, unit=Phrase(_UNITS[unit]), mean=length(float(duration[duration >= 0].mean())))


def _disorder(times: Column) -> Phrase | None:
    count = int(np.count_nonzero(times[1:] < times[:-1]))
    return Phrase(N_("Rows out of order: {count:,}. All rows were sorted by timestamp."), count=count) if count else None


def _refused(read: int, refused: int) -> Phrase | None:
    if refused <= read:
        return None
    return Phrase(N_("More rows were rejected ({refused:,}) than parsed ({read:,}). Check the column mapping."), refused=refused, read=read)
