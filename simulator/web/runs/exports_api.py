"""Exports of a run: requests, messages and series as CSV and JSON, what other tools open, everything as one document.

Streamed from a job, never whole in memory.
"""

from collections.abc import Iterator
from itertools import chain, islice

from asgiref.sync import sync_to_async
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpResponse, StreamingHttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes

from simulator.runs.runs.exports import engine_of_export, export_history, export_messages, export_requests, export_series, export_text
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run
from simulator.runs.privacy.proxy_names import show_to
from simulator.exports.contents import flat_messages
from simulator.exports.tables import MEDIA_TYPES, ROWS_A_CHUNK, table
from simulator.web import lookup
from simulator.web.api import shapes
from simulator.web.api.base import Api
from simulator.web.api.schema import operation
from simulator.web.runs import document_export

WHOLE_BYTES = 4 * 1024 * 1024
JSON, ROWS = MEDIA_TYPES["json"], shapes.Row(many=True)

TEXT_FORMS = {"history.edn": "edn", "shiviz.log": "shiviz", "chrome-trace.json": "chrome-trace"}
"""The files that are a text for another tool. All others are tables."""


def export_view(file: str, summary: str, media: str, answer=OpenApiTypes.STR) -> type[Api]:
    """The view that downloads `file`, such as requests.csv. answer: its schema."""
    name, suffix = file.split(".")
    content_type = f"{media}; charset=utf-8" if file in TEXT_FORMS else MEDIA_TYPES[suffix]

    class Export(Api):
        is_heavy = True  # an export computes the run again

        @operation(summary, answer, 400, 409, 413, media=media)
        def get(self, request, id):
            run = lookup.run(id, self.who)
            return named(download(request, content_type, _pieces, show_to(run, self.who), file), run, name, suffix)

    return Export


def _pieces(run: Run, file: str) -> Iterator[str]:
    if file in TEXT_FORMS:
        yield from gathered(iter(export_text(run, TEXT_FORMS[file])))
        return
    name, suffix = file.split(".")
    rows = {"requests": export_requests, "messages": export_messages, "history": export_history, "series": export_series}[name](run)
    yield from table(flat_messages(rows) if file == "messages.csv" else rows, suffix)


REQUESTS = N_("Every request: times in ns, server, outcome.")
MESSAGES = N_("Every protocol message: times in ns, sender, receiver, outcome, cause, values.")
SERIES = N_("Every sample: rates, queues, latency.")

RequestsCSV = export_view("requests.csv", REQUESTS, "text/csv")
RequestsJSON = export_view("requests.json", REQUESTS, JSON, ROWS)
MessagesCSV = export_view("messages.csv", MESSAGES, "text/csv")
MessagesJSON = export_view("messages.json", MESSAGES, JSON, ROWS)
SeriesCSV = export_view("series.csv", SERIES, "text/csv")
SeriesJSON = export_view("series.json", SERIES, JSON, ROWS)
HistoryJSON = export_view("history.json", N_("The client history, in Jepsen's format."), JSON, ROWS)
HistoryEDN = export_view("history.edn", N_("The client history as EDN, like Jepsen's history.edn."), "text/plain")
ShiViz = export_view(
    "shiviz.log", N_("Every event with its vector clock, as a log that ShiViz opens with its default parser."), "text/plain")
ChromeTrace = export_view(
    "chrome-trace.json", N_("Nodes, messages and faults in the Trace Event Format: opens in Perfetto."), JSON, OpenApiTypes.OBJECT)


def download(request, media: str, function, *arguments, whole_up_to: int = 0) -> HttpResponse | StreamingHttpResponse:
    """A response with the pieces that `function(*arguments)` yields in a job; an ordinary one if they end within `whole_up_to` bytes."""
    pieces, first, size = web_jobs.stream(function, *arguments), [], 0
    for piece in pieces:  # a Mistake comes now, while it can still be an answer
        first.append(piece)
        size += len(piece)
        if size >= whole_up_to:
            break
    if size < whole_up_to:
        return HttpResponse(first, content_type=media)
    return StreamingHttpResponse(streamed(chain(first, pieces), request), content_type=media)


class WholeDocument(Api):
    """The complete run as one document."""

    is_heavy = True

    @operation(N_("The run as a single document. Posting it to /api/runs/import/ reproduces the same digest."), OpenApiTypes.OBJECT, 409, 413)
    def get(self, request, id):
        run = lookup.run(id, self.who)
        answer = download(request, "application/json", document_export.pieces, run, self.who, whole_up_to=WHOLE_BYTES)
        return named(answer, run, "document", "json")


def named(answer: HttpResponse | StreamingHttpResponse, run: Run, name: str, suffix: str) -> HttpResponse | StreamingHttpResponse:
    """`answer` as a download whose name tells the engine that made it; in the heads stands that of the run, too."""
    engine = engine_of_export(run, name)
    answer["Content-Disposition"] = f'attachment; filename="distviz-{run.pk}-{name}-engine-{engine}.{suffix}"'
    answer["Distviz-Engine"], answer["Distviz-Run-Engine"] = engine, run.engine_version
    return answer


def gathered(pieces: Iterator[str]) -> Iterator[str]:
    """`pieces` some thousand at a time."""
    while chunk := list(islice(pieces, ROWS_A_CHUNK)):
        yield "".join(chunk)


def streamed(texts: Iterator[str], request):
    """`texts` as the server wants them: under ASGI Django would collect a plain iterator whole."""
    return _waited(texts) if isinstance(request._request, ASGIRequest) else texts


async def _waited(texts: Iterator[str]):
    step = sync_to_async(next)  # in the request's own thread, whose database connection Django looks after
    while (text := await step(texts, None)) is not None:
        yield text
