"""A run and a comparison as plain data. The server's models have the same attributes, and are passed in their place."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from hashlib import sha256
from typing import Self, cast
from uuid import UUID

from simulator.custom_systems.folder import engine_of
from simulator.engine.action import Action
from simulator.engine.simulation import plan
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.document_json import ScenarioJson
from simulator.stage.json_types import StageSummary

JsonObject = dict[str, object]

Id = UUID | str
"""In the browser, an id is a link (browser_engine/links.py)."""

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
"""Ids and dates are fixed, so that the same run always gives the same page."""


@dataclass
class RunData:
    """A run. See the model Run for its fields."""

    document: ScenarioJson
    seed: int
    journal: list[JsonObject]
    engine_version: str
    duration_ns: int
    window_ns: int
    sample_ns: int
    segment_count: int
    progress_ns: int
    state: str = "done"
    digest: str = ""
    summary: StageSummary | None = None
    error: JsonObject | str = ""
    older: JsonObject | None = None
    id: Id = field(default_factory=lambda: UUID(int=0))
    created: datetime = EPOCH
    parent_id: Id | None = None
    branch_at_ns: int | None = None
    comparison_id: Id | None = None
    lane: int = 0
    lane_title: str = ""

    @classmethod
    def of(cls, document: ScenarioDocument, seed: int | None = None, journal: Iterable[Action] = ()) -> Self:
        """The run as it is once all its segments are there. It has no digest or summary yet."""
        raw, cut = as_json(document), plan(document.duration_ns)
        return cls(
            document=raw,
            seed=document.seed if seed is None else seed,
            journal=[action.document() for action in journal],
            engine_version=engine_of(raw),
            duration_ns=cut.duration_ns,
            window_ns=cut.window_ns,
            sample_ns=cut.sample_ns,
            segment_count=cut.count,
            progress_ns=cut.duration_ns,
        )


@dataclass
class ComparisonData:
    """A comparison, without its lanes. `document` is the scenario from which they were derived."""

    id: Id
    title: object
    document: ScenarioJson
    created: datetime = EPOCH
    parent_id: Id | None = None
    branch_at_ns: int | None = None


def as_json(document: ScenarioDocument) -> ScenarioJson:
    """A scenario as a run stores it, with every default filled in."""
    return cast(ScenarioJson, document.document())


def fixed_id(*parts: object) -> UUID:
    """An id that depends only on `parts`."""
    return UUID(sha256(repr(parts).encode()).hexdigest()[:32])


def prepare(run: RunData, recordings: Mapping[str, object] | None = None) -> play.Playing:
    """An execution of `run` from its beginning. recordings: the logs or the program that it replays, by key."""
    journal = [Action(**action) for action in run.journal]  # type: ignore[arg-type]
    return play.prepare(parse(dict(run.document)), run.seed, journal, recordings)
