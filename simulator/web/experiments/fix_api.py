"""Searches for a fix. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs import access
from simulator.runs.access import Who
from simulator.runs.deduplication.idempotency import attempt
from simulator.runs.experiments import fix, fix_results
from simulator.runs.experiments.counterparts import get_request
from simulator.runs.experiments.fix_creation import create_search
from simulator.runs.experiments.staged import select_shared
from simulator.runs.models import Experiment
from simulator.runs.recordings.proxy_config import proxy_file
from simulator.runs.shelf import save_scenario
from simulator.studies.fix.exports import page as exports
from simulator.studies.stress.api_requests import StressPosition, StressSource
from simulator.web import shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, whole
from simulator.web.api.schema import operation
from simulator.web.api.shared_routes import read_request
from simulator.web.experiments import staged_api
from simulator.web.experiments.api import KEY
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.fix_serializers import ChosenFix, FixTable, NewSearch, SearchShape
from simulator.web.experiments.staged_api import Export, find_search, find_stress_test
from simulator.web.experiments.stress_serializers import SOURCES, StageAtMoment
from simulator.web.recordings.api import Upload
from simulator.web.recordings.proxy_serializers import PatchedProxyConfig
from simulator.web.sharing.display import ANONYMOUS


def show_search(row: Experiment, who: Who) -> dict[str, object]:
    """A search as its page and the API show it."""
    result = fix_results.show_result(row, who)
    return {**staged_api.show_entry(row, result["fix"], who), **result}


def _inherit_choices(wanted: StressSource, who: Who) -> dict[str, object]:
    """The tests, SLO, load and seeds of the source, if it has any."""
    for key, find in ((wanted.stress_test, find_stress_test), (wanted.fix, find_search)):
        if key:
            request = get_request(find(key, who))
            return select_shared(request) | {name: value for name, value in request.items() if name == "disabled_tests"}
    return {}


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
        access.needs_create(self.who)
        body, wanted = whole(request), read_request(StressSource, request)
        again = attempt(request.headers.get(KEY.name, ""), [fix.KIND, body], self.who)
        source = staged_api.find_source(wanted, self.who)
        choices = _inherit_choices(wanted, self.who) | {name: value for name, value in body.items() if name not in SOURCES}
        return Response(show_search(create_search(source, choices, self.who, again), self.who), status=201)


class OneSearch(Api):
    """One search."""

    @operation(N_("Get a search with its best fixes so far."), SearchShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Its current state."""
        return Response(show_search(find_search(id, self.who), self.who))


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
        row, wanted = find_search(id, self.who), read_request(StressPosition, request)
        return staged_api.respond_with_stage(fix_results.open_cell(row, self.who, wanted.row, wanted.test))


class FixedScenario(Api):
    """The scenario with a fix."""

    @operation(N_("Download the scenario with a fix applied."), OpenApiTypes.OBJECT, 400, 409, parameters=[ChosenFix])
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """Nothing is stored."""
        row, wanted = find_search(id, self.who), ChosenFix(data=request.query_params.dict())
        wanted.is_valid(raise_exception=True)
        return staged_api.respond_with_json(fix_results.build_scenario(row, self.who, wanted.validated_data["key"]), id, "scenario")

    @operation(N_("Save the scenario with a fix as a new scenario."), shapes.WholeScenario, 400, 409, 413, 415, status=201, body=ChosenFix)
    def post(self, request: Request, id: UUID) -> Response:
        """The original stays as it is."""
        row, wanted = find_search(id, self.who), checked(ChosenFix, request)
        saved = save_scenario(fix_results.build_copy(row, self.who, wanted["key"]), self.who)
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
        row, wanted = find_search(id, self.who), checked(PatchedProxyConfig, request)
        file = proxy_file(wanted["file"], wanted["file"].name, wanted.get("upstream"))
        patch = fix_results.build_patch(row, self.who, wanted["key"], file)
        return named(HttpResponse(patch, content_type="text/x-diff"), id, "fix", "patch")


class ResultsJSON(Export):
    """The result as JSON."""

    @operation(N_("Download the fixes and the report of a search as JSON."), FixTable)
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The same as `distviz fix` writes."""
        return staged_api.respond_with_json(fix_results.show_result(find_search(id, self.who), self.who)["fix"], id, "results")


class Report(Export):
    """The result as one HTML file."""

    @operation(
        N_("Download a search for a fix as one HTML file that works offline."), OpenApiTypes.STR, 409, media="text/html", parameters=CONFIRM
    )
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """It is redacted as for a stranger."""
        row = find_search(id, self.who)
        return staged_api.respond_with_report(row, request, lambda: exports.as_html(fix_results.describe_result(row, ANONYMOUS)))
