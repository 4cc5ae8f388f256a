"""Compares a response of a release with the current one. New fields and reworded texts are allowed; lost or changed data is not."""

import csv
import io
import re
from math import isclose

TEXT_FIELD = re.compile(r"(^|[._])(title|label|unit|template|sentence|chosen\.\w+)$")
"""Fields that hold interface text even where it is a single word. Elsewhere, a string with a space in it counts as text."""

VERBATIM = {"document", "scenario", "config", "journal", "actions", "recordings"}
"""Fields that hold a user's input: nothing below them may be reworded."""

IDENTIFIERS = ("key", "model", "path", "name")
MISSING = object()


def differences(before, now, path: str = "", verbatim: bool = False) -> list[str]:
    """The paths at which `now` lacks something of `before` or has another value. With `verbatim`, texts must be equal too."""
    if before == now and type(before) is type(now):
        return []
    if isinstance(before, dict) and isinstance(now, dict):
        return [
            found
            for name, value in before.items()
            for found in differences(value, now.get(name, MISSING), f"{path}.{name}".lstrip("."), verbatim or name in VERBATIM)
        ]
    if isinstance(before, list) and isinstance(now, list):
        return _list_differences(before, now, path, verbatim)
    if not verbatim and _is_text(before, path):
        return [] if isinstance(now, str) and (now or not before) else [path]
    if type(before) in (int, float) and type(now) in (int, float) and float in (type(before), type(now)):
        return [] if isclose(before, now, rel_tol=1e-9, abs_tol=1e-12) else [path]  # statistics may round differently on another CPU
    return [path]


def _is_text(value, path: str) -> bool:
    return isinstance(value, str) and (" " in value or TEXT_FIELD.search(path) is not None)


def _list_differences(before: list, now: list, path: str, verbatim: bool) -> list[str]:
    if len(before) == len(now):
        return [
            found for place, pair in enumerate(zip(before, now, strict=True)) for found in differences(*pair, f"{path}.{place}", verbatim)
        ]
    if verbatim or not before or not now:
        return [path]
    if all(_is_text(item, path) for item in before + now):
        return []
    for name in IDENTIFIERS:  # a list of named entries, such as metrics or verdicts, may get new ones
        if all(isinstance(item, dict) and isinstance(item.get(name), str) for item in before + now):
            old, new = ({item[name]: item for item in items} for items in (before, now))
            if len(old) == len(before):
                return differences(old, new, path)
    return [path]


def csv_columns(content: bytes) -> dict[str, list]:
    """{column: values} of a CSV file. Numbers are parsed, and links lose the address of their server."""
    header, *lines = csv.reader(io.StringIO(content.decode("utf-8-sig"), newline=""))
    return {name: [_cell(line[place]) for line in lines] for place, name in enumerate(header)}


def _cell(text: str):
    if re.fullmatch(r"-?\d+", text):
        return int(text)
    return float(text) if re.fullmatch(r"-?\d+(\.\d+)?(e[-+]\d+)?", text) else re.sub(r"^http://[^/]+", "", text)


def table_differences(before: dict[str, list], now: dict[str, list], values: bool = True) -> list[str]:
    """Columns that are lost or reordered and, with `values`, the cells that differ. Only labels may be reworded."""
    found = [name for name in before if name not in now]
    if not found and [name for name in now if name in before] != list(before):
        found.append("the order of the columns")
    for name in (name for name in before if values and name in now):
        if name.endswith("_label"):
            found += [] if [bool(cell) for cell in before[name]] == [bool(cell) for cell in now[name]] else [name]
        else:
            found += differences(before[name], now[name], name, verbatim=True)
    return found
