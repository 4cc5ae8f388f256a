"""Stress tests. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.studies.stress.api_requests import StressPosition
from simulator.studies.stress.exports import files as exports
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.study import StressStudy
from simulator.web.api.base import CONFIRM, Api
from simulator.web.api.schema import operation
from simulator.web.experiments import task_routes
from simulator.web.experiments.api import KEY
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.stress_serializers import NewStressTest, StageAtMoment, StressTable, StressTestShape
from simulator.web.experiments.task_routes import Export, find_study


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
        return task_routes.start_table(StressStudy, request, self.who)


class OneStressTest(Api):
    """One stress test."""

    @operation(N_("Get a stress test with its table so far."), StressTestShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Its current state."""
        return Response(task_routes.show_table(StressStudy, find_study(StressStudy, id, self.who), self.who))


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
        return task_routes.watch_cell(StressStudy, id, request, self.who)


class ResultsJSON(Export):
    """The table as JSON."""

    @operation(N_("Download the table and the report of a stress test as JSON."), StressTable)
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The same as `distviz stress` writes."""
        return task_routes.download_table(StressStudy, id, self.who)


class ResultsCSV(Export):
    """The table as CSV."""

    @operation(N_("Download the cells of a stress test as CSV."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The cells so far."""
        result = task_routes.conclude(StressStudy, find_study(StressStudy, id, self.who), self.who)
        return named(HttpResponse(exports.as_csv(result), content_type="text/csv; charset=utf-8"), id, "results", "csv")


class Report(Export):
    """The table as one HTML file."""

    @operation(
        N_("Download a stress test as one HTML file that works offline."), OpenApiTypes.STR, 409, media="text/html", parameters=CONFIRM
    )
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """It is redacted as for a stranger."""
        return task_routes.download_report(StressStudy, find_study(StressStudy, id, self.who), request, as_html)
