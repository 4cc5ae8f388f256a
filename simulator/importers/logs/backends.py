"""Warns about a log that mixes the requests of several backends, which a replay sends to one pool of servers."""

from collections import Counter
from collections.abc import Sequence

import numpy as np

from simulator.engine.words import N_
from simulator.importers.logs.endpoints import MAX_ENDPOINTS
from simulator.importers.logs.mapping import Mapping
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import Column, Columns

_MAX_TRACKED = 10_000
_SAMPLE = 200_000
_MIN_REQUESTS = 20
"""An endpoint with fewer requests may miss a server by chance."""


class Backends(Counter[str]):
    """The number of requests per backend, from the column that names it."""

    def count(self, texts: Sequence[str]) -> None:
        """Count the cells of one chunk."""
        if len(self) < _MAX_TRACKED:
            self.update(texts)


def mixed_backends(columns: Columns, servers: Sequence[str], named: Backends, mapping: Mapping) -> Phrase | None:
    """The warning, if any. It names no backend, because warnings are also shown to users who may not see the log."""
    counts = Counter({name: count for name, count in named.items() if name.strip('-" ')})
    column, example = mapping.backend, "NAME"
    if not counts and servers and all("/" in name and not name.startswith("unix:") and ":" not in name for name in servers):
        column, example = mapping.server, "NAME/*"  # HAProxy's backend/server
        for name, count in zip(servers, np.bincount(columns["server"][:_SAMPLE] + 1, minlength=len(servers) + 1)[1:], strict=True):
            counts[name.partition("/")[0]] += int(count)
    if len(counts) > 1:
        sentence = N_("The log mixes {count:,} backends, and the busiest has {share}% of the requests. They are replayed as one pool of "
                      'servers. To import one backend, set mapping.only to ["{condition}"].')
        return Phrase(sentence, count=len(counts), share=100 * max(counts.values()) // max(counts.total(), 1),
                      condition=f"{column}={example}")
    if counts or mapping.hash or len(servers) < 2 or "endpoint" not in columns:
        return None
    groups = _groups(columns["endpoint"][:_SAMPLE], columns["server"][:_SAMPLE])
    sentence = N_("The endpoints are handled by {count:,} separate groups of servers, so the log may mix several backends. They are "
                  "replayed as one pool of servers. To import one backend, select its paths or servers with mapping.only.")
    return Phrase(sentence, count=groups) if groups > 1 else None


def _groups(endpoint: Column, server: Column) -> int:
    """The number of sets of servers that share no frequent endpoint."""
    groups: list[set[int]] = []
    for number in range(MAX_ENDPOINTS):
        used = server[(endpoint == number) & (server >= 0)]
        if len(used) >= _MIN_REQUESTS:
            group = set(np.unique(used).tolist())
            groups = [other for other in groups if not other & group] + [group.union(*(other for other in groups if other & group))]
    return len(groups)
