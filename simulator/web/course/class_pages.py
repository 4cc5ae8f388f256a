"""Pages for classes. Each template in templates/classes/ gets the common context (web/pages.py) and the following.

list.html   GET /classes/                       `taught`: the user's classes with `learners`; `joined`: their memberships, current first
form.html   GET, POST /classes/new/ and /classes/<uuid>/edit/, with ?course=<id>, or empty for the site's course
    form, existing, course, courses, course_editor (a URL or ""). A link to another course carries the form's fields in its query.
class.html  GET /classes/<uuid>/                the invitation and a learner's own progress; for the teacher also the table
    course_class, teacher (a name or ""), membership, current (whether the user follows this class's course), chapters, table | null,
    programs | null (the teacher's) and own_programs | null (a member's): see program_table.py
    POST to join/ (name), leave/, remove/ (learner), submit-run/ (run), withdraw-run/ (run) and delete/
"""

from uuid import UUID

from django.contrib import messages
from django.contrib.auth.views import redirect_to_login
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache

from simulator.course.library import unusable_files
from simulator.runs import Mistake, access
from simulator.runs.access import Who
from simulator.runs.course import content, learners, outlines
from simulator.runs.course.class_progress import class_progress, is_past_due, tally
from simulator.runs.course.classes import (
    delete_class,
    join_class,
    leave_class,
    memberships,
    remove_learner,
    require_teacher,
    save_class,
    with_learner_count,
)
from simulator.runs.course.lesson_steps import lesson_steps
from simulator.runs.course.program_submissions import program_submissions, submit_program_run, withdraw_program_run
from simulator.runs.models import Course, CourseClass
from simulator.runs.revisions import read_fields
from simulator.web import lookup
from simulator.web.course import class_table, program_table
from simulator.web.course.class_forms import ClassForm, JoinForm, RemovalForm, RunForm
from simulator.web.course.links import ServerLinks
from simulator.web.form_revision import describe_revision, read_revision
from simulator.web.page import page
from simulator.web.sharing.reach import on_loopback
from simulator.web.throttling import sender
from simulator.web.who import remembered

LONGEST_ID = 18


def find_class(key: UUID, who: Who) -> CourseClass:
    """The class with this id. Raises Http404 if there is none."""
    found: CourseClass = lookup.found(CourseClass.objects.select_related("owner", "course"), who, pk=key)
    return found


@page("GET")
def classes(request: HttpRequest) -> HttpResponse:
    """The classes that the user teaches or has joined."""
    who = remembered(request)
    taught = with_learner_count(access.mine(who, CourseClass.objects.select_related("course")))
    joined = list(dict.fromkeys(membership.course_class for membership in memberships(who)))
    return render(request, "classes/list.html", {"taught": taught, "joined": joined})


@page("GET", "POST")
def edit(request: HttpRequest, id: UUID | None = None) -> HttpResponse:
    """Create a class, or change its title, course and assigned chapters."""
    who = remembered(request)
    if not who.may_create:
        return redirect_to_login(request.get_full_path())
    existing = find_class(id, who) if id else None
    if existing:
        require_teacher(existing, who)
    course = _chosen_course(request, existing)
    form = ClassForm(
        request.POST if request.method == "POST" else None,
        outlines.course_outline(course),
        existing.title if existing else "",
        existing.assigned if existing else {},
    )
    if "title" in request.GET:
        form.initial = {name: request.GET.get(name, "") for name in form.fields}
    if form.is_valid():
        try:
            saved = save_class(who, form.cleaned_data["title"], course, form.assigned(), existing, read_revision(request))
            return redirect("class", id=saved.pk)
        except Mistake as error:
            form.add_error(None, error.say(_))
    return render(
        request,
        "classes/form.html",
        {
            "form": form,
            "existing": existing,
            "revision": existing and describe_revision(request, read_fields(existing)),
            "course": course,
            "courses": Course.objects.defer("chapters"),
            "course_editor": _course_editor(request, course),
        },
        status=400 if form.errors else 200,
    )


@never_cache
@page("GET")
def course_class(request: HttpRequest, id: UUID) -> HttpResponse:
    """One class."""
    who = remembered(request)
    row = find_class(id, who)
    joined = list(memberships(who))
    membership = next((found for found in joined if found.course_class_id == row.pk), None)
    teaches = who.may_create and who.made(row)
    if teaches:
        sender(request, who).throttle("heavy")  # the table reads the progress of every learner
    return render(
        request,
        "classes/class.html",
        {
            "course_class": row,
            "unusable_files": unusable_files(),
            "teacher": (row.owner.get_full_name() or row.owner.get_username()) if row.owner else "",
            "membership": membership,
            "current": bool(joined) and membership is joined[0],
            "chapters": _assigned_chapters(row, who),
            "table": class_table.table(class_progress(row, who)) if teaches else None,
            "programs": program_table.for_teacher(program_submissions(row, who)) if teaches else None,
            "own_programs": program_table.for_learner(row, who) if membership else None,
            "address": request.build_absolute_uri(request.path),
            "loopback": on_loopback(request),
        },
    )


@page("POST")
def join(request: HttpRequest, id: UUID) -> HttpResponse:
    """Join a class, and open the course."""
    who, form = remembered(request), JoinForm(request.POST)
    row = find_class(id, who)
    try:
        join_class(row, who, form.cleaned_data["name"] if form.is_valid() else "")
    except Mistake as error:
        messages.error(request, error.say(_))
        return redirect("class", id=id)
    messages.success(request, _("You have joined “{title}”. Its teacher can see your progress.").format(title=row.title))
    return redirect("learn")


@page("POST")
def leave(request: HttpRequest, id: UUID) -> HttpResponse:
    """Leave a class."""
    who = remembered(request)
    leave_class(find_class(id, who), who)
    messages.success(request, _("You have left the class. Its teacher can no longer see your progress."))
    return redirect("class", id=id)


@page("POST")
def remove(request: HttpRequest, id: UUID) -> HttpResponse:
    """Remove a learner from a class."""
    who, form = remembered(request), RemovalForm(request.POST)
    if not form.is_valid():
        raise Mistake("learner", _("Select a learner."))
    remove_learner(find_class(id, who), who, form.cleaned_data["learner"])
    messages.success(request, _("The learner has been removed from the class."))
    return redirect("class", id=id)


@page("POST")
def submit_run(request: HttpRequest, id: UUID) -> HttpResponse:
    """Submit the recorded run of a program."""
    who = remembered(request)
    row = find_class(id, who)
    try:
        submit_program_run(row, _run_in(request), who)
        messages.success(request, _("The run has been submitted."))
    except Mistake as error:
        messages.error(request, error.say(_))
    return redirect("class", id=id)


@page("POST")
def withdraw_run(request: HttpRequest, id: UUID) -> HttpResponse:
    """Withdraw a submitted run."""
    who = remembered(request)
    withdraw_program_run(find_class(id, who), _run_in(request), who)
    messages.success(request, _("The submission has been withdrawn."))
    return redirect("class", id=id)


@page("POST")
def delete(request: HttpRequest, id: UUID) -> HttpResponse:
    """Delete a class."""
    who = remembered(request)
    delete_class(find_class(id, who), who)
    messages.success(request, _("The class has been deleted."))
    return redirect("classes")


def _run_in(request: HttpRequest) -> UUID:
    form = RunForm(request.POST)
    if not form.is_valid():
        raise Mistake("run", _("Select a finished run of a program that you have imported."))
    key: UUID = form.cleaned_data["run"]
    return key


def _chosen_course(request: HttpRequest, existing: CourseClass | None) -> Course | None:
    if "course" not in request.GET:
        return existing.course if existing else None
    key = request.GET["course"]
    if key and not (key.isdecimal() and len(key) <= LONGEST_ID):
        raise Http404("no such Course")
    return get_object_or_404(Course, pk=int(key)) if key else None


def _course_editor(request: HttpRequest, course: Course | None) -> str:
    """The admin's page for the class's course, if the user may use it. The built-in course is changed by copying it."""
    course = course or Course.objects.filter(is_default=True).first()
    if not (request.user.is_staff and request.user.has_perm("runs.change_course" if course else "runs.add_course")):
        return ""
    return str(reverse("admin:runs_course_change", args=[course.pk]) if course else reverse("admin:runs_course_add"))


def _assigned_chapters(row: CourseClass, who: Who) -> list[dict[str, object]]:
    """The assigned chapters with the progress of `who`."""
    own = learners.progress(who)
    return [_assigned_chapter(chapter, own) for chapter in outlines.class_outline(row).chapters if chapter.assigned]


def _assigned_chapter(chapter: outlines.OutlineChapter, own: learners.Progress) -> dict[str, object]:
    steps = lesson_steps(chapter.key)
    url = ServerLinks().chapter(chapter, steps, own.answers)
    cell = class_table.cell(tally(chapter, own.answers, own.challenges, steps), is_past_due(chapter))
    return {"title": content.chapter(chapter.key).title, "due": chapter.due, "url": url, "cell": cell}
