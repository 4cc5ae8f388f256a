"""The log of an open editor, which keeps what has been read from it."""

from collections.abc import Sequence
from dataclasses import replace
from io import BytesIO

from simulator.importers import logs
from simulator.studies.edit.baseline import LogFile, LogOrigin
from simulator.studies.study import Beat

_Pools = tuple[logs.CurrentSetup, ...]


class KeptLog(LogFile):
    """It is parsed again only for another base, whose log format and routes decide what each row means."""

    def __init__(self, name: str, content: bytes) -> None:
        super().__init__(name, BytesIO(content))
        self.content = content
        self._origin: LogOrigin | None = None
        self._routed: dict[_Pools, logs.RoutedLog] = {}
        self._splits: dict[_Pools, tuple[_Pools, logs.SplitLog]] = {}

    def read(self, origin: LogOrigin, currents: Sequence[logs.CurrentSetup], beat: Beat) -> logs.SplitLog:
        """Other workers change the service times that are fitted to the rows, but not the rows."""
        if origin != self._origin:
            self._origin, self._routed, self._splits = origin, {}, {}
        wanted = tuple(currents)
        key = tuple(replace(current, workers=None) for current in currents)
        if key not in self._routed:
            self._routed[key] = self._route(origin, currents, beat)
        if key not in self._splits or self._splits[key][0] != wanted:
            self._splits[key] = wanted, logs.split_pools(self._routed[key].copy(), currents, beat)
        return self._splits[key][1]
