"""Stress tests. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs import access
from simulator.runs.access import Who
from simulator.runs.deduplication.idempotency import attempt
from simulator.runs.experiments import stress, stress_results
from simulator.runs.experiments.stress_creation import create_stress_test
from simulator.runs.models import Experiment
from simulator.studies.stress.api_requests import StressPosition, StressSource
from simulator.studies.stress.exports import files as exports
from simulator.studies.stress.exports.page import as_html
from simulator.web.api.base import CONFIRM, Api, whole
from simulator.web.api.schema import operation
from simulator.web.api.shared_routes import read_request
from simulator.web.experiments import staged_api
from simulator.web.experiments.api import KEY
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.staged_api import Export, find_stress_test
from simulator.web.experiments.stress_serializers import (
    SOURCES,
    NewStressTest,
    StageAtMoment,
    StressTable,
    StressTestShape,
)
from simulator.web.sharing.display import ANONYMOUS


def show_stress_test(row: Experiment, who: Who) -> dict[str, object]:
    """A stress test as its page and the API show it."""
    result = stress_results.show_result(row, who)
    return {**staged_api.show_entry(row, result["stress"], who), **result}


class StressTests(Api):
    """New stress tests."""

    @operation(
        N_("Start a stress test: every strategy of a load balancer, or every component of a diagram, against a suite of faults."),
        StressTestShape,
        400,
        409,
        413,
        415,
        422,
        status=201,
        body=NewStressTest,
        parameters=[KEY],
    )
    def post(self, request: Request) -> Response:
        """Start the experiment."""
        access.needs_create(self.who)
        body = whole(request)
        # With the kind, so that the key and body of a grid do not return that grid.
        again = attempt(request.headers.get(KEY.name, ""), [stress.KIND, body], self.who)
        source = staged_api.find_source(read_request(StressSource, request), self.who)
        choices = {name: value for name, value in body.items() if name not in SOURCES}
        return Response(show_stress_test(create_stress_test(source, choices, self.who, again), self.who), status=201)


class OneStressTest(Api):
    """One stress test."""

    @operation(N_("Get a stress test with its table so far."), StressTestShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Its current state."""
        return Response(show_stress_test(find_stress_test(id, self.who), self.who))


class Watch(Api):
    """The runs behind a cell."""

    @operation(
        N_("Open one of a cell's own runs on the stage, beside your setup."),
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
        row, wanted = find_stress_test(id, self.who), read_request(StressPosition, request)
        return staged_api.respond_with_stage(stress_results.open_cell(row, self.who, wanted.row, wanted.test))


class ResultsJSON(Export):
    """The table as JSON."""

    @operation(N_("Download the table and the report of a stress test as JSON."), StressTable)
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The same as `distviz stress` writes."""
        table = stress_results.show_result(find_stress_test(id, self.who), self.who)["stress"]
        return staged_api.respond_with_json(table, id, "results")


class ResultsCSV(Export):
    """The table as CSV."""

    @operation(N_("Download the cells of a stress test as CSV."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The cells so far."""
        result = stress_results.describe_result(find_stress_test(id, self.who), self.who)
        return named(HttpResponse(exports.as_csv(result), content_type="text/csv; charset=utf-8"), id, "results", "csv")


class Report(Export):
    """The table as one HTML file."""

    @operation(
        N_("Download a stress test as one HTML file that works offline."), OpenApiTypes.STR, 409, media="text/html", parameters=CONFIRM
    )
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """It is redacted as for a stranger."""
        row = find_stress_test(id, self.who)
        return staged_api.respond_with_report(row, request, lambda: as_html(stress_results.describe_result(row, ANONYMOUS)))
