"""Handles uploaded logs, traces, Compose files and Kubernetes manifests, and recognises proxy configurations. Each is parsed in a job."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from typing import TYPE_CHECKING, BinaryIO, TypeVar, TypeVarTuple

from django.db import transaction
from django.utils.translation import gettext

from simulator.engine.words import N_
from simulator.importers.deferred import detection, logs
from simulator.inputs.architectures import WRONG_ENDPOINT, read_architecture, with_remarks
from simulator.inputs.simulation_inputs import Inputs, Options, combined
from simulator.runs import Mistake
from simulator.runs.access import Who, mine, needs_create
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Recording, Scenario
from simulator.runs.owners.quota import needs_quota
from simulator.runs.recordings import proxy_config
from simulator.runs.recordings.proxy_config import LogSetup
from simulator.runs.recordings.storage import keep
from simulator.runs.shelf import save_scenario
from simulator.scenarios.document import parse

if TYPE_CHECKING:
    from simulator.importers.traces.options import Cores, Pools, SamplingRate, Threads

TIME_FACTOR = 3
"""The longest log, of 20 million rows, takes two thirds of the default time limit on an idle machine."""

ADDRESS = "/api/recordings/architecture/"
"""The endpoint for traces, Compose files and Kubernetes manifests."""

ACCEPTED_FIELDS = {"traces": ["cores", "sampling_rate", "threads", "pools"], "compose": ["cores"], "kubernetes": ["cores"]}
"""The optional fields of that endpoint, by the kind of file that they apply to."""

PROXY_CONFIG = "proxy_config"
NO_SETUP = LogSetup()

_NO_LOG = {
    PROXY_CONFIG: WRONG_ENDPOINT,
    "traces": N_("The file contains traces, not a request log. Send it to /api/recordings/architecture/ to create a scenario from it."),
    "compose": N_("This is a Compose file, not a request log. Send it to /api/recordings/architecture/ to create a scenario from it."),
    "kubernetes": N_(
        "The file contains Kubernetes manifests, not a request log. Send it to /api/recordings/architecture/ to create a scenario from it."
    ),
}

T = TypeVar("T")
Arguments = TypeVarTuple("Arguments")


def preview_recording(
    file: BinaryIO, filename: str, mapping: dict[str, object] | None, who: Who, servers: int | None = None, setup: LogSetup = NO_SETUP
) -> dict[str, object]:
    """What `file` holds when it is read by `mapping` (None: as it seems), without storing it. servers: how many there are today.

    For a file of another kind, `send_to` names the endpoint to use instead.
    """
    needs_create(who)
    return read_in_job(_preview, file, filename, mapping, who, servers, setup)


def _preview(
    file: BinaryIO, filename: str, mapping: dict[str, object] | None, who: Who, servers: int | None, setup: LogSetup
) -> dict[str, object]:
    if kind := _other_kind(file, filename, mapping):
        return {
            "format": kind,
            "columns": [],
            "mapping": {},
            "rows": 0,
            "span_ns": 0,
            "warnings": [gettext(_NO_LOG[kind])],
            "send_to": proxy_config.ADDRESS if kind == PROXY_CONFIG else ADDRESS,
        }
    proxy, limits = setup.read(), logs.Limits(max_bytes=who.budget.upload_bytes)
    if proxy is None:
        return logs.preview(file, filename, mapping, limits, servers, setup.describe()).document(gettext)
    found, log = logs.preview_pools(file, filename, setup.describe_pools(proxy), mapping, limits, servers, setup.strategy or None)
    report = proxy_config.report_for(combined(Options(today=servers), None, log, proxy).document)
    return found.document(gettext) | {"proxy": report} | proxy_config.describe_survey(proxy, None, log)


def store_replay(
    file: BinaryIO,
    filename: str,
    mapping: dict[str, object] | None,
    name: str,
    who: Who,
    visibility: str = "private",
    servers: int | None = None,
    setup: LogSetup = NO_SETUP,
) -> tuple[Recording, str | None]:
    """Store a log. Returns it with the key of the scenario that replays it on `setup`, or None if the user has deleted that.

    With a configuration, each pool gets a recording, and that of the busiest is returned.
    The same content twice is one recording. A log that is imported again with a setup gets the new fit and a scenario for it.
    Raises Mistake (415) for a file of another kind.
    """
    pk, key = read_in_job(_stored, file, filename, mapping, name, who, visibility, servers, setup)
    return Recording.objects.defer("arrays").get(pk=pk), key


def import_architecture(
    file: BinaryIO,
    filename: str,
    who: Who,
    visibility: str = "private",
    *,
    cores: Cores = None,
    sampling_rate: SamplingRate = None,
    threads: Threads = None,
    pools: Pools = None,
) -> tuple[Scenario, str]:
    """Save a scenario built from the file, and return it with the file's kind. The keywords apply to the kinds in ACCEPTED_FIELDS."""
    needs_create(who)
    kind, document, remarks = read_in_job(read_architecture, file, filename, cores, sampling_rate, None, threads, pools)
    return save_scenario(dict(with_remarks(document, remarks)), who, visibility=visibility), kind


def _other_kind(file: BinaryIO, filename: str, mapping: dict[str, object] | None) -> str | None:
    """The kind of the file, or None for a request log. An explicit mapping implies a log. Raises Mistake for an unsupported kind."""
    if mapping is not None:
        return None
    if detection.is_proxy_config(file):
        return PROXY_CONFIG
    return detection.supported_kind(file, filename) or (PROXY_CONFIG if detection.is_proxy_archive(file) else None)


def _stored(
    file: BinaryIO,
    filename: str,
    mapping: dict[str, object] | None,
    name: str,
    who: Who,
    visibility: str,
    servers: int | None,
    setup: LogSetup,
) -> tuple[int, str | None]:
    if kind := _other_kind(file, filename, mapping):
        raise Mistake("file", _NO_LOG[kind], status=415)
    needs_create(who)
    needs_quota(who)
    inputs = _read_replay(file, name or filename, mapping, logs.Limits(max_bytes=who.budget.upload_bytes), servers, setup)
    document, (read, *others) = inputs.document.document(), inputs.recordings.values()
    replays = mine(who, Scenario.objects.filter(document__icontains=read.key)).order_by("-created")
    with transaction.atomic():
        known = any(who.made(row) for row in Recording.objects.defer("arrays").filter(key=read.key))
        if known and not servers and setup == NO_SETUP:
            return keep(read, who, visibility).pk, replays.values_list("key", flat=True).first()
        same = next((row for row in replays if row.document == document), None)
        scenario = same or save_scenario(document, who, visibility=visibility, confirmed=True)
        for other in others:
            keep(other, who, visibility, refit=True)
        return keep(read, who, visibility, refit=True).pk, scenario.key


def _read_replay(
    file: BinaryIO, name: str, mapping: dict[str, object] | None, limits: logs.Limits, servers: int | None, setup: LogSetup
) -> Inputs:
    """The scenario that replays a log, behind the user's proxy if they gave its configuration. The busiest pool's recording is first."""
    proxy = setup.read()
    if proxy is None:
        read = logs.read(file, name, mapping, limits, servers, setup.describe())
        return Inputs(parse(logs.replay(read)), {read.key: read})
    log = logs.read_pools(file, name, setup.describe_pools(proxy), mapping, limits, servers, setup.strategy or None)
    return combined(Options(today=servers), None, log, proxy)


def read_in_job(function: Callable[[BinaryIO, *Arguments], T], file: BinaryIO, *arguments: *Arguments) -> T:
    """Run `function(file, *arguments)` in a job."""
    file.seek(0)
    source = file.temporary_file_path() if hasattr(file, "temporary_file_path") else file.read()
    return web_jobs.call(_opened, function, source, *arguments, time_factor=TIME_FACTOR)


def _opened(function: Callable[[BinaryIO, *Arguments], T], source: str | bytes, *arguments: *Arguments) -> T:
    """Call `function` on a file that is given by its path or, if small, by its content."""
    with open(source, "rb") if isinstance(source, str) else BytesIO(source) as file:
        return function(file, *arguments)
