"""REST endpoints for a learner's progress, and for a class's progress and submitted runs as CSV."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework import serializers as s
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs.course import learners
from simulator.runs.course.class_progress import class_progress
from simulator.runs.course.program_submissions import program_submissions
from simulator.web.api.base import Api, checked
from simulator.web.api.schema import operation
from simulator.web.course import program_table
from simulator.web.course.class_pages import find_class
from simulator.web.course.class_table import csv_rows
from simulator.web.csv_download import csv_download


class NewCourseAnswer(s.Serializer):
    """A choice for the question of a concept page, or for a step of a lesson."""

    concept = s.RegexField(r"^[-a-zA-Z0-9_/]+$", max_length=60, help_text=N_("A concept, or CHAPTER/STEP for a step of a lesson."))
    choice = s.SlugField(max_length=60, help_text=N_("The key of a choice, or _done to finish a step without a prediction."))


class CourseAnswer(NewCourseAnswer):
    """The answer that counts: the first one given."""

    right = s.BooleanField(allow_null=True, help_text=N_("Null for a step that was finished without a prediction."))


class FinishedScenario(s.Serializer):
    """A built-in scenario whose story was finished."""

    scenario = s.SlugField(max_length=80)


class CourseProgress(s.Serializer):
    """A learner's answers, finished stories and solved challenges."""

    answers = s.DictField(child=s.CharField(), help_text=N_("The first choice for each concept and lesson step."))
    scenarios = s.ListField(child=s.CharField())
    challenges = s.ListField(child=s.CharField())


class OwnProgress(Api):
    """The caller's progress."""

    @operation(N_("Get your progress in the course."), CourseProgress)
    def get(self, request: Request) -> Response:
        found = learners.progress(self.who)
        return Response(
            {"answers": found.answers, "scenarios": sorted(found.scenarios), "challenges": sorted(found.challenges)},
            headers={"Cache-Control": "no-store"},
        )

    @operation(N_("Delete your answers and finished stories. Solved challenges are kept."), None, status=204)
    def delete(self, request: Request) -> Response:
        learners.reset_progress(self.who)
        return Response(status=204)


class Answers(Api):
    """The caller's answers."""

    @operation(N_("Answer the question of a concept page. Only your first answer is kept."), CourseAnswer, body=NewCourseAnswer)
    def post(self, request: Request) -> Response:
        body = checked(NewCourseAnswer, request)
        choice = learners.record_answer(self.who, body["concept"], body["choice"])
        return Response({"concept": body["concept"], "choice": choice, "right": learners.verdict(body["concept"], choice)})


class Stories(Api):
    """The caller's finished stories."""

    @operation(N_("Record that you have finished the story of a built-in scenario."), FinishedScenario, body=FinishedScenario)
    def post(self, request: Request) -> Response:
        body = checked(FinishedScenario, request)
        learners.record_story(self.who, body["scenario"])
        return Response(body)


class ClassExport(Api):
    """An export of a whole class."""

    is_heavy = True  # the work of every learner is read


class ClassCSV(ClassExport):
    """The progress of a class as CSV."""

    @operation(N_("The progress of a class, with one row per learner. Teacher only."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponse:
        return csv_download(f"distviz-class-{id}.csv", csv_rows(class_progress(find_class(id, self.who), self.who)))


class ProgramsCSV(ClassExport):
    """The program runs submitted to a class, as CSV."""

    @operation(N_("The unverified program runs submitted to a class, with one row each. Teacher only."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponse:
        submitted = program_submissions(find_class(id, self.who), self.who)
        return csv_download(
            f"distviz-class-{id}-programs.csv", program_table.csv_rows(submitted, request.build_absolute_uri("/").rstrip("/"))
        )
