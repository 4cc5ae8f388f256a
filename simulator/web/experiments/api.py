"""Experiments: a grid of Configs times many seeds, or the smallest number of servers that is enough."""

from django.http import Http404
from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import OpenApiParameter
from rest_framework.response import Response

from simulator.runs import Mistake, access, shelf
from simulator.runs.experiments.creation import create_experiment
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.studies.admission import cancel_study
from simulator.runs.privacy.redaction import redact
from simulator.runs.deduplication.idempotency import attempt
from simulator.runs.models import Experiment, ExperimentCell
from simulator.web import lookup
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.schema import STATE_FILTER, list_operation, operation
from simulator.web.experiments import presentation as experiment_presentation, shapes as experiment_shapes

DIGITS = 9

KEY = OpenApiParameter("Idempotency-Key", str, OpenApiParameter.HEADER, description=N_(
    "An idempotency key of up to 255 characters. Repeating the request with the same key and body returns the same experiment."))


class Experiments(Api):
    """Your experiments."""

    @list_operation(
        "experiments_list", N_("List your experiments, newest first. Filter with `?state=`."),
        experiment_shapes.EntryShape, STATE_FILTER)
    def get(self, request):
        rows = access.mine(self.who, Experiment.objects.select_related("scenario").order_by("-created"))
        return paged(self, rows, lambda row: experiment_presentation.entry(row, self.who), state="state")

    @operation(
        N_("Start an experiment: run a scenario or scenario document with many seeds for every combination of axis values."),
        experiment_shapes.ExperimentShape, status=201, body=experiment_shapes.NewExperiment, parameters=[KEY])
    def post(self, request):
        again = attempt(request.headers.get(KEY.name, ""), request.data, self.who)
        wanted = checked(experiment_shapes.NewExperiment, request)
        key, document = wanted.pop("scenario", None), wanted.pop("document", None)
        scenario = lookup.scenario(key, self.who) if key is not None else None
        made = create_experiment(copy_document(scenario, self.who) if scenario else document, self.who, wanted, scenario, attempt=again)
        return Response(experiment_presentation.experiment(made, self.who), status=201)


class Proposal(Api):
    """Default values for a new experiment."""

    @operation(N_("Get a scenario's default experiment settings and the options that can be used as axes."), experiment_shapes.ProposalShape, 400,
               parameters=[OpenApiParameter("scenario", str, required=True)])
    def get(self, request):
        row = lookup.scenario(request.query_params.get("scenario", ""), self.who)
        return Response(redact(experiment_presentation.proposal(row.document, self.who), row, self.who))


class OneExperiment(Api):
    """One experiment."""

    @operation(N_("Get the current state of the experiment. Pass the `stamp` of an earlier response as `?since=` to get only the "
                  "configurations that have changed since then."), experiment_shapes.ExperimentShape, 400,
               parameters=[OpenApiParameter("since", int)])
    def get(self, request, id):
        since = request.query_params.get("since", "")
        if since and not (since.isascii() and since.isdecimal() and len(since) <= DIGITS):
            raise Mistake("since", N_("since must be an integer: the stamp value from an earlier response for this experiment."))
        return Response(experiment_presentation.experiment(lookup.experiment(id, self.who), self.who, int(since) if since else -1))

    @operation(N_("Change its visibility."), experiment_shapes.ExperimentShape, body=shapes.VisibilityOnly, parameters=CONFIRM)
    def patch(self, request, id):
        row = lookup.experiment(id, self.who)
        shelf.set_visibility(row, checked(shapes.VisibilityOnly, request)["visibility"], self.who, confirmed(request))
        return Response(experiment_presentation.experiment(row, self.who))

    @operation(N_("Delete one of your experiments."), None, 409, status=204)
    def delete(self, request, id):
        shelf.delete(lookup.experiment(id, self.who), self.who)
        return Response(status=204)


class Cancel(Api):
    """Cancel an experiment."""

    @operation(N_("Cancel the experiment and keep the results so far. Has no effect on a finished experiment."), experiment_shapes.ExperimentShape, body=None)
    def post(self, request, id):
        cancel_study(lookup.experiment(id, self.who), self.who)
        return Response(experiment_presentation.experiment(lookup.experiment(id, self.who), self.who))


class OneCell(Api):
    """One cell."""

    @operation(N_("Get one configuration with its settings, its replications and, if available, its tail latency distribution."), experiment_shapes.ANY_WHOLE_CELL)
    def get(self, request, id, number):
        return Response(experiment_presentation.cell(cell_of(id, number, self.who), self.who))


class RunCell(Api):
    """Open a cell as a run."""

    @operation(
        N_("Rerun a configuration with one seed (by default, the seed with the worst result) and open the run at its worst "
                  "moment."),
        experiment_shapes.RunAtMoment, status=201, body=experiment_shapes.CellRun)
    def post(self, request, id, number):
        wanted = checked(experiment_shapes.CellRun, request)
        return Response(experiment_presentation.ran(cell_of(id, number, self.who), self.who, wanted.get("seed")), status=201)


def cell_of(id, number: int, who) -> ExperimentCell:
    """The Cell `number` of the Experiment with this uuid."""
    row = lookup.grid_or_sizing(id, who).cells.filter(number=min(number, 2**31 - 1)).select_related("experiment__scenario").first()
    if row is None:
        raise Http404("no such cell")
    return row
