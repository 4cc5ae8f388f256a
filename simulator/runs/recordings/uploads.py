"""Handles uploaded logs, traces and Compose files. Each is parsed in a job."""

from collections.abc import Callable
from io import BytesIO
from typing import BinaryIO, TypeVar, TypeVarTuple

from django.utils import translation
from django.utils.translation import gettext

from simulator.engine.words import N_
from simulator.importers import uploads
from simulator.runs import Mistake
from simulator.runs.access import Who, needs_create
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Recording, Scenario
from simulator.runs.recordings import storage
from simulator.runs.shelf import save_scenario

TIME_FACTOR = 3
"""The longest log, of 20 million rows, takes two thirds of the default time limit on an idle machine."""

ADDRESS = "/api/recordings/architecture/"
"""The endpoint for traces and Compose files."""

_NO_LOG: dict[uploads.Kind, str] = {
    "traces": N_("The file contains traces, not a request log. Send it to /api/recordings/architecture/ to create a scenario from it."),
    "compose": N_("This is a Compose file, not a request log. Send it to /api/recordings/architecture/ to create a scenario from it."),
}

MAX_TEXT_LENGTH = 5000
"""The maximum length of a scenario's text."""

T = TypeVar("T")
Arguments = TypeVarTuple("Arguments")


def preview_recording(file: BinaryIO, filename: str, mapping: dict[str, object] | None, who: Who,
                      servers: int | None = None) -> dict[str, object]:
    """Like storage.preview_recording. For traces or a Compose file, `send_to` names the endpoint to use instead."""
    needs_create(who)
    return _read(_preview, file, filename, mapping, who, servers)


def _preview(file: BinaryIO, filename: str, mapping: dict[str, object] | None, who: Who, servers: int | None) -> dict[str, object]:
    if kind := _architecture(file, filename, mapping):
        return {"format": kind, "columns": [], "mapping": {}, "rows": 0, "span_ns": 0, "warnings": [gettext(_NO_LOG[kind])],
                "send_to": ADDRESS}
    return storage.preview_recording(file, filename, mapping, who, servers)


def store_recording(file: BinaryIO, filename: str, mapping: dict[str, object] | None, name: str, who: Who,
                    visibility: str = "private", servers: int | None = None) -> Recording:
    """Like storage.store_recording, with the arrays deferred. Raises Mistake (415) for traces or a Compose file."""
    pk = _read(_stored, file, filename, mapping, name, who, visibility, servers)
    return Recording.objects.defer("arrays").get(pk=pk)


def store_architecture(file: BinaryIO, filename: str, who: Who, visibility: str = "private") -> Scenario:
    """Build a scenario from traces or a Compose file, and save it for this user."""
    needs_create(who)
    document, remarks = _read(uploads.scenario_of_file, file, filename)
    for language, text in document["text"].items():
        with translation.override(language):
            document["text"][language] = " ".join([text, *(remark.say(gettext) for remark in remarks)])[:MAX_TEXT_LENGTH]
    return save_scenario(dict(document), who, visibility=visibility)


def _architecture(file: BinaryIO, filename: str, mapping: dict[str, object] | None) -> uploads.Kind | None:
    """The kind of the file, or None for a request log. An explicit mapping implies a request log."""
    return uploads.kind_of_file(file, filename) if mapping is None else None


def _stored(file: BinaryIO, filename: str, mapping: dict[str, object] | None, name: str, who: Who, visibility: str,
            servers: int | None) -> int:
    if kind := _architecture(file, filename, mapping):
        raise Mistake("file", _NO_LOG[kind], status=415)
    return storage.store_recording(file, filename, mapping, name, who, visibility, servers).pk


def _read(function: Callable[[BinaryIO, *Arguments], T], file: BinaryIO, *arguments: *Arguments) -> T:
    """Run `function(file, *arguments)` in a job."""
    file.seek(0)
    source = file.temporary_file_path() if hasattr(file, "temporary_file_path") else file.read()
    return web_jobs.call(_opened, function, source, *arguments, time_factor=TIME_FACTOR)


def _opened(function: Callable[[BinaryIO, *Arguments], T], source: str | bytes, *arguments: *Arguments) -> T:
    """Call `function` on a file that is given by its path or, if small, by its content."""
    with open(source, "rb") if isinstance(source, str) else BytesIO(source) as file:
        return function(file, *arguments)
