"""The paths of /api/stress-tests/, for static/distviz/site/stress_page.js. They show a study of routes.py with its table."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import cast

from simulator.browser_engine import site_files
from simulator.browser_engine.calls import Call, Download
from simulator.browser_engine.links import link_to, parsed
from simulator.browser_engine.stage_page import OWN
from simulator.browser_engine.studies import routes
from simulator.browser_engine.studies.computation import Computation
from simulator.browser_engine.studies.links import encode_request
from simulator.browser_engine.studies.sources import read_body
from simulator.engine.clock import S
from simulator.scenarios.document import with_config
from simulator.stage.data import JsonObject
from simulator.studies.stress.api_requests import StressPosition, StressSource, TableParts
from simulator.studies.stress.exports.colours import choose_colours
from simulator.studies.stress.exports.formats import FORMATS
from simulator.studies.stress.request import read_request
from simulator.studies.stress.study import StressStudy


def create(call: Call) -> JsonObject:
    """Plan a stress test; `advance` computes it. One that was cancelled or failed continues."""
    link, request = read_body(call.read(StressSource), call.body)
    canonical = read_request(request).model_dump(mode="json", exclude_unset=True)  # as in a plan, so that "Run again" finds the same id
    call = replace(call, key=encode_request(link, canonical))
    _find(call).resume()
    return show(call)


def show(call: Call) -> JsonObject:
    """The stress test as far as it is computed."""
    computation = _find(call)
    result = computation.study.conclude(computation.results)
    link, _dot, request = call.key.rpartition(".")
    return {
        **routes.show_progress(call.key, computation),
        "total": computation.total or 1,  # the setup
        # The request has its own parameter, so that "Open a link" on a server still finds the scenario.
        "url": f"{site_files.STRESS}#run={link}&stress={request}",
        "mine": OWN["mine"],
        "visibility": OWN["visibility"],
        "stress": result.document(),
        "document": computation.study.document.document(),
        "colours": choose_colours(result),
    }


def show_parts(call: Call) -> JsonObject:
    """The same with the parts that the query asks for."""
    table = show(call)
    return call.read(TableParts).select(table)


def list_results(call: Call) -> JsonObject:
    """See routes.py."""
    return routes.list_results(_as_study(call))


def watch(call: Call) -> JsonObject:
    """The stage of one of a cell's own runs."""
    computation, wanted = _find(call), call.read(StressPosition)
    watched = cast(StressStudy, computation.study).watch(computation.results, wanted.row, wanted.test)
    document = parsed({**watched.document})
    link = link_to(document)
    if watched.lanes:
        lanes = [(lane["title"], with_config(document, lane["config"], "config")) for lane in watched.lanes]
        link = link.with_lanes(lanes)
    call.laboratory.lanes(link.encoded())  # a run that is too large is refused here, and not on an empty stage
    return {"url": f"{site_files.RUN}?t={watched.at_ns / S:.9f}#run={link.encoded()}"}


def _show_after(route: Callable[[Call], JsonObject], call: Call) -> JsonObject:
    route(_as_study(call))
    return show(call)


def _export(suffix: str, call: Call) -> Download:
    computation = _find(call)
    media_type, write = FORMATS[suffix]
    return Download(media_type, write(computation.study.conclude(computation.results)).encode())


def _find(call: Call) -> Computation:
    return routes.find_study(call.laboratory, _as_study(call).key)


def _as_study(call: Call) -> Call:
    return replace(call, key=f"{call.key}.{StressStudy.key}")


advance = partial(_show_after, routes.advance)
cancel = partial(_show_after, routes.cancel)
restore_results = partial(_show_after, routes.restore_results)
export_json = partial(_export, "json")
export_csv = partial(_export, "csv")
export_html = partial(_export, "html")
