"""Keeps a HAProxy log with a custom log-format from being misread: its timers are bare numbers that only the format explains."""

import re
from collections.abc import Callable, Sequence

from simulator.engine.words import N_
from simulator.importers.logs.haproxy_columns import ACCEPT_DATES
from simulator.importers.logs.haproxy_format import CLF, is_ambiguous, is_haproxy
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.layout import SEEN, cutter, first_rows, fitted
from simulator.importers.logs.mapping import Mapping, parse_mapping
from simulator.scenarios.mistake import Mistake, Phrase

Cells = dict[str, Sequence[str]]

_DATE = re.compile(r"\d\d/[A-Z][a-z][a-z]/\d{4}:\d\d:\d\d:\d\d\.\d{3}(?!\d|Z| ?[-+]\d\d:?\d\d| UTC| GMT)")
_TAG = re.compile(r'[^{"]{0,200}?(?:\bhaproxy(?:\[\d+\])?: |\d haproxy \d+ |^<\d+>1 \S+ \S+ haproxy )')
_TIMERS = re.compile(r" [\w.-]+/[\w.<>-]+ (?:-?\d+/){2,}\+?\d+ ")
_PHASES = {"haproxy": ("$TR", "$Tw", "$Tc", "$Tr"), "haproxy_tcp": ("$Tw", "$Tc")}
_ROUNDING_MS = 2
_IDLE_SHARE = 0.25
"""From this fraction of the total duration on, the first timer of the HTTP log is more likely %Tq than %TR."""


def checked_proposal(propose: Callable[[list[str]], Mapping], head: list[str]) -> Mapping:
    """The Mapping that `propose` finds. Raises Mistake if HAProxy wrote the log in a format that cannot be inferred."""
    lines = [line[:SEEN] for line in head if line.strip()]
    marked = _most([bool(_TAG.match(line) or _DATE.search(line) or _TIMERS.search(line)) for line in lines])
    if _most([' "" "" ' in line for line in lines]) and fitted(CLF, tuple(lines))[1] > 0.5:
        return parse_mapping({"format": "pattern", "header": False, "pattern": CLF})
    try:
        mapping = propose(head)
    except Mistake as error:
        if marked and error.field == "mapping.pattern":
            raise _custom_format() from None
        raise
    return _checked(mapping, head, _most([bool(_TAG.match(line)) for line in lines])) if marked else mapping


def _checked(mapping: Mapping, head: list[str], tagged: bool) -> Mapping:
    parser = cutter(mapping, head)
    cells: Cells = dict(zip(parser.columns, zip(*first_rows(parser, head), strict=True), strict=False))
    if mapping.format in _PHASES:
        if _timers_add_up(mapping, cells):
            return mapping
        raise _custom_format()
    known = KNOWN.get(mapping.format)
    named = mapping.format in ("jsonl", "nginx_json", "ltsv") or (known.marks if known else mapping.format == "csv" and mapping.header)
    dated = _most([bool(_DATE.fullmatch(text)) for text in cells.get(mapping.time, ())])
    if named and dated and (mapping.duration or mapping.demand or mapping.format == "csv"):
        return mapping.model_copy(update={"time_is": "start"})  # HAProxy has no date for the end of a request
    if named and not dated and not tagged:  # a log store's record that quotes the line
        return mapping
    raise _custom_format()


def _custom_format() -> Mistake:
    return Mistake(
        "mapping.pattern",
        N_(
            "This looks like a HAProxy log with a custom format, whose fields cannot be identified from the "
            "lines alone. Pass the log-format line of your configuration as mapping.pattern."
        ),
    )


def _timers_add_up(mapping: Mapping, cells: Cells) -> bool:
    """Whether the last timer is the total, as in the default formats."""
    rows = zip(*(_milliseconds(cells[name]) for name in (str(mapping.duration), *_PHASES[mapping.format])), strict=True)
    excess = [sum(phases) > total + _ROUNDING_MS for total, *phases in rows]
    return sum(excess) * 4 <= len(excess)


def check_dialect(pattern: str, head: list[str]) -> None:
    """Raise Mistake if `pattern` is HAProxy's and matches no line, or is also valid for Apache but the lines are not Apache's."""
    if is_haproxy(pattern) and any(head) and not fitted(pattern, tuple(line[:SEEN] for line in head))[1]:
        raise Mistake(
            "mapping.pattern",
            N_(
                "mapping.pattern was read as HAProxy's log-format, but none of the first lines matches it. "
                "Check that it is the format of the frontend that wrote this log."
            ),
        )
    if is_ambiguous(pattern) and (not re.search(r"%t\b", pattern) or _most([bool(_DATE.search(line)) for line in head if line.strip()])):
        raise Mistake(
            "mapping.pattern",
            N_(
                "mapping.pattern has only variables that both Apache and HAProxy have, with different meanings, and the lines do not match "
                "it as an Apache format with a timestamp. If it is HAProxy's, start it with log-format."
            ),
        )


def timer_doubt(mapping: Mapping, columns: list[str], head: Sequence[Sequence[str]]) -> Phrase | None:
    """A warning if the times of a HAProxy log may include the idle time of keep-alive connections. `head` has each column's first cells."""
    cells: Cells = dict(zip(columns, head, strict=False))
    if mapping.pattern and is_haproxy(mapping.pattern):
        if mapping.time not in ACCEPT_DATES and mapping.duration != "%Tt":
            return None
        if not (mapping.path or mapping.status or mapping.upstream or "%Ta" in columns):
            return Phrase(KNOWN["haproxy_tcp"].note)
        return Phrase(
            N_(
                "On a keep-alive connection, {column} counts from the end of the previous request. Log %tr and %Ta for exact "
                "arrival times and durations."
            ),
            column=mapping.time if mapping.time in ACCEPT_DATES else "%Tt",
        )
    if mapping.format == "haproxy" and sum(_milliseconds(cells.get("$TR", ()))) > _IDLE_SHARE * sum(_milliseconds(cells.get("$Ta", ()))):
        return Phrase(
            N_(
                "The first timer was read as %TR, but it is unusually long. If it is %Tq, which includes the idle time of "
                "keep-alive connections, pass your log-format as mapping.pattern."
            )
        )
    return None


def _milliseconds(texts: Sequence[str]) -> list[int]:
    return [int(text) if re.fullmatch(r"\+?\d{1,12}", text) else 0 for text in texts]


def _most(marks: list[bool]) -> bool:
    return sum(marks) * 2 > len(marks)
