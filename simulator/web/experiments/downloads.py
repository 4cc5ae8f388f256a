"""The downloads of a stored study, and those of a grid or a sizing: tables, everything as JSON, a report to send, a script."""

import json
from collections.abc import Callable, Iterator
from functools import partial
from itertools import chain, islice
from typing import TypeAlias
from uuid import UUID

from django.core.serializers.json import DjangoJSONEncoder
from django.http import HttpResponse
from django.http.response import HttpResponseBase
from django.urls import path
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from rest_framework.request import Request

from simulator.exports.tables import as_csv
from simulator.runs.access import Who
from simulator.runs.experiments.parquet import parquet
from simulator.runs.experiments.presentation import experiment_json
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment
from simulator.runs.owners.owned import Visibility
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.runs.privacy.proxy_names import keep_names
from simulator.runs.privacy.redaction import redact
from simulator.studies.experiment.exports import tables
from simulator.studies.experiment.exports.page import as_html, request_body
from simulator.studies.experiment.exports.presentation import FORMAT
from simulator.studies.experiment.exports.tables import Row
from simulator.studies.experiment.preparation import requested_fields
from simulator.web import lookup, shown
from simulator.web.api.base import CONFIRM, Api, confirmed
from simulator.web.api.schema import BINARY, operation
from simulator.web.experiments import notebook
from simulator.web.runs.exports_api import WHOLE_BYTES, download
from simulator.web.sharing.display import ANONYMOUS

MEDIA = {
    "csv": "text/csv; charset=utf-8",
    "html": "text/html; charset=utf-8",
    "json": "application/json",
    "parquet": "application/vnd.apache.parquet",
    "patch": "text/x-diff",
    "py": "text/x-python; charset=utf-8",
}
PIECE_BYTES = 1024 * 1024

Content: TypeAlias = str | bytes | HttpResponseBase
Write = Callable[[Experiment, Who, Request], Content]
ListRows = Callable[[Experiment, Who], Iterator[Row]]


def make_download(find: Callable[[UUID, Who], Experiment], file: str, write: Write, summary: str, shape: object = str) -> type[Api]:
    """The view of a download with this file name. It counts as heavy.

    A report may be sent to others, so it needs the same consent as sharing, and hides a log as from a stranger. It has the names of pools,
    servers and routes if the downloader sees them.
    """
    suffix = file.partition(".")[2]
    is_report, media = suffix == "html", MEDIA[suffix].partition(";")[0]

    class Download(Api):
        is_heavy = True

        @operation(summary, shape, media=media, parameters=CONFIRM * is_report)
        def get(self, request: Request, id: UUID) -> HttpResponseBase:
            row = find(id, self.who)
            if not is_report:
                return attach(write(row, self.who, request), row, file)
            needs_consent(sharing_warning(row, str(Visibility.UNLISTED)), confirmed(request))
            return attach(write(keep_names(row, self.who), ANONYMOUS, request), row, file)

    return Download


def attach(content: Content, row: Experiment, file: str) -> HttpResponseBase:
    """`content` as a download whose name tells the study and the engine that made it."""
    name, _dot, suffix = file.partition(".")
    response = content if isinstance(content, HttpResponseBase) else HttpResponse(content)
    response["Content-Type"] = MEDIA[suffix]
    response["Content-Disposition"] = f'attachment; filename="distviz-experiment-{row.pk}-{name}-engine-{row.engine_version}.{suffix}"'
    response["Distviz-Engine"] = row.engine_version
    return response


def write_json(value: object) -> str:
    """For people to read too."""
    return json.dumps(value, cls=DjangoJSONEncoder, ensure_ascii=False, indent=1)


def _stream(pieces: Callable[..., Iterator[str] | Iterator[bytes]], *arguments: object) -> Write:
    """`pieces` runs in a job, and is streamed if it is long: there may be a million replications."""
    return lambda row, who, request: download(request, "", partial(pieces, *arguments), row, who, whole_up_to=WHOLE_BYTES)


def _list_cells(row: Experiment, who: Who) -> Iterator[Row]:
    return iter(redact({"rows": tables.export_cells(row)}, row, who)["rows"])


def _list_replications(row: Experiment, who: Who) -> Iterator[Row]:
    return (shown for rows in tables.replication_rows(row) for shown in redact({"rows": rows}, row, who)["rows"])


def _write_csv(list_rows: ListRows, row: Experiment, who: Who) -> Iterator[str]:
    rows = list_rows(row, who)
    yield from as_csv(list(islice(rows, 1)), rows)


def _write_parquet(list_rows: ListRows, row: Experiment, who: Who) -> Iterator[bytes]:
    """Only the table of replications can be empty."""
    rows = list_rows(row, who)
    first = list(islice(rows, 1))
    content = parquet(chain(first, rows), None if first else tables.like_replications(row))
    yield from (content[start : start + PIECE_BYTES] for start in range(0, len(content), PIECE_BYTES))


def _write_records(row: Experiment, who: Who) -> Iterator[str]:
    yield "["
    for number, cell in enumerate(tables.export_records(row)):
        tail = cell.pop("tail")  # only numbers, but Base64 can look like the endpoint "/"
        yield "," * bool(number) + json.dumps(redact(cell, row, who) | {"tail": tail})
    yield "]"


def _write_results(row: Experiment, who: Who, _request: Request) -> str:
    """With the scenario and the plan, which fix every number."""
    whole = {name: value for name, value in experiment_json(row, who).items() if name not in ("mine", "stamp", "visibility")}
    inputs = redact({"document": row.document, "plan": requested_fields(row.plan)}, row, who)
    return write_json({"format": FORMAT, "engine_version": row.engine_version, **inputs, **whole})


def _write_report(row: Experiment, who: Who) -> str:
    facts = experiment_json(row, who)
    return as_html(row, facts, shown.system(facts["system"]) or {}, redact(request_body(row), row, who))


_FILES: dict[str, tuple[Write, str, object]] = {
    "results.csv": (
        _stream(_write_csv, _list_cells),
        N_("One row per configuration, giving each metric and the half-width of its 95 % confidence interval."),
        str,
    ),
    "results.parquet": (_stream(_write_parquet, _list_cells), N_("One row per configuration, as Apache Parquet."), BINARY),
    "replications.csv": (_stream(_write_csv, _list_replications), N_("One row per configuration and seed."), str),
    "replications.parquet": (
        _stream(_write_parquet, _list_replications),
        N_("One row per configuration and seed, as Apache Parquet."),
        BINARY,
    ),
    "results.json": (
        _write_results,
        N_("The whole experiment, including the scenario and plan needed to reproduce it exactly."),
        OpenApiTypes.OBJECT,
    ),
    "records.json": (
        _stream(_write_records),
        N_("The raw results of every configuration and seed. Their fields depend on the engine version."),
        OpenApiTypes.ANY,
    ),
    "report.html": (
        lambda row, who, _request: web_jobs.call(_write_report, row, who),
        N_("A self-contained HTML report with tables, plots and assumptions. Works offline."),
        str,
    ),
    "notebook.py": (
        lambda row, _who, request: notebook.script(row, request.build_absolute_uri("/")),
        N_("A Python script that loads the tables from this server. It needs only the standard library and uses pandas if installed."),
        str,
    ),
}
URLS = [
    path(f"experiments/<uuid:id>/{file}", make_download(lookup.grid_or_sizing, file, *parts).as_view()) for file, parts in _FILES.items()
]
