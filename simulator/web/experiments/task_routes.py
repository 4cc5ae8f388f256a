"""What the routes of questions, repeats, stress tests and searches for a fix share. The last two are tables, and share more."""

from collections.abc import Callable
from typing import Any, TypeVar, cast
from uuid import UUID

from django.http import HttpResponse, JsonResponse
from django.urls import reverse
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from simulator.runs.access import Who, needs_create
from simulator.runs.deduplication.idempotency import attempt
from simulator.runs.experiments.presentation import experiment_entry
from simulator.runs.models import Comparison, Experiment
from simulator.runs.owners.owned import Visibility
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.studies.creation import create_task_study
from simulator.runs.studies.sources import Source, read_pool, read_source
from simulator.runs.studies.viewing import find_counterpart, open_study, open_watched
from simulator.studies.fix.study import FixStudy
from simulator.studies.registry import AnyTaskStudy
from simulator.studies.stress.api_requests import StressPosition, StressSource
from simulator.studies.stress.exports.colours import choose_colours
from simulator.studies.stress.request import SHARED, hash_conditions
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.study import TaskStudy
from simulator.web import lookup
from simulator.web.api.base import Api, confirmed, whole
from simulator.web.api.shared_routes import read_request
from simulator.web.api.throttles import Heavy
from simulator.web.experiments.api import KEY
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.question_serializers import TaskExperiment
from simulator.web.sharing.display import ANONYMOUS

S = 1_000_000_000

TABLES: dict[str, type[StressStudy | FixStudy]] = {"stress_test": StressStudy, "fix": FixStudy}
"""By their field in a StressSource."""

Table = type[StressStudy | FixStudy]
VerdictT = TypeVar("VerdictT")


class Export(Api):
    """The base of the downloads."""

    def get_throttles(self) -> list[BaseThrottle]:
        """They count as heavy, like those of other experiments."""
        return [*super().get_throttles(), Heavy()]


def find_study(kind: type[AnyTaskStudy], key: UUID | str, who: Who) -> Experiment:
    """The experiment with this id, if it is a study of this kind that `who` may see."""
    return cast(Experiment, lookup.found(Experiment.objects.select_related("scenario").filter(plan__kind=kind.key), who, pk=key))


def show_entry(row: Experiment, who: Who, report: object) -> dict[str, object]:
    """The fields of a TaskExperiment."""
    entry = experiment_entry(row, who) | {"url": reverse("experiment", args=[row.pk]), "report": report}
    return {name: entry[name] for name in TaskExperiment().fields}


def conclude(kind: type[TaskStudy[Any, Any, VerdictT]], row: Experiment, who: Who) -> VerdictT:
    """The result so far, from the scenario as `who` may see it."""
    study, results = open_study(kind, row, who)
    return study.conclude(results)


def show_table(kind: Table, row: Experiment, who: Who) -> dict[str, object]:
    """A stress test or a search as its page and the API show it. `counterpart` is the other one with the same conditions."""
    study, results = open_study(kind, row, who)
    result = study.conclude(results)
    table, other = redact(result.document(), row, who), FixStudy if kind is StressStudy else StressStudy
    counterpart = find_counterpart(other.key, hash_conditions(study.document, study.plan["request"]), who)
    return {
        **show_entry(row, who, table["report"]),
        "counterpart": counterpart and reverse("experiment", args=[counterpart.pk]),
        kind.key: table,
        "document": redacted_document(row, who),
        **({"colours": choose_colours(result)} if isinstance(result, StressResult) else {}),
    }


def start_table(kind: Table, request: Request, who: Who) -> Response:
    """Create a stress test or a search from the source that the request names."""
    needs_create(who)
    body, wanted = whole(request), read_request(StressSource, request)
    again = attempt(request.headers.get(KEY.name, ""), [kind.key, body], who)  # with the kind, so that a grid's key and body differ
    source, inherited = _find_source(kind, wanted, who)
    choices = {name: value for name, value in body.items() if name not in StressSource.model_fields}
    return Response(show_table(kind, create_task_study(kind, source, inherited | choices, who, again), who), status=201)


def watch_cell(kind: Table, key: UUID, request: Request, who: Who) -> Response:
    """Create the run or comparison behind a cell, and return its page at the cell's moment."""
    row, wanted = find_study(kind, key, who), read_request(StressPosition, request)
    study, results = open_study(kind, row, who)
    opened = open_watched(study.watch(results, wanted.row, wanted.test), row, who)
    page = reverse("compare" if isinstance(opened.stage, Comparison) else "run", args=[opened.stage.pk])
    return Response({"url": f"{page}?t={opened.at_ns / S:.9f}"}, status=201)


def download_table(kind: Table, key: UUID, who: Who) -> HttpResponse:
    """The same JSON as its command writes."""
    return download_json(show_table(kind, find_study(kind, key, who), who)[kind.key], key, "results")


def download_json(value: object, key: UUID, name: str) -> HttpResponse:
    """A readable JSON download of the experiment with this id."""
    return named(JsonResponse(value, json_dumps_params={"ensure_ascii": False, "indent": 1}), key, name, "json")


def download_report(
    kind: type[TaskStudy[Any, Any, VerdictT]], row: Experiment, request: Request, as_html: Callable[[VerdictT], str]
) -> HttpResponse:
    """A report is made to be sent to others, so it needs the same consent as sharing, and is redacted as for a stranger."""
    needs_consent(sharing_warning(row, str(Visibility.UNLISTED)), confirmed(request))
    return named(HttpResponse(as_html(conclude(kind, row, ANONYMOUS)), content_type="text/html; charset=utf-8"), row.pk, "report", "html")


def _find_source(kind: Table, wanted: StressSource, who: Who) -> tuple[Source, dict[str, object]]:
    """The scenario that a request names, and the choices that apply unless it has its own."""
    (name,) = wanted.model_fields_set
    value = getattr(wanted, name)
    if name in ("document", "pool"):
        return Source(value) if name == "document" else read_pool(value), {}
    if name in TABLES:
        row = find_study(TABLES[name], value, who)
        request = TABLES[name].load_plan(row.plan)["request"]
        inherited = {name: value for name, value in request.items() if name in (*SHARED, "disabled_tests")}
        return read_source(row, who), inherited if kind is FixStudy else {}
    find = {"scenario": lookup.scenario, "run": lookup.run, "comparison": lookup.comparison, "recording": lookup.recording}[name]
    source = read_source(find(value, who), who)
    return source, {"strategies": list(source.strategies)} if source.strategies and kind is StressStudy else {}
