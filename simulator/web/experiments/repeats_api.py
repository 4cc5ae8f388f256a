"""Repeats of a run or comparison with other seeds. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.runs import Mistake, access
from simulator.runs.access import Who
from simulator.runs.models import Experiment
from simulator.runs.studies.repeats import create_repeats, show_report
from simulator.studies.repeats.study import RepeatsStudy
from simulator.web import lookup
from simulator.web.api.base import Api, checked, paged
from simulator.web.api.schema import list_operation, operation
from simulator.web.experiments.presentation import task_entry
from simulator.web.experiments.question_serializers import TaskExperiment


class Repeated(s.Serializer):
    """Give the id of either a run or a comparison."""

    run = s.UUIDField(required=False)
    comparison = s.UUIDField(required=False)

    def validate(self, attrs: dict[str, UUID]) -> dict[str, UUID]:
        """There is exactly one source."""
        if len(attrs) != 1:
            raise Mistake("run", N_("Give exactly one of run and comparison."))
        return attrs


class RepeatsShape(TaskExperiment):
    """Repeats with other seeds. They are an experiment with the same id. `report` is null until all are done."""


def shown_repeats(row: Experiment, who: Who) -> dict[str, object]:
    """Repeats as their page and the API show them."""
    return task_entry(row, who, show_report(row, who))


class Repeats(Api):
    """Your repeats."""

    @list_operation("repeats_list", N_("List your repeats of a run or comparison, newest first."), RepeatsShape, Repeated)
    def get(self, request: Request) -> Response:
        """The original need not exist any more."""
        wanted = Repeated(data=request.query_params.dict())
        wanted.is_valid(raise_exception=True)
        (source,) = wanted.validated_data.values()
        rows = Experiment.objects.filter(plan__kind=RepeatsStudy.key, plan__source=str(source)).order_by("-created")
        return paged(self, access.mine(self.who, rows), lambda row: shown_repeats(row, self.who))

    @operation(
        N_("Repeat a run or comparison with 10 other seeds, to see whether its verdict holds."),
        RepeatsShape,
        409,
        status=201,
        body=Repeated,
    )
    def post(self, request: Request) -> Response:
        """Start the experiment."""
        wanted = checked(Repeated, request)
        source = lookup.run(wanted["run"], self.who) if "run" in wanted else lookup.comparison(wanted["comparison"], self.who)
        return Response(shown_repeats(create_repeats(source, self.who), self.who), status=201)


class OneRepeats(Api):
    """The repeats of one experiment."""

    @operation(N_("Get the progress of the repeats, and their report."), RepeatsShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Their current state."""
        return Response(shown_repeats(lookup.task_study(RepeatsStudy, id, self.who), self.who))
