"""Any registered study, as the Python API uses them. Each is listed, cancelled, shared and deleted as a hunt or an experiment."""

from typing import cast
from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.rendering.told import told
from simulator.runs.access import Who
from simulator.runs.deduplication.idempotency import attempt
from simulator.runs.experiments.presentation import SMALL_REPLICATIONS
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, Hunt, State, StudyRow
from simulator.runs.privacy.redaction import redact
from simulator.runs.scheduling.workers import unattended
from simulator.runs.studies.creation import create_study
from simulator.runs.studies.viewing import dump_results, needs_raw_results
from simulator.studies.api_requests import NewStudy
from simulator.web import lookup
from simulator.web.api.base import Api
from simulator.web.api.schema import operation
from simulator.web.api.shared_routes import read_request
from simulator.web.api.throttles import Heavy
from simulator.web.experiments.api import KEY


class StudyStatus(s.Serializer):
    """`stored_as` is `experiment` or `hunt`. `done` and `total` are in a unit of the study's own; a total of 0 is not known yet."""

    id = s.UUIDField()
    url = s.CharField()
    stored_as = s.CharField()
    state = s.ChoiceField(choices=State.values)
    done = s.IntegerField()
    total = s.IntegerField()
    unattended = s.BooleanField()
    error = s.CharField(allow_null=True)
    engine_version = s.CharField()


class StudyResults(s.Serializer):
    """The format of both fields depends on the study and the engine version."""

    plan = s.JSONField()
    results = s.JSONField()


def show_status(row: StudyRow, who: Who) -> dict[str, object]:
    """A StudyStatus. It reads no results."""
    (done, total), stored_as = row.count_progress(), row._meta.model_name
    return {
        "id": str(row.pk),
        "url": reverse(stored_as, args=[row.pk]),
        "stored_as": stored_as,
        "state": row.state,
        "done": done,
        "total": total,
        "unattended": unattended(row),
        "error": redact(told(row.error), row, who) if row.error else None,
        "engine_version": row.engine_version,
    }


class Studies(Api):
    """New studies."""

    @operation(N_("Start any study of a scenario document."), StudyStatus, 409, status=201, body=NewStudy, parameters=[KEY])
    def post(self, request: Request) -> Response:
        """Queue it."""
        wanted = read_request(NewStudy, request)
        again = attempt(request.headers.get(KEY.name, ""), ["study", request.data], self.who)
        return Response(show_status(create_study(wanted.study, wanted.document, wanted.request, self.who, again), self.who), 201)


class OneStudy(Api):
    """One study."""

    @operation(N_("Get the state and the progress of any study."), StudyStatus)
    def get(self, request: Request, id: UUID) -> Response:
        """It is cheap enough to poll."""
        return Response(show_status(_find(id, self.who), self.who))


class Results(Api):
    """The results of a study's tasks."""

    @operation(N_("Get the plan and the raw results so far of one of your studies, which the Python API reads."), StudyResults, 409, 413)
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """Those of a large experiment are an export: they count as heavy, and are written in a job."""
        row, throttle = _find(id, self.who), Heavy()
        needs_raw_results(row, self.who)
        is_small = isinstance(row, Hunt) or row.done <= SMALL_REPLICATIONS
        if not (is_small or throttle.allow_request(request, self)):
            self.throttled(request, throttle.wait())
        return HttpResponse(web_jobs.call(dump_results, row, small=is_small), content_type="application/json")


def _find(key: UUID, who: Who) -> StudyRow:
    model = Hunt if Hunt.objects.filter(pk=key).exists() else Experiment
    return cast(StudyRow, lookup.found(model.objects.all(), who, pk=key))
