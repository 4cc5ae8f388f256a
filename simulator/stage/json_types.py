"""The types of what a stage gets as JSON, as far as typed code reads or adds their keys. web/pages.py describes every key."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, NotRequired, TypedDict

from simulator.scenarios.summary import RunSummary

if TYPE_CHECKING:
    from pydantic import JsonValue

    from simulator.engine.metrics.timeline import Timeline
    from simulator.scenarios.mentions import Piece


class StageSummary(RunSummary, total=False):
    """A run's summary with what is stored for its stage, or added when it is shown."""

    timeline: "Timeline"  # only stored; earlier releases stored none
    change: Mapping[str, object]  # only stored, and only for a branch: the effect of its action
    changes: Mapping[str, object]  # the lines to change in a proxy's configuration
    recording: Mapping[str, object]  # how a replayed log was read
    warnings: list[str]


class Ownership(TypedDict):
    """What a viewer may do with a run or a comparison."""

    mine: bool
    can_act: bool
    visibility: str


class NamesJson(TypedDict):
    """`servers` has an entry for each server with which the run begins, in the order of their ids. None: it has no name."""

    pool: str
    servers: list[str | None]


class RunJson(Ownership):
    """A RUN."""

    url: NotRequired[str | None]
    system: str
    title: str
    config: "dict[str, JsonValue]"
    summary: StageSummary | None  # None until the run has ended
    error: str | None
    outdated: bool  # it was computed by another version of the engine
    lane_title: str
    lane_label: NotRequired[str]  # the title to show, if it differs
    names: NotRequired[NamesJson]  # the user's own, for a viewer who may see them
    scenario: NotRequired[str | None]


class ComparisonJson(Ownership):
    """A COMPARISON. REST adds its `runs` and the `changes` to a proxy's configuration; a page has the runs beside it."""

    url: NotRequired[str | None]
    title: str
    runs: NotRequired[list[RunJson]]
    changes: NotRequired[object]


class BeatJson(TypedDict):
    """A BEAT. `turn` is what it invites the reader to do, and `lane` the lane of a comparison of which it is true."""

    at_ns: int
    turn: Mapping[str, object] | None
    lane: NotRequired[int]


class Entry(TypedDict):
    """A concept in the active language."""

    title: str
    definition: str


class StageConcepts(TypedDict):
    """`tags`: the keys of the scenario's concepts. `texts`: each text with a term, in pieces. `entries`: the concepts of both, by key."""

    tags: list[str]
    texts: list[list["Piece"]]
    entries: dict[str, Entry]


class PageData(TypedDict, total=False):
    """The data of a stage's page. Every stage has the first four keys."""

    runs: list[RunJson]
    comparison: ComparisonJson | None
    reworded: object
    beats: list[BeatJson]

    who: Mapping[str, object]
    system: Mapping[str, object] | None
    system_module: str | None
    scenario: Mapping[str, object] | None
    challenge: Mapping[str, object]
    concepts: StageConcepts
    trial: Mapping[str, object] | None  # what a comparison begins with
    setup: Mapping[str, object] | None  # what the Configure form begins with
    reports: Mapping[str, object]  # by the id of a run or comparison, on a stage that cannot request them
    t_ns: int | None
    original: str | None  # the address of the run, in a file that was saved from it
    serverless: bool  # on a static site
    socket: str  # the path from which an embedded stage gets its segments
    read_only: bool
    editable: bool
    story_of: str | None
    link_notice: str | None
