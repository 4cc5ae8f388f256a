"""The paths of a server's /api/stress-tests/, and those with which a page drives the computation (static/distviz/site/stress_page.js)."""

import json
from typing import cast

from simulator.browser_engine import site_files
from simulator.browser_engine.calls import Call, Download
from simulator.browser_engine.links import link_to, parsed
from simulator.browser_engine.stage_page import OWN
from simulator.browser_engine.stress import computation
from simulator.browser_engine.stress.computation import LinkedStress, open_stress
from simulator.browser_engine.stress.links import encode_id, locate_page
from simulator.browser_engine.stress.sources import read_body
from simulator.engine.clock import S
from simulator.rendering.told import said
from simulator.scenarios.document import with_config
from simulator.stage.data import JsonObject
from simulator.studies.stress.api_requests import StressPosition, StressSource
from simulator.studies.stress.exports import files as exports
from simulator.studies.stress.exports.colours import choose_colours
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.study import describe_stress, watch_cell
from simulator.studies.stress.tasks import Task
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.study import TaskResult

KEPT = 4
"""The number of stress tests whose results are cached."""


def create(call: Call) -> JsonObject:
    """Plan a stress test; `advance` computes it. One that was cancelled or failed continues."""
    stress = _find(call, encode_id(*read_body(call.read(StressSource), call.body)))
    if stress.stage:
        stress.state, stress.error = "running", None
    return _show(stress)


def show(call: Call) -> JsonObject:
    """The stress test as far as it is computed."""
    return _show(_find(call))


def advance(call: Call) -> JsonObject:
    """The same after another slice of the work."""
    stress = _find(call)
    computation.advance(stress)
    return _show(stress)


def cancel(call: Call) -> JsonObject:
    """The stress test, which is computed no further."""
    stress = _find(call)
    if stress.state == "running":
        stress.state = "cancelled"
    return _show(stress)


def list_results(call: Call) -> JsonObject:
    """The results of the finished tasks. A page keeps them, because the worker does not outlast a visit to the stage."""
    return {"results": [[task, result] for task, result in _find(call).results.items()]}


def restore_results(call: Call) -> JsonObject:
    """The stress test with what `list_results` gave for a finished one."""
    stress = _find(call)
    results = {Task(*task): result for task, result in cast(list[tuple[list[int], TaskResult]], call.body["results"])}
    computation.restore(stress, results)
    return _show(stress)


def watch(call: Call) -> JsonObject:
    """The stage of one of a cell's own runs."""
    stress, wanted = _find(call), call.read(StressPosition)
    watched = watch_cell(stress.document, stress.plan, stress.results, wanted.row, wanted.test)
    document = parsed({**watched.document})
    link = link_to(document)
    if watched.lanes:
        lanes = [(lane["title"], with_config(document, lane["config"], "config")) for lane in watched.lanes]
        link = link.with_lanes(lanes)
    call.laboratory.lanes(link.encoded())  # a run that is too large is refused here, and not on an empty stage
    return {"url": f"{site_files.RUN}?t={watched.at_ns / S:.9f}#run={link.encoded()}"}


def export_json(call: Call) -> Download:
    """The same as `distviz stress` writes."""
    return Download("application/json; charset=utf-8", json.dumps(_describe(_find(call)).document(), ensure_ascii=False, indent=1).encode())


def export_csv(call: Call) -> Download:
    """The cells so far."""
    return Download("text/csv; charset=utf-8", exports.as_csv(_describe(_find(call))).encode())


def export_html(call: Call) -> Download:
    """One file that works offline."""
    return Download("text/html; charset=utf-8", as_html(_describe(_find(call))).encode())


def _find(call: Call, stress_id: str = "") -> LinkedStress:
    known, key = call.laboratory.stress_tests, stress_id or call.key
    known[key] = known.pop(key) if key in known else open_stress(key)
    for oldest in list(known)[:-KEPT]:
        del known[oldest]
    return known[key]


def _describe(stress: LinkedStress) -> StressResult:
    return describe_stress(stress.document, stress.plan, stress.results)


def _show(stress: LinkedStress) -> JsonObject:
    result = _describe(stress)
    return {
        "id": stress.id,
        "url": locate_page(stress.id),
        "state": stress.state,
        "done": len(stress.results),
        "total": len(stress.results) + len(stress.stage),
        "error": stress.error and said(stress.error),
        "mine": OWN["mine"],
        "visibility": OWN["visibility"],
        "stress": result.document(),
        "document": stress.document.document(),
        "colours": choose_colours(result),
    }
