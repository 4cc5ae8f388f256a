"""Creates and shows runs, branches and comparisons. Creating one only makes its link; it is computed when a page watches it."""

from simulator.advice.changes import comparison_changes
from simulator.advice.warnings import scenario_notes
from simulator.browser_engine.calls import Call
from simulator.browser_engine.laboratory import Laboratory, refuse_proxy
from simulator.browser_engine.links import MAX_ACTIONS, Link, builtin, decoded, link_to, parsed
from simulator.browser_engine.stage_page import HOLDER, page_data
from simulator.routes.fields import Key, Omittable
from simulator.routes.request import Request
from simulator.routes.runs import Branching, DocumentOnly, NewComparison, NewLanes, NewRun, check_journal_length, check_lane_number
from simulator.scenarios import play
from simulator.scenarios.checked import checked
from simulator.scenarios.content import ScheduledAction
from simulator.scenarios.document import with_config
from simulator.scenarios.program_replay import refuse_program
from simulator.stage.data import JsonObject
from simulator.stage.json_types import ComparisonJson, PageData, RunJson
from simulator.stage.run_setup import setup_of

RunOrComparison = RunJson | ComparisonJson


class _Origin(Request):
    """A site's form adds the built-in scenario from which it made `document`, so that the link holds only the changes."""

    based_on: Omittable[Key] = None


def shown(laboratory: Laboratory, link_id: str) -> RunOrComparison:
    """A RUN, or a COMPARISON with its runs."""
    lanes, comparison = laboratory.lanes(link_id)
    runs = [HOLDER.run(lane.data) for lane in lanes]
    if comparison is None:
        return runs[0]
    summaries = [(run["lane_title"], run["summary"]) for run in runs]
    return HOLDER.comparison(comparison, runs) | {"runs": runs, "changes": comparison_changes(summaries)}


def show(call: Call) -> RunOrComparison:
    """The run or comparison in the path."""
    return shown(call.laboratory, call.key)


def stage(call: Call) -> PageData:
    """The page data of its stage, and under "setup" what its Configure form begins with."""
    lanes, comparison = call.laboratory.lanes(call.key)
    has_form = not lanes[0].link.hides_bug() and not lanes[0].inputs.document.facts.replays_program
    return page_data(lanes, comparison) | {"setup": setup_of([lane.data for lane in lanes], comparison) if has_form else None}


def check(call: Call) -> JsonObject:
    """A form's document with all defaults, and its warnings."""
    document = parsed(call.read(DocumentOnly).document)
    refuse_proxy(document)
    needs = next(iter(document.recordings()), None)
    return {"document": document.document(), "needs": needs, "warnings": scenario_notes(document)["warnings"]}


def create_run(call: Call) -> RunOrComparison:
    """A run of a built-in scenario or of a document."""
    wanted = call.read(NewRun)
    link = _link_scenario(call, wanted)
    actions = [ScheduledAction(**action.model_dump()) for action in wanted.journal or ()]
    check_journal_length(len(actions), MAX_ACTIONS)
    return shown(call.laboratory, link.but(actions=actions).encoded())


def create_comparison(call: Call) -> RunOrComparison:
    """The same with two to four lanes."""
    wanted = call.read(NewComparison)
    link = _link_scenario(call, wanted)
    lanes = [
        (lane.title, with_config(link.document(), lane.config, f"lanes.{number}.config", lane.model_dump()["actions"]))
        for number, lane in enumerate(wanted.lanes)
    ]
    return shown(call.laboratory, link.with_lanes(lanes).encoded())


def change_lanes(call: Call) -> RunOrComparison:
    """A comparison with the same scenario, seed and actions, whose lanes are changed copies of this one's."""
    link, lanes = decoded(call.key), []
    titles = [lane.title for lane in link.lanes or ()]
    for number, copied in enumerate(call.read(NewLanes).lanes):
        check_lane_number(number, copied.lane, len(titles))
        setup = with_config(link.document(copied.lane), copied.config, f"lanes.{number}.config")
        lanes.append((copied.title or titles[copied.lane], setup))
    return shown(call.laboratory, link.with_lanes(lanes).encoded())


def branch(call: Call) -> RunOrComparison:
    """The run or comparison with one more action. The branch of a single lane is a run of its own."""
    wanted = call.read(Branching)
    action = checked(ScheduledAction, {**wanted.action.model_dump(), "at_ns": wanted.at_ns}, "action")
    lanes, comparison = call.laboratory.lanes(call.key)
    for lane in lanes:
        refuse_program(lane.inputs.document)
        play.act(lane.inputs.document, action.model_dump(), lane.inputs.journal, "action")
    link = lanes[0].link
    actions = [*link.actions, action]
    check_journal_length(len(actions), MAX_ACTIONS)
    if link.lanes and comparison is None:
        link = link_to(lanes[0].inputs.document, link.seed, link.scenario)
    return shown(call.laboratory, link.but(actions=actions).encoded())


def cancel(call: Call) -> RunJson:
    """The run, which is computed no further."""
    return HOLDER.run(call.laboratory.cancel(call.key).data)


def _link_scenario(call: Call, wanted: NewRun | NewComparison) -> Link:
    """The link to a run of the scenario, seed and SLO in a request."""
    raw = builtin(wanted.scenario).document() if wanted.scenario else wanted.document or {}
    document = parsed(raw | wanted.pick_overrides("objective"))
    refuse_program(document)
    return link_to(document, wanted.seed, wanted.scenario or call.read(_Origin).based_on)
