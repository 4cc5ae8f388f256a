"""Leaves out the rows that a proxy or CDN answered from its cache. They reached no server."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence

import numpy as np
from numpy.typing import NDArray

from simulator.importers.logs.vocabulary import is_application_log, plain
from simulator.importers.report.entries import Finding
from simulator.importers.report.log_reasons import CACHE_HITS
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import Column

_HIT = re.compile(r"(tcp_(mem_|ims_)?)?hit\b|(stale|updating|memory|disk)$", re.I)
"""A response that was revalidated did reach a server. A plain "true" may as well come from an application's own cache."""
_GOOGLE_CDN = "http_request_cache_hit"


class CacheHits:
    """columns: those that hold a cache status. counts: the rows that were left out, by the column that marked them."""

    def __init__(self, names: Sequence[str]) -> None:
        self.columns: list[str] = []
        self.counts: dict[str, int] = {}
        self._is_application = is_application_log(names)

    def follow(self, name: str) -> None:
        """Read the cache status in a column. A hit in an application's own log, or in its response header, was work for a server."""
        is_of_servers = self._is_application or "upstream_http" in plain(name)
        if not is_of_servers or plain(name).endswith(("upstream_cache_status", _GOOGLE_CDN)):
            self.columns.append(name)

    def leave_out(self, columns: Mapping[str, Column], read_cells: Callable[[str], Sequence[str]]) -> NDArray[np.bool_]:
        """Count the hits of a chunk, and return which rows they are. A row that names a server or its response time is none."""
        hits = np.zeros(len(columns["time"]), np.bool_)
        is_served = np.logical_or.reduce([hits, *(columns[role] >= 0 for role in ("server", "upstream") if role in columns)])
        for name in self.columns:
            cells = read_cells(name)
            marks = {text for text in set(cells) if _is_hit(name, text.strip('" '))}
            found = np.fromiter((text in marks for text in cells), np.bool_, len(hits)) & ~is_served & ~hits
            if found.any():
                self.counts[name] = self.counts.get(name, 0) + int(found.sum())
            hits |= found
        return hits

    def list_findings(self) -> Iterator[Finding]:
        """The rows of the import report."""
        return (Finding(name, "log_cache_hits", values={"count": count}) for name, count in self.counts.items())

    def list_warnings(self) -> list[Phrase]:
        """The same for the results of a replay, which do not show the import report."""
        return [Phrase(CACHE_HITS, count=sum(self.counts.values()))] if self.counts else []


def _is_hit(name: str, text: str) -> bool:
    return text.lower() == "true" if plain(name).endswith(_GOOGLE_CDN) else _HIT.match(text) is not None
