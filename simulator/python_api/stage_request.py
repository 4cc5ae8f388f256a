"""The data that the rendering process needs for one stage."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from simulator.engine.simulation import Plan

JsonObject = dict[str, object]


@dataclass(frozen=True, slots=True)
class Lane:
    """A finished run. `payloads` are its segments (standalone/codec.py). `told` is its client history, or None if no checker applies.

    `programs` has the recording of a program by its key, with which events are explained.
    """

    document: JsonObject
    seed: int
    journal: list[JsonObject]
    label: str
    plan: Plan
    payloads: list[bytes]
    summary: JsonObject
    told: list[JsonObject] | None
    quorums: object
    programs: Mapping[str, object]


@dataclass(frozen=True, slots=True)
class Request:
    """`folder` holds the caller's custom systems, and `systems` is the result of `export_systems`."""

    lanes: list[Lane]
    at_ns: int
    folder: Path | None
    systems: bytes
