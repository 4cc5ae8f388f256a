"""Page data for a read-only stage: a run or a comparison as an anonymous viewer sees it."""

from collections.abc import Sequence

from django.urls import reverse

from simulator.rendering.told import in_language
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Run
from simulator.runs.privacy.redaction import redact
from simulator.stage.json_types import PageData
from simulator.stage.page_data import read_only_data
from simulator.web import shown
from simulator.web.system_modules import system_module

ANONYMOUS = Who()
"""A viewer without an account, a session or the right to create objects."""


def lanes_of(item: Run | Comparison) -> list[Run]:
    """The runs on the stage, in lane order."""
    return list(item.runs.select_related("scenario").order_by("lane")) if isinstance(item, Comparison) else [item]


def data(item: Run | Comparison, lanes: Sequence[Run]) -> PageData:
    """`page_data` (see pages.py) of a read-only stage with `lanes` of `item`, in the active language."""
    return with_urls(read_only_data(lanes, item if isinstance(item, Comparison) else None, shown.Visitor(ANONYMOUS)))


def with_urls(page_data: PageData) -> PageData:
    """`read_only_data` with the URLs of the system's page and of its browser module on this server."""
    system = page_data["system"]
    if not isinstance(system, dict):
        return page_data
    return page_data | {"system": system | {"url": reverse("system", args=[system["key"]])}, "system_module": system_module(system["key"])}


def title_of(item: Run | Comparison) -> str:
    """The stage's title in the active language."""
    whole = item.title if isinstance(item, Comparison) else item.document["title"]
    return str(redact(in_language(whole), item, ANONYMOUS))
