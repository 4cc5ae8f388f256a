"""The pages of Experiments. What each template is given, beside what every page has (pages.py):

experiments.html        GET /experiments/?page=N&q=words     one's own, newest first
    page        Django Page of ENTRY (presentation.py)
    words       what is searched for, in their titles

experiment_new.html     GET /experiments/new/?scenario=<key> or ?recording=<key> [&kind=sizing] [&draft=<id>] or ?experiment=<uuid> [&seeds=N] (the same again, to be changed)
                                                     or ?run=<uuid> (as it ran)
    scenario    CARD | null
    choices     where nothing is named: the scenarios of systems that have experiments; see catalogue.py
    page_data   {..., "scenario": CARD + "document" | null, "document", "system", "recordings", "proposal": what a form begins with}
    The script posts to /api/experiments/.

experiment.html         GET /experiments/<uuid>/         what came out, so far
    experiment  EXPERIMENT (presentation.py)
    facts       FACTS (page_data.py): what was asked, and how much is done
    page_data   {..., "experiment": EXPERIMENT}

question.html           GET /experiments/<uuid>/         the same address, for a question about an architecture
    question    as /api/questions/<uuid>/ returns it; also in page_data

repeats.html            GET /experiments/<uuid>/         the same address, for repeats with other seeds
    repeats     as /api/repeats/<uuid>/ returns it; also in page_data

stress.html             GET /experiments/<uuid>/         the same address, for a stress test
    stress_test as /api/stress-tests/<uuid>/ returns it; also in page_data

fix.html                GET /experiments/<uuid>/         the same address, for a search for a fix
    search      as /api/fixes/<uuid>/ returns it; also in page_data, with "suite": the title and faults of its stress test, or null

study.html              GET /experiments/<uuid>/         the same address, for a study without a page of its own
    row         ENTRY (presentation.py)
"""

from django.core.paginator import Paginator
from django.http import HttpRequest
from django.shortcuts import render

from simulator.runs import access
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.shelf import parsed
from simulator.runs.models import Experiment, Run
from simulator.runs.gallery.search import matching
from simulator.runs.my_work.listing import mark_opened
from simulator.rendering.series_colours import series_colours, strategy_of
from simulator.studies.fix.study import FixStudy
from simulator.studies.stress.study import StressStudy
from simulator.web import lookup, shown
from simulator.web.catalogue import choices
from simulator.web.experiments import presentation as experiment_presentation
from simulator.web.experiments.page_data import facts_of
from simulator.web.experiments.questions_api import shown_question
from simulator.web.experiments.repeats_api import shown_repeats
from simulator.web.experiments.tables_api import show_suite, show_table
from simulator.web.new_scenario import blank_document
from simulator.web.page import page
from simulator.web.pages import data_of
from simulator.web.who import remembered

EXPERIMENTS_A_PAGE = 50


@page("GET")
def experiments(request: HttpRequest):
    """One's own experiments."""
    who = remembered(request)
    words = request.GET.get("q", "")
    rows = matching(access.mine(who, Experiment.objects.select_related("scenario").order_by("-created")), words)
    listed = Paginator(rows, EXPERIMENTS_A_PAGE).get_page(request.GET.get("page"))
    listed.object_list = experiment_presentation.entries(listed.object_list, who)
    return render(request, "experiments.html", {"page": listed, "words": words, "page_data": data_of(request, runs=[])})


@page("GET")
def new(request: HttpRequest):
    """The form that makes a grid or a sizing of a scenario, a recording or an experiment before."""
    who = remembered(request)
    card, document, before = _subject(request, who)
    if document is None:
        offered = choices(who, "experiment-new", lambda system: system["experiments"])
        return render(request, "experiment_new.html", {"scenario": None, "choices": offered, "page_data": data_of(request)})
    title = card["title"] if card else parsed(document).told(shown.language())["title"]
    return render(request, "experiment_new.html", {
        "scenario": card, "title": title,
        "page_data": data_of(
            request, scenario=card, document=document, system=shown.system(document["system"]), recordings=shown.recordings(who),
            before=before, proposal=experiment_presentation.proposal(document, who)),
    })


def _subject(request: HttpRequest, who) -> tuple[dict | None, dict | None, dict | None]:
    """(CARD or null, the document that is varied or null, ENTRY of the experiment that is made again or null)."""
    if request.GET.get("experiment"):
        row = lookup.grid_or_sizing(request.GET["experiment"], who)
        return _card(row, who), redacted_document(row, who), experiment_presentation.entry(row, who)
    if request.GET.get("run"):
        run = lookup.run(request.GET["run"], who)
        return _card(run, who), parsed(redacted_document(run, who)).document(), None
    if request.GET.get("scenario"):
        card = shown.whole_card(lookup.scenario(request.GET["scenario"], who), who)
        return card, card["document"], None
    if request.GET.get("system"):
        return None, blank_document(request.GET["system"]), None
    if request.GET.get("recording"):
        whole = shown.whole_recording(lookup.recording(request.GET["recording"], who), who)
        return None, parsed(whole["document"]).document(), None
    return None, None, None


def _card(thing: Experiment | Run, who) -> dict | None:
    """The CARD of the Scenario that `thing` was made of, with its own "document"; None where there is none that one may see."""
    card = shown.scenario_card(thing, who)
    return card and {**card, "document": redact(parsed(thing.scenario).document(), thing.scenario, who)}


@page("GET")
def experiment(request: HttpRequest, id):
    """One experiment as it stands."""
    who = remembered(request)
    row = lookup.experiment(id, who)
    if row.plan["kind"] == "repeats":
        repeats = shown_repeats(row, who)
        strategies = [strategy_of(lane["document"]["config"]) for lane in row.plan["lanes"]]
        colours = series_colours(strategies) if any(strategies) else None
        return render(request, "repeats.html", {"repeats": repeats, "page_data": data_of(request, repeats=repeats, colours=colours)})
    if row.plan["kind"] == "question":
        question = shown_question(row, who)
        return render(request, "question.html", {"question": question, "page_data": data_of(request, question=question)})
    if row.plan["kind"] == "stress":
        mark_opened(row, who)
        stress_test = show_table(StressStudy, row, who)
        return render(request, "stress.html", {"stress_test": stress_test, "page_data": data_of(request, stress_test=stress_test)})
    if row.plan["kind"] == "fix":
        mark_opened(row, who)
        search = show_table(FixStudy, row, who)
        return render(request, "fix.html", {"search": search, "page_data": data_of(request, search=search, suite=show_suite(row, who))})
    if not row.has_configurations:
        return render(request, "study.html", {"row": experiment_presentation.entry(row, who), "page_data": data_of(request)})
    facts = experiment_presentation.experiment(row, who)
    card = shown.scenario_card(row, who)
    return render(request, "experiment.html", {
        "experiment": facts, "facts": facts_of(facts), "scenario": card, "page_data": data_of(request, experiment=facts),
    })
