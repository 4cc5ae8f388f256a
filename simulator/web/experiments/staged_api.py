"""What the routes of stress tests and of searches for a fix share."""

from collections.abc import Callable
from typing import cast
from uuid import UUID

from django.http import HttpResponse, JsonResponse
from django.urls import reverse
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from simulator.runs.access import Who
from simulator.runs.experiments import fix, stress
from simulator.runs.experiments.counterparts import find_counterpart
from simulator.runs.experiments.presentation import experiment_entry
from simulator.runs.experiments.staged import Json
from simulator.runs.experiments.staged_creation import Source
from simulator.runs.experiments.stress_creation import read_pool, read_source
from simulator.runs.experiments.stress_results import Opened
from simulator.runs.models import Comparison, Experiment
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.studies.stress.api_requests import StressSource
from simulator.web import lookup
from simulator.web.api.base import Api, confirmed
from simulator.web.api.throttles import Heavy
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.question_serializers import TaskExperiment

S = 1_000_000_000


def find_stress_test(key: UUID | str, who: Who) -> Experiment:
    """The experiment with this id, if it is a stress test that `who` may see."""
    return _find(stress.KIND, key, who)


def find_search(key: UUID | str, who: Who) -> Experiment:
    """The experiment with this id, if it is a search for a fix that `who` may see."""
    return _find(fix.KIND, key, who)


def _find(kind: str, key: UUID | str, who: Who) -> Experiment:
    return cast(Experiment, lookup.found(Experiment.objects.select_related("scenario").filter(plan__kind=kind), who, pk=key))


def find_source(wanted: StressSource, who: Who) -> Source:
    """The scenario that a request names."""
    if wanted.document is not None:
        return Source(wanted.document)
    if wanted.pool is not None:
        return read_pool(wanted.pool)
    (name,) = wanted.model_fields_set
    finders: dict[str, Callable[..., Owned]] = {
        "scenario": lookup.scenario,
        "run": lookup.run,
        "comparison": lookup.comparison,
        "recording": lookup.recording,
        "stress_test": find_stress_test,
        "fix": find_search,
    }
    return read_source(finders[name](getattr(wanted, name), who), who)


def show_entry(row: Experiment, result: Json, who: Who) -> dict[str, object]:
    """The fields of a TaskExperiment, and `counterpart`. result: a StressResult or FixResult, as JSON."""
    entry = experiment_entry(row, who) | {"url": reverse("experiment", args=[row.pk]), "report": result["report"]}
    counterpart = find_counterpart(row, who)
    link = counterpart and reverse("experiment", args=[counterpart.pk])
    return {name: entry[name] for name in TaskExperiment().fields} | {"counterpart": link}


def respond_with_stage(opened: Opened) -> Response:
    """The page of a new run or comparison, at its moment."""
    page = reverse("compare" if isinstance(opened.stage, Comparison) else "run", args=[opened.stage.pk])
    return Response({"url": f"{page}?t={opened.at_ns / S:.9f}"}, status=201)


def respond_with_json(value: object, key: UUID, name: str) -> HttpResponse:
    """A readable JSON download of the experiment with this id."""
    return named(JsonResponse(value, json_dumps_params={"ensure_ascii": False, "indent": 1}), key, name, "json")


def respond_with_report(row: Experiment, request: Request, write_page: Callable[[], str]) -> HttpResponse:
    """A report is made to be sent to others, so it needs the same consent as sharing."""
    needs_consent(sharing_warning(row, str(Visibility.UNLISTED)), confirmed(request))
    return named(HttpResponse(write_page(), content_type="text/html; charset=utf-8"), row.pk, "report", "html")


class Export(Api):
    """The base of the downloads."""

    def get_throttles(self) -> list[BaseThrottle]:
        """They count as heavy, like those of other experiments."""
        return [*super().get_throttles(), Heavy()]
