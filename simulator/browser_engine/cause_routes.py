"""The causes of the problem in a run or a comparison, and the comparisons that show them."""

from collections.abc import Generator
from dataclasses import replace

from simulator.browser_engine.budget import max_events
from simulator.browser_engine.calls import Call
from simulator.browser_engine.computation import LinkedRun
from simulator.browser_engine.links import link_to
from simulator.browser_engine.run_routes import RunOrComparison, shown
from simulator.reports.result import Result
from simulator.routes.results import ChosenAlternative
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.program_replay import refuse_program
from simulator.stage.data import JsonObject
from simulator.stage.run_json import summary
from simulator.stage.run_reports import result_of
from simulator.studies.causes.plan import list_lanes
from simulator.studies.causes.tasks import IN_CHALLENGE, NOT_ENDED, search_causes, title_lanes
from simulator.studies.causes.verdict import Causes, find_worst_lane


def causes(call: Call) -> JsonObject | Generator[None, None, JsonObject]:
    """Finishes the runs first. The alternatives run in steps, so that the worker keeps answering the page."""
    runs = call.laboratory.finish_lanes(call.key)
    results = [_read_result(run) for run in runs]
    lane = find_worst_lane(results)
    return Causes().document() if lane is None else _search(runs[lane], results[lane], lane)


def compare(call: Call) -> RunOrComparison:
    """A comparison of the run with one of its alternatives."""
    key, run = call.read(ChosenAlternative).key, call.laboratory.finished(call.key)
    result = _read_result(run)
    refuse_program(result.document)
    lanes = title_lanes(list_lanes(result, key))
    return shown(call.laboratory, link_to(lanes[0][1], run.link.seed, run.link.scenario).with_lanes(lanes).encoded())


def _search(run: LinkedRun, result: Result, lane: int) -> Generator[None, None, JsonObject]:
    if run.causes is None:
        run.causes = yield from search_causes(result, run.inputs.seed, run.inputs.replayed, max_events(result.document.system))
    return replace(run.causes, lane=lane).document()


def _read_result(run: LinkedRun) -> Result:
    if run.link.challenge:
        raise Mistake("run", IN_CHALLENGE, status=409)
    result = result_of(run.data, summary(run.data))
    if result is None:
        raise Mistake("run", NOT_ENDED, status=404)
    return result
