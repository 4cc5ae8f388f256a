"""Challenge and assignment pages. Each template gets the common context (web/pages.py) and the following.

challenges.html     GET /challenges/?system=<key>    all challenges, by level
    levels      [{"title", "challenges": [CHALLENGE + "solved", ...]}, ...]
    own         [CHALLENGE + "solved", ...]: the user's custom challenges
    systems     [{"key", "title"}, ...] for the filter; `system` is the selected one
    count, solved   the number of built-in challenges, and of those solved
    assignments [ASSIGNMENT, ...] created by the user
challenge.html      GET /challenges/<key>/?assignment=<uuid>&run=<uuid>     `run` supplies the form's initial options
    challenge   CHALLENGE + "solved", "lesson" ("" until solved), "exported": whether the user may export it
    assignment  ASSIGNMENT | null
    POST        starts a run with the form's options, and opens its stage
challenge_edit.html GET, POST /challenges/<key>/edit/    title, text, hints, lesson and level of a custom challenge
challenge_new.html  GET /challenges/new/?run=<uuid>      creates a challenge from a run (form.py) or a file
assignment_new.html GET, POST /assignments/new/?challenge=<key>      title, deadline and challenges
assignment.html     GET /assignments/<uuid>/         the challenges, and for the teacher the results
    rows        [{"challenge": CHALLENGE + "solved", "hand_in": the user's SUBMISSION | null}, ...]
    students    the results, each with "cells", one for each of the rows | null
    loopback    whether its URL only works on this machine
    POST        deletes it

CHALLENGE, ASSIGNMENT and SUBMISSION are LinkedChallenge, AssignmentJson and SubmissionJson of presentation.py.
Texts are in the page's language.
"""

from django.contrib import messages
from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.challenges.presentation import lesson
from simulator.runs import Mistake, access
from simulator.runs.access import Who
from simulator.runs.challenges import attempts, drafts
from simulator.runs.challenges.repository import change_challenge, delete_challenge, parsed
from simulator.runs.challenges.submissions import create_assignment, delete_assignment, own_submissions
from simulator.runs.models import Assignment, Challenge
from simulator.web import lookup
from simulator.web.challenges import form, presentation
from simulator.web.form_revision import describe_revision, read_revision
from simulator.web.page import page
from simulator.web.refusals import check_commas, describe_refusal
from simulator.web.sharing.reach import on_loopback
from simulator.web.throttling import sender
from simulator.web.who import remembered

ASSIGNMENTS_SHOWN = 50


@page("GET")
def challenges(request: HttpRequest) -> HttpResponse:
    """All challenges."""
    who = remembered(request)
    found = presentation.challenges(access.visible(who, Challenge.objects.all()), who)
    assignments = access.mine(who, Assignment.objects.order_by("-created"))[:ASSIGNMENTS_SHOWN]
    name = presentation.last_name(who)
    return render(
        request,
        "challenges.html",
        {
            **presentation.catalogue(found, request.GET.get("system", "")),
            "solved": sum(item["solved"] for item in found if item["builtin"]),
            "assignments": [presentation.brief(row, who, name) for row in assignments],
        },
    )


@page("GET", "POST")
def challenge(request: HttpRequest, key: str) -> HttpResponse:
    """One challenge. A POST starts an attempt."""
    who = remembered(request)
    row = lookup.challenge(key, who)
    assignment = _assignment(request, who)
    shown = presentation.challenge(row, who, assignment)
    status = 200
    if request.method == "POST":
        if not who.may_create:
            return redirect_to_login(request.get_full_path())
        try:
            check_commas(request.POST, {option["path"]: option["title"] for option in shown["options"] if not option["choices"]})
            return redirect("run", id=attempts.start_attempt(row, who, form.chosen(request.POST, shown["options"]), assignment).pk)
        except Mistake as error:
            messages.error(request, error.say(_))
            form.restore_posted(request.POST, shown["options"])
            status = 400
    elif request.GET.get("run"):
        form.begin_with(lookup.run(request.GET["run"], who), shown["options"])
    solved = row.key in attempts.solved(who)
    return render(
        request,
        "challenge.html",
        {
            "challenge": {
                **shown,
                "solved": solved,
                "lesson": lesson(parsed(row)) if solved else "",
                "exported": access.can_change(who, row),
            },
            "assignment": assignment and presentation.brief(assignment, who),
        },
        status=status,
    )


@page("GET", "POST")
def new(request: HttpRequest) -> HttpResponse:
    """Create a challenge from a run or from a file."""
    who = remembered(request)
    if not who.may_create:
        return redirect_to_login(request.get_full_path())
    run = lookup.run(request.GET["run"], who) if request.GET.get("run") else None
    if run is not None or request.method == "POST":
        sender(request, who).throttle("heavy")  # drafting and saving both simulate
    context: dict[str, object] = {"run": run and {"id": str(run.pk), "url": reverse("run", args=[run.pk])}}
    if request.method == "POST":
        try:
            created = form.create_challenge(request, run, who)
            messages.success(request, _("The challenge has been saved, and its solution passes."))
            return redirect("challenge", key=created.key)
        except Mistake as error:
            context |= {"refused": describe_refusal(error, form.label_fields()), "typed": request.POST}
    if run is not None:
        context["draft"] = drafts.draft(run, who)
        context["ticked"] = request.POST.getlist("goal") if request.method == "POST" else None
    return render(request, "challenge_new.html", context, status=400 if "refused" in context else 200)


@page("GET", "POST")
def assignment_new(request: HttpRequest) -> HttpResponse:
    """Create an assignment."""
    who = remembered(request)
    if not who.may_create:
        return redirect_to_login(request.get_full_path())
    rows = access.visible(who, Challenge.objects.all())
    picked, refused = request.GET.getlist("challenge"), ""
    if request.method == "POST":
        picked = request.POST.getlist("challenge")
        try:
            created = create_assignment(request.POST.get("title", ""), list(rows.filter(key__in=picked)), who, form.deadline(request.POST))
            return redirect("assignment", id=created.pk)
        except Mistake as error:
            refused = describe_refusal(error, form.label_fields())
    return render(
        request,
        "assignment_new.html",
        {
            "challenges": presentation.challenges(rows, who),
            "picked": picked,
            "refused": refused,
            "typed": request.POST,
        },
        status=400 if refused else 200,
    )


@page("GET", "POST")
def assignment(request: HttpRequest, id: str) -> HttpResponse:
    """One assignment: its challenges for students, and the results for the teacher. A POST deletes it."""
    who = remembered(request)
    row = lookup.assignment(id, who)
    if request.method == "POST":
        delete_assignment(row, who)
        messages.success(request, _("The assignment has been deleted."))
        return redirect("challenges")
    brief = presentation.brief(row, who)
    own = {submission.challenge.key: presentation.hand_in(submission) for submission in own_submissions(row, who).values()}
    shown = presentation.challenges(row.challenges.all(), who, row)
    return render(
        request,
        "assignment.html",
        {
            "assignment": {**brief, "due_at": row.due, "address": request.build_absolute_uri(brief["url"])},
            "rows": [{"challenge": item, "hand_in": own.get(item["key"])} for item in shown],
            "students": _listed(presentation.students(row, who), shown) if brief["mine"] else None,
            "loopback": on_loopback(request),
        },
    )


def _listed(students: list[presentation.StudentJson], challenges: list[presentation.ListedChallenge]) -> list[dict[str, object]]:
    """Add "cells" to each student: a submission or null for each challenge, in column order."""
    return [{**student, "cells": [student["hand_ins"].get(challenge["key"]) for challenge in challenges]} for student in students]


@page("GET", "POST")
def edit(request: HttpRequest, key: str) -> HttpResponse:
    """Edit the texts of a custom challenge."""
    who = remembered(request)
    row = lookup.challenge(key, who)
    if request.method != "POST":
        access.needs_change(who, row)  # the form contains the lesson, which gives the solution away
    typed, refused = form.typed(row.document), ""
    if request.method == "POST":
        sender(request, who).throttle("heavy")  # the solution is checked again
        try:
            change_challenge(row, who, row.document | form.texts(request.POST), read_revision(request))
            return redirect("challenge", key=key)
        except Mistake as error:
            typed, refused = request.POST, describe_refusal(error, form.label_fields())
    return render(
        request,
        "challenge_edit.html",
        {
            "title": presentation.challenge(row, who)["title"],
            "key": key,
            "typed": typed,
            "revision": describe_revision(request, row.document),
            "refused": refused,
        },
        status=400 if refused else 200,
    )


@page("POST")
def delete(request: HttpRequest, key: str) -> HttpResponse:
    """Delete a custom challenge."""
    who = remembered(request)
    delete_challenge(lookup.challenge(key, who), who)
    messages.success(request, _("The challenge has been deleted."))
    return redirect("challenges")


def _assignment(request: HttpRequest, who: Who) -> Assignment | None:
    key = request.GET.get("assignment", "")
    return lookup.assignment(form.uuid_of(key, "assignment"), who) if key else None
