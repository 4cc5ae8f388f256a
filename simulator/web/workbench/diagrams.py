"""What the workbench is told of its saved diagram, and the requests that save and delete it. They are not part of the REST API."""

from uuid import UUID, uuid4

from django.urls import reverse
from rest_framework import serializers
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.access import Who, can_see, mine, needs_create
from simulator.runs.disk.failures import with_reserve
from simulator.runs.models import Run
from simulator.runs.my_work.diagrams import Edit, find_diagram, find_drawn, is_latest, save_diagram
from simulator.runs.my_work.drawn_document import check_drawn
from simulator.runs.my_work.grouping import DIAGRAMS
from simulator.runs.my_work.models import Diagram
from simulator.runs.privacy.redaction import redact
from simulator.runs.revisions import revision_of
from simulator.stage.data import JsonObject
from simulator.web import lookup
from simulator.web.api.base import Api, checked


class DiagramEdit(serializers.Serializer):
    """See `Edit`."""

    document = serializers.DictField()
    run = serializers.UUIDField(allow_null=True, default=None)
    is_simulated = serializers.BooleanField(default=False)
    origin = serializers.UUIDField(allow_null=True, default=None)
    revision = serializers.CharField(allow_blank=True, allow_null=True, default=None)


class DiagramDocument(Api):
    """One diagram of the caller's."""

    schema = None

    def put(self, request: Request, id: UUID) -> Response:
        """Save it. The response has its addresses from now on, because another tab may have begun it under another id."""
        wanted = checked(DiagramEdit, request)
        check_drawn(wanted["document"])
        run, origin = (_find_run(wanted[name], self.who) for name in ("run", "origin"))
        edit = Edit(wanted["document"] | {"system": DIAGRAMS}, run, wanted["is_simulated"], origin, wanted["revision"])
        diagram = save_diagram(id, edit, self.who)
        return Response(_locate(diagram.pk) | {"revision": revision_of(diagram.document)})

    def delete(self, request: Request, id: UUID) -> Response:
        """Its runs are kept."""
        needs_create(self.who)
        with_reserve(lookup.found(mine(self.who, Diagram.objects.all()), self.who, pk=id).delete)
        return Response(status=204)


def describe_saved(diagram: Diagram | None) -> JsonObject:
    """For a page that shows the latest version of `diagram`, or begins one. See workbench/saved_diagram.js."""
    if diagram is None:
        return _locate(uuid4()) | {"version": "none", "revision": "", "document": None}
    return _locate(diagram.pk) | {"version": "latest", "revision": revision_of(diagram.document), "document": diagram.document}


def describe_run(run: Run, who: Who) -> JsonObject | None:
    """The same for the page of a run. None if that is not a diagram."""
    if run.document["system"] != DIAGRAMS:
        return None
    diagram = find_diagram(run, who)
    if diagram and is_latest(diagram, run):
        return describe_saved(diagram)
    drawn = find_drawn(run)
    saved = _locate(diagram.pk) | {"version": "earlier", "revision": ""} if diagram else describe_saved(None)
    return saved | {"document": drawn and redact(drawn, run, who)}


def _locate(key: UUID) -> JsonObject:
    return {"url": reverse("diagram", args=[key]), "api": reverse("diagram-document", args=[key])}


def _find_run(key: UUID | None, who: Who) -> Run | None:
    """A run that has been deleted meanwhile must not keep the diagram from being saved."""
    run: Run | None = Run.objects.defer("summary").filter(pk=key).first()
    return run if run and run.document["system"] == DIAGRAMS and can_see(who, run) else None
