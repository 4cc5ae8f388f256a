"""Exports of an Experiment: tables as CSV and Parquet, everything as JSON, a report to send, a script to go on from."""

from django.http import HttpResponse, JsonResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes

from simulator.runs import service
from simulator.runs.models import Experiment
from simulator.runs.owned import Visibility
from simulator.web import lookup
from simulator.web.api.base import CONFIRM, Api, confirmed
from simulator.web.api.schema import BINARY, operation
from simulator.web.api.throttles import Heavy
from simulator.web.experiments import notebook, report
from simulator.web.runs.exports_api import as_csv
from simulator.web.sharing.display import STRANGE

PARQUET = "application/vnd.apache.parquet"


class Table(Api):
    """The base of the exports: something as a file to be kept."""

    name = "results"

    def get_throttles(self):
        """All Cells are read."""
        return [*super().get_throttles(), Heavy()]

    def experiment(self, id):
        """The Experiment."""
        return lookup.experiment(id, self.who)

    def table(self, id, export) -> list[dict]:
        """The rows that `export` makes of the Experiment, as the asker may read them."""
        row = self.experiment(id)
        return service.discreet({"rows": export(row)}, row, self.who)["rows"]

    def rows(self, id) -> list[dict]:
        """The rows of the table."""
        return self.table(id, service.export_cells)

    def csv(self, id) -> HttpResponse:
        """The table as CSV."""
        rows = self.rows(id)
        return self.file(id, "".join(as_csv(rows[:1], iter(rows[1:]))), "csv", "text/csv; charset=utf-8")

    def parquet(self, id) -> HttpResponse:
        """The table as Parquet."""
        rows = self.rows(id)
        return self.file(id, service.export_parquet(rows, None if rows else self.like(id)), "parquet", PARQUET)

    def like(self, id) -> dict | None:
        """What a row looks like, for a table that may have none."""
        return None

    def file(self, id, content, suffix: str, media: str) -> HttpResponse:
        """`content` as a download."""
        answer = HttpResponse(content, content_type=media)
        return named(answer, id, self.name, suffix)


def named(answer: HttpResponse, id, name: str, suffix: str) -> HttpResponse:
    """`answer` as a download whose name tells the engine that made it."""
    engine = Experiment.objects.values_list("engine_version", flat=True).get(pk=id)
    answer["Content-Disposition"] = f'attachment; filename="distviz-experiment-{id}-{name}-engine-{engine}.{suffix}"'
    answer["Distviz-Engine"] = engine
    return answer


class ResultsCSV(Table):
    """A row a cell, as CSV."""

    @operation(N_("One row per cell: every number with half of its 95 % interval."), OpenApiTypes.STR, media="text/csv")
    def get(self, request, id):
        return self.csv(id)


class ResultsParquet(Table):
    """A row a cell, as Parquet."""

    @operation(N_("One row per cell, as Apache Parquet."), BINARY, media=PARQUET)
    def get(self, request, id):
        return self.parquet(id)


class ReplicationsCSV(Table):
    """A row a seed, as CSV."""

    name = "replications"

    def rows(self, id):
        """One row per seed of every cell."""
        return self.table(id, service.export_replications)

    def like(self, id):
        """Before the first seed there is none."""
        return service.like_replications(self.experiment(id))

    @operation(N_("One row per seed of every cell."), OpenApiTypes.STR, media="text/csv")
    def get(self, request, id):
        return self.csv(id)


class ReplicationsParquet(ReplicationsCSV):
    """A row a seed, as Parquet."""

    @operation(N_("One row per seed of every cell, as Apache Parquet."), BINARY, media=PARQUET)
    def get(self, request, id):
        return self.parquet(id)


class ResultsJSON(Table):
    """Everything."""

    @operation(N_("The whole experiment, with the scenario and the plan that fix every number."), OpenApiTypes.OBJECT)
    def get(self, request, id):
        found = service.export_results(self.experiment(id), self.who)
        return named(JsonResponse(found, json_dumps_params={"ensure_ascii": False, "indent": 1}), id, self.name, "json")


class Report(Table):
    """The report."""

    name = "report"

    @operation(N_("A report in one HTML file: tables, plots, assumptions; needs no network."), OpenApiTypes.STR, 409, media="text/html",
               parameters=CONFIRM)
    def get(self, request, id):
        row = self.experiment(id)  # like the HTML file of a run, a report is made to be sent to others
        service.needs_consent(service.of_sharing(row, str(Visibility.UNLISTED)), confirmed(request))
        return self.file(id, report.html(row, STRANGE), "html", "text/html; charset=utf-8")


class Notebook(Table):
    """The script."""

    name = "notebook"

    @operation(N_("A Python script that loads the tables from here: standard library only, pandas where it is there."), OpenApiTypes.STR,
               media="text/x-python")
    def get(self, request, id):
        row = self.experiment(id)
        return self.file(id, notebook.script(row, request.build_absolute_uri("/")), "py", "text/x-python; charset=utf-8")
