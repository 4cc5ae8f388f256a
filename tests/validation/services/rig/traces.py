"""Packs the spans that the services exported into one small file."""

import json
import lzma
from collections.abc import Iterable
from itertools import count

COMPRESSION = [{"id": lzma.FILTER_LZMA2, "dict_size": 2**25, "pb": 0}]
"""The dictionary spans the whole file, in which a trace's spans are far apart."""


def packed(lines: Iterable[str], from_ns: int = 0) -> bytes:
    """OTLP JSON lines, compressed, without the traces that began before `from_ns`.

    Random span ids would be a third of the file, so spans are numbered instead. Nothing else changes.
    """
    batches = [json.loads(line) for line in lines]
    scopes = [scope for batch in batches for resource in batch["resourceSpans"] for scope in resource["scopeSpans"]]
    early = {span["traceId"] for scope in scopes for span in scope["spans"] if int(span["startTimeUnixNano"]) < from_ns}
    numbers: dict[str, str] = {}
    counter = count(1)
    for scope in scopes:
        scope["spans"] = [span for span in scope["spans"] if span["traceId"] not in early]
        for span, key in ((span, key) for span in scope["spans"] for key in ("spanId", "parentSpanId") if span.get(key)):
            if span[key] not in numbers:
                numbers[span[key]] = f"{next(counter):016x}"
            span[key] = numbers[span[key]]
    return lzma.compress("".join(json.dumps(batch, separators=(",", ":")) + "\n" for batch in batches).encode(), filters=COMPRESSION)
