"""Numbers the rows of a log by all that shows their pool and route: the choice of the proxy's rules, the server and the backend."""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from functools import lru_cache

import numpy as np

from simulator.importers.logs.hosts import read_authority
from simulator.importers.logs.servers import read_last_server
from simulator.importers.logs.values import Numbering
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.placement import Routing, Trail

_CACHE_SIZE = 50_000
_LONGEST = 8192
"""The proxies refuse longer request lines by default."""
_REQUEST = re.compile(r"""["']?(?:([A-Z]{3,10}) +)?(?:https?://(?:[^/@\s]*@)?([^/\s?"]+)|(?=/))([^\s"]*)""")


class Trails:
    """numbers: of each distinct Trail. upgrades, event_streams: the rows that were left out as such, by those numbers.

    beat: is called for each chunk and each request that has to be routed, and may raise to stop the reading.
    """

    def __init__(self, routing: Routing, beat: Callable[[], None]) -> None:
        self.numbers: dict[Trail, int] = {}
        self.upgrades: Counter[int] = Counter()
        self.event_streams: Counter[int] = Counter()
        self._routing, self._beat, self._names = routing, beat, Numbering()
        self._choose = lru_cache(_CACHE_SIZE)(self._choose_uncached)
        self._number = lru_cache(_CACHE_SIZE)(self._number_uncached)

    def number(self, hosts: Sequence[str], requests: Sequence[str], servers: Sequence[str], backends: Sequence[str]) -> Column:
        """The numbers for the cells of one chunk, which are empty where the log has no such column."""
        self._beat()
        choices = map(self._choose, hosts, (request[:_LONGEST] for request in requests))
        return np.fromiter(map(self._number, choices, servers, backends), np.int32, len(requests))

    def _choose_uncached(self, host: str, request: str) -> int:
        """A URL in the request line takes precedence over the Host header."""
        self._beat()
        parts = _REQUEST.match(request)
        if parts is None:
            return self._routing.number_choice(read_authority(host), "", "")
        method, authority, target = parts.groups("")
        return self._routing.number_choice(read_authority(authority or host), target if target.startswith("/") else f"/{target}", method)

    def _number_uncached(self, choice: int, server: str, backend: str) -> int:
        trail = Trail(choice, self._limit(read_last_server(server)), self._limit(backend[:200].strip('" ')))
        return self.numbers.setdefault(trail, len(self.numbers))

    def _limit(self, name: str) -> str:
        """Empty for a missing value, and once a column has had too many."""
        return name if name != "-" and self._names[name] >= 0 else ""
