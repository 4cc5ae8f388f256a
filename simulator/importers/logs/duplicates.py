"""Finds rows that look like requests but belong to another one: outgoing calls, and second lines for the same request."""

import re
from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal
from itertools import chain, compress
from statistics import fmean

from simulator.engine.words import N_
from simulator.importers.logs.layout import column_indices
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.messages import has_level
from simulator.importers.logs.selection import MIXED_FORMATS, Cells, requirements, satisfied
from simulator.importers.logs.values import lengths
from simulator.importers.logs.vocabulary import REQUEST_ID, is_application_log, plain
from simulator.scenarios.mistake import Phrase

_KIND = re.compile(r"(.*_)?(msg|message|event|type|kind|direction|phase|stage|logger(_name)?|category|source(_context)?|component)")
_OUTGOING = re.compile(
    r"\b(out(going|bound)|egress|external (api|call|request)|(http|rest|web|api) ?client|client request"
    r"|httpx|urllib3|(upstream|downstream) (call|request))\b|^(client|out|dependency)$"
)
_SIDECAR = ("outbound|*", "PassthroughCluster*", "BlackHoleCluster*")
_MAX_KINDS = 8
_SHARED = 0.2
"""The fraction of repeated request IDs from which rows count as duplicates."""


def proposed_conditions(mapping: Mapping, columns: list[str], head: Cells) -> list[str]:
    """Conditions for Mapping.only that leave one row per incoming request. `head` has the first cells of each column."""
    cells = _request_cells(mapping, columns, head)
    if mapping.backend and any(text.startswith("inbound|") for text in cells.get(mapping.backend, ())):  # an Istio sidecar
        return [f"{mapping.backend}!={cluster}" for cluster in _SIDECAR]
    if mapping.format not in MIXED_FORMATS:
        return []
    kinds = {name: texts for name, texts in cells.items() if _KIND.fullmatch(plain(name)) and 1 < len(set(texts)) <= _MAX_KINDS}
    for name, texts in kinds.items():
        outgoing = [text for text in dict.fromkeys(texts) if _OUTGOING.search(plain(text).replace("_", " "))]
        if unwanted := _inner_kinds(texts, _ids(cells), cells.get(mapping.duration or "")) or outgoing * (len(outgoing) < len(set(texts))):
            return [f"{name}!={text.strip()[:200]}{'*' * (len(text) > 200)}" for text in unwanted]
    return []


def counting_doubt(mapping: Mapping, columns: list[str], head: Cells) -> Phrase | None:
    """A warning if lines may not be requests: nothing marks them as such, or many share a request ID. Conditions settle both."""
    words = mapping.format == "csv" and not mapping.header and (len(columns) > 4 or any(map(has_level, chain(*head))))
    free_text = words or is_application_log(columns)
    if free_text and not any((mapping.duration, mapping.demand, mapping.status, mapping.path, mapping.key, mapping.only)):
        return Phrase(
            N_(
                "No duration, status or path was found, so every line counts as a request. If the log also has other lines, "
                "select the requests with mapping.only."
            )
        )
    ids = [] if mapping.only else [text for text in _ids(_request_cells(mapping, columns, head)) if text.strip("- ")]
    repeated = len(ids) - len(set(ids))
    if len(set(ids)) < 5 or repeated < _SHARED * len(ids):
        return None
    return Phrase(
        N_(
            "{repeated:,} of the first {count:,} requests repeat an earlier request ID, so requests may be counted more than "
            "once. Select one line per request with mapping.only."
        ),
        repeated=repeated,
        count=len(ids),
    )


def _request_cells(mapping: Mapping, columns: list[str], head: Cells) -> dict[str, list[str]]:
    if not head or not column_indices(mapping.time, columns):
        return {}
    kept = satisfied(requirements(mapping, columns, head), head, len(head[0]))
    return {name: list(compress(texts, kept)) for name, texts in zip(columns, head, strict=True)}


def _ids(cells: dict[str, list[str]]) -> list[str]:
    """The request ID of each row. Some frameworks number requests per process."""
    ids = next((texts for name, texts in cells.items() if re.search(REQUEST_ID[0], plain(name))), [])
    processes = [texts for name, texts in cells.items() if name in ("pid", "hostname")] if max(map(len, ids), default=0) < 16 else []
    return [" ".join(parts) if parts[0].strip("- ") else "" for parts in zip(ids, *processes, strict=False)]


def _inner_kinds(kinds: Sequence[str], ids: Sequence[str], durations: Sequence[str] | None) -> list[str]:
    """The kinds of row that share request IDs with the main kind, which has one row per ID and the longest durations."""
    rows: dict[str, list[int]] = defaultdict(list)
    requests: dict[str, set[str]] = defaultdict(set)
    for row, (kind, request) in enumerate(zip(kinds, ids, strict=False)):
        if request:
            rows[kind].append(row)
            requests[kind].add(request)
    most_requests = max(map(len, requests.values()), default=0)
    once_per_request = [kind for kind in rows if len(requests[kind]) == len(rows[kind])]
    candidates = [kind for kind in once_per_request if len(requests[kind]) * 2 > most_requests]
    if not candidates:
        return []

    # The unit is still unknown, but any one gives the same order.
    took = lengths(Decimal(1_000)).column(durations).clip(0).tolist() if durations else [0] * len(kinds)
    main = max(candidates, key=lambda kind: fmean(took[row] for row in rows[kind]))

    def belongs_to_main(kind: str) -> bool:
        shared = requests[kind] & requests[main]
        return len(shared) * 2 > len(requests[kind])

    return [kind for kind in rows if kind != main and belongs_to_main(kind)]
