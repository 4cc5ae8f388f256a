"""Reads the host that each request asked for, from a column of its own or from the URL."""

import re
from collections.abc import Sequence

import numpy as np

from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.unused import is_harmless
from simulator.importers.logs.values import Numbering
from simulator.importers.logs.vocabulary import is_application_log, plain
from simulator.scenarios.recordings.columns import Column

_HOST_COLUMN = re.compile(r"(.*_)?((http|request|cs)_host|server_name|vhost|authority|domain_name|host_header)|url_(domain|host)")
_URL_COLUMN = re.compile(r"(?:^|\.)url\Z", re.I)
_HOST = re.compile(r'"?(?:(https?://)(?:[^/@]{0,500}@)?)?([\w.-]{1,253})')
_AUTHORITY = re.compile(r'"?(?:https?://(?:[^/@]{0,500}@)?)?((?:[\w.-]{1,253}|\[[\w:.]{2,60}\])(?::\d{1,5})?)')


class Hosts(Numbering):
    """A number for each site. An address names none, and a leading www makes no other one."""

    def number(self, column: str, cells: Sequence[str]) -> Column:
        """The numbers for the cells of one chunk; -1 where there is no site."""
        numbers = {cell: self._number_site(read_host(column, cell).removeprefix("www.")) for cell in dict.fromkeys(cells)}
        return np.fromiter(map(numbers.__getitem__, cells), np.int16, len(cells))

    def _number_site(self, name: str) -> int:
        return self[name] if any(map(str.isalpha, name)) else -1


def list_host_columns(mapping: Mapping, columns: Sequence[str]) -> list[str]:
    """The column that certainly has the requested host, or else those that may: a bare "host", and whole URLs.

    "host" may also be the client or the machine that logged. Unless the mapping says so, it counts: that withholds a verdict at worst.
    """
    names = [name for name in columns if name not in (mapping.server, mapping.client) and not is_harmless(name)]
    certain = [name for name in names if _HOST_COLUMN.fullmatch(plain(name))]
    return certain[:1] or [*(name for name in names if plain(name) == "host"), *filter(_URL_COLUMN.search, names)]


def count_sites(column: str, cells: Sequence[str]) -> int:
    """The number of different sites in these cells."""
    sites = Hosts()
    sites.number(column, cells)
    return len(sites)


def read_authority(cell: str) -> str:
    """The host in a Host header or URL, in lower case and with its port; empty if the cell has none."""
    found = _AUTHORITY.match(cell)
    return found[1].lower() if found and found[1] != "-" else ""


def is_requested_host(column: str, columns: Sequence[str]) -> bool:
    """Whether routes may be chosen by one of `list_host_columns`. In an application's log, a bare "host" is the machine."""
    return plain(column) != "host" or not is_application_log(columns)


def read_host(column: str, cell: str) -> str:
    """In lower case and without a port; empty if the cell has none."""
    found = _HOST.match(cell)
    return found[2].lower() if found and (found[1] or not _URL_COLUMN.search(column)) else ""
