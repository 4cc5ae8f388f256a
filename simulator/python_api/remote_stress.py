"""Runs a stress test on a server's workers, and reads its result back into the model that a local one has."""

import json
import time
import warnings
from collections.abc import Mapping
from contextlib import suppress
from typing import TypedDict, cast
from uuid import UUID, uuid4

from pydantic import TypeAdapter

from simulator.python_api.errors import DistvizError
from simulator.python_api.pool import Progress
from simulator.python_api.remote import FIRST_POLL_S, LAST_POLL_S, UNATTENDED_POLLS
from simulator.python_api.remote_client import CONNECT_S, Client, ServerError
from simulator.python_api.remote_recordings import upload_recordings
from simulator.reports.stress.model import FORMAT, StressResult
from simulator.scenarios.document import ScenarioDocument
from simulator.standalone.stress.subjects import Inputs

ROUTE = "/api/stress-tests/"


class _Job(TypedDict):
    """The fields of a stress test that this module reads."""

    id: str
    state: str
    done: int
    total: int
    unattended: bool
    error: str | None
    stress: dict[str, object]


def run_remotely(
    server: str, token: str | None, document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, progress: Progress | None
) -> tuple[StressResult, str]:
    """The result and the URL of its page. If the wait ends early, by Ctrl-C or an error, the stress test is cancelled."""
    with Client(server, token) as client:
        upload_recordings(client, document, inputs)
        job = _create(client, json.dumps({"document": document.document(), **request}).encode())
        try:
            job = _wait(client, job, progress)
        except BaseException:
            _cancel(client, job)
            raise
        page = f"{client.url}/experiments/{job['id']}/"
        if job["state"] != "done" or job["error"]:
            reason = client.safe(job["error"] or f"its state is {job['state']}.")
            raise DistvizError(f"The stress test {page} did not finish: {reason}", "server")
        with suppress(ValueError):
            result = TypeAdapter(StressResult).validate_python(job["stress"])
            if result.report is not None and job["stress"].get("format") == FORMAT:
                return result, page
        raise _describe_mismatch(client)


def _create(client: Client, body: bytes) -> _Job:
    key = {"Idempotency-Key": uuid4().hex}
    try:
        return _read_job(client, client.request("POST", ROUTE, body, key))
    except ServerError as error:
        if error.status == 404:
            raise _describe_mismatch(client) from None
        raise
    except KeyboardInterrupt:
        with suppress(DistvizError):  # the server may have created it; the same request returns its id
            _cancel(client, _read_job(client, client.request("POST", ROUTE, body, key, CONNECT_S)))
        raise


def _wait(client: Client, job: _Job, progress: Progress | None) -> _Job:
    pause_s, unattended = FIRST_POLL_S, 0
    while True:
        if progress:
            progress(job["done"], job["total"])
        if job["state"] not in ("queued", "running"):
            return job
        unattended = unattended + 1 if job["unattended"] else 0
        if unattended == UNATTENDED_POLLS:
            warnings.warn(f"The stress test is queued, but no worker of {client.url} is responding.", RuntimeWarning, stacklevel=2)
        time.sleep(pause_s)
        pause_s = min(1.5 * pause_s, LAST_POLL_S)
        found = client.get_with_retries(f"{ROUTE}{job['id']}/")
        if found is None:
            raise DistvizError(f"The stress test was deleted from the server {client.url}.", "server")
        job = _read_job(client, found)


def _cancel(client: Client, job: _Job) -> None:
    try:
        client.request("POST", f"/api/experiments/{job['id']}/cancel/", timeout_s=CONNECT_S)
    except ServerError as error:
        if error.status != 404:
            page = f"{client.url}/experiments/{job['id']}/"
            warnings.warn(f"The stress test {page} could not be cancelled. {error}", RuntimeWarning, stacklevel=2)


def _read_job(client: Client, content: object) -> _Job:
    with suppress(ValueError):
        if isinstance(content, dict) and _Job.__required_keys__ <= content.keys():
            return cast(_Job, content | {"id": str(UUID(str(content["id"])))})
    raise _describe_mismatch(client)


def _describe_mismatch(client: Client) -> DistvizError:
    sentence = f"The server {client.url} does not return the stress tests that this version of distviz reads"
    return DistvizError(f"{sentence}: install the same version on both.", "server")
