"""The reports of runs and comparisons."""

from collections.abc import Sequence
from uuid import UUID

from django.http import Http404
from django.utils.translation import gettext_noop as N_
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.access import Who
from simulator.runs.models import Run
from simulator.web import lookup, shown
from simulator.web.api.base import Api
from simulator.web.api.schema import REPORT, operation


class RunReport(Api):
    """The report of a run."""

    @operation(N_("The verdict on the run, with its assumptions, findings and tables; 404 until the run has ended."), REPORT)
    def get(self, request: Request, id: UUID) -> Response:
        """See the operation."""
        return _response([lookup.run(id, self.who)], self.who)


class ComparisonReport(Api):
    """The report of a comparison."""

    @operation(N_("The verdict on the comparison, with its assumptions, findings and tables; 404 until every run has ended."), REPORT)
    def get(self, request: Request, id: UUID) -> Response:
        """See the operation."""
        return _response(list(lookup.comparison(id, self.who).runs.order_by("lane")), self.who)


def _response(runs: Sequence[Run], who: Who) -> Response:
    report = shown.Visitor(who).report(runs)
    if report is None:
        raise Http404("no report yet")
    return Response(report)
