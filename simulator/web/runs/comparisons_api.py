"""Comparisons: two to four runs that differ in one thing, on the same arrivals and demands."""

from uuid import UUID

from django.utils.translation import gettext_noop as N_
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.routes import runs as declared
from simulator.runs import access, shelf
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.runs.creation import branch_comparison, change_lanes, create_comparison
from simulator.runs.models import Comparison
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.schema import list_operation, operation
from simulator.web.api.shared_routes import read_request
from simulator.web.runs.api import change


class Comparisons(Api):
    """The caller's comparisons."""

    @list_operation("comparisons_list", N_("List your comparisons, newest first."), shapes.ComparisonShape)
    def get(self, request):
        rows = access.mine(self.who, Comparison.objects.prefetch_related("runs").order_by("-created"))
        return paged(self, rows, lambda row: shown.comparison(row, self.who))

    @operation(
        N_("Start two to four runs of one scenario. Each lane specifies its Config overrides."),
        shapes.ComparisonShape, status=201, body=declared.NewComparison)
    def post(self, request):
        wanted = read_request(declared.NewComparison, request)
        scenario = lookup.scenario(wanted.scenario, self.who) if wanted.scenario else None
        document = (copy_document(scenario, self.who) if scenario else wanted.document) | wanted.pick_overrides("seed", "objective")
        made = create_comparison(document, [lane.model_dump() for lane in wanted.lanes], self.who, scenario)
        return Response(shown.comparison(made, self.who), status=201)


class OneComparison(Api):
    """One comparison."""

    @operation(N_("Get a comparison and its runs, in lane order."), shapes.ComparisonShape)
    def get(self, request, id):
        return Response(shown.comparison(lookup.comparison(id, self.who), self.who))

    @operation(
        N_("Change the visibility of the comparison and its runs, and whether it is exempt from automatic deletion."),
        shapes.ComparisonShape, body=shapes.Kept, parameters=CONFIRM)
    def patch(self, request, id):
        comparison = lookup.comparison(id, self.who)
        change(comparison, checked(shapes.Kept, request), self.who, confirmed(request))
        return Response(shown.comparison(lookup.comparison(id, self.who), self.who))

    @operation(N_("Delete the comparison and its runs. Branches created from those runs are kept."), None, status=204, parameters=CONFIRM)
    def delete(self, request, id):
        shelf.delete(lookup.comparison(id, self.who), self.who, confirmed(request))
        return Response(status=204)


class Branch(Api):
    """Branches all lanes at once."""

    @operation(
        N_("Branch the comparison: each new run is identical to its parent until `at_ns`, when the action is applied to all of the new "
           "runs."),
        shapes.ComparisonShape, status=201, body=declared.Branching)
    def post(self, request, id):
        wanted = read_request(declared.Branching, request)
        comparison = lookup.comparison(id, self.who)
        made = branch_comparison(comparison, wanted.at_ns, wanted.action.model_dump(), self.who)
        return Response(shown.comparison(made, self.who), status=201)


class Lanes(Api):
    """Adds, changes or removes lanes."""

    @operation(
        N_("Start a new comparison with the same scenario, seed and actions. Each lane copies an existing lane and may override its "
           "options."),
        shapes.ComparisonShape, status=201, body=declared.NewLanes)
    def post(self, request: Request, id: UUID) -> Response:
        lanes = [lane.model_dump(exclude_none=True) for lane in read_request(declared.NewLanes, request).lanes]
        made = change_lanes(lookup.comparison(id, self.who), lanes, self.who)
        return Response(shown.comparison(made, self.who), status=201)
