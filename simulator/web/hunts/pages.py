"""The pages of Hunts. What each template is given, beside what every page has (pages.py):

hunts.html          GET /hunts/?page=N&q=words   one's own hunts, newest first
    page        Django Page of HUNT
    words       what is searched for, in their titles

hunt_new.html       GET /hunts/new/?scenario=<key>[&faulty=<twin>] or ?hunt=<uuid> (the same again, on the next seeds)
    scenario    CARD | null
    choices     where nothing is named: the scenarios of systems that promise something; see catalogue.py
    form        FORM (form.py) | null
    POST        starts it and redirects to its page; shown again, with `refused`, where something is wrong
    edited      the JSON of the setup form's unsaved document, or "". A POST of only that `document` shows the form for it

hunt.html           GET /hunts/<uuid>/           everything written by the server; the script fetches it again while it goes on
    hunt        HUNT (presentation.py)
    facts       FACTS (page_data.py): what the page shows beside the report
    secret      whether the planted bug is for the reader to find
    POST /hunts/<uuid>/cancel/               stops it
    POST /hunts/<uuid>/run/    moment        "<seed>/<at_ns>": starts a Run of that seed and shows it at that moment
"""

from django.contrib.auth.views import redirect_to_login
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpRequest
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.rendering.told import in_language
from simulator.runs import Mistake, access, shelf
from simulator.runs.access import Who
from simulator.runs.hunts.creation import create_hunt, proposed_hunt
from simulator.runs.studies.admission import cancel_study
from simulator.runs.privacy.redaction import redacted_document
from simulator.runs.runs.creation import create_run
from simulator.runs.models import Hunt, Scenario
from simulator.runs.gallery.search import matching
from simulator.runs.my_work.grouping import join
from simulator.web import lookup, shown
from simulator.web.catalogue import choices
from simulator.web.hunts import presentation as hunt_presentation
from simulator.web.hunts.form import asked, form_of, label_fields, label_numbers
from simulator.web.hunts.page_data import facts_of
from simulator.web.page import page
from simulator.web.pages import data_of
from simulator.web.refusals import check_commas, describe_refusal
from simulator.web.who import remembered

HUNTS_A_PAGE = 50
DIGITS = 17


@page("GET")
def hunts(request: HttpRequest):
    """One's own hunts."""
    who = remembered(request)
    words = request.GET.get("q", "")
    rows = matching(access.mine(who, Hunt.objects.select_related("scenario").order_by("-created")), words)
    listed = Paginator(rows, HUNTS_A_PAGE).get_page(request.GET.get("page"))
    listed.object_list = [hunt_presentation.hunt(row, who) for row in listed.object_list]
    return render(request, "hunts.html", {"page": listed, "words": words, "page_data": data_of(request, runs=[])})


@page("GET", "POST")
def new(request: HttpRequest):
    """Choose seeds, bug and faults; a POST starts the search."""
    who = remembered(request)
    before = lookup.hunt(request.GET["hunt"], who) if request.GET.get("hunt") else None
    key = request.GET.get("scenario") or (before and shown.scenario_key(before, who))
    row = lookup.scenario(key, who) if key else None
    if row is None and before is None:
        offered = choices(who, "hunt-new", lambda system: system["properties"])
        return render(request, "hunt_new.html", {"scenario": None, "form": None, "choices": offered, "page_data": data_of(request)})
    edited = request.POST.get("document", "")
    document = shelf.parsed(edited).document() if edited else redacted_document(before or row, who)
    system = shown.system(document["system"])
    proposal = proposed_hunt(document, before, request.GET.get("faulty"))
    values, refused = None, ""
    if request.method == "POST" and set(request.POST) - {"csrfmiddlewaretoken"} != {"document"}:
        if not who.may_create:
            return redirect_to_login(request.get_full_path())
        try:
            values = asked(request.POST, system, proposal)
            check_commas(request.POST, label_numbers(system))
            made = create_hunt(document, who, values["seeds"], values["first_seed"], values["config"], row, model=values["model"])
            return redirect("hunt", id=made.pk)
        except Mistake as slip:
            refused = describe_refusal(slip, label_fields(system))
    form = form_of(system, proposal, values)
    form["secret"] = _is_hidden(proposal["config"], row, who)
    card = shown.card(row, who) if row else None
    return render(request, "hunt_new.html", {
        "scenario": card, "title": in_language(document["title"]), "system": system, "edited": edited,
        "form": form, "refused": refused, "page_data": data_of(request),
    }, status=400 if refused else 200)


@page("GET")
def hunt(request: HttpRequest, id):
    """One hunt as it stands."""
    who = remembered(request)
    row = lookup.hunt(id, who)
    facts = hunt_presentation.hunt(row, who)
    card = shown.scenario_card(row, who)
    return render(request, "hunt.html", {
        "hunt": facts, "facts": facts_of(facts, shown.system(facts["system"])), "scenario": card,
        "secret": _is_hidden(facts["config"], row.scenario, who),
        "page_data": data_of(request, hunt={"id": facts["id"], "unfinished": row.unfinished}),
    })


@page("POST")
def cancel(request: HttpRequest, id):
    """Stop it."""
    who = remembered(request)
    cancel_study(lookup.hunt(id, who), who)
    return redirect("hunt", id=id)


@page("POST")
def run(request: HttpRequest, id):
    """A Run of one of its seeds, nemesis and all."""
    who = remembered(request)
    row = lookup.hunt(id, who)
    if not who.may_create:
        return redirect(f"{reverse('login')}?next={reverse('hunt', args=[id])}")
    try:
        seed, at_ns = _moment(request.POST.get("moment", ""))
        made = create_run(redacted_document(row, who), who, seed, row.scenario)
        join(made, row, who)
    except Mistake as slip:
        messages.error(request, slip.say(_))
        return redirect("hunt", id=id)
    return redirect(hunt_presentation.moment(str(made.pk), {"at_ns": at_ns}))


def _is_hidden(config: dict, scenario: Scenario | None, who: Who) -> bool:
    """Whether the planted bug is for the reader to find: it came with somebody else's scenario, and was not chosen for the hunt."""
    if scenario is None or access.mine(who, Scenario.objects.filter(pk=scenario.pk)).exists():
        return False
    return config.get("faulty", "none") == scenario.document["config"].get("faulty", "none") != "none"


def _moment(text: str) -> tuple[int, int]:
    """(seed, at_ns) of "75/4899973"."""
    seed, _slash, at_ns = text.partition("/")
    if not all(part.isascii() and part.isdecimal() and len(part) <= DIGITS for part in (seed, at_ns)):
        raise Mistake("moment", _("moment must be a seed and a time in ns, such as 75/4899973."))
    return int(seed), int(at_ns)
