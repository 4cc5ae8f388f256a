"""`values.loads` and `values.dumps` where orjson cannot be installed, as in a browser.

A program's output must be accepted, measured and recorded alike everywhere, so these follow orjson wherever `json` differs from it.
"""

import json
import re
from math import isfinite

MAX_READ_DEPTH, MAX_WRITTEN_DEPTH = 1024, 254
"""orjson's limits on nested lists and objects."""

_STRING = r'"[^"\\]*(?:\\.[^"\\]*)*"'
_STRING_OR_BRACKET = re.compile(_STRING + r"|[\[\]{}]")
_STRING_OR_FLOAT = re.compile(_STRING + r"|(?P<not_finite>NaN|-?Infinity)|(?P<digits>\d(?:\.\d+)?)e-0(?P<exponent>\d)")
_DEPTH_CHANGES = {"[": 1, "{": 1, "]": -1, "}": -1}
_ENCODER = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False)


def loads(line: bytes) -> object:
    """Parse strict JSON in UTF-8. Raises ValueError, also for NaN, a number beyond the range of a float, and an unpaired surrogate."""
    text = line.decode()
    try:
        parsed: object = _DECODER.decode(text)
    except RecursionError as error:
        raise ValueError("nested too deeply") from error
    if "\\ud" in text or "\\uD" in text:
        for string in re.findall(_STRING, text):  # `parsed` lacks the earlier values of a repeated key
            json.loads(string).encode()
    if _is_deeper(text, MAX_READ_DEPTH):
        raise ValueError("nested too deeply")
    return parsed


def dumps(value: object) -> bytes:
    """`value` as compact JSON. Its floats are in orjson's notation, unless orjson would reject the value."""
    text = _ENCODER.encode(value)
    if ("e-0" in text or "NaN" in text or "Infinity" in text) and not _is_deeper(text, MAX_WRITTEN_DEPTH) and _suits_orjson(value):
        text = _STRING_OR_FLOAT.sub(_in_orjson_notation, text)
    return text.encode()


def _finite_float(text: str) -> float:
    if not isfinite(number := float(text)):
        raise ValueError("a number is not finite")
    return number


def _finite_integer(text: str) -> int:
    _finite_float(text)
    return int(text)


_DECODER = json.JSONDecoder(parse_float=_finite_float, parse_int=_finite_integer, parse_constant=_finite_float)


def _is_deeper(text: str, limit: int) -> bool:
    """Whether valid JSON has more than `limit` levels."""
    if text.count("[") + text.count("{") <= limit:
        return False
    depth = 0
    for token in _STRING_OR_BRACKET.findall(text):
        depth += _DEPTH_CHANGES.get(token, 0)
        if depth > limit:
            return True
    return False


def _suits_orjson(value: object) -> bool:
    if isinstance(value, dict):
        return all(type(key) is str for key in value) and all(map(_suits_orjson, value.values()))
    if isinstance(value, list) or type(value) is tuple:
        return all(map(_suits_orjson, value))
    if isinstance(value, int):
        return -(2**63) <= value < 2**64
    return value is None or isinstance(value, str) or type(value) is float


def _in_orjson_notation(token: re.Match[str]) -> str:
    if token["not_finite"]:
        return "null"
    if token["exponent"] == "5":
        return "0.0000" + token["digits"].replace(".", "")
    return f"{token['digits']}e-{token['exponent']}" if token["exponent"] else token[0]
