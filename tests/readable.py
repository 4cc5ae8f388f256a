"""Writes JSON values and long texts compactly for `assert_as_recorded`, without what differs between machines and releases.

Numbers are rounded, and ids, digests and versions are replaced. Where a list or text is cut short, a checksum stands for the rest,
so that a change there still shows. To see what changed, pass a larger `rows` and record before and after the change.
"""

import re
import zlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import fields, is_dataclass
from functools import lru_cache
from math import fsum, isfinite

from simulator.scenarios.mistake import restored

Plain = str | list["Plain"] | dict[str, "Plain"]

WIDTH = 170
MAX_NUMBERS = 10
VARYING_KEYS = {"engine_version", "engine", "distviz", "distviz_version"}
VARYING = (
    (re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b"), "<id>"),
    (re.compile(r"\b(?=\d*[a-f])[0-9a-f]{10,64}\b"), "<hash>"),
    (re.compile(r"(?<=\?v=)\d{10,64}\b"), "<hash>"),  # a hash of the code can lack letters
    (re.compile(r"/static/[0-9a-f]{8}/"), "/static/<hash>/"),
    (re.compile(r"\b(distviz|[Ee]ngine(?:[ _]version)?:?)(?: \.+)? \d[\w+]*(?:\.\w+)*"), r"\1 <version>"),
)
LONG_FLOAT = re.compile(r"(?<![\w.])\d+\.\d{7,}(?:e-?\d+)?")


def outline(value: object, rows: int = 6) -> str:
    """`value` as indented text. Lists of like objects become tables, and a list shows at most `rows` items."""
    return "\n".join(_lines(_plain(value), rows))


def sections(parts: Mapping[str, object] | Iterable[tuple[str, object]], rows: int = 6) -> str:
    """Each text or value under its title."""
    pairs = parts.items() if isinstance(parts, Mapping) else parts
    return "\n".join(f"## {stable(title)}\n{stable(part) if isinstance(part, str) else outline(part, rows)}" for title, part in pairs)


def stable(text: str) -> str:
    """`text` without ids, digests, versions and the last digits of long floats."""
    for pattern, replacement in VARYING:
        text = pattern.sub(replacement, text)
    return LONG_FLOAT.sub(lambda match: _number(float(match[0])), text).expandtabs(4)


def head(text: str, count: int = 4) -> str:
    """The first lines of `text`, and a checksum of the others."""
    lines = stable(text).splitlines()
    return "\n".join(lines[:count] + _rest(lines[count:]))


def checksum(value: object) -> str:
    """Six hex digits that change with any part of the outline of `value`."""
    return _crc(_inline(_plain(value)))


def _crc(text: str) -> str:
    return f"{zlib.crc32(text.encode()) & 0xFFFFFF:06x}"


def _rest(items: list[Plain]) -> list[str]:
    return [f"... {len(items)} more, checksum {_crc(_inline(items))}"] if items else []


def _plain(value: object) -> Plain:
    """`value` as dictionaries and lists of finished texts, with each template filled in."""
    if isinstance(value, str):
        return _text(value)
    if isinstance(value, bool | None):
        return {True: "true", False: "false", None: "null"}[value]
    if isinstance(value, int | float):
        return _number(value)
    if isinstance(value, list | tuple):
        is_numbers = len(value) > MAX_NUMBERS and all(isinstance(item, int | float | None) for item in value)
        return _numbers(value) if is_numbers else [_plain(item) for item in value]
    if isinstance(value, Mapping):
        return _object(value)
    if is_dataclass(value):
        return _object({field.name: getattr(value, field.name) for field in fields(value)})
    return _plain(value.tolist() if hasattr(value, "tolist") else str(value))


def _object(value: Mapping) -> Plain:
    plain = {_text(str(key)): _plain(part) for key, part in value.items() if key not in VARYING_KEYS}
    if "zh-hans" in plain:  # it repeats the English
        plain["zh-hans"] = _crc(_inline(plain["zh-hans"]))
    if isinstance(value.get("template"), str) and isinstance(value.get("values"), Mapping):
        del plain["template"], plain["values"]
        sentence = _text(str(restored(value)))
        if sentence not in plain.values():
            return plain | {"text": sentence} if plain else sentence
    return plain


@lru_cache(maxsize=4096)
def _text(text: str) -> str:
    return stable(str(text)).replace("\n", "\\n") or '""'


def _number(value: float) -> str:
    if isinstance(value, int) and abs(value) < 10**6:
        return str(value)
    if abs(value) < 1e-9:
        return "0"
    digits = 6 if isinstance(value, int) else 4
    # Rounding twice keeps an exact tie, such as 1.0625, from depending on the last bit.
    return f"{float(f'{value:.9g}'):.{digits}g}".replace("e+0", "e")


def _numbers(values: Sequence[float | None]) -> str:
    texts = [_plain(value) for value in values]
    known = [value for value in values if value is not None and isfinite(value)]
    mean = _number(fsum(known) / len(known)) if known else "null"
    return f"[{len(texts)} values from {texts[0]} to {texts[-1]}, mean {mean}, checksum {_crc(' '.join(texts))}]"


def _inline(value: Plain) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, list):
        return "[" + ", ".join(map(_inline, value)) + "]"
    return "{" + ", ".join([f"{key}: {_inline(part)}" for key, part in value.items()]) + "}"


def _lines(value: Plain, rows: int) -> list[str]:
    if isinstance(value, dict) and value:
        return _entries(value, rows)
    if len(line := _inline(value)) <= WIDTH or isinstance(value, str):
        return [line]
    shown, rest = value[:rows], _rest(value[rows:])
    if len(shown) > 1 and all(isinstance(item, dict) and list(item) == list(shown[0]) for item in shown):
        table = [" | ".join(map(_inline, item.values())) for item in shown]
        if max(map(len, table)) <= 3 * WIDTH:
            return [" | ".join(shown[0]), *table, *rest]
    return [("  " if at else "- ") + line for item in shown for at, line in enumerate(_lines(item, rows))] + rest


def _entries(value: dict[str, Plain], rows: int) -> list[str]:
    """Short entries share a line."""
    lines, has_room = [], False
    for key, part in value.items():
        entry = f"{key}: {_inline(part)}"
        if len(entry) > WIDTH and not isinstance(part, str):
            lines += [f"{key}:", *(f"  {line}" for line in _lines(part, rows))]
            has_room = False
        elif has_room and len(lines[-1]) + len(entry) < WIDTH:
            lines[-1] += f"; {entry}"
        else:
            lines.append(entry)
            has_room = True
    return lines
