"""Parses JSON Lines objects. Numbers stay strings, so that no digit is lost."""

import json

DECODER = json.JSONDecoder(parse_float=str, parse_int=str, parse_constant=str)


def object_in(line: str) -> dict[str, object] | None:
    """The JSON object on a line; None if the line holds anything else."""
    try:
        value = DECODER.decode(line)
    except (ValueError, RecursionError):
        return None
    return value if isinstance(value, dict) else None
