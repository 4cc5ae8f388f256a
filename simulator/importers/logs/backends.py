"""Finds out whether a log mixes the requests of several pools, which a replay would send to one."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

import numpy as np

from simulator.engine.words import N_
from simulator.importers.logs.conditions import is_backend_and_server
from simulator.importers.logs.mapping import Mapping
from simulator.importers.report.entries import Finding
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import Column, Columns
from simulator.scenarios.recordings.current import CurrentSetup

_MAX_TRACKED = 10_000
_SAMPLE = 200_000
_LISTED = 8
_MIN_REQUESTS = 20
"""An endpoint with fewer requests may miss a server by chance, and such a host is more likely a scanner's than a site."""

_BACKENDS = N_(
    "The log mixes {count:,} backends, and the busiest has {share}% of the requests. They are replayed as one pool of "
    "servers. To import one backend, add backend=NAME to Row conditions (mapping.only)."
)
_GROUPS = N_(
    "The endpoints are handled by {count:,} separate groups of servers, so the log may mix several backends. They are "
    "replayed as one pool of servers. To import one backend, add a condition such as path=/api/* or server=10.0.1.* to "
    "Row conditions (mapping.only)."
)


class Backends(Counter[str]):
    """The number of requests per backend, from the column that names it."""

    def count(self, texts: Iterable[str]) -> None:
        """Count the cells of one chunk."""
        if len(self) < _MAX_TRACKED:
            self.update(texts)


class Mixture(NamedTuple):
    """The sign of several pools. warning: None if the finding is a warning itself."""

    finding: Finding
    warning: Phrase | None = None


class _Warning(Phrase):
    """A warning that also quotes the log, but only in the uploader's preview: its text and stored values have no names."""

    names: Phrase

    def say(self, translate: Callable[[str], str]) -> str:
        """The warning followed by the names."""
        return f"{super().say(translate)} {self.names.say(translate)}"

    def __reduce__(self) -> tuple[object, ...]:
        return _with_names, (Phrase(self.template, **self.values), self.names)


def _with_names(warning: Phrase, names: Phrase) -> Phrase:
    found = _Warning(warning.template, **warning.values)
    found.names = names
    return found


def find_mixture(
    columns: Columns, servers: Sequence[str], backends: Backends, host: str | None, mapping: Mapping, current: CurrentSetup
) -> Mixture | None:
    """None if the files show one pool. host: the field that names the virtual host."""
    if servers and set(servers) <= set(current.addresses):
        return None
    if counts := _count_backends(columns, servers, backends):
        return _describe_backends(counts, mapping) if len(counts) > 1 else None
    if not servers:
        is_mixed = host and len(_list_frequent(columns["host"])) > 1
        return Mixture(Finding(str(host), "log_hosts")) if is_mixed else None
    if mapping.hash:  # it pins keys to servers
        return None
    served_by = columns["server"][:_SAMPLE]
    if host and len(_groups(columns["host"][:_SAMPLE], served_by)) > 1:
        return Mixture(Finding(host, "log_hosts"))
    groups = _groups(columns["endpoint"][:_SAMPLE], served_by) if "endpoint" in columns else []
    return _describe_groups(groups, servers, mapping) if len(groups) > 1 else None


def _count_backends(columns: Columns, servers: Sequence[str], named: Backends) -> Counter[str]:
    counts = Counter({name: count for name, count in named.items() if name.strip('-" ')})
    if not counts and servers and all(map(is_backend_and_server, servers)):
        for name, count in zip(servers, np.bincount(columns["server"][:_SAMPLE] + 1, minlength=len(servers) + 1)[1:], strict=True):
            counts[name.partition("/")[0]] += int(count)
    return counts


def _describe_backends(counts: Counter[str], mapping: Mapping) -> Mixture:
    """The warning is stored without the backends' names, because it is also shown to users who may not see the log."""
    warning = Phrase(_BACKENDS, count=len(counts), share=100 * max(counts.values()) // max(counts.total(), 1))
    names = Phrase(N_("Backends: {names}."), names=_listed([name.strip('"') for name, _count in counts.most_common()]))
    return Mixture(Finding(str(mapping.backend or mapping.server), "log_backends"), _with_names(warning, names))


def _describe_groups(groups: list[set[int]], servers: Sequence[str], mapping: Mapping) -> Mixture:
    listed = _listed([_listed([servers[number] for number in sorted(group)]) for group in sorted(groups, key=min)], "; ")
    names = Phrase(N_("Groups of servers: {names}."), names=listed)
    return Mixture(Finding(str(mapping.server), "log_backends"), _with_names(Phrase(_GROUPS, count=len(groups)), names))


def _listed(names: list[str], separator: str = ", ") -> str:
    return separator.join([name[:300] for name in names[:_LISTED]] + ["…"] * (len(names) > _LISTED))


def _list_frequent(numbers: Column) -> list[int]:
    values, counts = np.unique(numbers[numbers >= 0], return_counts=True)
    return [int(value) for value in values[counts >= _MIN_REQUESTS]]


def _groups(kind: Column, server: Column) -> list[set[int]]:
    """The sets of servers that share no frequent kind of request, such as an endpoint or a host."""
    groups: list[set[int]] = []
    kind, server = kind[server >= 0], server[server >= 0]
    for number in _list_frequent(kind):
        group = set(np.unique(server[kind == number]).tolist())
        groups = [other for other in groups if not other & group] + [group.union(*(other for other in groups if other & group))]
    return groups
