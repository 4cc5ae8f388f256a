"""The revision (runs/revisions.py) in an HTML form. templates/_revision.html shows it."""

from dataclasses import dataclass

from django.http import HttpRequest

from simulator.runs.revisions import FIELD, revision_of


@dataclass(frozen=True, slots=True)
class FormRevision:
    """seen: the one that the form's values began with. is_refused: whether this request tried to save over a newer one."""

    seen: str
    stored: str
    is_refused: bool


def read_revision(request: HttpRequest) -> str | None:
    """The revision that the request carries. A ticked "Replace" follows the hidden field, so its value counts."""
    seen: str | None = (request.POST if request.method == "POST" else request.GET).get(FIELD)
    return seen


def describe_revision(request: HttpRequest, content: object) -> FormRevision:
    """content: what is stored now. A form that is shown again keeps the revision that it came with."""
    stored = revision_of(content)
    seen = read_revision(request) or stored
    return FormRevision(seen, stored, request.method == "POST" and seen != stored)
