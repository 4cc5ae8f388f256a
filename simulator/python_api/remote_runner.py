"""Has a server's workers compute any study. It returns the results of the tasks, from which the client concludes as it does locally."""

import json
import time
import warnings
from contextlib import suppress
from typing import Literal, cast
from uuid import UUID, uuid4

from pydantic import BaseModel, JsonValue, ValidationError

from simulator.engine import ENGINE_VERSION
from simulator.python_api.errors import DistvizError
from simulator.python_api.job import Job
from simulator.python_api.notebook_systems import engine_version
from simulator.python_api.remote_client import CONNECT_S, Client, ServerError
from simulator.python_api.remote_recordings import upload_recordings
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.study import PlanT, ResultsT, TaskT, VerdictT

ROUTE = "/api/studies/"
FIRST_POLL_S, LAST_POLL_S = 0.1, 1.0
UNATTENDED_POLLS = 15
"""A server may start its workers on demand, so a study is not reported at once if it has none."""


class _Status(BaseModel):
    """The fields of a server's study that the client reads. stored_as: the noun in the URL of its page."""

    id: UUID
    stored_as: Literal["experiment", "hunt"]
    state: str
    done: int
    total: int
    unattended: bool
    error: str | None
    engine_version: str


def run_remotely(job: Job[PlanT, TaskT, ResultsT, VerdictT], server: str, token: str | None) -> None:
    """Create the study and wait until it is done. If the wait ends early, by Ctrl-C or an error, the study is cancelled."""
    document = job.study.document
    with Client(server, token) as client:
        _check_system(client, document)
        upload_recordings(client, document, job.study.inputs)
        status = _create(client, {"study": job.study.key, "document": document.document(), "request": job.request})
        job.url = f"{client.url}/{status.stored_as}s/{status.id}/"
        try:
            status = _wait(client, job, status)
        except BaseException:
            _cancel(client, status)
            raise
        if status.state == "cancelled":
            raise DistvizError(f"The study {job.url} was cancelled on the server.", "server")
        if status.state != "done" or status.error:
            raise DistvizError(f"The study {job.url} did not finish: {client.safe(status.error or 'the server gave no reason.')}", "server")
        _fetch_results(client, job, status)


def _check_system(client: Client, document: ScenarioDocument) -> None:
    if client.get(f"/api/systems/{document.system}/") is None:
        raise DistvizError(
            f"The server {client.url} does not have the system {document.system}: add its file to the server's folder of "
            "custom systems, or leave out server.",
            "system",
        )


def _create(client: Client, fields: dict[str, object]) -> _Status:
    body, key = json.dumps(fields).encode(), {"Idempotency-Key": uuid4().hex}
    try:
        return _read_status(client, client.request("POST", ROUTE, body, key))
    except ServerError as error:
        if error.status == 404:  # an earlier release has no such route
            raise _describe_mismatch(client) from None
        raise
    except KeyboardInterrupt:
        with suppress(DistvizError):  # the server may have created it; the same request returns its id
            _cancel(client, _read_status(client, client.request("POST", ROUTE, body, key, CONNECT_S)))
        raise


def _wait(client: Client, job: Job[PlanT, TaskT, ResultsT, VerdictT], status: _Status) -> _Status:
    pause_s, unattended, version = FIRST_POLL_S, 0, engine_version(job.study.document.document())
    while True:
        _check_version(client, job.study.document, version, status)  # after an upgrade, the server restarts it with its new engine
        has_advanced = status.done > job.done
        job.report(status.done, status.total)
        if job.on_stage and has_advanced:
            _fetch_results(client, job, status)
            job.on_stage()
        if status.state not in ("queued", "running"):
            return status
        unattended = unattended + 1 if status.unattended else 0
        if unattended == UNATTENDED_POLLS:
            warnings.warn(f"The study is queued, but no worker of {client.url} is responding.", RuntimeWarning, stacklevel=2)
        time.sleep(pause_s)
        pause_s = min(1.5 * pause_s, LAST_POLL_S)
        status = _read_status(client, _fetch(client, f"{ROUTE}{status.id}/"))


def _fetch_results(client: Client, job: Job[PlanT, TaskT, ResultsT, VerdictT], status: _Status) -> None:
    """The plan is the server's too: it may have fewer seeds, to fit the user's limits."""
    sent, study = cast(dict[str, JsonValue], _fetch(client, f"{ROUTE}{status.id}/results/")), job.study
    try:
        job.study = type(study)(study.document, cast(PlanT, sent["plan"]), study.inputs)
        job.results = job.study.load(sent["results"])
    except (KeyError, TypeError, ValueError):
        raise _describe_mismatch(client) from None


def _fetch(client: Client, path: str) -> object:
    found = client.get_with_retries(path)
    if found is None:
        raise DistvizError(f"The study was deleted from the server {client.url}.", "server")
    return found


def _check_version(client: Client, document: ScenarioDocument, version: str, status: _Status) -> None:
    theirs = client.safe(status.engine_version)
    if theirs.partition("+")[0] != ENGINE_VERSION:
        raise DistvizError(
            f"The server {client.url} has engine version {theirs.partition('+')[0]} and this installation has "
            f"{ENGINE_VERSION}, so the results would differ: install the same version of distviz on both.",
            "server",
        )
    if theirs != version:
        raise DistvizError(
            f"The server {client.url} has another version of the custom code for {document.system} ({theirs}, here "
            f"{version}): give both the same files, and load them here with load_systems().",
            "system",
        )


def _cancel(client: Client, status: _Status) -> None:
    try:
        client.request("POST", f"/api/{status.stored_as}s/{status.id}/cancel/", timeout_s=CONNECT_S)
    except ServerError as error:
        if error.status != 404:
            page = f"{client.url}/{status.stored_as}s/{status.id}/"
            warnings.warn(f"The study {page} could not be cancelled. {error}", RuntimeWarning, stacklevel=2)


def _read_status(client: Client, content: object) -> _Status:
    try:
        return _Status.model_validate(content)
    except ValidationError:
        raise _describe_mismatch(client) from None


def _describe_mismatch(client: Client) -> DistvizError:
    sentence = f"The server {client.url} does not return the results that this version of distviz reads"
    return DistvizError(f"{sentence}: install the same version on both.", "server")
