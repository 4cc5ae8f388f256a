"""The template context of the admin's scenario editor.

admin_scenario.html
    text        the document as JSON, in the form field that the script fills
    system      SYSTEM (see pages.py) | null if the text names none
    card        CARD, with its texts as stored
    fields      the other Django form fields
    document_errors     validation errors of the text
    editable    whether the user may save it
    starts      [{"title", "scenarios": [{"key", "title"}, ...]}, ...] to copy from, by system; empty for a saved scenario
    versions    whether earlier versions exist
    page_data   {"who", "socket", "urls", "system", "card", "recordings", "editable", "lanes": the proposed comparison,
                 "origin": {"title", "document"} | null}
"""

import json
from itertools import chain, count
from typing import Any

from django.forms import BaseForm, BoundField, Select
from django.http import HttpRequest
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.utils.translation import override

from simulator.runs import Mistake, access
from simulator.runs.gallery import catalogue
from simulator.runs.keys import STEM_LENGTH
from simulator.runs.models import Recording, Scenario
from simulator.runs.shelf import parsed, parsed_scenario
from simulator.scenarios.content import MAX_TITLE
from simulator.stage.systems import first_config
from simulator.web import shown
from simulator.web.pages import data_of, proposed
from simulator.web.who import who_of

FIELDS = ("key", "visibility", "owner")
EMPTY = {"format": "distviz-scenario/1", "config": {}}


def context(request: HttpRequest, scenario: Scenario | None, form: BaseForm, editable: bool) -> dict[str, object]:
    """The context described above. `scenario` is None for a new one."""
    who = who_of(request)
    value = form["document"].value() if editable or scenario is None else scenario.document
    text = value if isinstance(value, str) else to_json(value)
    origin = scenario.origin if scenario else origin_of(request)
    card = _card(text, scenario, who)
    system = shown.system(card["system"]) if card else None
    document = card["document"] if card else None
    return {
        "text": text,
        "card": card,
        "system": system,
        "editable": editable,
        "origin": origin,
        "fields": [_styled(form[name], _("generated from the title")) for name in FIELDS if editable],
        "document_errors": form.errors.get("document", []),
        "starts": [] if scenario else _starts(who),
        "systems": [] if scenario else shown.systems(),
        "versions": bool(scenario and scenario.versions.exists()),
        "page_data": data_of(
            request,
            system=system,
            card=card,
            editable=editable,
            origin=_origin(origin or _find_by_story(scenario)),
            recordings=[shown.recording(row, who) for row in access.visible(who, Recording.objects.defer("arrays"))],
            lanes=proposed(document, system) if document and system else [],
        ),
    }


def origin_of(request: HttpRequest) -> Scenario | None:
    """The scenario to copy from: ?from=<key>."""
    return Scenario.objects.filter(key=request.GET.get("from", "")).first()


def first_text(request: HttpRequest) -> str:
    """The initial document of a new scenario: a copy (?from=<key>), an empty one (?system=<key>), or ""."""
    origin = origin_of(request)
    if origin:
        return to_json(build_copy(origin))
    system = request.GET.get("system", "")
    return to_json({**EMPTY, "config": first_config(system), "system": system}) if shown.system(system) else ""


def build_copy(origin: Scenario) -> dict[str, object]:
    """The document of `origin`, with a title that tells the two apart in each of its languages."""
    title = origin.document["title"]
    if isinstance(title, str):
        return {**origin.document, "title": _mark_as_copy(title, shown.language())}
    return {**origin.document, "title": {language: _mark_as_copy(text, language) for language, text in title.items()}}


def free_key(document: dict[str, object]) -> str:
    """An unused key derived from the English title, with a numeric suffix if needed."""
    stem = slugify(parsed(document).told("en")["title"])[:STEM_LENGTH] or "scenario"
    taken = set(Scenario.objects.filter(key__startswith=stem).values_list("key", flat=True))
    return next(key for key in chain([stem], (f"{stem}-{number}" for number in count(2))) if key not in taken)


def to_json(document: dict[str, object]) -> str:
    """Indented JSON."""
    return json.dumps(document, ensure_ascii=False, indent=2)


def _mark_as_copy(title: str, language: str) -> str:
    """A title that has no room for the mark stays as it is."""
    with override(language):
        marked = _("{title} (my copy)").format(title=title)
    return marked if len(marked) <= MAX_TITLE else title


def _card(text: str, scenario: Scenario | None, who: access.Who) -> dict[str, Any] | None:
    """The scenario's card, or None if the text is invalid and has to be fixed in the text editor."""
    try:
        document = parsed_scenario(json.loads(text)).document()
        row = Scenario(key=scenario.key if scenario else "new", document=document, owner=who.user)
        return {**shown.card(row, who), "document": document}
    except (ValueError, RecursionError, Mistake):
        return None


def _styled(field: BoundField, empty: str) -> BoundField:
    """Apply the site's styles to a field and remove the admin's related-object links. `empty` is the placeholder."""
    widget = field.field.widget
    field.field.widget = widget = getattr(widget, "widget", widget)
    widget.attrs |= {"class": "select"} if isinstance(widget, Select) else {"class": "input", "placeholder": empty}
    if field.errors:
        widget.attrs |= {"aria-invalid": "true", "aria-describedby": f"{field.id_for_label}-error"}
    return field


def _find_by_story(scenario: Scenario | None) -> Scenario | None:
    """The built-in scenario whose beats `scenario` has. A copy that was saved outside the admin records no origin."""
    if scenario is None or scenario.builtin or not scenario.document.get("beats"):
        return None
    texts = [beat["text"] for beat in scenario.document["beats"]]
    candidates = Scenario.objects.filter(builtin=True, document__system=scenario.document["system"])
    return next((row for row in candidates if any(beat["text"] in texts for beat in row.document.get("beats") or [])), None)


def _origin(origin: Scenario | None) -> dict[str, object] | None:
    try:
        return origin and {"title": parsed(origin).told(shown.language())["title"], "document": parsed(origin).document()}
    except Mistake:
        return None  # it is no longer valid in this version


def _starts(who: access.Who) -> list[dict[str, object]]:
    lines = catalogue.lines(who)
    groups = [(system["title"], [line for line in lines if line.system == system["key"]]) for system in shown.systems()]
    return [{"title": title, "scenarios": group} for title, group in groups if group]
