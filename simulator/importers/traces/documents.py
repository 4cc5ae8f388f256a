"""Splits text into JSON documents: a single one, JSON Lines, or concatenated documents as collectors write them."""

import json
import re
from collections.abc import Iterator
from functools import partial
from itertools import chain

from simulator.engine.words import N_
from simulator.importers.traces.fields import dictionaries
from simulator.importers.traces.limits import bounded_json, check_documents
from simulator.importers.traces.unread import Inventory
from simulator.importers.traces.zipkin import is_version_1
from simulator.scenarios.mistake import Mistake, Phrase

_BETWEEN = re.compile(r"(?>[\s,;]++|(?:```|//|#)[^\n]*+)*+")
"""Separators between documents: white space, commas, and pasted code fences and comments."""

_TYPED = ("vStr", "vBool", "vInt64", "vFloat64")
"""The attribute value fields of Jaeger's protobuf JSON."""


def documents(pieces: Iterator[str], remarks: list[Phrase], inventory: Inventory | None = None) -> Iterator[object]:
    """Yield each document without its unused fields, whose names go to `inventory`. A truncated last document is reported in `remarks`."""
    # Fractions stay strings, so that no digit is lost.
    decoder = json.JSONDecoder(object_hook=partial(_pruned, inventory or Inventory()), parse_float=str, parse_constant=str)
    buffer: list[str] = []
    size = 0
    retry_size = 0
    line = 0
    found = 0
    for piece in chain(bounded_json(pieces), [None]):
        if piece is not None:
            buffer.append(piece)
            size += len(piece)
            if size < retry_size:
                continue  # reparse an incomplete document only when the buffer has grown a lot
        text, at = "".join(buffer), 0
        buffer.clear()
        while (at := _end(text, at)) < len(text):
            try:
                value, at = decoder.raw_decode(text, at)
            except json.JSONDecodeError as error:
                if piece is None:
                    _refuse(error, line, found, remarks)
                break
            except (RecursionError, ValueError):
                raise too_deep() from None
            found += 1
            check_documents(found)
            yield value
        line += text.count("\n", 0, at)
        buffer = [text[at:]]
        size = len(buffer[0])
        retry_size = 32 * size


def too_deep() -> Mistake:
    """The error for JSON that exceeds the interpreter's limits on nesting or on digits."""
    return Mistake("file", N_("The JSON is nested too deeply or contains a number with too many digits."))


def _end(text: str, at: int) -> int:
    """The position at which the next document starts."""
    between = _BETWEEN.match(text, at)
    return between.end() if between else at


def _refuse(error: json.JSONDecodeError, line: int, found: int, remarks: list[Phrase]) -> None:
    """Raise an error that locates the damage. A partly written last line only adds a remark."""
    if not found and error.doc[_end(error.doc, 0)] not in "{[":
        raise Mistake("file", N_("The file is not JSON. Upload traces exported from Jaeger, Zipkin or OpenTelemetry.")) from None
    if not (error.pos >= len(error.doc.rstrip()) or error.msg.startswith("Unterminated string")):
        near = error.doc[max(0, error.pos - 15) : error.pos + 15].replace("\n", " ").strip()
        sentence = N_("Invalid JSON at line {line:,}, near: {near}")
        raise Mistake("file", Phrase(sentence, line=line + error.lineno, near=near)) from None
    if not found:
        raise Mistake("file", N_("Unexpected end of JSON: the file is truncated.")) from None
    remarks.append(Phrase(N_("The last line is truncated and was skipped.")))


def _pruned(inventory: Inventory, found: dict[str, object]) -> dict[str, object] | None:
    """Drop unused attributes, logs and events, which make up most of an export. Attributes become {name: value}."""
    if not found:
        return None
    if "key" in found and "value" not in found and (typed := next(filter(found.__contains__, _TYPED), None)):
        found["value"] = found.pop(typed)
    if "key" in found and "value" in found:
        return found if isinstance(found["key"], str) and found["key"] not in inventory.settled else None
    if "timeUnixNano" in found:  # an event, whose attributes are not the span's
        return {"event": True}
    for name in ("tags", "attributes"):
        tags = found.get(name)
        if isinstance(tags, list):
            kept = inventory.kept({tag["key"]: tag["value"] for tag in tags if isinstance(tag, dict) and "key" in tag and "value" in tag})
            found[name] = {key: _unwrapped(value) for key, value in kept.items()}
        elif isinstance(tags, dict):
            found[name] = inventory.kept(tags)
    if "traceId" in found and "id" in found:
        _prune_zipkin(inventory, found)
    if "startTime" in found or "startTimeUnixNano" in found:
        inventory.add_span(found)
        found.pop("logs", None)
        found.pop("events", None)
    return found


def _prune_zipkin(inventory: Inventory, span: dict[str, object]) -> None:
    inventory.add_span({name: value for name, value in span.items() if name != "annotations"} if is_version_1(span) else span)
    if "binaryAnnotations" in span:
        tags = [tag for tag in dictionaries(span["binaryAnnotations"]) if isinstance(tag.get("key"), str)]
        kept = inventory.kept({str(tag["key"]): tag.get("value") for tag in tags})
        span["binaryAnnotations"] = [tag for tag in tags if tag["key"] in kept]


def _unwrapped(value: object) -> object:
    """Unwrap an OpenTelemetry value from its type name."""
    return next(iter(value.values()), None) if isinstance(value, dict) else value
