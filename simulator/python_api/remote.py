"""Runs jobs on a server's workers. Experiments and hunts return raw results, so the API presents them as it does local ones."""

import json
import time
import warnings
from base64 import b64decode
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import NamedTuple, NotRequired, TypedDict, cast
from uuid import UUID, uuid4

from simulator.engine import ENGINE_VERSION
from simulator.python_api.errors import DistvizError
from simulator.python_api.experiment_runner import LocalCell, LocalExperiment
from simulator.python_api.notebook_systems import engine_version
from simulator.python_api.pool import Progress
from simulator.python_api.remote_client import CONNECT_S, Client, ServerError
from simulator.python_api.remote_recordings import upload_recordings
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.exports.tables import CELL_FIELDS
from simulator.studies.experiment.preparation import requested_fields
from simulator.studies.hunt.results import Shrinking, Tally

FIRST_POLL_S, LAST_POLL_S = 0.1, 1.0
UNATTENDED_POLLS = 15
"""A server may start its workers on demand, so a job is not reported at once if it has none."""

Json = dict[str, object]


class RawHunt(TypedDict):
    """The results of a hunt as the server stores them."""

    tally: Tally
    shrinking: Shrinking | None


class Job(TypedDict):
    """The fields of an experiment, a hunt, a stress test or a search for a fix that the client reads."""

    id: str
    state: str
    done: int
    unattended: bool
    error: str | None
    engine_version: NotRequired[str]
    config: NotRequired[Json]
    seeds: NotRequired[int]
    total: NotRequired[int]
    stamp: NotRequired[int]
    raw: NotRequired[RawHunt]
    stress: NotRequired[Json]
    fix: NotRequired[Json]


class JobKind(NamedTuple):
    """stored_as: the noun in the URLs of its page and its cancellation. fields: those that it has besides the ones of every job."""

    noun: str
    route: str
    stored_as: str
    fields: tuple[str, ...]

    def locate_page(self, client: Client, job: Job) -> str:
        """The URL of a job's page."""
        return f"{client.url}/{self.stored_as}s/{job['id']}/"


EXPERIMENT = JobKind("experiment", "/api/experiments/", "experiment", ("engine_version", "config", "seeds"))
HUNT = JobKind("hunt", "/api/hunts/", "hunt", EXPERIMENT.fields)


def remote_experiment(
    server: str, token: str | None, experiment: LocalExperiment, recordings: Mapping[str, Recording], progress: Progress | None
) -> str:
    """Fill a new experiment with the cells that the server computes, and return the URL of its page there."""
    document = parse(experiment.document)
    # `config` overrides the resampling that the server would otherwise turn on.
    body = {
        "document": experiment.document,
        **({"config": document.config} if document.replays() else {}),
        **requested_fields(experiment.plan),
    }
    if sizing := experiment.plan["sizing"]:
        body["sizing"] = {name: value for name, value in sizing.items() if value is not None}
    with Client(server, token) as client:
        _check_system(client, document)
        upload_recordings(client, document, recordings)
        job = run_job(client, EXPERIMENT, body, progress, _make_version_check(client, document))
        cells = _results(client, f"/api/experiments/{job['id']}/records.json")
        if not isinstance(cells, list):
            raise _too_old(client)
        experiment.cells = [LocalCell(**{name: cell[name] for name in CELL_FIELDS}, tail=b64decode(cell["tail"])) for cell in cells]
        return EXPERIMENT.locate_page(client, job)


def remote_hunt(
    server: str, token: str | None, document: ScenarioDocument, first_seed: int, seeds: int, model: str, progress: Progress | None
) -> tuple[Tally, Shrinking | None, str]:
    """The tally of a hunted `document` and the shrinking of its earliest violation, as the server computes them, and its page's URL."""
    # `config` keeps the server from turning on a nemesis whose rate is 0.
    body = {"document": document.document(), "config": document.config, "first_seed": first_seed, "seeds": seeds, "model": model}
    with Client(server, token) as client:
        _check_system(client, document)
        job = run_job(client, HUNT, body, progress, _make_version_check(client, document))
        raw = _job(client, HUNT, _results(client, f"/api/hunts/{job['id']}/?raw=true")).get("raw")
        if raw is None:
            raise _too_old(client)
        return raw["tally"], raw["shrinking"], HUNT.locate_page(client, job)


def _check_system(client: Client, document: ScenarioDocument) -> None:
    if client.get(f"/api/systems/{document.system}/") is None:
        raise DistvizError(
            f"The server {client.url} does not have the system {document.system}: add its file to the server's folder of "
            "custom systems, or leave out server.",
            "system",
        )


def run_job(
    client: Client, kind: JobKind, body: Mapping[str, object], progress: Progress | None, check: Callable[[Job], None] | None = None
) -> Job:
    """Create a job and wait until it is done. If the wait ends early, by Ctrl-C or an error, the job is cancelled.

    check: sees every state of the job, because after an upgrade the server restarts it with its new engine.
    """
    job = _create(client, kind, json.dumps(body).encode())
    try:
        job = _wait(client, kind, job, progress, check)
    except BaseException:
        _cancel(client, kind, job)
        raise
    page = kind.locate_page(client, job)
    if job["state"] == "cancelled":
        raise DistvizError(f"The {kind.noun} {page} was cancelled on the server.", "server")
    if job["state"] != "done" or job["error"]:
        raise DistvizError(f"The {kind.noun} {page} did not finish: {client.safe(job['error'] or 'the server gave no reason.')}", "server")
    return job


def _create(client: Client, kind: JobKind, body: bytes) -> Job:
    key = {"Idempotency-Key": uuid4().hex} if kind.stored_as == "experiment" else {}
    try:
        return _job(client, kind, client.request("POST", kind.route, body, key))
    except KeyboardInterrupt:
        if key:  # the server may have created it; the same request returns its id
            with suppress(DistvizError):
                _cancel(client, kind, _job(client, kind, client.request("POST", kind.route, body, key, CONNECT_S)))
        raise


def _wait(client: Client, kind: JobKind, job: Job, progress: Progress | None, check: Callable[[Job], None] | None) -> Job:
    pause_s, unattended = FIRST_POLL_S, 0
    while True:
        if check:
            check(job)
        if progress:
            progress(job["done"], job["total"] if "total" in job else job["seeds"])
        if job["state"] not in ("queued", "running"):
            return job
        unattended = unattended + 1 if job["unattended"] else 0
        if unattended == UNATTENDED_POLLS:
            warnings.warn(f"The {kind.noun} is queued, but no worker of {client.url} is responding.", RuntimeWarning, stacklevel=2)
        time.sleep(pause_s)
        pause_s = min(1.5 * pause_s, LAST_POLL_S)
        found = client.get_with_retries(f"{kind.route}{job['id']}/" + (f"?since={job['stamp']}" if "stamp" in job else ""))
        if found is None:
            raise DistvizError(f"The {kind.noun} was deleted from the server {client.url}.", "server")
        job = _job(client, kind, found)


def _make_version_check(client: Client, document: ScenarioDocument) -> Callable[[Job], None]:
    return partial(_check_version, client, document, engine_version(document.document()))


def _check_version(client: Client, document: ScenarioDocument, version: str, job: Job) -> None:
    theirs = client.safe(job["engine_version"])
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


def _cancel(client: Client, kind: JobKind, job: Job) -> None:
    try:
        client.request("POST", f"/api/{kind.stored_as}s/{job['id']}/cancel/", timeout_s=CONNECT_S)
    except ServerError as error:
        if error.status != 404:
            warnings.warn(f"The {kind.noun} {kind.locate_page(client, job)} could not be cancelled. {error}", RuntimeWarning, stacklevel=2)


def _results(client: Client, path: str) -> object:
    try:
        return client.get_with_retries(path)
    except ServerError as error:
        if error.status != -1:
            raise
        return None


def _job(client: Client, kind: JobKind, content: object) -> Job:
    with suppress(ValueError):
        if isinstance(content, dict) and {*Job.__required_keys__, *kind.fields} <= content.keys():
            return cast(Job, content | {"id": str(UUID(str(content["id"])))})
    raise _too_old(client)


def _too_old(client: Client) -> DistvizError:
    return DistvizError(f"The server {client.url} does not return the results that this version of distviz reads: upgrade it.", "server")
