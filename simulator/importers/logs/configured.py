"""Reads a log with a format string of the proxy configuration that came with it, where that tells more than the lines do."""

from collections.abc import Mapping as Names
from collections.abc import Sequence

from simulator.importers.logs.layout import column_indices, cutter, first_rows
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.proposal import agreed
from simulator.scenarios.mistake import Mistake

MAX_FORMATS = 20
MIN_SHARE = 0.9
"""The fraction of the first lines that a format string must match."""

_ROLES = ("time", "duration", "upstream", "server", "queued", "backend")
_BESIDE_A_FORMAT = {"only", "hash"}
"""Fields of a mapping that say nothing about the format."""


def configured_mapping(mapping: Mapping | dict[str, object] | None, head: list[str], formats: Sequence[str]) -> Mapping:
    """The mapping for a log that starts with `head`. The user's own mapping takes precedence over the configuration's `formats`."""
    if isinstance(mapping, Mapping) or not set(mapping or ()) <= _BESIDE_A_FORMAT:
        return agreed(mapping, head)
    matching = [found for pattern in formats[:MAX_FORMATS] if (found := _matching({"pattern": pattern, **(mapping or {})}, head))]
    if not matching:
        return agreed(mapping, head)
    best = max(matching, key=lambda found: len(_columns(found)))
    try:
        detected = agreed(mapping, head)
    except Mistake:
        return best
    tells_more = _columns(best).keys() >= _columns(detected).keys() and _columns(best) != _columns(detected)
    return best if tells_more else detected


def _matching(fields: Names[str, object], head: list[str]) -> Mapping | None:
    """The mapping of a format string, if the lines have that format and a duration."""
    try:
        mapping = agreed(dict(fields), head)
        parser = cutter(mapping, head)
        share = len(first_rows(parser, head)) / max(sum(bool(line.strip()) for line in head), 1)
    except Mistake:
        return None
    has_columns = all(column_indices(name, parser.columns) for name in _columns(mapping).values())
    return mapping if mapping.duration and has_columns and share >= MIN_SHARE else None


def _columns(mapping: Mapping) -> dict[str, str]:
    return {role: name for role in _ROLES if (name := getattr(mapping, role))}
