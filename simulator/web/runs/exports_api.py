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
from simulator.exports.contents import flat_messages
from simulator.exports.tables import MEDIA_TYPES, ROWS_A_CHUNK, table
from simulator.web import lookup
from simulator.web.api import shapes
from simulator.web.api.base import Api
from simulator.web.api.schema import operation
from simulator.web.runs import document_export

WHOLE_BYTES = 4 * 1024 * 1024


class Export(Api):
    """The base of the exports."""

    name = ""
    media = "text/csv"
    is_heavy = True  # an export computes the run again

    def rows(self, run) -> Iterator[dict]:
        """The rows; dicts with the same keys in the same order."""
        raise NotImplementedError

    def stream(self, request, id, suffix: str) -> StreamingHttpResponse:
        """The rows as a download."""
        run = lookup.run(id, self.who)
        return named(download(request, MEDIA_TYPES[suffix], _table, type(self), run, suffix), run, self.name, suffix)


def _table(view: type[Export], run: Run, suffix: str) -> Iterator[str]:
    yield from table(view().rows(run), suffix)


def _text(run: Run, form: str) -> Iterator[str]:
    yield from gathered(iter(export_text(run, form)))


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


class RequestsCSV(Export):
    """All requests as CSV."""

    name = "requests"

    def rows(self, run):
        """Every request, computed again, none left out."""
        return export_requests(run)

    @operation(N_("Every request: times in ns, server, outcome."), OpenApiTypes.STR, 400, 409, 413, media="text/csv")
    def get(self, request, id):
        return self.stream(request, id, "csv")


class RequestsJSON(RequestsCSV):
    """All requests as JSON."""

    @operation(N_("Every request: times in ns, server, outcome."), shapes.Row(many=True), 400, 409, 413, media="application/json")
    def get(self, request, id):
        return self.stream(request, id, "json")


class MessagesCSV(Export):
    """All messages as CSV."""

    name = "messages"

    def rows(self, run):
        """Every message, computed again, none left out; its fields as JSON text."""
        return flat_messages(export_messages(run))

    @operation(N_("Every protocol message: times in ns, sender, receiver, outcome, cause, values."), OpenApiTypes.STR, 400, 409, 413, media="text/csv")
    def get(self, request, id):
        return self.stream(request, id, "csv")


class MessagesJSON(Export):
    """All messages as JSON."""

    name = "messages"

    def rows(self, run):
        """Every message, computed again, none left out."""
        return export_messages(run)

    @operation(N_("Every protocol message: times in ns, sender, receiver, outcome, cause, values."), shapes.Row(many=True), 400, 409, 413, media="application/json")
    def get(self, request, id):
        return self.stream(request, id, "json")


class HistoryJSON(Export):
    """The clients' history as JSON."""

    name = "history"

    def rows(self, run):
        """Every invocation and every end."""
        return export_history(run)

    @operation(N_("The client history, in Jepsen's format."), shapes.Row(many=True), 400, 409, 413, media="application/json")
    def get(self, request, id):
        return self.stream(request, id, "json")


class Text(Export):
    """The base of exports that are a text for another tool."""

    form, suffix = "", "txt"

    def text(self, request, id) -> StreamingHttpResponse:
        """The text as a download, some thousand lines at a time."""
        run = lookup.run(id, self.who)
        answer = download(request, f"{self.media}; charset=utf-8", _text, run, self.form)
        return named(answer, run, self.name, self.suffix)


class HistoryEDN(Text):
    """The clients' history in EDN."""

    name, form, suffix, media = "history", "edn", "edn", "text/plain"

    @operation(N_("The client history as EDN, like Jepsen's history.edn."), OpenApiTypes.STR, 400, 409, 413, media="text/plain")
    def get(self, request, id):
        return self.text(request, id)


class ShiViz(Text):
    """The run as a ShiViz log."""

    name, form, suffix, media = "shiviz", "shiviz", "log", "text/plain"

    @operation(N_("Every event with its vector clock, as a log that ShiViz opens with its default parser."), OpenApiTypes.STR, 400, 409, 413, media="text/plain")
    def get(self, request, id):
        return self.text(request, id)


class ChromeTrace(Text):
    """The run in the Trace Event Format."""

    name, form, suffix, media = "chrome-trace", "chrome-trace", "json", "application/json"

    @operation(N_("Nodes, messages and faults in the Trace Event Format: opens in Perfetto."), OpenApiTypes.OBJECT, 400, 409, 413, media="application/json")
    def get(self, request, id):
        return self.text(request, id)


class SeriesCSV(Export):
    """The series as CSV."""

    name = "series"

    def rows(self, run):
        """Every sample."""
        return export_series(run)

    @operation(N_("Every sample: rates, queues, latency."), OpenApiTypes.STR, 400, 409, 413, media="text/csv")
    def get(self, request, id):
        return self.stream(request, id, "csv")


class SeriesJSON(SeriesCSV):
    """The series as JSON."""

    @operation(N_("Every sample: rates, queues, latency."), shapes.Row(many=True), 400, 409, 413, media="application/json")
    def get(self, request, id):
        return self.stream(request, id, "json")


class WholeDocument(Export):
    """The complete run as one document."""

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
