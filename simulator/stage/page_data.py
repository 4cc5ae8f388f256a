"""The page data of a stage, in the active language. web/pages.py describes its keys."""

from collections.abc import Sequence
from typing import TypeVar, cast

from simulator.reports.language import get_language
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.stage.concept_links import with_concepts
from simulator.stage.data import ComparisonData, JsonObject, RunData
from simulator.stage.json_types import BeatJson, ComparisonJson, PageData, RunJson
from simulator.stage.reworded import reworded_sentences
from simulator.stage.run_json import comparison_json, run_json, system_json
from simulator.stage.run_reports import report_of

Value = TypeVar("Value")

STRANGER = {"open_mode": False, "may_create": False, "signed_in": False, "name": "", "staff": False}
"""A visitor of whom nothing is known."""

UNSEEN = ("schema", "sources", "modelled", "left_out")
"""Fields of a SYSTEM that a read-only stage does not need."""

SETUP = ("system", "seed", "duration_s", "config", "actions")


class Viewer:
    """Sees everything, owns nothing and has no URLs. The server's subclass adds ownership, URLs and redaction."""

    def run(self, run: RunData) -> RunJson:
        """A RUN."""
        return run_json(run) | {"url": None, "scenario": None}

    def comparison(self, comparison: ComparisonData, runs: Sequence[RunJson]) -> ComparisonJson:
        """A COMPARISON, whose lanes are `runs`."""
        return comparison_json(comparison, runs) | {"url": None}

    def report(self, runs: Sequence[RunData]) -> JsonObject | None:
        """The REPORT of one run or of the lanes of a comparison; None until all have ended."""
        report = report_of(runs, [self.run(run) for run in runs])
        return report.document() if report else None

    def redact(self, value: Value, item: RunData | ComparisonData) -> Value:
        """The part of `value`, a text or JSON about `item`, that this viewer may see."""
        return value


READER = Viewer()


def stage_data(lanes: Sequence[RunData], comparison: ComparisonData | None, viewer: Viewer) -> PageData:
    """What every stage has."""
    runs, key = [viewer.run(lane) for lane in lanes], lanes[0].document["system"]
    is_outdated = any(run["outdated"] for run in runs)
    return {
        "runs": runs,
        "comparison": viewer.comparison(comparison, runs) if comparison else None,
        "reworded": reworded_sentences(key),
        "beats": [] if is_outdated else viewer.redact(beats(lanes, comparison), comparison or lanes[0]),
    }


def read_only_data(lanes: Sequence[RunData], comparison: ComparisonData | None = None, viewer: Viewer = READER) -> PageData:
    """All page data of a stage on which nobody acts."""
    system = system_json(lanes[0].document["system"])
    own: PageData = {
        "who": STRANGER,
        "read_only": True,
        "trial": None,
        "t_ns": None,
        "system": system and without_unseen(system) | {"url": None},
        "system_module": None,
        "scenario": description(lanes[0], viewer),
        "reports": {str(run.id): viewer.report([run]) for run in lanes}
        | ({str(comparison.id): viewer.report(lanes)} if comparison else {}),
    }
    return with_concepts(lanes[0], stage_data(lanes, comparison, viewer) | own)


def without_unseen(system: JsonObject) -> JsonObject:
    """A SYSTEM for a stage that opens no form."""
    return {name: value for name, value in system.items() if name not in UNSEEN}


def description(run: RunData, viewer: Viewer) -> JsonObject | None:
    """{"text", "watch_for"} of the run's own document, because its scenario may have changed or be private."""
    try:
        told = parse(dict(run.document)).told(get_language())
    except Mistake:  # stored by an older version
        return None
    return {name: viewer.redact(told[name], run) for name in ("text", "watch_for")}


def beats(lanes: Sequence[RunData], comparison: ComparisonData | None) -> list[BeatJson]:
    """The BEATs that are true of `lanes`.

    A story describes one setup and seed. A comparison has it if one of its lanes runs that setup, and each beat then has that "lane".
    """
    written = (comparison or lanes[0]).document
    described = [run for run in lanes if run.seed == written["seed"] and all(run.document.get(name) == written.get(name) for name in SETUP)]
    if not described or not written.get("beats"):
        return []
    try:
        story = cast(list[BeatJson], parse(dict(written)).story(get_language()))
    except Mistake:  # stored by an older version
        return []
    if comparison is None:
        return story
    # An invitation to compare or to open one run's view does not apply here; an action is applied to every lane.
    return [beat | {"lane": described[0].lane} for beat in story if not beat["turn"] or beat["turn"].get("action")]


def beat_times_ns(lanes: Sequence[RunData], comparison: ComparisonData | None = None) -> list[int]:
    """The times of those beats."""
    return [beat["at_ns"] for beat in beats(lanes, comparison)]
