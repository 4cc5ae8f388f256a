"""Runs a stress test on a server's workers, and reads its result back into the model that a local one has."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace

from pydantic import TypeAdapter

from simulator.answers.stress.subjects import Inputs
from simulator.python_api.errors import DistvizError
from simulator.python_api.pool import Progress
from simulator.python_api.remote import JobKind, run_job
from simulator.python_api.remote_client import Client, ServerError
from simulator.python_api.remote_recordings import add_log_warnings, upload_recordings
from simulator.reports.stress.model import FORMAT, StressResult
from simulator.scenarios.document import ScenarioDocument

STRESS_TEST = JobKind("stress test", "/api/stress-tests/", "experiment", ("total", "stress"))


def run_remotely(
    server: str, token: str | None, document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, progress: Progress | None
) -> tuple[StressResult, str]:
    """The result and the URL of its page."""
    with Client(server, token) as client:
        upload_recordings(client, document, inputs)
        try:
            job = run_job(client, STRESS_TEST, {"document": document.document(), **request}, progress)
        except ServerError as error:
            if error.status == 404:
                raise _describe_mismatch(client) from None
            raise
        with suppress(ValueError):
            result = TypeAdapter(StressResult).validate_python(job["stress"])
            if result.report is not None and job["stress"].get("format") == FORMAT:
                return replace(result, report=add_log_warnings(result.report, inputs)), STRESS_TEST.locate_page(client, job)
        raise _describe_mismatch(client)


def _describe_mismatch(client: Client) -> DistvizError:
    sentence = f"The server {client.url} does not return the stress tests that this version of distviz reads"
    return DistvizError(f"{sentence}: install the same version on both.", "server")
