"""Takes the JSON documents out of a text: one, one a line, or one after another, as collectors write them."""

import json
import re
from collections.abc import Iterator
from itertools import chain
from typing import Any

from simulator.engine.words import N_
from simulator.importers.traces.attributes import READ
from simulator.importers.traces.limits import bounded_json, check_documents
from simulator.scenarios.mistake import Mistake, Phrase

_BETWEEN = re.compile(r"(?:[\s,;]++|(?:```|//|#)[^\n]*+)*+")
"""What may stand between documents: blanks, commas, and the fences and comments of whoever pasted them."""

_TYPED = ("vStr", "vBool", "vInt64", "vFloat64")
"""How Jaeger's own messages call the value of an attribute."""


def documents(pieces: Iterator[str], remarks: list[Phrase]) -> Iterator[Any]:
    """Each document, without what nobody reads. Where only the last one is cut off, `remarks` tell it."""
    held: list[str] = []
    size = enough = line = found = 0
    for piece in chain(bounded_json(pieces), [None]):
        if piece is not None:
            held.append(piece)
            size += len(piece)
            if size < enough:
                continue  # a document that has not ended is read again when far more of it is there, not with each piece
        text, at = "".join(held), 0
        held.clear()
        while (at := _end(text, at)) < len(text):
            try:
                value, at = _DECODER.raw_decode(text, at)
            except json.JSONDecodeError as wrong:
                if piece is None:
                    _refuse(wrong, line, found, remarks)
                break
            except (RecursionError, ValueError):
                raise too_deep() from None
            found += 1
            check_documents(found)
            yield value
        line += text.count("\n", 0, at)
        held = [text[at:]]
        size = len(held[0])
        enough = 32 * size


def too_deep() -> Mistake:
    """The error for JSON that exceeds the interpreter's limits on nesting or on digits."""
    return Mistake("file", N_("The JSON is nested too deeply or contains a number with too many digits."))


def _end(text: str, at: int) -> int:
    """Where the next document begins."""
    between = _BETWEEN.match(text, at)
    return between.end() if between else at


def _refuse(wrong: json.JSONDecodeError, line: int, found: int, remarks: list[Phrase]) -> None:
    """Tell where the text is damaged; a last line that was still being written is only remarked upon."""
    if not found and wrong.doc[_end(wrong.doc, 0)] not in "{[":
        raise Mistake("file", N_("The file is not JSON. Upload traces exported from Jaeger, Zipkin or OpenTelemetry.")) from None
    if not (wrong.pos >= len(wrong.doc.rstrip()) or wrong.msg.startswith("Unterminated string")):
        near = wrong.doc[max(0, wrong.pos - 15):wrong.pos + 15].replace("\n", " ").strip()
        sentence = N_("Invalid JSON at line {line:,}, near: {near}")
        raise Mistake("file", Phrase(sentence, line=line + wrong.lineno, near=near)) from None
    if not found:
        raise Mistake("file", N_("Unexpected end of JSON: the file is truncated.")) from None
    remarks.append(Phrase(N_("The last line is truncated and was skipped.")))


def _lean(found: dict[str, Any]) -> dict[str, Any] | None:
    """`found` without what no reader asks for: attributes, logs and events are most of an export. Attributes become {name: value}."""
    if not found:
        return None
    if "key" in found and "value" not in found and (typed := next(filter(found.__contains__, _TYPED), None)):
        found["value"] = found.pop(typed)
    if "key" in found and "value" in found:
        return found if isinstance(found["key"], str) and found["key"] in READ else None
    for name in ("tags", "attributes"):
        listed = found.get(name)
        if isinstance(listed, list):
            found[name] = {one["key"]: _bare(one["value"]) for one in listed if isinstance(one, dict) and "key" in one and "value" in one}
        elif isinstance(listed, dict):
            found[name] = {key: value for key, value in listed.items() if key in READ}
    if "startTime" in found or "startTimeUnixNano" in found:
        found.pop("logs", None)
        found.pop("events", None)
    return found


def _bare(value: Any) -> Any:
    """OpenTelemetry wraps a value in the name of its type."""
    return next(iter(value.values()), None) if isinstance(value, dict) else value


_DECODER = json.JSONDecoder(object_hook=_lean, parse_float=str, parse_constant=str)
"""Fractions stay as they are written, so that no digit is lost."""
