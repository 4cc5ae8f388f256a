"""Stress tests and searches for a fix, whose results are tables. They are listed, cancelled, shared and deleted as experiments."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, NamedTuple, TypeVar
from uuid import UUID

from django.http.response import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from pydantic import JsonValue
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.access import Who, needs_create
from simulator.runs.deduplication.idempotency import attempt
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment
from simulator.runs.privacy.redaction import known_scenario, redact, redacted_document
from simulator.runs.recordings.proxy_config import ProxyFile, proxy_file
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.shelf import parsed, save_scenario
from simulator.runs.studies.creation import create_task_study
from simulator.runs.studies.sources import Source, add_traffic, narrow_source, read_pool, read_source
from simulator.runs.studies.viewing import find_counterpart, open_study, share_view
from simulator.studies.fix.exports import page as fix_page
from simulator.studies.fix.exports.patch import PatchFile, write_patch
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import Results
from simulator.studies.stress.api_requests import StressPosition, StressSource, TableParts
from simulator.studies.stress.exports import files as stress_files
from simulator.studies.stress.exports import page as stress_page
from simulator.studies.stress.exports.colours import choose_colours
from simulator.studies.stress.request import SHARED, hash_conditions
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.study import TaskStudy
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import Api, checked, whole
from simulator.web.api.schema import operation
from simulator.web.api.shared_routes import read_request
from simulator.web.experiments import table_serializers as tables
from simulator.web.experiments.api import KEY
from simulator.web.experiments.downloads import attach, make_download, write_json
from simulator.web.experiments.presentation import S, task_entry
from simulator.web.recordings.api import Upload
from simulator.web.recordings.proxy_serializers import PatchedProxyConfig

Table = type[StressStudy | FixStudy]
VerdictT = TypeVar("VerdictT")

TABLES: dict[str, Table] = {"stress_test": StressStudy, "fix": FixStudy}
"""By their field in a StressSource."""


class _Described(NamedTuple):
    """What a viewer sees of the results. conditions: their hash. extras: further fields."""

    table: dict[str, JsonValue]
    conditions: str
    extras: Mapping[str, object]


def show_table(kind: Table, row: Experiment, who: Who) -> dict[str, object]:
    """A stress test or a search as its page and the API show it."""
    return {**show_progress(kind, row, who), "document": redacted_document(row, who)}


def show_progress(kind: Table, row: Experiment, who: Who) -> dict[str, object]:
    """The same without the scenario, which does not change. `counterpart` is the other study with the same conditions."""
    table, conditions, extras = share_view(row, who, partial(_describe, kind, row, who))
    other = FixStudy if kind is StressStudy else StressStudy
    counterpart = find_counterpart(other.key, conditions, who)
    return {
        **task_entry(row, who, table["report"]),
        "counterpart": counterpart and reverse("experiment", args=[counterpart.pk]),
        kind.key: table,
        **extras,
    }


def show_suite(row: Experiment, who: Who) -> Mapping[str, object] | None:
    """The title of the corresponding stress test, and the faults that it has and could have. None if the setup has no stress test."""
    if StressStudy.key not in row.plan:
        return None
    table = StressStudy(parsed(redacted_document(row, who)), StressStudy.load_plan(row.plan)).conclude({}).document()
    return redact({name: table[name] for name in ("title", "tests", "unused_tests", "fault_s")}, row, who)


def _describe(kind: Table, row: Experiment, who: Who) -> _Described:
    study, results = open_study(kind, row, who)
    result = study.conclude(results)
    extras = {"colours": choose_colours(result)} if isinstance(result, StressResult) else {}
    return _Described(redact(result.document(), row, who), hash_conditions(study.document, study.plan["request"]), extras)


def _make_start(kind: Table, summary: str, body: type, shape: type) -> type[Api]:
    class Start(Api):
        @operation(summary, shape, 409, status=201, body=body, parameters=[KEY])
        def post(self, request: Request) -> Response:
            needs_create(self.who)
            sent, wanted = whole(request), read_request(StressSource, request)
            again = attempt(request.headers.get(KEY.name, ""), [kind.key, sent], self.who)  # so that a grid's key and body differ
            source, inherited = _find_source(kind, wanted, self.who)
            source = narrow_source(source, wanted.upstream) if wanted.upstream else source
            source = add_traffic(source, wanted.traffic) if wanted.traffic else source
            choices = inherited | {name: value for name, value in sent.items() if name not in StressSource.model_fields}
            return Response(show_table(kind, create_task_study(kind, source, choices, self.who, again), self.who), status=201)

    return Start


def _make_one(kind: Table, summary: str, shape: type) -> type[Api]:
    class One(Api):
        @operation(summary, shape, query=TableParts)
        def get(self, request: Request, id: UUID) -> Response:
            row, wanted = lookup.task_study(kind, id, self.who), read_request(TableParts, request)
            return Response((show_table if wanted.document else show_progress)(kind, row, self.who))

    return One


def _make_watch(kind: Table, summary: str) -> type[Api]:
    """Its view creates the run or comparison behind a cell, and returns its page at the cell's moment."""

    class Watch(Api):
        @operation(summary, tables.StageAtMoment, 409, status=201, body=StressPosition)
        def post(self, request: Request, id: UUID) -> Response:
            row, wanted = lookup.task_study(kind, id, self.who), read_request(StressPosition, request)
            study, results = open_study(kind, row, self.who)
            watched, scenario = study.watch(results, wanted.row, wanted.test), known_scenario(row, self.who)
            if watched.lanes:
                page, made = "compare", create_comparison(dict(watched.document), [*map(dict, watched.lanes)], self.who, scenario)
            else:
                page, made = "run", create_run(dict(watched.document), self.who, scenario=scenario)
            return Response({"url": f"{reverse(page, args=[made.pk])}?t={watched.at_ns / S:.9f}"}, status=201)

    return Watch


def _make_export(kind: type[TaskStudy[Any, Any, VerdictT]], file: str, export: Callable[[VerdictT], str], summary: str) -> type[Api]:
    def write(row: Experiment, who: Who, _request: Request) -> str:
        study, results = open_study(kind, row, who)
        return export(study.conclude(results))

    return make_download(partial(lookup.task_study, kind), file, write, summary)


def _make_json(kind: Table, summary: str, shape: type) -> type[Api]:
    def write(row: Experiment, who: Who, _request: Request) -> str:
        return write_json(show_progress(kind, row, who)[kind.key])

    return make_download(partial(lookup.task_study, kind), "results.json", write, summary, shape)


def _find_source(kind: Table, wanted: StressSource, who: Who) -> tuple[Source, dict[str, object]]:
    """The scenario that a request names, and the choices that apply unless it has its own."""
    name = wanted.kind
    value = getattr(wanted, name)
    if name in ("document", "pool"):
        return Source(value) if name == "document" else read_pool(value), {}
    if name in TABLES:
        row = lookup.task_study(TABLES[name], value, who)
        request = TABLES[name].load_plan(row.plan)["request"]
        inherited: dict[str, object] = {name: value for name, value in request.items() if name in (*SHARED, "disabled_tests")}
        return read_source(row, who), inherited if kind is FixStudy else {}
    find = {"scenario": lookup.scenario, "run": lookup.run, "comparison": lookup.comparison, "recording": lookup.recording}[name]
    source = read_source(find(value, who), who)
    return source, {"strategies": list(source.strategies)} if source.strategies and kind is StressStudy else {}


StressTests = _make_start(
    StressStudy,
    N_("Start a stress test: every strategy of a load balancer, or every component of a diagram, against a suite of faults."),
    tables.NewStressTest,
    tables.StressTestShape,
)
OneStressTest = _make_one(StressStudy, N_("Get a stress test with its table so far."), tables.StressTestShape)
WatchStress = _make_watch(StressStudy, N_("Open one of a cell's own runs on the stage, beside your setup."))
StressJSON = _make_json(StressStudy, N_("Download the table and the report of a stress test as JSON."), tables.StressTable)
StressCSV = _make_export(StressStudy, "results.csv", stress_files.as_csv, N_("Download the cells of a stress test as CSV."))
StressReport = _make_export(
    StressStudy, "report.html", stress_page.as_html, N_("Download a stress test as one HTML file that works offline.")
)

Searches = _make_start(
    FixStudy,
    N_("Search for the smallest changes with which a load balancer or a diagram passes its stress test."),
    tables.NewSearch,
    tables.SearchShape,
)
OneSearch = _make_one(FixStudy, N_("Get a search with its best fixes so far."), tables.SearchShape)
WatchFix = _make_watch(FixStudy, N_("Open a run of a fix or of a rejected candidate on the stage, beside your setup."))
FixJSON = _make_json(FixStudy, N_("Download the fixes and the report of a search as JSON."), tables.FixTable)
FixReport = _make_export(FixStudy, "report.html", fix_page.as_html, N_("Download a search for a fix as one HTML file that works offline."))


class FixedScenario(Api):
    """The scenario with a fix."""

    @operation(N_("Download the scenario with a fix applied."), OpenApiTypes.OBJECT, 400, 409, parameters=[tables.ChosenFix])
    def get(self, request: Request, id: UUID) -> HttpResponseBase:
        """Nothing is stored."""
        row, wanted = lookup.task_study(FixStudy, id, self.who), tables.ChosenFix(data=request.query_params.dict())
        wanted.is_valid(raise_exception=True)
        study, results = open_study(FixStudy, row, self.who)
        return attach(write_json(study.apply(results, wanted.validated_data["key"])), row, "scenario.json")

    @operation(N_("Save the scenario with a fix as a new scenario."), shapes.WholeScenario, 409, status=201, body=tables.ChosenFix)
    def post(self, request: Request, id: UUID) -> Response:
        """The original stays as it is."""
        row, wanted = lookup.task_study(FixStudy, id, self.who), checked(tables.ChosenFix, request)
        study, results = open_study(FixStudy, row, self.who)
        saved = save_scenario(study.copy_with_fix(results, wanted["key"]), self.who)
        return Response(shown.whole_card(saved, self.who), status=201)


class Patch(Upload):
    """A fix as a patch."""

    @operation(
        N_("Get a confirmed fix as a unified diff against your proxy configuration. The file is not stored."),
        OpenApiTypes.STR,
        409,
        media="text/x-diff",
        body=PatchedProxyConfig,
    )
    def post(self, request: Request, id: UUID) -> HttpResponseBase:
        """The diff has the encoding of the file."""
        row, wanted = lookup.task_study(FixStudy, id, self.who), checked(PatchedProxyConfig, request)
        needs_create(self.who)
        file = proxy_file(wanted["file"], wanted.get("upstream"))
        patch = web_jobs.call(_write_patch, *open_study(FixStudy, row, self.who), wanted["key"], file)
        response = attach(patch.content, row, "fix.patch")
        response["Distviz-Omitted-Pools"] = len(patch.omissions)
        return response


def _write_patch(study: FixStudy, results: Results, key: str, file: ProxyFile) -> PatchFile:
    return write_patch(study.document, study.find_confirmed(results, key), file.read_again(study.document), file.name)
