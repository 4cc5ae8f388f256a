"""Proposes how to read a file: its format by name where it is known, else its columns by what they are called and hold."""

import re
from collections.abc import Callable
from collections.abc import Mapping as Names
from decimal import Decimal
from itertools import pairwise
from typing import Any

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.importers.logs.formats import Combined, Cutter, Fields, Objects
from simulator.importers.logs.inference import inferred
from simulator.importers.logs.known import KNOWN, SUMMARIES, Known
from simulator.importers.logs.layout import SEEN, cutter, delimiter_of, first_rows, fitted, has_header, column_indices, table
from simulator.importers.logs.mapping import FACTOR, Mapping, parse_mapping
from simulator.importers.logs.patterns import Manner, parsed, roles
from simulator.importers.logs.remarks import no_requests
from simulator.scenarios.recordings.requests import UNKNOWN
from simulator.importers.logs.ticks import tick_of
from simulator.importers.logs.times import NotATime, scaled, usual_unit
from simulator.importers.logs.units import are_status_codes, time_unit
from simulator.importers.logs.values import BAD, Times, decimal_mark, lengths
from simulator.importers.logs.vocabulary import ROLES, UNIT_SECONDS, normalized, is_clock, is_end, is_length, is_start, plain, unit_of

_LINES = 60
_NGINX = {"request_time", "upstream_response_time", "body_bytes_sent", "body_bytes", "time_local", "time_iso8601", "http_user_agent"}
_SETTLED_BY = {"time": ("time_unit", "time_is"), "duration": ("duration_factor",), "demand": ("demand_factor",)}
"""What was proposed for one column does not hold for another."""

_FACTORS = ((r"tokens?$|length$", 0.02), (r"duration|request.?time|service.?time", 1.0))


def propose(head: list[str]) -> Mapping:
    """A Mapping that suits a file which begins with the lines `head`; Mistake where no column can be a time."""
    mapping = _proposed(head)
    cutting = cutter(mapping, head)
    rows = first_rows(cutting, head)
    places = column_indices(mapping.time, cutting.columns)
    texts = [" ".join(row[at] for at in places) for row in rows]
    times = Times(time_unit(mapping, texts)[0], decimal_mark(texts, mapping.delimiter)).column(texts)
    ticking = mapping.format in KNOWN and KNOWN[mapping.format].tick_ns
    return mapping.model_copy(update={"spread": True}) if ticking or tick_of(times[times != BAD]) else mapping


def agreed(mapping: Mapping | dict[str, Any] | None, head: list[str]) -> Mapping:
    """`mapping` as a Mapping. One that names no format is an answer to a question: everything else is proposed."""
    if isinstance(mapping, Mapping):
        return mapping
    if mapping and ("format" in mapping or "pattern" in mapping):
        return parse_mapping(_columns(mapping, head) | mapping)
    proposed = propose(head)
    if not mapping:
        return proposed
    settled = {name for role, names in _SETTLED_BY.items() if role in mapping for name in names}
    before = {name: value for name, value in proposed.model_dump(mode="json").items() if name not in settled}
    return parse_mapping(before | mapping)


def _columns(mapping: Names[str, Any], head: list[str]) -> dict[str, Any]:
    """What else to say of a file whose format alone is told, so that its columns are found."""
    form = mapping.get("format", "pattern")
    if "time" in mapping or form not in ("csv", "jsonl"):
        return {"format": form}
    settled: dict[str, Any] = {}
    if form == "csv":
        lines = [line[:SEEN] for line in head if line.strip()]
        delimiter = str(mapping.get("delimiter", delimiter_of(lines)))
        settled = {"delimiter": delimiter, "header": mapping.get("header", has_header(lines, delimiter))}
    return {"format": form} | settled | _unnamed(table(head, **settled) if settled else Objects(head), head, form == "jsonl")


def _unnamed(cutter: Cutter, head: list[str], logged: bool) -> dict[str, Any]:
    """The columns of a format that nobody knows."""
    rows = first_rows(cutter, head)
    return _by_name({name: [row[at] for row in rows] for at, name in enumerate(cutter.columns)}, logged)


def _proposed(head: list[str]) -> Mapping:
    lines = [line[:SEEN] for line in head if line.strip()]
    if not lines:
        raise Mistake("file", N_("The file is empty."))
    if sum(line.lstrip().startswith("{") for line in lines) * 2 > len(lines):
        return _named("jsonl", Objects(head), head, "objects", {})
    if any(line.lstrip('"').startswith("#Fields:") for line in lines):
        return _named("w3c", Fields(head), head, "fields", {})
    return _lines(lines) or _table(head, lines)


def numbers(texts: list[str]) -> bool:
    """Whether most of `texts` are numbers, empty ones aside."""
    texts = [text for text in texts if text.strip()]
    return sum(map(_is_number, texts)) * 2 > len(texts)


def _lines(lines: list[str]) -> Mapping | None:
    """Of lines with a pattern: a known one, the combined format, or one that is found by looking."""
    some = lines[:_LINES]
    for key, known in KNOWN.items():
        for pattern in known.patterns:
            if _may_fit(pattern, known, some) and (found := _fitting(key, known, pattern, lines)):
                return found
    plain_rows = first_rows(combined := Combined(some), some)
    if len(plain_rows) * 2 > len(some) and "extra 1" not in combined.columns:
        return Mapping(format="combined", header=False, time="time", path="request", status="status", client="client")
    found_roles = inferred(some)
    if found_roles and fitted(found_roles["pattern"], tuple(lines))[1] > 0.5:
        return Mapping.model_validate({"header": False, **found_roles})
    return None


def _may_fit(pattern: str, known: Known, lines: list[str]) -> bool:
    """A quick look whether half of the lines could follow the pattern, whatever stands before and behind it."""
    test = re.compile(rf"(?:.*? )??{parsed(pattern).expression((), Manner(loose=True))}\n")
    own = [line for line in lines if not (known.others and re.match(known.others, line))]
    return sum(bool(test.match(f"{line}\n")) for line in own) * 2 > len(own)


def _fitting(key: str, known: Known, pattern: str, lines: list[str]) -> Mapping | None:
    """The Mapping of a known pattern, if its times are times and its durations numbers."""
    settled = dict(known.mapping) or roles(pattern)
    cutter, share = fitted(pattern, tuple(lines), known.others)
    cells = dict(zip(cutter.columns, zip(*first_rows(cutter, lines), strict=True), strict=True)) if share > 0.5 else {}
    times, lengths = list(cells.get(settled["time"], ())), list(cells.get(settled["duration"].split(" ")[0], ()))
    if not times or usual_unit(times) != settled.get("time_unit", "iso") or not _lengths_of_time(lengths):
        return None
    own = {"pattern": pattern} if pattern != known.patterns[0] else {}
    return Mapping.model_validate({"format": key, "header": False, **settled, **own})


def _table(head: list[str], lines: list[str]) -> Mapping:
    delimiter = delimiter_of(lines)
    header = has_header(lines, delimiter)
    return _named("csv", table(head, delimiter, header), head, "table", {"header": header, "delimiter": delimiter})


def _named(generic: str, cutter: Cutter, head: list[str], kind: str, settled: dict[str, Any]) -> Mapping:
    """The Mapping of a format that is told by the names of its columns, or of one that nobody knows."""
    names = {normalized(name): name for name in cutter.columns}
    rows = first_rows(cutter, head)
    if not rows:
        raise no_requests(next((part.refused for part in cutter.cut(["\n".join([*head, ""])], []) if part.refused), []))
    for title, marks in SUMMARIES.items():
        if set(map(normalized, marks)) <= set(names):
            raise Mistake("file", Phrase(
                N_("The file is {title}, which contains aggregates rather than individual requests. Upload a log with one line per "
                   "request."), title=Phrase(title)))
    for key, known in KNOWN.items():
        if known.kind == kind and known.marks and set(map(normalized, known.marks)) <= set(names):
            return Mapping.model_validate({"format": key, **settled, **_present(known.mapping, names)})
    if kind == "objects" and _NGINX & set(cutter.columns):
        generic = "nginx_json"
    if generic == "w3c":
        present = _present(KNOWN["w3c"].mapping, names)
        if "time" not in present:
            raise _timeless()
        return Mapping.model_validate({"format": "w3c", **present})
    return Mapping.model_validate({"format": generic, **settled, **_unnamed(cutter, head, kind == "objects")})


def _present(mapping: Names[str, Any], names: dict[str, str]) -> dict[str, Any]:
    """The fields of a known format whose columns are there, as they are written there."""
    found = {}
    for field, value in mapping.items():
        options = value if isinstance(value, tuple) else (value,)
        if not isinstance(options[0], str) or field in ("time_is", "time_unit"):
            found[field] = value
        else:
            there = [option for option in options if all(normalized(part) in names for part in option.split(" + "))]
            if there:
                found[field] = " + ".join(names[normalized(part)] for part in there[0].split(" + "))
    return found


def _timeless() -> Mistake:
    return Mistake("mapping.pattern", N_("No column contains timestamps or numbers. Upload a CSV, JSON Lines or access log file with a "
                                         "timestamp for each request."))


def _by_name(cells: dict[str, list[str]], logged: bool) -> dict[str, Any]:
    """Roles of columns that nobody knows. logged: as the lines of a program's log, which are written at the end."""
    time = _time(cells)
    if time is None:
        raise _timeless()
    found: dict[str, Any] = {"time": time}
    for role, words in ROLES.items():
        fits = _FITS.get(role, _lengths_of_time)
        column = next((name for word in words for name, texts in cells.items()
                       if name != time and name not in found.values() and re.search(word, plain(name)) and fits(texts)), None)
        if column:
            found[role] = column
    if not {"duration", "upstream", "demand"} & set(found):  # in another language, the unit tells
        column = next((name for name, texts in cells.items() if name not in found.values() and unit_of(name) and _lengths_of_time(texts)), None)
        found |= {"duration": column} if column else {}
    return found | _lengths(found, cells, logged)


def _lengths(found: dict[str, Any], cells: dict[str, list[str]], logged: bool) -> dict[str, Any]:
    """Units, and what the time is that of."""
    settled: dict[str, Any] = {}
    if "demand" in found:
        settled["demand_factor"] = factor(found["demand"])
    if "upstream" in found and "duration" not in found:
        settled["duration"] = found["upstream"]
    if "duration" not in found | settled:
        end = next((name for name in cells if is_end(name) and name != found["time"]
                    and usual_unit(cells[name]) == usual_unit(cells.get(found["time"], [])) is not None), None)
        return settled | ({"duration": f"{end} - {found['time']}"} if end else {})
    if is_end(found["time"]) or (logged and not is_start(found["time"])):
        settled["time_is"] = "end"
    return settled


def factor(column: str) -> float:
    """Seconds of work for each 1 in a column of this name."""
    unit = unit_of(column)
    return UNIT_SECONDS[unit] if unit else next((value for pattern, value in _FACTORS if re.search(pattern, column, re.I)), FACTOR)


def _time(cells: dict[str, list[str]]) -> str | None:
    def score(name: str) -> float:
        unit = usual_unit(cells[name])
        named, risen = is_clock(name), _rises(cells[name])
        if unit is None or are_status_codes(cells[name]) or not (unit == "iso" or named or risen or len(cells) == 1):
            return 0.0
        return 1.0 + 2.0 * (unit == "iso") + 1.5 * named + 0.2 * is_start(name) + 0.5 * risen - 0.5 * is_length(name)

    best = max(cells, key=score, default=None)
    if best is None or score(best) <= 0:
        return None
    if all(_CLOCK.match(text.strip()) for text in cells[best]):
        day = next((name for name, texts in cells.items() if all(_DAY.fullmatch(text.strip()) for text in texts)), None)
        return f"{day} + {best}" if day else best
    return best


def _is_number(text: str) -> bool:
    try:
        scaled(text, 1)
    except NotATime:
        return False
    return True


def _rises(texts: list[str]) -> bool:
    """Whether most of the numbers in `texts` are no smaller than the one before, as times in a log are."""
    values = [scaled(text, 1_000_000) for text in texts if _is_number(text)]
    return len(set(values)) > 1 and sum(first <= second for first, second in pairwise(values)) >= 0.8 * (len(values) - 1)


def _lengths_of_time(texts: list[str]) -> bool:
    """Whether most of `texts` are numbers, with a unit, a decimal comma or an exponent if need be."""
    there = [value for value in _LENGTHS.column(texts) if value != UNKNOWN]
    return sum(value != BAD for value in there) * 2 > len(there)


_CLOCK = re.compile(r"\d\d?:\d\d")
_DAY = re.compile(r"\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/. ](\d\d?|[A-Z][a-z][a-z])[-/. ]\d{2,4}|\d{8}")
_LENGTHS = lengths(Decimal(1), ",")
_FITS: dict[str, Callable[[list[str]], bool]] = {
    "status": are_status_codes, "method": lambda texts: sum(text.isalpha() for text in texts) * 2 > len(texts),
    "path": lambda texts: any(text.strip() for text in texts) and not numbers(texts),
    "query": lambda _texts: True, "key": lambda _texts: True,
}
