"""The HTTP methods of a log, and the fraction of its requests that a proxy does not repeat."""

from collections.abc import Collection, Mapping

NON_IDEMPOTENT = ("POST", "LOCK", "PATCH")
"""The methods that NGINX does not pass to the next server without `proxy_next_upstream non_idempotent`."""

IDEMPOTENT = ("GET", "HEAD", "PUT", "DELETE", "OPTIONS", "TRACE", "CONNECT", "PROPFIND", "PROPPATCH", "MKCOL", "COPY", "MOVE", "UNLOCK")
METHODS = (*IDEMPOTENT, *NON_IDEMPOTENT)

OTHER_METHOD = "other"
"""Stands for a method that is missing from a row or is none of METHODS."""


def measure_unrepeated(counts: Mapping[str, int], repeated: Collection[str]) -> float:
    """The fraction of requests whose method is not among `repeated`; 0 without any counts."""
    unrepeated = sum(count for method, count in counts.items() if method not in repeated)
    return unrepeated / max(1, sum(counts.values()))


def round_share(share: float) -> float:
    """As a scenario states it."""
    return float(f"{share:.4g}")
