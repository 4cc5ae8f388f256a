"""The pages of Challenges and Assignments. What each template is given, beside what every page has (web/pages.py):

challenges.html     GET /challenges/?system=<key>    all challenges, by level
    levels      [{"title", "challenges": [CHALLENGE + "solved", ...]}, ...]
    own         [CHALLENGE + "solved", ...] that one has written
    systems     [{"key", "title"}, ...] to narrow the list; `system` is the one that is chosen
    count, solved   how many there are, and how many of them one has solved
    assignments [ASSIGNMENT, ...] that one has given

challenge.html      GET /challenges/<key>/?assignment=<uuid>&run=<uuid>     one challenge; `run`: whose options the form begins with
    challenge   CHALLENGE + "solved", "lesson" ("" until then), "exported": whether one may have it with its solution
    assignment  ASSIGNMENT | null
    POST        starts a run with the options of the form, and opens its stage

challenge_edit.html GET, POST /challenges/<key>/edit/    the texts of one's own: title, text, hints, lesson, level
challenge_new.html  GET /challenges/new/?run=<uuid>      made of a run (form.py), or of a file
assignment_new.html GET, POST /assignments/new/?challenge=<key>      title, deadline, and which challenges
assignment.html     GET /assignments/<uuid>/         what is to be solved; for the teacher also who has solved what
    rows        [{"challenge": CHALLENGE + "solved", "hand_in": one's own HANDIN | null}, ...]
    students    the teacher's list (presentation.py), each with "cells", one for each of the rows | null
    loopback    whether no other machine can open its address
    POST        deletes it

Shapes (texts in the page's language):
    CHALLENGE   {"key", "title", "text", "hints", "level": 1 to 3, "system", "system_title", "goals": [sentence, ...],
                 "actions": [title, ...] that are allowed, "faults", "until_s", "options": [{"path", "title", "choices": [{"value",
                 "title"}, ...], "least", "most", "value"}, ...], "answers": [{"key", "sentence"}, ...], "builtin", "mine", "url"}
    VERDICT     {"met", "faults", "untouched", "findings": [{"about": "goal" | "rule", "met", "sentence"}, ...], "lesson"}
    ASSIGNMENT  {"id", "title", "due", "url", "mine", "name": how one was called last, "created"}
    HANDIN      {"challenge", "name", "met", "faults", "tries", "late", "created", "run", "url", "missing": [sentence, ...]}
"""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs import Mistake, access, service
from simulator.runs.access import Who
from simulator.runs.models import Assignment, Challenge
from simulator.web import lookup
from simulator.web.challenges import form, presentation
from simulator.web.page import page
from simulator.web.pages import data_of
from simulator.web.sharing.reach import on_loopback
from simulator.web.who import remembered

ASSIGNMENTS_SHOWN = 50


@page("GET")
def challenges(request: HttpRequest) -> HttpResponse:
    """All challenges."""
    who = remembered(request)
    found = presentation.challenges(access.visible(who, Challenge.objects.all()), who)
    system = request.GET.get("system", "")
    shown = [one for one in found if system in ("", one["system"])]
    titles = [(1, _("Beginner")), (2, _("Intermediate")), (3, _("Advanced"))]
    built_in = [one for one in found if one["builtin"]]
    given = access.mine(who, Assignment.objects.order_by("-created"))[:ASSIGNMENTS_SHOWN]
    by_level = {level: [one for one in shown if one["builtin"] and one["level"] == level] for level, _title in titles}
    name = presentation.last_name(who)
    return render(request, "challenges.html", {
        "levels": [{"title": title, "challenges": by_level[level]} for level, title in titles if by_level[level]],
        "own": [one for one in shown if not one["builtin"]], "system": system,
        "systems": [{"key": key, "title": title} for key, title in dict.fromkeys((one["system"], one["system_title"]) for one in found)],
        "count": len(built_in), "solved": sum(one["solved"] for one in built_in),
        "assignments": [presentation.brief(row, who, name) for row in given], "page_data": data_of(request),
    })


@page("GET", "POST")
def challenge(request: HttpRequest, key: str) -> HttpResponse:
    """One challenge; a POST begins it."""
    who = remembered(request)
    row = lookup.challenge(key, who)
    assignment = _assignment(request, who)
    shown = presentation.challenge(row, who, assignment)
    status = 200
    if request.method == "POST":
        if not who.may_create:
            return redirect(f"{reverse('login')}?next={request.get_full_path()}")
        try:
            return redirect("run", id=service.begin(row, who, form.chosen(request.POST, shown["options"]), assignment).pk)
        except Mistake as slip:
            messages.error(request, slip.say(_))
            form.keep(request.POST, shown["options"])
            status = 400
    elif request.GET.get("run"):
        form.begin_with(lookup.run(request.GET["run"], who), shown["options"])
    solved = row.key in service.solved(who)
    return render(request, "challenge.html", {
        "challenge": shown | {"solved": solved, "lesson": service.lesson(row) if solved else "", "exported": access.can_change(who, row)},
        "assignment": assignment and presentation.brief(assignment, who),
        "page_data": data_of(request),
    }, status=status)


@page("GET", "POST")
def new(request: HttpRequest) -> HttpResponse:
    """Make a challenge of a run, or read one from a file."""
    who = remembered(request)
    if not who.may_create:
        return redirect(f"{reverse('login')}?next={request.get_full_path()}")
    run = lookup.run(request.GET["run"], who) if request.GET.get("run") else None
    context: dict[str, Any] = {"run": run and {"id": str(run.pk), "url": reverse("run", args=[run.pk])}, "page_data": data_of(request)}
    if request.method == "POST":
        try:
            made = form.made(request, run, who)
            messages.success(request, _("The challenge has been saved, and its solution passes."))
            return redirect("challenge", key=made.key)
        except Mistake as slip:
            context |= {"refused": slip.say(_), "typed": request.POST}
    if run is not None:
        context["draft"] = service.draft(run, who)
        context["ticked"] = request.POST.getlist("goal") if request.method == "POST" else None
    return render(request, "challenge_new.html", context, status=400 if "refused" in context else 200)


@page("GET", "POST")
def assignment_new(request: HttpRequest) -> HttpResponse:
    """Give challenges to a class."""
    who = remembered(request)
    if not who.may_create:
        return redirect(f"{reverse('login')}?next={request.get_full_path()}")
    rows = access.visible(who, Challenge.objects.all())
    picked, refused = request.GET.getlist("challenge"), ""
    if request.method == "POST":
        picked = request.POST.getlist("challenge")
        try:
            made = service.give(request.POST.get("title", ""), list(rows.filter(key__in=picked)), who, form.deadline(request.POST))
            return redirect("assignment", id=made.pk)
        except Mistake as slip:
            refused = slip.say(_)
    return render(request, "assignment_new.html", {
        "challenges": presentation.challenges(rows, who), "picked": picked, "refused": refused, "typed": request.POST,
        "page_data": data_of(request),
    }, status=400 if refused else 200)


@page("GET", "POST")
def assignment(request: HttpRequest, id: str) -> HttpResponse:
    """One assignment: for students what is to be done, for its teacher what was handed in. A POST deletes it."""
    who = remembered(request)
    row = lookup.assignment(id, who)
    if request.method == "POST":
        service.delete_assignment(row, who)
        messages.success(request, _("The assignment has been deleted."))
        return redirect("challenges")
    brief = presentation.brief(row, who)
    own = {one.challenge.key: presentation.hand_in(one) for one in service.own(row, who).values()}
    shown = presentation.challenges(row.challenges.all(), who, row)
    return render(request, "assignment.html", {
        "assignment": brief | {"due_at": row.due, "address": request.build_absolute_uri(brief["url"])},
        "rows": [{"challenge": one, "hand_in": own.get(one["key"])} for one in shown],
        "students": _listed(presentation.students(row, who), shown) if brief["mine"] else None, "loopback": on_loopback(request),
        "page_data": data_of(request),
    })


def _listed(students: list[dict[str, Any]], challenges: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Each student with "cells": a hand-in or null for each challenge, in the order of the table."""
    return [student | {"cells": [student["hand_ins"].get(one["key"]) for one in challenges]} for student in students]


@page("GET", "POST")
def edit(request: HttpRequest, key: str) -> HttpResponse:
    """Change the texts of a challenge of one's own."""
    who = remembered(request)
    row = lookup.challenge(key, who)
    if request.method != "POST":
        access.needs_change(who, row)  # the form contains the lesson, which gives the solution away
    typed, refused = form.typed(row.document), ""
    if request.method == "POST":
        try:
            service.change_challenge(row, who, row.document | form.texts(request.POST))
            return redirect("challenge", key=key)
        except Mistake as slip:
            typed, refused = request.POST, slip.say(_)
    return render(request, "challenge_edit.html", {
        "title": presentation.challenge(row, who)["title"], "key": key, "typed": typed, "refused": refused, "page_data": data_of(request),
    }, status=400 if refused else 200)


@page("POST")
def delete(request: HttpRequest, key: str) -> HttpResponse:
    """Forget a challenge of one's own."""
    who = remembered(request)
    service.delete_challenge(lookup.challenge(key, who), who)
    messages.success(request, _("The challenge has been deleted."))
    return redirect("challenges")


def _assignment(request: HttpRequest, who: Who) -> Assignment | None:
    key = request.GET.get("assignment", "")
    return lookup.assignment(form.uuid_of(key, "assignment"), who) if key else None
