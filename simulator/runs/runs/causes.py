"""The causes of a stored run's problem, found in a job and cached, and the comparisons that show them."""

from collections.abc import Sequence
from dataclasses import replace
from uuid import UUID

from simulator.custom_systems.folder import engine_of
from simulator.reports.language import get_language
from simulator.reports.result import Result
from simulator.reports.server_names import rename_servers
from simulator.runs import Mistake
from simulator.runs.access import Who, needs_create
from simulator.runs.challenges.secret import attempt_of
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Comparison, Run
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.runs import timelines
from simulator.runs.runs.creation import compare_setups
from simulator.scenarios.document import parse
from simulator.scenarios.proxy_names import hide_names
from simulator.scenarios.stored_documents import parse_stored
from simulator.stage.data import JsonObject
from simulator.stage.run_json import summary
from simulator.stage.run_reports import result_of
from simulator.studies.causes.plan import list_lanes
from simulator.studies.causes.tasks import IN_CHALLENGE, NOT_ENDED, OTHER_ENGINE, find_causes, title_lanes
from simulator.studies.causes.verdict import Causes, find_worst_lane
from simulator.studies.single_flight import SingleFlight

_found: SingleFlight[tuple[UUID, UUID | None, str], Causes] = SingleFlight(64)
"""By the run, its comparison and the language."""


def causes_of(runs: Sequence[Run], who: Who) -> JsonObject:
    """The causes in one run, or in the worst lane of a comparison, in the active language. Raises Mistake."""
    results = [_read_result(run) for run in runs]
    lane = find_worst_lane(results)
    if lane is None:
        return Causes().document()
    run = runs[lane]
    if run.engine_version != engine_of(run.document):
        return Causes(untried=(OTHER_ENGINE,), lane=lane).document()
    causes = web_jobs.shared(_found, (run.pk, run.comparison_id, get_language()), _find, run)
    named = rename_servers(causes, parse_stored(copy_document(run, who)))
    return redact(replace(named, lane=lane).document(), run, who)


def has_cached_causes(run_or_comparison: UUID) -> bool:
    """Whether this process has found its causes lately in the active language, or is doing so."""
    return any(run_or_comparison in (run, comparison) and language == get_language() for run, comparison, language in _found)


def compare_cause(run: Run, key: str, who: Who) -> Comparison:
    """A new private comparison of `run` with its alternative `key`."""
    needs_create(who)
    result = replace(_read_result(run), document=parse(redacted_document(run, who)))
    lanes = title_lanes(list_lanes(result, key))
    return compare_setups(lanes[0][1], lanes, who, None, run.seed)


def _read_result(run: Run) -> Result:
    if attempt_of(run):
        raise Mistake("run", IN_CHALLENGE, status=409)
    timelines.complete(run)
    result = result_of(run, summary(run))
    if result is None:
        raise Mistake("run", NOT_ENDED, status=404)
    return result


def _find(run: Run) -> Causes:
    result = _read_result(run)
    result = replace(result, document=hide_names(result.document))
    return find_causes(result, run.seed, inputs_of(result.document, run), run.budget_events)
