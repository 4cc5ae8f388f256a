"""REST endpoints that export a run or a comparison as one HTML file."""

from uuid import UUID

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.text import slugify
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter

from simulator.runs.models import Comparison, Run
from simulator.runs.owners.owned import Visibility
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.web import lookup
from simulator.web.api.base import CONFIRM, Api, confirmed
from simulator.web.api.schema import operation
from simulator.web.sharing import display, html_file
from simulator.web.sharing.reach import on_loopback

HTML = "text/html"
MAX_NAME_LENGTH = 60
INTERACTIVE = OpenApiParameter(
    "interactive", bool, description=N_("Set to true to include the engine, so that faults can be injected offline.")
)


class HTMLFile(Api):
    """Base class of both exports."""

    is_heavy = True  # the embedded explanations are recomputed

    def file(self, item: Run | Comparison, address: str) -> HttpResponse:
        """The file as a download. `address` is the item's path on this server. Exporting counts as sharing, so it may need confirmation."""
        needs_consent(sharing_warning(item, str(Visibility.UNLISTED)), confirmed(self.request))
        reachable = item.visibility != Visibility.PRIVATE and not on_loopback(self.request)
        return self.download(item, html_file.page(item, self.request.build_absolute_uri(address) if reachable else ""))

    def download(self, item: Run | Comparison, page: str, suffix: str = "") -> HttpResponse:
        """`page` as an attachment that is named after `item`."""
        answer = HttpResponse(page, content_type=f"{HTML}; charset=utf-8")
        name = slugify(display.title_of(item))[:MAX_NAME_LENGTH] or item.pk
        engine = display.lanes_of(item)[0].engine_version
        answer["Content-Disposition"] = f'attachment; filename="distviz-{name}{suffix}-engine-{engine}.html"'
        answer["Distviz-Engine"] = answer["Distviz-Run-Engine"] = engine
        return answer


class RunFile(HTMLFile):
    """A run as an HTML file."""

    @operation(
        N_("The run as one HTML file that plays without a server."), OpenApiTypes.STR, 413, media=HTML, parameters=[*CONFIRM, INTERACTIVE]
    )
    def get(self, request: HttpRequest, id: UUID) -> HttpResponse:
        """Download the file."""
        run = lookup.run(id, self.who)
        if request.GET.get("interactive") == "true":  # needs no consent, because it refuses every run that replays a log
            return self.download(run, html_file.interactive_page(run), "-interactive")
        return self.file(run, reverse("run", args=[id]))


class ComparisonFile(HTMLFile):
    """A comparison as an HTML file."""

    @operation(N_("The comparison as one HTML file that plays without a server."), OpenApiTypes.STR, 413, media=HTML, parameters=CONFIRM)
    def get(self, request: HttpRequest, id: UUID) -> HttpResponse:
        """Download the file."""
        return self.file(lookup.comparison(id, self.who), reverse("compare", args=[id]))
