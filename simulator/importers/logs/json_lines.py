"""JSON objects as they stand in lines. Numbers are kept as they are written, so that no digit is lost."""

import json
from typing import Any

DECODER = json.JSONDecoder(parse_float=str, parse_int=str, parse_constant=str)


def object_in(line: str) -> dict[str, Any] | None:
    """The object that a line holds; None where it holds none, or anything else."""
    try:
        value = DECODER.decode(line)
    except (ValueError, RecursionError):
        return None
    return value if isinstance(value, dict) else None
