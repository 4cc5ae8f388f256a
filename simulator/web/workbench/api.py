"""The REST routes that only the workbench needs: the layout of a run, and a segment ahead of the worker."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from simulator.routes import workbench
from simulator.runs.my_work.diagrams import follow_layout
from simulator.runs.runs.ahead import segment_ahead
from simulator.runs.runs.layout import set_layout
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import Api
from simulator.web.api.schema import BINARY, operation
from simulator.web.api.shared_routes import read_request
from simulator.web.api.throttles import Reading, Writing


class Layout(Api):
    """The parts of a run's document that do not affect its results."""

    @operation(
        N_("Rename one of your runs, or move the components of its diagram. The results do not change."),
        shapes.RunShape,
        409,
        body=workbench.LayoutChange,
    )
    def patch(self, request: Request, id: UUID) -> Response:
        """Save the fields that are given."""
        run = lookup.run(id, self.who)
        wanted = read_request(workbench.LayoutChange, request)
        changes = wanted.model_dump(exclude_unset=True, exclude={"replaces"})
        set_layout(run, changes, self.who, wanted.replaces)
        follow_layout(run, {name: run.document[name] for name in changes})
        return Response(shown.run(run, self.who))


class SegmentAhead(Api):
    """A segment that is not stored yet."""

    def get_throttles(self) -> list[BaseThrottle]:
        """It costs less than starting the run again, and counts as that as well as a read."""
        return [Reading(), Writing()]

    @operation(
        N_("A segment of an architecture that the worker has not reached yet. Status 204 if it cannot be computed sooner."),
        BINARY,
        media="application/octet-stream",
        may_be_empty=True,
    )
    def get(self, request: Request, id: UUID, number: int) -> HttpResponse:
        """The same bytes as the stored segment will have."""
        payload = segment_ahead(lookup.run(id, self.who), number)
        return HttpResponse(payload or b"", content_type="application/octet-stream", status=200 if payload else 204)
