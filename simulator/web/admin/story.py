"""The admin never drops a story: beats that were copied from a built-in scenario are kept when its options change, with a warning."""

from collections.abc import Mapping

from django.contrib import messages
from django.http import HttpRequest
from django.utils.translation import gettext as _

from simulator.runs import service


def with_story(document: dict[str, object]) -> dict[str, object]:
    """`document`, with `keep_beats` set if parsing would drop its beats. Raises Mistake if it is not a valid scenario."""
    if isinstance(document, dict) and document.get("beats") and not service.parsed(document).beats:
        return {**document, "keep_beats": True}
    return document


def warn_of_story(request: HttpRequest, document: Mapping[str, object], before: Mapping[str, object]) -> None:
    """Warn if `document` has the story of `before` but a different setup."""
    if document.get("beats") and document["beats"] == before.get("beats") and _setup(document) != _setup(before):
        messages.warning(request, _("The story was kept, but it was written for a different setup. Watch the run and check each beat."))


def _setup(document: Mapping[str, object]) -> list[object]:
    """The fields that determine the run. Actions are sorted by time, because the form reorders them."""
    actions = document.get("actions")
    in_order = sorted(actions, key=lambda action: action["at_ns"]) if isinstance(actions, list) else []
    return [in_order, *(document.get(key) for key in ("system", "config", "seed", "duration_s"))]
