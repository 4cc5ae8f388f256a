"""The REST route that saves the title and the card positions of a run."""

from uuid import UUID

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.runs.layout import set_layout
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import Api, checked
from simulator.web.api.schema import operation


class LayoutChange(serializers.Serializer):
    """A new title, new positions, or both."""

    title = serializers.CharField(max_length=200, required=False)
    positions = shapes.Free(required=False, help_text=N_("The position [x, y] of each component on the canvas, by name."))


class Layout(Api):
    """The parts of a run's document that do not affect its results."""

    @operation(
        N_("Rename one of your runs, or move the components of its diagram. The results do not change."),
        shapes.RunShape,
        400,
        415,
        body=LayoutChange,
    )
    def patch(self, request: Request, id: UUID) -> Response:
        """Save the fields that are given."""
        run = lookup.run(id, self.who)
        set_layout(run, checked(LayoutChange, request), self.who)
        return Response(shown.run(run, self.who))
