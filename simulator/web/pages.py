"""The pages. What each template is given:

EVERY page (context processor `simulator.web.context.site`):
    site        {"open_mode", "may_create", "signed_in", "name" (of the user, "" for a visitor), "staff"}
    request, user, messages, i18n as Django's own context processors give them

    Pages with a script carry `page_data`, to be written by
    `{{ page_data|json_script:"page-data" }}`; it always holds "who" (= site) and "socket" ("/ws/").

gallery.html        GET /
    home        HOME; see home.py
    page_data   {"who", "socket"}
    POST /demonstration/    server, at_ns     opens what the page plays, with that server crashed at that moment

scenario.html       GET /scenarios/<key>/        the set-up form; the script posts to /api/runs/
                    GET /new/<system>/           the same without a stored scenario: see new_scenario.py
    scenario    CARD
    system      SYSTEM
    page_data   {"who", "socket", "scenario": CARD + "document" (whole, see scenarios/document.py),
                 "system": SYSTEM, "recordings": [RECORDING, ...], "edited", "edited_lanes": with ?run=<uuid> or
                 ?comparison=<uuid>, see stage/run_setup.py | null, "edited_from": see runs/configure.py | null, "inherited": see scenarios/stories.py,
                 "urls": {"runs": "/api/runs/", "scenarios": "/api/scenarios/"}}
    POST: starts the scenario as it is, redirects to its stage; a script that shows the stage in place gets it at once,
          under the address in Content-Location. Fields: seed (optional).

stage.html          GET /runs/<uuid>/?t=4.21     one lane        (also without the last slash: redirected)
                    GET /compare/<uuid>/?t=4.21  two to four lanes
    title       of the run or the comparison
    runs        [RUN, ...] for the mirror without a script
    editable    whether the viewer may edit the setup on the stage, if the system has a workbench
    drawn       whether it is a diagram of no scenario on such a workbench
    page_data   {"who", "socket", "runs": [RUN, ...] (by lane), "comparison": null | COMPARISON,
                 "system": SYSTEM, "system_module": its own module in the browser (see system_modules.py) | null,
                 "t_ns": int | null, "scenario": CARD | null, "beats": [BEAT, ...], "first": [SEGMENT | null, ...] (by lane),
                 "configure_url": see runs/configure.py | null, "trial": what a comparison begins with, see runs/comparison_lanes.py | null,
                 "challenge": what the run was begun for, see challenges/presentation.py | null, "concepts": see stage/concept_links.py,
                 "diagram": on a workbench, see workbench/diagrams.py | null,
                 and for a built-in scenario "story_of", "next" and "concept": see course/next_step.py}

compare_new.html    GET /compare/new/?scenario=<key>, ?system=<key> or ?recording=<key> (then page_data.document is given)   the script posts to /api/comparisons/
    scenario    CARD | null
    choices     where nothing is named: what there is to choose from; see catalogue.py
    page_data   {"who", "socket", "scenario": CARD + "document" | null,
                 "system": SYSTEM | null, "recordings": [RECORDING, ...],
                 "lanes": [{"title", "config": {...overrides, e.g. {"strategy": {"name": "random"}}}}, ...] (a proposal:
                 the first property of the Config whose schema is a choice by "name"),
                 "lanes_at_most": 4, "inherited": as for scenario.html, "urls": {"comparisons": "/api/comparisons/"}}

recordings.html     GET /recordings/
    recordings  [RECORDING, ...]
    page_data   {"who", "socket", "recordings": [...], "upload_bytes_at_most": int, "formats": [...],
                 "format_titles": {key of a format: what people call it}, "strategies": {name: title},
                 "urls": {"preview": "/api/recordings/preview/", "recordings": "/api/recordings/"}}
    The file stays in the browser: it is posted to `preview` (multipart: file, mapping as JSON text, optional)
    as often as the mapping is changed, and at last to `recordings` (file, mapping, name). Both take `servers`, too:
    how many answer the requests of the log today, and `workers` and `strategy`.

recording.html      GET /recordings/<key>/
    recording   RECORDING
    scenarios   [CARD, ...] (that use it)
    subject     the query for a new experiment: one's newest scenario with a proxy configuration, or else the recording
    page_data   {"who", "socket", "recording": RECORDING + "preview" (rate over time, cv2, span, ...) + "document"
                 (a Scenario document that replays it), "urls": {"runs", "comparisons", "scenarios", "recording"}}

system.html         GET /systems/<key>/          the fidelity sheet
    system      SYSTEM
    file        where it lies in the folder of one's own systems | null
    parameters  [PARAMETER, ...] in the schema's order; see sheet.py
    actions     [ACTION, ...]; see sheet.py
    hunt_url    where a hunt begins, in the first scenario | null
    scenarios   [CARD, ...]

login.html          GET, POST /accounts/login/?next=   `form` (Django's AuthenticationForm), `next`
                    POST /accounts/logout/
error.html          400, 403, 404, 405, 413, 429, 500, 503: `status` (int), `sentence`

Shapes (texts already in the page's language):
    CARD        {"key", "title", "text", "watch_for": [sentence, ...], "system", "system_title", "seed", "duration_s",
                 "builtin", "mine", "visibility", "needs": key of a recording that is not there | null,
                 "recordings" (keys it replays), "config" (complete), "actions" ([{"at_ns", "kind", "target", "params"}, ...]), "url", "compare_url",
                 "hunt_url" (null where the system promises nothing), "experiment_url" (null where it has no numbers to compare)}
    BEAT        {"at_ns", "title", "text", "turn": null | {"label", and one of "action": {"kind", "target", "params", perhaps "at_ns"},
                 "compare": [{"title", "config"}, ...], "view": "history" | "hunt" | "results" | "spacetime"},
                 in a comparison "lane": the one that it describes}
    RECORDING   {"key", "name", "rows", "span_ns", "demand" (bool), "mean_demand_ms", "endpoints": [name, ...], "warnings": [...], "refused_total",
                 "visibility", "mine", "created", "url"}
    RUN         as in the socket's contract, plus "url" and "scenario" (key or null)
    COMPARISON  {"id", "title", "parent": id | null, "branch_at_ns", "visibility", "mine", "can_act", "created", "url", "warnings"}
    SEGMENT     {"number", "payload": as REST gives it, in base64}
    SYSTEM      {"key", "title", "summary", "schema" (JSON Schema of Config), "actions": [SPEC], "roles", "sources",
                 "modelled", "left_out", "url", and of a protocol "kernel": "actors", "messages", "timers", "properties",
                 "twins", "hue", "times", "joins", "points", "gauges", "unjudged", "refuses" (stage/systems.py)}
    SPEC        {"kind", "title", "role", "states", "otherwise", "params": [{"name", "title", "default", "minimum",
                 "maximum", "unit", "integer", "choices", "pattern"}], "shortcut", "done"}
"""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.cache import add_never_cache_headers
from django.views.decorators.cache import never_cache

from simulator.custom_systems import folder
from simulator.runs import Mistake, access
from simulator.runs.challenges.secret import hides_bug
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.recordings.storage import formats_of_logs
from simulator.runs.runs.creation import create_run
from simulator.scenarios.stories import inherited_texts
from simulator.stage.concept_links import with_concepts
from simulator.stage.page_data import description, stage_data
from simulator.stage.proposed_lanes import LANES_AT_MOST
from simulator.stage.system_modules import system_file
from simulator.runs.models import Comparison, Scenario
from simulator.runs.my_work.grouping import DIAGRAMS
from simulator.runs.my_work.listing import mark_opened
from simulator.stage.systems import strategy_titles
from simulator.rendering.told import told_each
from simulator.web import home, lookup, custom_systems, shown
from simulator.web.catalogue import choices
from simulator.web.challenges.presentation import attempt_json
from simulator.web.context import describe
from simulator.web.course import next_step
from simulator.web.new_scenario import blank_document, unsaved_card
from simulator.web.page import page, start_ns
from simulator.web.runs.comparison_lanes import proposed, trial
from simulator.web.runs.configure import configure_url, describe_source, edited_setup
from simulator.web.sharing.reach import on_loopback
from simulator.web.sheet import actions, parameters
from simulator.web.system_modules import system_module
from simulator.web.who import remembered
from simulator.web.workbench.diagrams import describe_run


FORMATS = ["csv", "jsonl", "combined", "gz"]
IN_PLACE = "Distviz-In-Place"
"""The header of a script that shows the answer in place of the page that is open (static/distviz/lib/run_form.js)."""


@page("GET")
def gallery(request: HttpRequest):
    """The home page: a comparison that plays, and every scenario."""
    return render(request, "gallery.html", {"home": home.page_data(remembered(request)), "page_data": data_of(request)})


@page("GET")
def editor(request: HttpRequest) -> HttpResponse:
    """The page "Test a config". The files are in the browser."""
    remembered(request)
    return render(request, "editor.html")


@never_cache  # Back would show the version from before a save
@page("GET", "POST")
def scenario(request: HttpRequest, key: str):
    """The set-up form; a POST starts the scenario as it is."""
    who = remembered(request)
    row = lookup.scenario(key, who)
    if request.method == "POST":
        return _started(request, row, who)
    card = shown.whole_card(row, who)
    setup = edited_setup(request, card["system"], who)
    return _setup_form(request, card, who, edited=setup and setup["document"], edited_lanes=setup and setup["lanes"],
                       edited_from=setup and describe_source(request, row, who))


@page("GET")
def scenario_new(request: HttpRequest, key: str):
    """The form of a system's default setup, or of a run or comparison that has no scenario."""
    who = remembered(request)
    setup = edited_setup(request, key, who)
    card = unsaved_card(setup["document"] if setup else blank_document(key), who)
    return _setup_form(request, card, who, edited=None, edited_lanes=setup and setup["lanes"])


def _setup_form(request: HttpRequest, card: dict, who, **more):
    system = shown.system(card["system"])
    inherited = [] if card["builtin"] else inherited_texts(card["document"])
    return render(request, "scenario.html", {
        "scenario": card, "system": system, "tags": card["document"].get("concepts", []),
        "page_data": data_of(request, scenario=card, system=system, recordings=shown.recordings(who), inherited=inherited, **more),
    })


def _started(request: HttpRequest, row: Scenario, who):
    if not who.may_create:
        return redirect(f"{reverse('login')}?next={reverse('scenario', args=[row.key])}")
    seed = request.POST.get("seed", "")
    try:
        if seed and not seed.isdecimal() or len(seed) > 20:
            raise Mistake("seed", _("seed must be a non-negative integer."))
        run = create_run(copy_document(row, who), who, int(seed) if seed else None, row)
    except Mistake as slip:
        messages.error(request, slip.say(_))
        return redirect("scenario", key=row.key)
    if IN_PLACE not in request.headers:
        return redirect(reverse("run", args=[run.pk]) + next_step.concept_query(request, row))
    answer = _stage(request, who, [run], None)
    answer["Content-Location"] = reverse("run", args=[run.pk])
    return answer


@page("GET")
def run(request: HttpRequest, id):
    """The stage with one lane."""
    who = remembered(request)
    found = lookup.run(id, who)
    answer = _stage(request, who, [found], None)
    if found.document["system"] == DIAGRAMS:
        add_never_cache_headers(answer)  # Back would show an older diagram as saved
    return answer


@page("GET")
def compare(request: HttpRequest, id):
    """The stage with two to four lanes."""
    who = remembered(request)
    row = lookup.comparison(id, who)
    return _stage(request, who, row.runs.select_related("scenario").order_by("lane"), row)


def _stage(request: HttpRequest, who, rows, comparison: Comparison | None):
    rows, visitor = list(rows), shown.Visitor(who)
    mark_opened(comparison or rows[0], who)
    data = stage_data(rows, comparison, visitor)
    lanes, together = data["runs"], data["comparison"]
    scenario = (comparison or rows[0]).scenario
    known = scenario is None or access.can_see(who, scenario)  # who may see a run need not know what it was made from
    system = shown.system(lanes[0]["system"])
    if system is None:
        raise Mistake("system", custom_systems.unknown(lanes[0]["system"]), status=409)
    t_ns = start_ns(request.GET.get("t"), lanes[0]["duration_ns"])
    challenge = None if comparison else attempt_json(rows[0], who)
    editable = who.may_create and not (comparison or challenge or lanes[0]["recorded"] or hides_bug(rows[0], who))
    return render(request, "stage.html", {
        "title": (together or lanes[0])["title"], "runs": lanes, "editable": editable,
        "drawn": editable and scenario is None and system_file(lanes[0]["system"], "workbench.js"),
        "page_data": with_concepts(rows[0], data_of(
            request, **data, system=system, trial=None if comparison else trial(rows[0], system, who),
            loopback=on_loopback(request), system_module=system_module(lanes[0]["system"], editable), t_ns=t_ns, first=[shown.first_segment(row, t_ns or 0) for row in rows],
            configure_url=configure_url(rows[0], who), diagram=describe_run(rows[0], who) if editable else None,
            challenge=challenge, **next_step.stage_data(request, scenario, who),
            scenario=next(iter(shown.cards([scenario] if scenario else [], who)), None) if known else description(rows[0], visitor))),
    })


@never_cache
@page("GET")
def compare_new(request: HttpRequest):
    """Choose two to four lanes for a scenario or a recording."""
    who = remembered(request)
    card, document = None, None
    if request.GET.get("scenario"):
        card = shown.whole_card(lookup.scenario(request.GET["scenario"], who), who)
        document = card["document"]
    elif request.GET.get("recording"):
        document = shown.whole_recording(lookup.recording(request.GET["recording"], who), who)["document"]
    elif request.GET.get("system"):
        document = blank_document(request.GET["system"])
    system = shown.system(document["system"]) if document else None
    return render(request, "compare_new.html", {
        "scenario": card, "choices": None if document else choices(who, "compare-new"),
        "page_data": data_of(
            request, scenario=card, document=document, system=system, recordings=shown.recordings(who),
            lanes=proposed(document, system) if document else [], lanes_at_most=LANES_AT_MOST,
            inherited=inherited_texts(document) if card and not card["builtin"] else []),
    })


@page("GET")
def recordings(request: HttpRequest):
    """Import a log; what was imported."""
    who = remembered(request)
    rows = shown.recordings(who)
    return render(request, "recordings.html", {
        "recordings": rows,
        "page_data": data_of(request, recordings=rows, upload_bytes_at_most=who.budget.upload_bytes, formats=FORMATS,
                             format_titles=formats_of_logs(), strategies=told_each(strategy_titles())),
    })


@page("GET")
def recording(request: HttpRequest, key: str):
    """One recording and the scenarios that replay it."""
    who = remembered(request)
    row = lookup.recording(key, who)
    naming = Scenario.objects.filter(document__icontains=key).order_by("created")
    cards = shown.cards(access.visible(who, naming), who)
    using = [card for card in cards if key in card["recordings"]]
    configured = list(access.mine(who, naming.filter(document__has_key="proxy")).values_list("key", flat=True))
    return render(request, "recording.html", {
        "recording": shown.recording(row, who), "scenarios": using,
        "subject": f"scenario={configured[-1]}" if configured else f"recording={key}",
        "page_data": data_of(request, recording=shown.whole_recording(row, who), scenarios=using),
    })


@page("GET")
def system(request: HttpRequest, key: str):
    """The fidelity sheet: what is modelled, what is left out, every parameter with its source."""
    facts = shown.system(key)
    if facts is None and folder.file_of(key):
        raise Mistake("system", custom_systems.unknown(key), status=409)
    if facts is None:
        raise Http404(f"no system {key}")
    who = remembered(request)
    rows = access.visible(who, Scenario.objects.filter(document__system=key).order_by("-builtin", "created"))
    cards = shown.cards(rows, who)
    return render(request, "system.html", {
        "system": facts, "file": folder.file_of(key), "parameters": parameters(facts["schema"]), "actions": actions(facts), "scenarios": cards,
        "hunt_url": next((card["hunt_url"] for card in cards), None),
        "page_data": data_of(request, system=facts, scenarios=cards),
    })


def data_of(request: HttpRequest, **more) -> dict:
    """What every page's script gets, and more."""
    urls = {noun: f"{reverse('api')}{noun}/" for noun in ("runs", "scenarios", "comparisons", "hunts", "experiments", "recordings")}
    urls["preview"] = f"{urls['recordings']}preview/"
    urls["check"] = f"{urls['scenarios']}check/"
    return {"who": describe(request), "socket": "/ws/", "urls": urls, **more}
