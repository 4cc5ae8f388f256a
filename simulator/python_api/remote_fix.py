"""Searches for a fix on a server's workers, and reads the result back into the model that a local search has."""

from collections.abc import Mapping
from dataclasses import replace
from urllib.parse import urlencode

from pydantic import JsonValue, TypeAdapter

from simulator.python_api.fix_runner import PROGRESS_STEPS, Searched, Watchers
from simulator.python_api.remote import Job, JobKind
from simulator.python_api.remote_client import Client
from simulator.python_api.remote_recordings import add_log_warnings
from simulator.python_api.remote_suite import RemoteSuite
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.fix.subjects import Inputs
from simulator.studies.fix.verdict.model import FORMAT, FixResult

SEARCH = JobKind("search", "/api/fixes/", "experiment", ("total", "fix"))
_RESULT = TypeAdapter(FixResult)


def search_remotely(
    server: str, token: str | None, document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, watchers: Watchers
) -> Searched:
    """Ctrl-C cancels the search and returns its last state. The proxy's configuration file is never sent."""
    latest: Job | None = None

    def observe(job: Job) -> None:
        nonlocal latest
        latest, result = job, suite.read_result(job["fix"], _RESULT, FORMAT)
        if watchers.progress:
            watchers.progress(int(PROGRESS_STEPS * result.progress), PROGRESS_STEPS)
        if watchers.interim:
            watchers.interim(result)

    with Client(server, token) as client:
        suite = RemoteSuite(client, SEARCH, "fixes")
        try:
            latest = suite.run(document, request, inputs, observe=observe)
        except KeyboardInterrupt:
            if latest is None:
                raise
        result = suite.read_result(latest["fix"], _RESULT, FORMAT)
        if result.report:
            result = replace(result, report=add_log_warnings(result.report, inputs))
        documents = {fix.key: _fetch_scenario(client, suite, latest, fix.key) for fix in result.list_choices()}
        return Searched(result, {key: found for key, found in documents.items() if found}, SEARCH.locate_page(client, latest))


def _fetch_scenario(client: Client, suite: RemoteSuite, job: Job, key: str) -> Mapping[str, JsonValue] | None:
    """None for a search that was stopped: the server may have dropped this fix since."""
    if job["state"] != "done":
        return None
    document = client.get_with_retries(f"{SEARCH.route}{job['id']}/scenario/?{urlencode({'key': key})}")
    if not isinstance(document, dict):
        raise suite.describe_mismatch()
    return document
