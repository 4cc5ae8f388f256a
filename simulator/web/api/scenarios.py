"""Scenarios: built-in ones, one's own, other people's public ones."""

from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import OpenApiParameter
from rest_framework.response import Response

from simulator.routes.runs import DocumentOnly
from simulator.runs import access, shelf
from simulator.advice.warnings import scenario_notes
from simulator.runs.models import Scenario
from simulator.runs.my_work.listing import mark_saved
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.schema import list_operation, operation
from simulator.web.api.shared_routes import read_request


class Scenarios(Api):
    """The scenarios visible to the caller."""

    @list_operation(
        "scenarios_list", N_("List scenarios, sorted by key. Filter with `?system=`."),
        shapes.ScenarioShape, OpenApiParameter("system", str))
    def get(self, request):
        rows = access.visible(self.who, Scenario.objects.order_by("key"))
        return paged(self, rows, lambda row: shown.card(row, self.who), system="document__system")

    @operation(N_("Create a custom scenario."), shapes.WholeScenario, status=201, body=shapes.NewScenario, parameters=CONFIRM)
    def post(self, request):
        wanted = checked(shapes.NewScenario, request)
        made = shelf.save_scenario(wanted["document"], self.who, wanted.get("key"), wanted["visibility"], confirmed=confirmed(request))
        return Response(shown.whole_card(made, self.who), status=201)


class Check(Api):
    """Validates a document without saving it."""

    @operation(N_("Validate a document. Returns it with all defaults filled in, or a validation error."), shapes.Checked, body=DocumentOnly)
    def post(self, request):
        document = shelf.parsed_scenario(read_request(DocumentOnly, request).document)
        return Response({"document": document.document(), "needs": shown.missing(document, self.who),
                         "warnings": scenario_notes(document)["warnings"]})


class OneScenario(Api):
    """One scenario."""

    @operation(N_("Get a scenario and its document."), shapes.WholeScenario)
    def get(self, request, key):
        return Response(shown.whole_card(lookup.scenario(key, self.who), self.who))

    @operation(
        N_("Replace the document, change its visibility, or both."),
        shapes.WholeScenario, body=shapes.ChangedScenario, parameters=CONFIRM)
    def patch(self, request, key):
        scenario = lookup.scenario(key, self.who)
        wanted = checked(shapes.ChangedScenario, request)
        changed = shelf.change_scenario(scenario, self.who, wanted.get("document"), wanted.get("visibility"), confirmed(request),
                                          wanted.get("revision"))
        if wanted.get("document"):
            mark_saved(changed, self.who)
        return Response(shown.whole_card(changed, self.who))

    @operation(N_("Delete one of your scenarios. Its runs are kept."), None, status=204)
    def delete(self, request, key):
        shelf.delete(lookup.scenario(key, self.who), self.who)
        return Response(status=204)
