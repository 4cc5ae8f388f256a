"""Determines the unit of plain numbers: from the column name, or else by guessing from their magnitude."""

import re
from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.times import DATES, guess_unit, scaled, usual_unit
from simulator.importers.logs.vocabulary import UNIT_SECONDS, likely_unit, plain, unit_of
from simulator.scenarios.mistake import Mistake, Phrase

_EPOCH_FROM = 1e8  # seconds: smaller values are relative to the start of the file
_CODES = {
    str(code)
    for code in (
        101,
        200,
        201,
        202,
        204,
        206,
        301,
        302,
        303,
        304,
        307,
        308,
        400,
        401,
        403,
        404,
        405,
        409,
        410,
        413,
        415,
        422,
        429,
        499,
        500,
        501,
        502,
        503,
        504,
    )
}
_MS_GAP = 50  # integers with at least this mean gap are milliseconds, not seconds


def are_status_codes(texts: Sequence[str]) -> bool:
    """Whether most of the non-empty `texts` are HTTP status codes. A spreadsheet or pandas may have written 200 as 200.0."""
    present = [re.sub(r"(?<=\d)[.,]0{1,2}$", "", text.strip()) for text in texts if text.strip()]
    return sum(text in _CODES for text in present) * 2 > len(present)


def time_unit(mapping: Mapping, texts: Sequence[str]) -> tuple[str, bool]:
    """The unit of the timestamp column, and whether it is a guess. `texts` are the column's first values."""
    if mapping.time_unit != "auto":
        return mapping.time_unit, False
    present = [text for text in texts if text.strip()]
    unit = guess_unit(present) or usual_unit(present)
    if unit is None or are_status_codes(present):
        raise Mistake(
            "mapping.time",
            Phrase(
                N_('mapping.time must be a timestamp column, but {column} contains "{text}".'),
                column=mapping.time,
                text=next(iter(texts), "")[:40],
            ),
        )
    if unit in DATES:
        return unit, False
    numeric = [text for text in present if guess_unit([text]) not in (None, *DATES)]
    numbers = [scaled(text, 1) for text in numeric]
    if unit != "s" or max(numbers) >= _EPOCH_FROM:
        return unit, False
    if named := unit_of(mapping.time):
        return named, False
    if any(scaled(text, 1000) % 1000 for text in numeric) or len(numbers) < 2:
        return "s", False
    return ("ms" if max(numbers) - min(numbers) >= _MS_GAP * (len(numbers) - 1) else "s"), True


def length_seconds(mapping: Mapping, texts: Sequence[str]) -> tuple[float, str]:
    """The seconds per unit of the duration columns, and the unit's name if it is a guess. `texts` are their first values."""
    if mapping.duration_factor is not None:
        return mapping.duration_factor, ""
    if are_status_codes([text for text in texts if text.strip()]) and not any("." in text for text in texts):
        raise Mistake(
            "mapping.duration",
            Phrase(
                N_('mapping.duration must be a duration column, but {column} contains "{text}".'),
                column=mapping.duration,
                text=texts[0][:40],
            ),
        )
    if named := unit_of(mapping.duration or mapping.upstream or ""):
        return UNIT_SECONDS[named], ""
    unit = "us" if mapping.duration == "%D" else likely_unit(texts, mapping.format == "apache")
    in_seconds = unit == "s" or all(re.match(r"\d+\.\d{3}(?!\d)", text) for text in texts if text.strip("- "))
    if in_seconds and plain(mapping.duration or "") in ("request_time", "upstream_response_time", "reqtime", "apptime"):
        return 1.0, ""  # NGINX's variable names, always in seconds
    return UNIT_SECONDS[unit], "" if all(text[-1:] in ("s", "m", "h") for text in texts if text.strip("- ")) else unit
