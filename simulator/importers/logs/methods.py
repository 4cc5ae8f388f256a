"""Reads the HTTP method of each request of a log, which decides whether a proxy may repeat it."""

import re
from collections.abc import Mapping, Sequence

import numpy as np

from simulator.importers.report.entries import Finding
from simulator.scenarios.recordings.columns import Column, slices
from simulator.scenarios.recordings.methods import IDEMPOTENT, METHODS, OTHER_METHOD
from simulator.scenarios.recordings.requests import UNKNOWN, Requests

_INDICES = {method: index for index, method in enumerate(METHODS)}
_FIRST_WORD = re.compile(r"""[\s"']*+([A-Z]*+)\b""")
_LONGEST = 12


def parse_methods(texts: Sequence[str], is_method: bool) -> Column:
    """The index in METHODS for each method or request line, and UNKNOWN where it has none of them.

    Only a column of methods may be in lower case: "post comment" as a load test's label is not a request line.
    """
    starts = [text[:_LONGEST] for text in texts]
    indices = {start: _find_index(start.upper() if is_method else start) for start in set(starts)}
    return np.fromiter(map(indices.__getitem__, starts), np.int8, len(starts))


def count_methods(log: Requests) -> dict[str, int]:
    """The number of requests by method. Empty if no request has one."""
    if log.method is None or log.method.max() == UNKNOWN:
        return {}
    names = (OTHER_METHOD, *METHODS)
    counts = np.sum([np.bincount(chunk - UNKNOWN, minlength=len(names)) for chunk in slices(log.method)], axis=0)
    return {name: int(count) for name, count in zip(names, counts, strict=True) if count}


def method_finding(log: Requests, counts: Mapping[str, int]) -> Finding:
    """The row of the import report on non-idempotent requests."""
    column = log.reading.mapping.get("method") or log.reading.mapping["path"]
    count = sum(count for method, count in counts.items() if method not in IDEMPOTENT)
    return Finding(str(column), "log_non_idempotent", values={"count": count, "total": len(log.start_ns)})


def _find_index(start: str) -> int:
    word = _FIRST_WORD.match(start)
    return _INDICES.get(word[1], UNKNOWN) if word else UNKNOWN
