"""Lists what became of each column of a log, and the kinds of line that were left out.

The list starts from all columns, and only those that the reader extracts for a purpose count as used.
"""

import re
from collections.abc import Iterator

import numpy as np

from simulator.importers.logs.choice import RARE
from simulator.importers.logs.dialects import dialect_of
from simulator.importers.logs.failures import AMBIGUOUS_STATUS_0
from simulator.importers.logs.formats import Cutter
from simulator.importers.logs.jmeter import TRANSACTION
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.roles import Roles
from simulator.importers.logs.survey import MAX_KEYS, NESTED_ROWS, NESTED_STEP, Survey
from simulator.importers.logs.unused import concern_of, is_harmless, is_other_duration
from simulator.importers.report.entries import Finding
from simulator.scenarios.import_report import ImportEntry
from simulator.scenarios.recordings.columns import Columns

_DETECTED = ("csv", "jsonl", "nginx_json", "ltsv", "text", "nginx", "apache", "pattern", "combined")
"""Formats in which the duration is chosen by name or shape, so that another column could be the right one."""

_PAIR = re.compile(r'(?<!\S)([A-Za-z_][\w.-]{0,59})="?([^\s"]*)')


def findings(mapping: Mapping, parser: Cutter, head: list[str], roles: Roles, columns: Columns, refused: int) -> Iterator[Finding]:
    """The findings for a log that has been read into `columns`, with `refused` rejected rows."""
    survey, used = roles.survey, _used(parser, roles)
    chosen = survey.values.get(mapping.duration or "", ())
    is_open = not mapping.duration or (mapping.format in _DETECTED and "duration" not in dialect_of(parser.columns)[0])
    for name, values in survey.values.items():
        found = [*(_of_role(name, role, survey, columns) for role in used.get(name, ())), *_of_flag(name, survey, mapping)]
        if found:
            yield from found
        elif name in survey.cache.counts:
            continue
        elif name in survey.concerns and not _repeats_flag(name, mapping, survey):
            yield Finding(name, survey.concerns[name])
        elif is_open and is_other_duration(name, values, chosen):
            yield Finding(name, "log_other_duration")
        elif not is_harmless(name) and not (survey.streams.event_streams and name in survey.streams.content_types):
            yield Finding(name, "log_unused")
    for name in ("responseMessage", "rm") if mapping.format.startswith("jmeter") else ():
        if any(text.startswith(TRANSACTION) for text in survey.values.get(name, ())):
            yield Finding(name, "log_only_transactions")
    if mapping.format in AMBIGUOUS_STATUS_0 and "status" in columns and (zeros := int(np.count_nonzero(columns["status"] == 0))):
        yield Finding(str(mapping.status), "log_status_0", values={"count": zeros})
    if mapping.format.startswith("traefik") and "status" in columns and (zeros := int(np.count_nonzero(columns["status"] == 0))):
        yield Finding(str(mapping.status), "log_traefik_0", values={"count": zeros})
    yield from survey.streams.list_findings()
    if roles.selection.repeated:
        yield Finding("threadName", "log_repeated", values={"count": roles.selection.repeated})
    if roles.summed:
        yield Finding(str(mapping.upstream), "log_summed", values={"count": roles.summed})
    yield from survey.cache.list_findings()
    yield from _unnamed(parser, head)
    left_out = {**roles.selection.kinds, ("", "log_excluded"): roles.selection.excluded, ("", "log_rejected"): refused}
    yield from (Finding("…", reason, name, {"count": count}) for (name, reason), count in left_out.items() if count)
    if survey.is_full:
        yield Finding("…", "log_many_keys", values={"count": MAX_KEYS})
    elif survey.has_records and columns.count > NESTED_ROWS and any("." in name for name in survey.values):
        yield Finding("…", "log_nested_keys", values={"count": NESTED_ROWS, "step": NESTED_STEP})


def _used(parser: Cutter, roles: Roles) -> dict[str, list[str]]:
    """The roles of each column. A computed column passes its role on to those that it is computed from."""
    used: dict[str, list[str]] = {}
    for role, name in roles.used():
        for column in dict.fromkeys((name, *getattr(parser, "sources", {}).get(name, ()))):
            if role not in used.setdefault(column, []) and not (role == "selection" and used[column]):
                used[column].append(role)
    return used


def _of_role(name: str, role: str, survey: Survey, columns: Columns) -> Finding:
    count, total = sum(bool(text.strip("- ")) for text in survey.values[name]), len(survey.values[name])
    if role == "duration":
        count, total = int(np.count_nonzero(columns["duration"] >= 0)), columns.count
    if role in ("duration", "path", "key") and 0 < count < RARE * total:
        return Finding(name, "log_rare", values={"role": role, "count": count, "total": total})
    return Finding(name, f"log_{role}")


def _of_flag(name: str, survey: Survey, mapping: Mapping) -> Iterator[Finding]:
    flag = survey.flags.get(name)
    if flag and (flag.failed or name != mapping.status):
        yield Finding(name, "log_failed", values={"count": flag.failed})
    if flag and flag.unclear and name != mapping.status:
        yield Finding(name, "log_unclear", values={"count": flag.unclear})


def _repeats_flag(name: str, mapping: Mapping, survey: Survey) -> bool:
    """Whether a column only describes failures that a flag has marked, as a stack trace does, or the user has chosen the flags."""
    if survey.concerns[name] != "log_flag":
        return False
    parent = name.rpartition(".")[0]
    is_detail = name == "failureMessage" or (bool(parent) and any(other.startswith(f"{parent}.") for other in survey.flags))
    return mapping.failed is not None or (is_detail and any(flag.failed for flag in survey.flags.values()))


def _unnamed(parser: Cutter, head: list[str]) -> Iterator[Finding]:
    """The text that follows the last variable of a line format, and the columns that a later #Fields line adds."""
    rests: list[str] = parser.rests(head) if hasattr(parser, "rests") else []
    pairs: dict[str, list[str]] = {name: [] for name in getattr(parser, "later", ())}
    for name, value in (pair for rest in rests for pair in _PAIR.findall(rest)):
        pairs.setdefault(name, []).append(value)
    for name, values in pairs.items():
        concern = concern_of(name, values)
        if concern and (not values or any(map(concern[1], values))):
            yield Finding(name, concern[0])
        elif is_other_duration(name, values or ["1"], ()):
            yield Finding(name, "log_other_duration")
        elif not values and not is_harmless(name):
            yield Finding(name, "log_unused")
    if rests:
        yield Finding("…", "log_rest", values={"count": len(rests), "total": len(head)})


def without_nested_keys(entry: ImportEntry) -> ImportEntry:
    """The entry for a warning, which people see who may not see the log. A nested key may be data, such as a user's name."""
    column, dot, _keys = entry.field.partition(".")
    return entry.model_copy(update={"field": f"{column}.…"}) if dot else entry
