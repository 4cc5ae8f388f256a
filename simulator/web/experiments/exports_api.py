"""Exports of an Experiment: tables as CSV and Parquet, everything as JSON, a report to send, a script to go on from."""

import json
from collections.abc import Iterator
from itertools import chain, islice

from django.http import HttpResponse, JsonResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes

from simulator.runs.experiments.exports import export_cells, export_results, like_replications, replication_rows
from simulator.runs.experiments.parquet import parquet
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.runs.privacy.redaction import redact
from simulator.studies.experiment.exports.tables import export_records
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment
from simulator.runs.owners.owned import Visibility
from simulator.web import lookup
from simulator.web.api.base import CONFIRM, Api, confirmed
from simulator.web.api.schema import BINARY, operation
from simulator.web.api.throttles import Heavy
from simulator.web.experiments import notebook, report
from simulator.web.runs.exports_api import WHOLE_BYTES, download
from simulator.exports.tables import as_csv
from simulator.web.sharing.display import ANONYMOUS

PARQUET = "application/vnd.apache.parquet"
PIECE_BYTES = 1024 * 1024


class Table(Api):
    """The base of the exports: something as a file to be kept."""

    name = "results"

    def get_throttles(self):
        """All Cells are read."""
        return [*super().get_throttles(), Heavy()]

    def experiment(self, id):
        """The Experiment."""
        return lookup.grid_or_sizing(id, self.who)

    def rows(self, row, who) -> Iterator[dict]:
        """The rows of the table, as `who` may read them."""
        return iter(_discreet(export_cells(row), row, who))

    def csv(self, id) -> HttpResponse:
        """The table as CSV."""
        return self.table(id, _csv, "csv", "text/csv; charset=utf-8")

    def parquet(self, id) -> HttpResponse:
        """The table as Parquet."""
        return self.table(id, _parquet, "parquet", PARQUET)

    def table(self, id, write, suffix: str, media: str) -> HttpResponse:
        """The table as a download, streamed if it is long: there may be a million replications."""
        answer = download(self.request, media, write, type(self), self.experiment(id), self.who, whole_up_to=WHOLE_BYTES)
        return named(answer, id, self.name, suffix)

    def like(self, row) -> dict | None:
        """What a row looks like, for a table that may have none."""
        return None

    def file(self, id, content, suffix: str, media: str) -> HttpResponse:
        """`content` as a download."""
        answer = HttpResponse(content, content_type=media)
        return named(answer, id, self.name, suffix)


def _discreet(rows: list[dict], row: Experiment, who) -> list[dict]:
    return redact({"rows": rows}, row, who)["rows"]


def _csv(view: type[Table], row: Experiment, who) -> Iterator[str]:
    rows = view().rows(row, who)
    yield from as_csv(list(islice(rows, 1)), rows)


def _parquet(view: type[Table], row: Experiment, who) -> Iterator[bytes]:
    rows = view().rows(row, who)
    first = list(islice(rows, 1))
    content = parquet(chain(first, rows), None if first else view().like(row))
    yield from (content[start:start + PIECE_BYTES] for start in range(0, len(content), PIECE_BYTES))


def named(answer: HttpResponse, id, name: str, suffix: str) -> HttpResponse:
    """`answer` as a download whose name tells the engine that made it."""
    engine = Experiment.objects.values_list("engine_version", flat=True).get(pk=id)
    answer["Content-Disposition"] = f'attachment; filename="distviz-experiment-{id}-{name}-engine-{engine}.{suffix}"'
    answer["Distviz-Engine"] = engine
    return answer


class ResultsCSV(Table):
    """One row per cell, as CSV."""

    @operation(N_("One row per configuration, giving each metric and the half-width of its 95 % confidence interval."), OpenApiTypes.STR, media="text/csv")
    def get(self, request, id):
        return self.csv(id)


class ResultsParquet(Table):
    """One row per cell, as Parquet."""

    @operation(N_("One row per configuration, as Apache Parquet."), BINARY, media=PARQUET)
    def get(self, request, id):
        return self.parquet(id)


class ReplicationsCSV(Table):
    """One row per seed, as CSV."""

    name = "replications"

    def rows(self, row, who):
        """One row per seed of every cell."""
        return (one for rows in replication_rows(row) for one in _discreet(rows, row, who))

    def like(self, row):
        """Before the first seed there is none."""
        return like_replications(row)

    @operation(N_("One row per configuration and seed."), OpenApiTypes.STR, media="text/csv")
    def get(self, request, id):
        return self.csv(id)


class ReplicationsParquet(ReplicationsCSV):
    """One row per seed, as Parquet."""

    @operation(N_("One row per configuration and seed, as Apache Parquet."), BINARY, media=PARQUET)
    def get(self, request, id):
        return self.parquet(id)


class ResultsJSON(Table):
    """The whole experiment as JSON."""

    @operation(N_("The whole experiment, including the scenario and plan needed to reproduce it exactly."), OpenApiTypes.OBJECT)
    def get(self, request, id):
        found = export_results(self.experiment(id), self.who)
        return named(JsonResponse(found, json_dumps_params={"ensure_ascii": False, "indent": 1}), id, self.name, "json")


class RecordsJSON(Table):
    """The stored data of all cells, as JSON."""

    name = "records"

    @operation(N_("The raw results of every configuration and seed, which the Python API reads. Their fields depend on the engine version."),
               OpenApiTypes.ANY, media="application/json")
    def get(self, request, id):
        answer = download(request, "application/json", _records, self.experiment(id), self.who, whole_up_to=WHOLE_BYTES)
        return named(answer, id, self.name, "json")


def _records(row: Experiment, who) -> Iterator[str]:
    yield "["
    for number, cell in enumerate(export_records(row)):
        tail = cell.pop("tail")  # only numbers, but Base64 can look like the endpoint "/"
        yield "," * bool(number) + json.dumps(redact(cell, row, who) | {"tail": tail})
    yield "]"


class Report(Table):
    """A self-contained HTML report."""

    name = "report"

    @operation(N_("A self-contained HTML report with tables, plots and assumptions. Works offline."), OpenApiTypes.STR, 409, media="text/html",
               parameters=CONFIRM)
    def get(self, request, id):
        row = self.experiment(id)  # like the HTML file of a run, a report is made to be sent to others
        needs_consent(sharing_warning(row, str(Visibility.UNLISTED)), confirmed(request))
        return self.file(id, web_jobs.call(report.html, row, ANONYMOUS), "html", "text/html; charset=utf-8")


class Notebook(Table):
    """A Python script that loads the results."""

    name = "notebook"

    @operation(N_("A Python script that loads the tables from this server. It needs only the standard library and uses pandas if "
                  "installed."), OpenApiTypes.STR,
               media="text/x-python")
    def get(self, request, id):
        row = self.experiment(id)
        return self.file(id, notebook.script(row, request.build_absolute_uri("/")), "py", "text/x-python; charset=utf-8")
