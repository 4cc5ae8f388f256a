"""The difference between two JSON values. static/distviz/lib/study_stream.js applies it."""

from pydantic import JsonValue

Path = tuple[str | int, ...]
Change = tuple[Path, JsonValue]
"""The keys and indices that lead to a value, and its replacement. An empty path replaces everything."""


def list_changes(before: JsonValue, after: JsonValue, path: Path = ()) -> list[Change]:
    """What turns `before` into `after`. Only objects with the same keys, and equally long arrays of objects, are changed in part."""
    if before == after:
        return []
    if isinstance(before, dict) and isinstance(after, dict) and list(before) == list(after):
        return [change for key in after for change in list_changes(before[key], after[key], (*path, key))]
    if isinstance(before, list) and isinstance(after, list) and len(before) == len(after) and isinstance(after[0], dict):
        return [change for index, item in enumerate(after) for change in list_changes(before[index], item, (*path, index))]
    return [(path, after)]
