"""Leaves out the rows of WebSockets and event streams. Their duration is a connection's lifetime, during which no worker is busy."""

import re
from collections.abc import Callable, Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

from simulator.engine.words import N_
from simulator.importers.logs.mapping import Mapping
from simulator.importers.report.entries import Finding
from simulator.importers.report.log_reasons import EVENT_STREAMS, WEBSOCKETS
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.methods import METHODS

SWITCHING_PROTOCOLS = 101

_CONTENT_TYPE = re.compile(r"content.?type\W*o?$", re.I)
_CADDY_CONTENT_TYPE = "resp_headers.Content-Type"
_MAX_COLUMNS = 4

Rows = NDArray[np.bool_]


class OpenStreams:
    """upgrades, event_streams: how many rows were left out. content_types: the columns that may show an event stream."""

    def __init__(self, mapping: Mapping, columns: Sequence[str]) -> None:
        self.upgrades = self.event_streams = 0
        named = [name for name in columns if _CONTENT_TYPE.search(name)][:_MAX_COLUMNS]
        # Caddy's first lines may lack the key.
        self.content_types = [_CADDY_CONTENT_TYPE] if mapping.format == "caddy" else named
        self._status = str(mapping.status)
        self._is_traefik = mapping.format.startswith("traefik")

    def leave_out(self, columns: dict[str, Column], read_cells: Callable[[str], Sequence[str]]) -> tuple[Rows, Rows]:
        """Count the open streams of a chunk, and return which rows are upgrades and which event streams."""
        no_rows = np.zeros(len(columns["time"]), np.bool_)
        is_get = columns["method"] == METHODS.index("GET") if "method" in columns else no_rows
        is_upgrade = is_event_stream = no_rows
        if "status" in columns:
            is_upgrade = columns["status"] == SWITCHING_PROTOCOLS
            if self._is_traefik:  # it logs no status for a connection that it has handed over
                is_upgrade |= is_get & (columns["status"] == 0)
        for name in self.content_types:
            has_type = np.fromiter(("text/event-stream" in text for text in read_cells(name)), np.bool_, len(no_rows))
            # A subscription is a GET. The streamed response to a POST, as of a language model, is work.
            is_event_stream = is_event_stream | (has_type & is_get & ~is_upgrade)
        self.upgrades += int(is_upgrade.sum())
        self.event_streams += int(is_event_stream.sum())
        return is_upgrade, is_event_stream

    def list_findings(self) -> Iterator[Finding]:
        """The rows of the import report."""
        if self.upgrades:
            yield Finding(self._status, "log_websockets", values={"count": self.upgrades})
        if self.event_streams:
            yield Finding(self.content_types[0], "log_event_streams", values={"count": self.event_streams})

    def list_warnings(self) -> list[Phrase]:
        """The same for the results of a replay, which do not show the import report."""
        counts = {WEBSOCKETS: self.upgrades, EVENT_STREAMS: self.event_streams}
        return [Phrase(sentence, count=count) for sentence, count in counts.items() if count]

    def reject_alone(self) -> None:
        """For a log without other requests: raise Mistake if it had open streams."""
        if count := self.upgrades + self.event_streams:
            sentence = N_("The log has only WebSockets and event streams ({count:,}), which are not replayed.")
            raise Mistake("file", Phrase(sentence, count=count))
