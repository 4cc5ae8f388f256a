"""Searches for a fix. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.access import Who, needs_create
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.recordings.proxy_config import ProxyFile, proxy_file
from simulator.runs.shelf import parsed, save_scenario
from simulator.runs.studies.viewing import open_study
from simulator.studies.fix.exports import page as exports
from simulator.studies.fix.exports.patch import write_patch
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import Results
from simulator.studies.stress.api_requests import StressPosition
from simulator.studies.stress.study import StressStudy
from simulator.web import shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked
from simulator.web.api.schema import operation
from simulator.web.experiments import task_routes
from simulator.web.experiments.api import KEY
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.fix_serializers import ChosenFix, FixTable, NewSearch, SearchShape
from simulator.web.experiments.stress_serializers import StageAtMoment
from simulator.web.experiments.task_routes import Export, find_study
from simulator.web.recordings.api import Upload
from simulator.web.recordings.proxy_serializers import PatchedProxyConfig


def show_suite(row: Experiment, who: Who) -> dict[str, object] | None:
    """The title of the corresponding stress test, and the faults that it has and could have. None if the setup has no stress test."""
    if StressStudy.key not in row.plan:
        return None
    table = StressStudy(parsed(redacted_document(row, who)), StressStudy.load_plan(row.plan)).conclude({}).document()
    return redact({name: table[name] for name in ("title", "tests", "unused_tests", "fault_s")}, row, who)


class Searches(Api):
    """New searches."""

    @operation(
        N_("Search for the smallest changes with which a load balancer or a diagram passes its stress test."),
        SearchShape,
        400,
        409,
        413,
        415,
        422,
        status=201,
        body=NewSearch,
        parameters=[KEY],
    )
    def post(self, request: Request) -> Response:
        """Start the experiment."""
        return task_routes.start_table(FixStudy, request, self.who)


class OneSearch(Api):
    """One search."""

    @operation(N_("Get a search with its best fixes so far."), SearchShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Its current state."""
        return Response(task_routes.show_table(FixStudy, find_study(FixStudy, id, self.who), self.who))


class Watch(Api):
    """The runs behind a cell."""

    @operation(
        N_("Open a run of a fix or of a rejected candidate on the stage, beside your setup."),
        StageAtMoment,
        400,
        409,
        413,
        415,
        status=201,
        body=StressPosition,
    )
    def post(self, request: Request, id: UUID) -> Response:
        """Create the run or comparison."""
        return task_routes.watch_cell(FixStudy, id, request, self.who)


class FixedScenario(Api):
    """The scenario with a fix."""

    @operation(N_("Download the scenario with a fix applied."), OpenApiTypes.OBJECT, 400, 409, parameters=[ChosenFix])
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """Nothing is stored."""
        (study, results), wanted = _open(id, self.who), ChosenFix(data=request.query_params.dict())
        wanted.is_valid(raise_exception=True)
        return task_routes.download_json(study.apply(results, wanted.validated_data["key"]), id, "scenario")

    @operation(N_("Save the scenario with a fix as a new scenario."), shapes.WholeScenario, 400, 409, 413, 415, status=201, body=ChosenFix)
    def post(self, request: Request, id: UUID) -> Response:
        """The original stays as it is."""
        (study, results), wanted = _open(id, self.who), checked(ChosenFix, request)
        saved = save_scenario(study.copy_with_fix(results, wanted["key"]), self.who)
        return Response(shown.whole_card(saved, self.who), status=201)


class Patch(Upload):
    """A fix as a patch."""

    @operation(
        N_("Get a confirmed fix as a unified diff against your proxy configuration. The file is not stored."),
        OpenApiTypes.STR,
        400,
        409,
        413,
        415,
        media="text/x-diff",
        body=PatchedProxyConfig,
    )
    def post(self, request: Request, id: UUID) -> HttpResponse:
        """The diff has the encoding of the file."""
        (study, results), wanted = _open(id, self.who), checked(PatchedProxyConfig, request)
        file = proxy_file(wanted["file"], wanted["file"].name, wanted.get("upstream"))
        needs_create(self.who)
        patch = web_jobs.call(_write_patch, study, results, wanted["key"], file)
        return named(HttpResponse(patch, content_type="text/x-diff"), id, "fix", "patch")


class ResultsJSON(Export):
    """The result as JSON."""

    @operation(N_("Download the fixes and the report of a search as JSON."), FixTable)
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The same as `distviz fix` writes."""
        return task_routes.download_table(FixStudy, id, self.who)


class Report(Export):
    """The result as one HTML file."""

    @operation(
        N_("Download a search for a fix as one HTML file that works offline."), OpenApiTypes.STR, 409, media="text/html", parameters=CONFIRM
    )
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """It is redacted as for a stranger."""
        return task_routes.download_report(FixStudy, find_study(FixStudy, id, self.who), request, exports.as_html)


def _open(key: UUID, who: Who) -> tuple[FixStudy, Results]:
    return open_study(FixStudy, find_study(FixStudy, key, who), who)


def _write_patch(study: FixStudy, results: Results, key: str, file: ProxyFile) -> bytes:
    return write_patch(study.document, study.find_confirmed(results, key), file.read_again(study.document), file.name)
