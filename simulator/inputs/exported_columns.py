"""Reads the recordings in an exported run, which is untrusted JSON. Needs no database."""

from dataclasses import replace

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MAX_NS
from simulator.engine.words import N_
from simulator.inputs.exported_facts import add_facts
from simulator.inputs.exported_fit import imported_fit, imported_work
from simulator.inputs.exported_kinds import read_kinds
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.recording import Recording

MAX_ROWS = 20_000_000
ENDPOINTS_AT_MOST, LONGEST_NAME = 1000, 200


def recording_from(raw: object, field: str) -> Recording:
    """A Recording from {"name", "arrival_ns": [...]}. Raises Mistake below `field`.

    Optional keys: the columns "demand_ns", "asked", "endpoint", "hashed", "failed" and "kind", the names in "endpoints", "kinds",
    "fitted", "work_is" and "facts".
    """
    if not isinstance(raw, dict) or not isinstance(raw.get("name", ""), str):
        raise Mistake(field, Phrase(N_("{field} must be an object with the keys name, arrival_ns and demand_ns."), field=field))
    arrivals = _whole_numbers(raw.get("arrival_ns"), f"{field}.arrival_ns")
    more = {
        name: _whole_numbers(raw[name], f"{field}.{name}")
        for name in ("demand_ns", "asked", "endpoint", "hashed", "failed", "kind")
        if raw.get(name) is not None
    }
    if arrivals[0] != 0 or (np.diff(arrivals) < 0).any():
        raise Mistake(f"{field}.arrival_ns", Phrase(N_("{field} must start at 0 and never decrease."), field=f"{field}.arrival_ns"))
    for name, column in more.items():
        if len(column) != len(arrivals):
            sentence = N_("{field} must have the same length as arrival_ns ({count:,}).")
            raise Mistake(f"{field}.{name}", Phrase(sentence, field=f"{field}.{name}", count=len(arrivals)))
    endpoints = raw.get("endpoints", [])
    known = isinstance(endpoints, list) and all(isinstance(name, str) and 0 < len(name) <= LONGEST_NAME for name in endpoints)
    if not known or len(endpoints) > ENDPOINTS_AT_MOST or ("endpoint" in more and more["endpoint"].max() >= len(endpoints)):
        sentence = N_("{field} must list every endpoint that the requests use (at most {most:,}).")
        raise Mistake(f"{field}.endpoints", Phrase(sentence, field=f"{field}.endpoints", most=ENDPOINTS_AT_MOST))
    fitted = imported_fit(raw.get("fitted"), f"{field}.fitted")
    recording = Recording(
        raw.get("name", "")[:200],
        arrivals,
        more.get("demand_ns"),
        asked=more.get("asked"),
        endpoint=more.get("endpoint"),
        hashed=more.get("hashed"),
        endpoints=endpoints,
        fitted=fitted,
        work_is=imported_work(raw.get("work_is")) if fitted else "",
        failed=more.get("failed"),
        kind=more.get("kind"),
        kinds=read_kinds(raw.get("kinds"), more["kind"], field) if "kind" in more else (),
    )
    return add_facts(recording, raw.get("facts"), f"{field}.facts")


def exported_failures(recording: Recording) -> dict[str, NDArray[np.int64]]:
    """{"failed": 1 or 0 for each request}, or nothing if none failed. A verdict names them, also after an import."""
    failed = recording.failures
    return {"failed": failed.astype(np.int64)} if failed is not None and failed.any() else {}


def _whole_numbers(values: object, field: str) -> NDArray[np.int64]:
    if isinstance(values, np.ndarray):
        good = 0 < len(values) <= MAX_ROWS and values.min() >= 0 and values.max() <= MAX_NS
    else:
        good = (
            isinstance(values, list)
            and 0 < len(values) <= MAX_ROWS
            and all(type(value) is int and 0 <= value <= MAX_NS for value in values)
        )
    if not good:
        sentence = N_("{field} must be a list of 1 to {rows:,} integers between 0 and {most:,}.")
        raise Mistake(field, Phrase(sentence, field=field, rows=MAX_ROWS, most=MAX_NS))
    return np.asarray(values, np.int64)


def with_key(key: str, recording: Recording) -> Recording:
    """`recording`, without its endpoints if they were no part of what made its `key`: they became one later than the others."""
    bare = replace(recording, endpoint=None, endpoints=())
    return bare if recording.key != key == bare.key else recording
