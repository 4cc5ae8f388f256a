"""The requests with which the page changes a row. They are not part of the REST API: the key of a row is not stable."""

from uuid import UUID

from django.http import Http404
from rest_framework import serializers
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.my_work import changes
from simulator.runs.my_work.grouping import group
from simulator.runs.my_work.listing import in_row
from simulator.runs.owners.owned import Visibility
from simulator.web.api.base import Api, checked, confirmed


class RowChange(serializers.Serializer):
    """Any of these."""

    title = serializers.CharField(max_length=200, required=False)
    visibility = serializers.ChoiceField(Visibility.values, required=False)
    kept = serializers.BooleanField(required=False)


class WorkRow(Api):
    """One row of the caller's."""

    schema = None

    def patch(self, request: Request, key: UUID) -> Response:
        """Share, keep or rename it. The response has its key from now on."""
        group(self.who)
        if not in_row(key, self.who).exists():
            raise Http404("no such row")
        wanted = checked(RowChange, request)
        if "visibility" in wanted:
            changes.share(key, wanted["visibility"], self.who, confirmed(request))
        if wanted.get("kept"):
            changes.keep(key, self.who)
        return Response({"key": changes.rename(key, wanted["title"], self.who) if "title" in wanted else key})

    def delete(self, request: Request, key: UUID) -> Response:
        """Delete as much of it as one request can. The page repeats this until nothing remains."""
        return Response({"remaining": changes.delete(key, self.who)})
