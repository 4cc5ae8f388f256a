"""Hunts: many seeds of one scenario, its nemesis on, searched for one that breaks a promise."""

from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import OpenApiParameter
from rest_framework.response import Response

from simulator.runs import access, shelf
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.studies.admission import cancel_study
from simulator.runs.privacy.redaction import redact
from simulator.runs.models import Hunt
from simulator.web import lookup
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.schema import STATE_FILTER, list_operation, operation
from simulator.web.hunts import presentation as hunt_presentation, shapes as hunt_shapes


class Hunts(Api):
    """The caller's hunts."""

    @list_operation("hunts_list", N_("List your hunts, newest first. Filter with `?state=`."), hunt_shapes.HuntShape, STATE_FILTER)
    def get(self, request):
        rows = access.mine(self.who, Hunt.objects.select_related("scenario").order_by("-created"))
        return paged(self, rows, lambda row: hunt_presentation.hunt(row, self.who), state="state")

    @operation(
        N_("Start a hunt, which runs a saved scenario or an inline scenario document with many seeds. The nemesis is enabled "
           "automatically."),
        hunt_shapes.HuntShape, status=201, body=hunt_shapes.NewHunt)
    def post(self, request):
        wanted = checked(hunt_shapes.NewHunt, request)
        scenario = lookup.scenario(wanted["scenario"], self.who) if "scenario" in wanted else None
        document = copy_document(scenario, self.who) if scenario else wanted["document"]
        made = create_hunt(document, self.who, wanted["seeds"], wanted["first_seed"], wanted.get("config"), scenario,
                                   model=wanted["model"])
        return Response(hunt_presentation.hunt(made, self.who), status=201)


class OneHunt(Api):
    """One hunt."""

    @operation(N_("The current state of the hunt."), hunt_shapes.HuntShape, parameters=[OpenApiParameter("raw", bool)])
    def get(self, request, id):
        hunt = lookup.hunt(id, self.who)
        raw = {"raw": {"tally": hunt.tally, "shrinking": hunt.shrinking}} if request.query_params.get("raw") == "true" else {}
        return Response(hunt_presentation.hunt(hunt, self.who) | redact(raw, hunt, self.who))

    @operation(N_("Change the visibility of the hunt and its runs."), hunt_shapes.HuntShape, body=shapes.VisibilityOnly, parameters=CONFIRM)
    def patch(self, request, id):
        hunt = lookup.hunt(id, self.who)
        shelf.set_visibility(hunt, checked(shapes.VisibilityOnly, request)["visibility"], self.who, confirmed(request))
        return Response(hunt_presentation.hunt(hunt, self.who))

    @operation(N_("Delete one of your hunts. Its runs are kept."), None, 409, status=204)
    def delete(self, request, id):
        shelf.delete(lookup.hunt(id, self.who), self.who)
        return Response(status=204)


class Cancel(Api):
    """Cancels a hunt."""

    @operation(N_("Cancel the hunt and keep its findings. Has no effect on a finished hunt."), hunt_shapes.HuntShape, body=None)
    def post(self, request, id):
        cancel_study(lookup.hunt(id, self.who), self.who)
        return Response(hunt_presentation.hunt(lookup.hunt(id, self.who), self.who))
