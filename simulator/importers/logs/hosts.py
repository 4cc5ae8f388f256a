"""Reads the host that each request asked for, from a column of its own or from the URL."""

import re
from collections.abc import Sequence

import numpy as np

from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.unused import is_harmless
from simulator.importers.logs.vocabulary import is_application_log, plain
from simulator.scenarios.recordings.columns import Column

_MAX_HOSTS = 10_000
_HOST_COLUMN = re.compile(r"(.*_)?((http|request|cs)_host|server_name|vhost|authority|domain_name|host_header)|url_(domain|host)")
_URL_COLUMN = re.compile(r"(?:^|\.)url\Z", re.I)
_HOST = re.compile(r'"?(?:(https?://)(?:[^/@]{0,500}@)?)?([\w.-]{1,253})')


class Hosts(dict[str, int]):
    """A number for each site. An address names none, and a leading www makes no other one."""

    def number(self, column: str, cells: Sequence[str]) -> Column:
        """The numbers for the cells of one chunk; -1 where there is no site."""
        numbers = {cell: self._number_site(read_host(column, cell).removeprefix("www.")) for cell in dict.fromkeys(cells)}
        return np.fromiter(map(numbers.__getitem__, cells), np.int16, len(cells))

    def _number_site(self, name: str) -> int:
        if not any(map(str.isalpha, name)) or (len(self) >= _MAX_HOSTS and name not in self):
            return -1
        return self.setdefault(name, len(self))


def find_host_column(mapping: Mapping, columns: Sequence[str]) -> str | None:
    """The column with the host, or else that with the whole URL. Elsewhere than in a proxy's log, "host" is a machine."""
    is_proxy = mapping.format in ("nginx", "nginx_json", "pattern", "jsonl") and not is_application_log(columns)
    names = [name for name in columns if name != mapping.server and not is_harmless(name)]
    hosts = [name for name in names if _HOST_COLUMN.fullmatch(plain(name)) or (is_proxy and plain(name) == "host")]
    return next(iter([*hosts, *filter(_URL_COLUMN.search, names)]), None)


def read_host(column: str, cell: str) -> str:
    """In lower case and without a port; empty if the cell has none."""
    found = _HOST.match(cell)
    return found[2].lower() if found and (found[1] or not _URL_COLUMN.search(column)) else ""
