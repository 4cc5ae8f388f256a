"""Creates and shows runs, branches and comparisons. Creating one only makes its link; it is computed when a page watches it."""

from typing import cast

from pydantic import Field, JsonValue

from simulator.answers.advice.changes import comparison_changes
from simulator.answers.advice.warnings import scenario_notes
from simulator.browser_engine.calls import Call
from simulator.browser_engine.laboratory import Laboratory, refuse_proxy
from simulator.browser_engine.links import MAX_ACTIONS, Link, builtin, decoded, link_to, parsed
from simulator.browser_engine.stage_page import HOLDER, page_data
from simulator.engine.words import N_
from simulator.scenarios import play
from simulator.scenarios.checked import checked
from simulator.scenarios.content import Part, ScheduledAction
from simulator.scenarios.document import MAX_SEED, with_config
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.program_replay import refuse_program
from simulator.stage.data import JsonObject
from simulator.stage.run_setup import setup_of


class _NewRun(Part):
    scenario: str | None = None
    based_on: str | None = None  # the built-in scenario whose form made `document`
    document: dict[str, JsonValue] = Field(default_factory=dict)
    seed: int | None = Field(default=None, ge=0, le=MAX_SEED)
    objective: dict[str, JsonValue] | None = None
    journal: list[ScheduledAction] = Field(default_factory=list, max_length=MAX_ACTIONS)

    def link(self) -> Link:
        document = builtin(self.scenario) if self.scenario else parsed({**self.document})
        if "objective" in self.model_fields_set:
            document = parsed(document.document() | {"objective": self.objective})
        refuse_program(document)
        return link_to(document, self.seed, self.scenario or self.based_on).but(actions=self.journal)


class _Lane(Part):
    title: str = Field(min_length=1, max_length=100)
    config: dict[str, JsonValue] = Field(default_factory=dict)


class _NewComparison(_NewRun):
    lanes: list[_Lane] = Field(min_length=2, max_length=4)


class _CopiedLane(_Lane):
    lane: int
    title: str = Field(default="", max_length=100)


class _NewLanes(Part):
    lanes: list[_CopiedLane] = Field(min_length=2, max_length=4)


class _Branching(Part):
    at_ns: int
    action: dict[str, JsonValue]


def shown(laboratory: Laboratory, link_id: str) -> JsonObject:
    """A RUN, or a COMPARISON with its runs."""
    lanes, comparison = laboratory.lanes(link_id)
    runs = [HOLDER.run(lane.data) for lane in lanes]
    if comparison is None:
        return runs[0]
    summaries = [(str(run["lane_title"]), cast(JsonObject | None, run["summary"])) for run in runs]
    return HOLDER.comparison(comparison, runs) | {"runs": runs, "changes": comparison_changes(summaries)}


def show(call: Call) -> JsonObject:
    """The run or comparison in the path."""
    return shown(call.laboratory, call.key)


def stage(call: Call) -> JsonObject:
    """The page data of its stage, and under "setup" what its Configure form begins with."""
    lanes, comparison = call.laboratory.lanes(call.key)
    has_form = not lanes[0].link.hides_bug() and not lanes[0].inputs.document.facts.replays_program
    return page_data(lanes, comparison) | {"setup": setup_of([lane.data for lane in lanes], comparison) if has_form else None}


def check(call: Call) -> JsonObject:
    """A form's document with all defaults, and its warnings."""
    document = parsed({**call.checked(_NewRun).document})
    refuse_proxy(document)
    needs = next(iter(document.recordings()), None)
    return {"document": document.document(), "needs": needs, "warnings": scenario_notes(document)["warnings"]}


def create_run(call: Call) -> JsonObject:
    """A run of a built-in scenario or of a document."""
    return shown(call.laboratory, call.checked(_NewRun).link().encoded())


def create_comparison(call: Call) -> JsonObject:
    """The same with two to four lanes."""
    wanted = call.checked(_NewComparison)
    link = wanted.link()
    lanes = [(lane.title, with_config(link.document(), lane.config, f"lanes.{number}.config")) for number, lane in enumerate(wanted.lanes)]
    return shown(call.laboratory, link.with_lanes(lanes).encoded())


def change_lanes(call: Call) -> JsonObject:
    """A comparison with the same scenario, seed and actions, whose lanes are changed copies of this one's."""
    link, lanes = decoded(call.key), []
    titles = [lane.title for lane in link.lanes or ()]
    for number, copied in enumerate(call.checked(_NewLanes).lanes):
        if not 0 <= copied.lane < len(titles):
            field = f"lanes.{number}.lane"
            raise Mistake(field, Phrase(N_("{field} must be a lane number from 0 to {last}."), field=field, last=len(titles) - 1))
        setup = with_config(link.document(copied.lane), copied.config, f"lanes.{number}.config")
        lanes.append((copied.title or titles[copied.lane], setup))
    return shown(call.laboratory, link.with_lanes(lanes).encoded())


def branch(call: Call) -> JsonObject:
    """The run or comparison with one more action. The branch of a single lane is a run of its own."""
    wanted = call.checked(_Branching)
    action = checked(ScheduledAction, {**wanted.action, "at_ns": wanted.at_ns}, "action")
    lanes, comparison = call.laboratory.lanes(call.key)
    for lane in lanes:
        refuse_program(lane.inputs.document)
        play.act(lane.inputs.document, action.model_dump(), lane.inputs.journal, "action")
    link = lanes[0].link
    actions = [*link.actions, action]
    if len(actions) > MAX_ACTIONS:
        sentence = N_("A run can have at most {most} actions in addition to the scenario's own.")
        raise Mistake("journal", Phrase(sentence, most=MAX_ACTIONS), status=413)
    if link.lanes and comparison is None:
        link = link_to(lanes[0].inputs.document, link.seed, link.scenario)
    return shown(call.laboratory, link.but(actions=actions).encoded())


def cancel(call: Call) -> JsonObject:
    """The run, which is computed no further."""
    return HOLDER.run(call.laboratory.cancel(call.key).data)
