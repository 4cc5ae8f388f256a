"""One-click questions about an architecture. They are listed, cancelled, shared and deleted as experiments."""

from uuid import UUID

from django.http.response import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request
from rest_framework.response import Response

from simulator.exports.tables import as_csv
from simulator.runs.access import Who
from simulator.runs.models import Experiment
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.studies.creation import create_task_study
from simulator.runs.studies.sources import Source
from simulator.runs.studies.viewing import open_study
from simulator.studies.question.exports.question_json import QuestionJson, list_rows
from simulator.studies.question.exports.runs import AnswerRuns, Json
from simulator.studies.question.results import restore_results
from simulator.studies.question.study import QuestionStudy
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import Api, checked
from simulator.web.api.schema import operation
from simulator.web.experiments.downloads import attach
from simulator.web.experiments.presentation import task_entry
from simulator.web.experiments.question_serializers import MapPosition, NewQuestion, QuestionRun, QuestionShape
from simulator.web.experiments.shapes import RunAtMoment


def shown_question(row: Experiment, who: Who) -> dict[str, object]:
    """A question as its page and the API show it."""
    answer = redact(dict(_conclude(row)), row, who)
    return task_entry(row, who, answer["report"]) | answer


def _conclude(row: Experiment) -> QuestionJson:
    study, results = open_study(QuestionStudy, row)
    return study.conclude(results)


def _find_runs(key: UUID, who: Who) -> AnswerRuns:
    study, results = open_study(QuestionStudy, lookup.task_study(QuestionStudy, key, who))
    return AnswerRuns(study.document, study.plan, restore_results(results))


def _open_run(document: Json, who: Who) -> Response:
    run = create_run(document, who)
    return Response({"run": shown.run(run, who), "url": reverse("run", args=[run.pk])}, status=201)


class Questions(Api):
    """New questions."""

    @operation(
        N_("Ask a question about an architecture: a what-if, a size, its capacity, or whether it recovers."),
        QuestionShape,
        status=201,
        body=NewQuestion,
    )
    def post(self, request: Request) -> Response:
        """Start the experiment that answers it."""
        wanted = checked(NewQuestion, request)
        scenario = lookup.scenario(wanted["scenario"], self.who) if "scenario" in wanted else None
        if "like" in wanted:
            document = redacted_document(lookup.task_study(QuestionStudy, wanted["like"], self.who), self.who)
        else:
            document = copy_document(scenario, self.who) if scenario else wanted["document"]
        asked = {"key": wanted["question"], "component": wanted.get("component") or "", "mitigation": wanted.get("mitigation") or ""}
        made = create_task_study(QuestionStudy, Source(document, scenario), asked, self.who)
        return Response(shown_question(made, self.who), status=201)


class OneQuestion(Api):
    """One question."""

    @operation(N_("Get a question with its answer or its recovery map so far."), QuestionShape)
    def get(self, request: Request, id: UUID) -> Response:
        """Its current state."""
        return Response(shown_question(lookup.task_study(QuestionStudy, id, self.who), self.who))


class OpenRun(Api):
    """The runs behind an answer."""

    @operation(N_("Open a case of the answer, or a cell of the recovery map, as a run."), RunAtMoment, 409, status=201, body=QuestionRun)
    def post(self, request: Request, id: UUID) -> Response:
        """Create the run."""
        runs, wanted = _find_runs(id, self.who), checked(QuestionRun, request)
        if "case" in wanted:
            return _open_run(runs.build_case(wanted["case"]), self.who)
        return _open_run(runs.build_cell(wanted["load"], wanted["length_s"], wanted["mitigated"]), self.who)


class Compare(Api):
    """A cell of both maps."""

    @operation(
        N_("Compare a cell of the recovery map with and without the mitigation."), shapes.ComparisonShape, 409, status=201, body=MapPosition
    )
    def post(self, request: Request, id: UUID) -> Response:
        """Create the comparison."""
        runs, wanted = _find_runs(id, self.who), checked(MapPosition, request)
        made = create_comparison(*runs.compare_cell(wanted["load"], wanted["length_s"]), self.who)
        return Response(shown.comparison(made, self.who), status=201)


class Apply(Api):
    """The recommendation of an answer."""

    @operation(N_("Run the scenario with the recommended change or the mitigation."), RunAtMoment, 400, 409, 413, status=201, body=None)
    def post(self, request: Request, id: UUID) -> Response:
        """Create the run."""
        return _open_run(_find_runs(id, self.who).build_changed(), self.who)


class ResultsCSV(Api):
    """An answer as a table."""

    @operation(N_("Download the cells of the recovery map, or the cases of the answer, as CSV."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponseBase:
        """The finished rows."""
        row = lookup.task_study(QuestionStudy, id, self.who)
        rows = redact({"rows": list_rows(_conclude(row))}, row, self.who)["rows"]
        return attach("".join(as_csv(rows[:1], iter(rows[1:]))), row, "results.csv")
