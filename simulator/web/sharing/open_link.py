"""The page /open/, which opens a link from an interactive site, and the requests of its script. The link is in the URL's fragment."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from rest_framework import serializers
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.rendering.told import in_language, said
from simulator.runs import access
from simulator.runs.models import Comparison
from simulator.runs.my_work.names import action_name
from simulator.runs.runs.from_link import CheckedLink, open_link
from simulator.web.api.base import Api, checked
from simulator.web.page import page
from simulator.web.who import remembered


@page("GET")
def open_page(request: HttpRequest) -> HttpResponse:
    """Shows what a link holds. Any site can send a browser here, so only a click creates the run."""
    remembered(request)
    return render(request, "open_link.html")


class GivenLink(serializers.Serializer):
    """`link` is what follows "#run=". `after` is the id in the previous response."""

    link = serializers.CharField()
    title = serializers.CharField(max_length=200, default="", allow_blank=True)
    after = serializers.UUIDField(default=None)


class _LinkView(Api):
    schema = None
    is_heavy = True  # like an import: a short link can unpack to several large documents


class LinkPreview(_LinkView):
    """Describes a link without its options, which may name a challenge's hidden bug."""

    def post(self, request: Request) -> Response:
        """Creates nothing."""
        access.needs_create(self.who)
        wanted = CheckedLink.of(checked(GivenLink, request)["link"])
        preview = {
            "title": in_language(wanted.document.document()["title"]),
            "seed": wanted.link.seed,
            "duration_ns": wanted.document.duration_ns,
            "lanes": [title for title, _setup in wanted.setups if title],
            "actions": [said(action_name(wanted.document.system, action.document())) for action in wanted.journal],
        }
        return Response(preview | {"notice": _notice(wanted)})


class LinkedRuns(_LinkView):
    """Creates the runs of a link."""

    def post(self, request: Request) -> Response:
        """The page repeats this until no action remains."""
        access.needs_create(self.who)
        given = checked(GivenLink, request)
        wanted = CheckedLink.of(given["link"], given["title"])
        subject, remaining = open_link(wanted, self.who, given["after"])
        url = reverse("compare" if isinstance(subject, Comparison) else "run", args=[subject.pk])
        return Response({"id": subject.pk, "url": url, "remaining": remaining, "notice": _notice(wanted)})


def _notice(wanted: CheckedLink) -> str | None:
    return said(notice) if (notice := wanted.link.notice()) else None
