"""One-click questions about an architecture. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.exports.tables import as_csv
from simulator.runs.access import Who
from simulator.runs.experiments import question_results
from simulator.runs.experiments.creation import create_question
from simulator.runs.models import Experiment, Run
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import Api, checked
from simulator.web.api.schema import operation
from simulator.web.experiments.exports_api import named
from simulator.web.experiments.question_serializers import MapPosition, NewQuestion, QuestionRun, QuestionShape
from simulator.web.experiments.shapes import RunAtMoment


def shown_question(row: Experiment, who: Who) -> dict[str, object]:
    """A question as its page and the API show it."""
    return question_results.question_json(row, who) | {"url": reverse("experiment", args=[row.pk])}


def _opened(run: Run, who: Who) -> Response:
    return Response({"run": shown.run(run, who), "url": reverse("run", args=[run.pk])}, status=201)


class Questions(Api):
    """New questions."""

    @operation(
        N_("Ask a question about an architecture: a what-if, a size, its capacity, or whether it recovers."),
        QuestionShape,
        400,
        413,
        415,
        status=201,
        body=NewQuestion,
    )
    def post(self, request: Request) -> Response:
        """Start the experiment that answers it."""
        wanted = checked(NewQuestion, request)
        scenario = lookup.scenario(wanted["scenario"], self.who) if "scenario" in wanted else None
        if "like" in wanted:
            document = redacted_document(lookup.question(wanted["like"], self.who), self.who)
        else:
            document = scenario.document if scenario else wanted["document"]
        component, mitigation = wanted.get("component") or "", wanted.get("mitigation") or ""
        made = create_question(document, self.who, wanted["question"], component, mitigation, scenario)
        return Response(shown_question(made, self.who), status=201)


class OneQuestion(Api):
    """One question."""

    @operation(N_("Get a question with its answer or its recovery map so far."), QuestionShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Its current state."""
        return Response(shown_question(lookup.question(id, self.who), self.who))


class OpenRun(Api):
    """The runs behind an answer."""

    @operation(
        N_("Open a case of the answer, or a cell of the recovery map, as a run."),
        RunAtMoment,
        400,
        409,
        413,
        415,
        status=201,
        body=QuestionRun,
    )
    def post(self, request: Request, id: UUID) -> Response:
        """Create the run."""
        row, wanted = lookup.question(id, self.who), checked(QuestionRun, request)
        if "case" in wanted:
            return _opened(question_results.run_case(row, self.who, wanted["case"]), self.who)
        return _opened(question_results.run_map_cell(row, self.who, wanted["load"], wanted["length_s"], wanted["mitigated"]), self.who)


class Compare(Api):
    """A cell of both maps."""

    @operation(
        N_("Compare a cell of the recovery map with and without the mitigation."),
        shapes.ComparisonShape,
        400,
        409,
        413,
        415,
        status=201,
        body=MapPosition,
    )
    def post(self, request: Request, id: UUID) -> Response:
        """Create the comparison."""
        row, wanted = lookup.question(id, self.who), checked(MapPosition, request)
        made = question_results.compare_map_cell(row, self.who, wanted["load"], wanted["length_s"])
        return Response(shown.comparison(made, self.who), status=201)


class Apply(Api):
    """The recommendation of an answer."""

    @operation(N_("Run the scenario with the recommended change or the mitigation."), RunAtMoment, 400, 409, 413, status=201, body=None)
    def post(self, request: Request, id: UUID) -> Response:
        """Create the run."""
        return _opened(question_results.run_changed(lookup.question(id, self.who), self.who), self.who)


class ResultsCSV(Api):
    """An answer as a table."""

    @operation(N_("Download the cells of the recovery map, or the cases of the answer, as CSV."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponse:
        """The finished rows."""
        row = lookup.question(id, self.who)
        rows = redact({"rows": question_results.question_rows(row)}, row, self.who)["rows"]
        return named(HttpResponse("".join(as_csv(rows[:1], iter(rows[1:]))), content_type="text/csv; charset=utf-8"), id, "results", "csv")
