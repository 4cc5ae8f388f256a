"""The causes of the problem in a run or a comparison."""

from uuid import UUID

from django.utils.translation import gettext_noop as N_
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from simulator.routes.results import ChosenAlternative
from simulator.runs.runs import causes
from simulator.studies.causes.verdict import Causes
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import Api
from simulator.web.api.schema import operation
from simulator.web.api.shared_routes import read_request
from simulator.web.api.throttles import Heavy
from simulator.web.api.typed_shapes import shape_of

CAUSES = shape_of(Causes)


class _Causes(Api):
    def get_throttles(self) -> list[BaseThrottle]:
        """The first request simulates the alternatives."""
        return [*super().get_throttles(), *([] if causes.has_cached_causes(self.kwargs["id"]) else [Heavy()])]


class RunCauses(_Causes):
    """The causes in a run."""

    @operation(N_("The causes of the run's problem, found by simulating alternatives; 404 until the run has ended."), CAUSES, 409, 413)
    def get(self, request: Request, id: UUID) -> Response:
        """See the operation."""
        return Response(causes.causes_of([lookup.run(id, self.who)], self.who))


class ComparisonCauses(_Causes):
    """The causes in a comparison."""

    @operation(N_("The causes of the problem in the comparison's worst lane; 404 until every run has ended."), CAUSES, 413)
    def get(self, request: Request, id: UUID) -> Response:
        """See the operation."""
        return Response(causes.causes_of(list(lookup.comparison(id, self.who).runs.order_by("lane")), self.who))


class CompareCause(Api):
    """Shows a cause."""

    @operation(
        N_("Start a comparison of the run with one of the alternatives in its causes."),
        shapes.ComparisonShape,
        409,
        status=201,
        body=ChosenAlternative,
    )
    def post(self, request: Request, id: UUID) -> Response:
        """See the operation."""
        made = causes.compare_cause(lookup.run(id, self.who), read_request(ChosenAlternative, request).key, self.who)
        return Response(shown.comparison(made, self.who), status=201)
