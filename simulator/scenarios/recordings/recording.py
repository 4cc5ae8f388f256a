"""A Recording: when real requests arrived, how much work each was, and what else the log said of them."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from functools import cached_property
from hashlib import sha256
from io import BytesIO
from typing import Any

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.scenarios.import_report import ImportEntry
from simulator.scenarios.recordings.calibration import Calibration
from simulator.scenarios.recordings.columns import slices
from simulator.scenarios.recordings.fit_notes import SERVER_ERROR
from simulator.scenarios.recordings.fitted import Fitted
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.packing import packed, unpacked
from simulator.scenarios.recordings.requests import Reading

COLUMNS = ("arrival_ns", "demand_ns", "duration_ns", "endpoint", "status", "asked", "hashed", "failed", "kind")
REPLAYED = ("arrival_ns", "demand_ns", "asked", "endpoint", "hashed", "kind")
"""Columns that a replay depends on, and so does the digest."""

KEPT_REQUESTS = 500_000
"""The replays that a Recording keeps have at most so many requests together, which take about 25 MB."""

SEAL = "sha256:"
UNNAMED = "unnamed:"
"""With a number, it stands for an endpoint in an export for a viewer who may not see the log."""

READ = ("format", "mapping", "time_is", "tick_ns", "duration_is")

FACTS = ("non_idempotent_share", "methods", "upgrades", "event_streams", "health_path", "is_sampled", "is_mixed")
"""What the log shows about the site. Each is stored unless it is empty, and none is part of the digest."""


def sealed(endpoint: str) -> str:
    """An endpoint's name as it enters the digest. It confirms a guessed name, so it is only for those who may see the log."""
    return endpoint if endpoint.startswith(SEAL) else SEAL + sha256(endpoint.encode()).hexdigest()[:24]


def read_facts(entries: Sequence[ImportEntry]) -> dict[str, Any]:
    """Those of FACTS that an import report states, also that of an earlier version."""

    def count(*reasons: str) -> int:
        return sum(int(entry.values["count"]) for entry in entries if entry.reason in reasons)

    reasons = {entry.reason for entry in entries}
    return {
        "upgrades": count("log_websockets", "log_upgrades"),
        "event_streams": count("log_event_streams"),
        "is_sampled": "log_weight" in reasons,
        "is_mixed": not reasons.isdisjoint(("log_hosts", "log_backends")),
    }


@dataclass(frozen=True)
class Recording:
    """Requests in order of arrival.

    arrival_ns: int64[n], sorted, the first is 0. demand_ns: int64[n], the work of each request on a
    server of speed 1, or None. offset_ns: the first arrival as the file has it (since 1970, where
    the file tells dates). refused: the first rows that could not be read, (line, reason) each, of
    refused_total. warnings: what a person should know before trusting it, a sentence each.

    What a log tells besides, None where it does not: duration_ns, how long each request took as logged
    (-1: not told); endpoint, places in `endpoints`, some of whose names may be sealed; status codes; asked, numbers from 0 that are equal for requests
    which ask for the same thing. reading: how the log was read; work_is: where the work is known from (work.SOURCES).
    hashed: the proxy's own 32-bit hash of each request's key. fitted: the setup and uncertainty, if the work was estimated.
    failed: nonzero for failed requests; None also if they are those with a 5xx status. Use `failures`.
    non_idempotent_share: the fraction of requests whose logged method is POST, PATCH, LOCK or unknown; 0 if none has one.
    methods: the number of requests by method; empty if the log has none, or an earlier version stored it.
    upgrades, event_streams: the logged requests with status 101, and those for server-sent events. Neither are among the rows,
    except in a recording of an earlier version. health_path: a path that the pool's servers always answered with 2xx, or "".
    is_sampled: a column of the log suggests that a row stands for several requests. is_mixed: the rows may be of several pools.
    kind: places in `kinds`, the route and method of each request. Only a log that was read with a proxy configuration has them.
    """

    name: str
    arrival_ns: NDArray[np.int64]
    demand_ns: NDArray[np.int64] | None
    offset_ns: int = 0
    refused: list[Any] = field(default_factory=list)
    refused_total: int = 0
    warnings: list[Any] = field(default_factory=list)
    duration_ns: NDArray[np.int64] | None = None
    endpoint: NDArray[np.integer[Any]] | None = None
    endpoints: Sequence[str] = ()
    status: NDArray[np.integer[Any]] | None = None
    asked: NDArray[np.int64] | None = None
    reading: Reading | None = None
    work_is: str = ""
    calibration: Calibration | None = None
    hashed: NDArray[np.int64] | None = None
    fitted: Fitted | None = None
    failed: NDArray[Any] | None = None
    non_idempotent_share: float = 0.0
    methods: Mapping[str, int] = field(default_factory=dict)
    upgrades: int = 0
    event_streams: int = 0
    health_path: str = ""
    is_sampled: bool = False
    is_mixed: bool = False
    kind: NDArray[np.int64] | None = None
    kinds: Sequence[RequestKind] = ()

    def __post_init__(self) -> None:
        """Arrays become read-only: a Recording is shared between Runs."""
        for name in COLUMNS:
            values = getattr(self, name)
            if values is not None:
                values.setflags(write=False)

    def __getstate__(self) -> dict[str, object]:
        """A pickle or a copy leaves out what has been derived, which may be far larger."""
        return {own.name: getattr(self, own.name) for own in fields(self)}

    @cached_property
    def digest(self) -> str:
        """SHA-256 over the requests alone, 64 hex digits: the same traffic under another name is the same."""
        whole = sha256(b"distviz-recording/1\n")
        for name in REPLAYED:
            values = getattr(self, name)
            if values is not None:
                whole.update(f"{name} {len(values)}\n".encode())
                for some in slices(values):
                    whole.update(np.ascontiguousarray(some, "<i8").data)
        if self.endpoint is not None:
            whole.update("\n".join(map(sealed, self.endpoints)).encode())
        if self.kind is not None:
            whole.update(json.dumps(list(self.kinds)).encode())
        return whole.hexdigest()

    @property
    def key(self) -> str:
        """What a Config calls it: the first 16 hex digits of the digest."""
        return self.digest[:16]

    def place_of(self, endpoint: str) -> int:
        """The place in `endpoints` of the one with this name; -1 where there is none."""
        return self._places.get(sealed(endpoint), -1)

    @cached_property
    def _places(self) -> dict[str, int]:
        return {sealed(name): place for place, name in reversed(list(enumerate(self.endpoints)))}

    @cached_property
    def replays(self) -> dict[tuple[object, ...], "Recording"]:
        """The latest replays that resampling.taken has derived from it, oldest first. They need no access check of their own."""
        return {}

    @property
    def prepared(self) -> dict[str, object]:
        """Where a system may keep what it has made of this Recording. A large one keeps nothing."""
        return vars(self).setdefault("_prepared", {}) if self.rows <= KEPT_REQUESTS else {}

    @property
    def rows(self) -> int:
        """How many requests there are."""
        return len(self.arrival_ns)

    @property
    def failures(self) -> NDArray[np.bool_] | None:
        """Which requests failed; None if the log does not say."""
        if self.failed is not None:
            return self.failed.astype(np.bool_, copy=False)
        return None if self.status is None else self.status >= SERVER_ERROR

    @property
    def facts(self) -> dict[str, object]:
        """Those of FACTS that are not empty, as JSON."""
        return {name: getattr(self, name) for name in FACTS if getattr(self, name)}

    @property
    def knows_methods(self) -> bool:
        """Whether the log has HTTP methods. Earlier versions stored only a share, and a row in the import report."""
        entries = self.reading.import_report if self.reading else ()
        return bool(self.methods or self.non_idempotent_share) or any(entry.reason == "log_non_idempotent" for entry in entries)

    @property
    def span_ns(self) -> int:
        """From the first arrival to the last."""
        return int(self.arrival_ns[-1])

    @cached_property
    def peak_hour(self) -> slice:
        """The requests of the hour with the most, the first of several."""
        until = np.searchsorted(self.arrival_ns, self.arrival_ns + 3600 * S)
        first = int(np.argmax(until - np.arange(self.rows)))
        return slice(first, int(until[first]))

    @property
    def today(self) -> int | None:
        """How many servers answer these requests today, where somebody or the log said so."""
        return self.calibration.servers if self.calibration and self.calibration.given else None

    def to_bytes(self) -> bytes:
        """The whole Recording, compressed, for `from_bytes`. Its calibration is kept beside it."""
        about = {"name": self.name, "offset_ns": self.offset_ns, "refused": self.refused, "refused_total": self.refused_total,
                 "warnings": self.warnings, "endpoints": list(self.endpoints), "work_is": self.work_is,
                 "reading": self.reading and {name: getattr(self.reading, name) for name in READ}}
        about |= self.facts
        if self.kinds:
            about["kinds"] = list(self.kinds)
        if self.fitted:
            about["fitted"] = self.fitted.model_dump(mode="json")
        if self.reading and self.reading.import_report:
            about["import_report"] = [entry.model_dump(mode="json") for entry in self.reading.import_report]
        columns, how = {}, {}
        for name in COLUMNS:
            values = getattr(self, name)
            if values is not None:
                columns[name], how[name] = packed(values, rising=name == "arrival_ns")
        text = json.dumps(about | {"packed": how}).encode()
        file = BytesIO()
        np.savez_compressed(file, allow_pickle=False, about=np.frombuffer(text, np.uint8), **columns)
        return file.getvalue()

    @classmethod
    def from_bytes(cls, data: bytes) -> "Recording":
        """What `to_bytes` made, now or in an earlier version, whose columns were whole."""
        with np.load(BytesIO(data), allow_pickle=False) as arrays:
            about = json.loads(arrays["about"].tobytes())
            about["refused"] = [tuple(row) for row in about["refused"]]
            about["fitted"] = Fitted.model_validate(about["fitted"]) if "fitted" in about else None
            about["kinds"] = tuple(RequestKind(*kind) for kind in about.get("kinds", ()))
            how, read = about.pop("packed", {}), about.pop("reading", None)
            columns = {name: unpacked(arrays[name], how[name]) if name in how else arrays[name] for name in COLUMNS if name in arrays.files}
        entries = [ImportEntry.model_validate(entry) for entry in about.pop("import_report", ())]
        reading = read and Reading(**read, import_report=entries, **{name: about[name] for name in ("refused", "refused_total", "warnings")})
        return cls(**{"demand_ns": None, "reading": reading} | read_facts(entries) | about | columns)
