"""Searches for a fix on a server's workers, and reads the result back into the model that a local search has."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import cast
from urllib.parse import urlencode

from pydantic import JsonValue, TypeAdapter

from simulator.answers.fix.subjects import Inputs
from simulator.python_api.errors import DistvizError
from simulator.python_api.fix_runner import PROGRESS_STEPS, Searched, Watchers
from simulator.python_api.remote import Job, JobKind, run_job
from simulator.python_api.remote_client import Client, ServerError
from simulator.python_api.remote_recordings import add_log_warnings, upload_recordings
from simulator.reports.fix.model import FORMAT, FixResult
from simulator.scenarios.document import ScenarioDocument

SEARCH = JobKind("search", "/api/fixes/", "experiment", ("total", "fix"))
_RESULT = TypeAdapter(FixResult)


def search_remotely(
    server: str, token: str | None, document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, watchers: Watchers
) -> Searched:
    """Ctrl-C cancels the search and returns its last state. The proxy's configuration file is never sent."""
    latest: Job | None = None

    def observe(job: Job) -> None:
        nonlocal latest
        latest, result = job, _read_result(client, job)
        if watchers.progress:
            watchers.progress(int(PROGRESS_STEPS * result.progress), PROGRESS_STEPS)
        if watchers.interim:
            watchers.interim(result)

    with Client(server, token) as client:
        upload_recordings(client, document, inputs)
        try:
            latest = run_job(client, SEARCH, {"document": document.document(), **request}, None, observe)
        except ServerError as error:
            if error.status == 404:
                raise _describe_mismatch(client) from None
            raise
        except KeyboardInterrupt:
            if latest is None:
                raise
        result = _read_result(client, latest)
        if result.report:
            result = replace(result, report=add_log_warnings(result.report, inputs))
        documents = {fix.key: _fetch_scenario(client, latest, fix.key) for fix in result.fixes}
        return Searched(result, {key: found for key, found in documents.items() if found}, SEARCH.locate_page(client, latest))


def _read_result(client: Client, job: Job) -> FixResult:
    with suppress(ValueError):
        result = _RESULT.validate_python(job["fix"])
        if job["fix"].get("format") == FORMAT:
            return result
    raise _describe_mismatch(client)


def _fetch_scenario(client: Client, job: Job, key: str) -> Mapping[str, JsonValue] | None:
    """None for a search that was stopped: the server may have dropped this fix since."""
    if job["state"] != "done":
        return None
    document = client.get_with_retries(f"{SEARCH.route}{job['id']}/scenario/?{urlencode({'key': key})}")
    if not isinstance(document, dict):
        raise _describe_mismatch(client)
    return cast(Mapping[str, JsonValue], document)


def _describe_mismatch(client: Client) -> DistvizError:
    sentence = f"The server {client.url} does not return the fixes that this version of distviz reads"
    return DistvizError(f"{sentence}: install the same version on both.", "server")
