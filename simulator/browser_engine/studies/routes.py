"""The paths of a server's /api/studies/, and those with which a page drives the computation."""

from typing import cast

from pydantic import JsonValue

from simulator.browser_engine.calls import Call
from simulator.browser_engine.laboratory import Laboratory, linked_run
from simulator.browser_engine.links import link_to, parsed
from simulator.browser_engine.studies.computation import Computation, plan_study
from simulator.browser_engine.studies.links import decode_request, encode_request
from simulator.rendering.told import said
from simulator.stage.data import JsonObject
from simulator.studies.api_requests import NewStudy, load_requested_study

KEPT = 4
"""The number of studies whose results are cached."""


def create(call: Call) -> JsonObject:
    """Plan a study; `advance` computes it. One that was cancelled or failed continues."""
    wanted = call.read(NewStudy)
    study_id = f"{encode_request(link_to(parsed(wanted.document)), wanted.request)}.{wanted.study}"
    computation = find_study(call.laboratory, study_id)
    computation.resume()
    return show_progress(study_id, computation)


def show(call: Call) -> JsonObject:
    """How far it is computed."""
    return show_progress(call.key, find_study(call.laboratory, call.key))


def advance(call: Call) -> JsonObject:
    """The same after another slice of the work."""
    find_study(call.laboratory, call.key).advance()
    return show(call)


def cancel(call: Call) -> JsonObject:
    """The same, and it is computed no further."""
    find_study(call.laboratory, call.key).cancel()
    return show(call)


def list_results(call: Call) -> JsonObject:
    """The plan and the results so far, from which the study concludes. A page keeps them, because the worker does not outlast it."""
    computation = find_study(call.laboratory, call.key)
    return {"plan": computation.study.plan, "results": computation.study.dump(computation.results)}


def restore_results(call: Call) -> JsonObject:
    """Finish the study with the `results` that `list_results` gave in an earlier worker."""
    find_study(call.laboratory, call.key).restore(cast(JsonValue, call.body.get("results")))
    return show(call)


def find_study(laboratory: Laboratory, study_id: str) -> Computation:
    """The study as far as it is computed. Raises Mistake for an invalid id, or if the study needs an installed distviz."""
    known = laboratory.studies
    known[study_id] = known.pop(study_id) if study_id in known else _open_study(study_id)
    for oldest in list(known)[:-KEPT]:
        del known[oldest]
    return known[study_id]


def show_progress(study_id: str, computation: Computation) -> JsonObject:
    """What every reply about a study has."""
    error = computation.error and said(computation.error)
    return {"id": study_id, "state": computation.state, "done": computation.done, "total": computation.total, "error": error}


def _open_study(study_id: str) -> Computation:
    encoded, _dot, key = study_id.rpartition(".")
    link, request = decode_request(encoded)
    kind = load_requested_study(key)
    return Computation(plan_study(kind, linked_run(link.encoded(), {}).inputs.document, request))
