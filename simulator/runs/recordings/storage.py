"""Recordings in the database: stored by content, found by key, and handed to Runs as inputs."""

from __future__ import annotations

from contextlib import suppress
from functools import lru_cache

from django.utils.translation import gettext

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who, can_see
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Recording
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.owners.owner_keys import same_owner, usable_by_owner
from simulator.runs.recordings.fits import Copy, find_copies, select_copies
from simulator.scenarios.mistake import kept
from simulator.importers.deferred import logs
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.pool_documents import list_recordings
from simulator.scenarios.recordings.recording import Recording as Requests  # a run needs no importer

KEPT_LOADED = 4
"""Recordings that a process keeps unpacked."""

SMALL_ROWS = 200_000
SMALL_POOLS = 4


def formats_of_logs() -> dict[str, str]:
    """The formats that are read, as people call them."""
    return {form: gettext(title) for form, title in logs.formats().items()}


def keep(read: Requests, who: Who, visibility: str = Visibility.PRIVATE, refit: bool = False) -> Recording:
    """Store what was read as this person's own, unless they have it.

    refit: if they have it, replace how it was read and fitted.
    """
    own = next((row for row in Recording.objects.defer("arrays").filter(key=read.key) if who.made(row)), None)
    if own and not refit and (read.reading is None or "reading" in own.figures):
        return own
    facts = {
        "arrays": read.to_bytes(), "refused_total": read.refused_total, "warnings": [kept(warning) for warning in read.warnings],
        "figures": logs.figures(read) | {"reading": logs.provenance(read, kept)}}
    if own:  # refitted, or kept by the first release, which remembered less of a log
        Recording.objects.filter(pk=own.pk).update(**facts)
        return Recording.objects.defer("arrays").get(pk=own.pk)
    return Recording.objects.create(key=read.key, name=read.name[:200], rows=read.rows, span_ns=read.span_ns,
                                    demand=read.demand_ns is not None, visibility=visibility, **facts, **who.marks())


def described(row: Recording) -> dict:
    """What is shown of a kept Recording: {"preview": its figures, "document": a Scenario that replays it}."""
    return web_jobs.call(_described, row.pk)


def _described(pk: int) -> dict:
    row = Recording.objects.get(pk=pk)
    recording = Requests.from_bytes(bytes(row.arrays))  # others may have the same requests under another name
    reading = reading_of(row)
    today = reading["calibration"]["servers"] if reading["calibration"] and reading["calibration"]["given"] else None
    return {"preview": logs.figures(recording) | {"reading": reading}, "document": logs.scenario(recording, None if recording.fitted else today)}


def reading_of(row: Recording) -> dict:
    """How the log behind a Recording was read, its sentences as `kept` makes them. One of the first release tells less."""
    if "reading" in row.figures:
        return row.figures["reading"]
    mean_ms = (row.figures.get("demand") or {}).get("mean_ms")
    return dict.fromkeys(("format", "format_title", "mapping", "time_is", "mean_duration_s", "work_is", "work", "calibration")) | {
        "tick_s": 0.0, "rows": row.rows, "refused": row.refused_total, "refused_rows": [], "span_s": row.span_ns / S,
        "mean_demand_s": mean_ms and mean_ms / 1000, "warnings": row.warnings, "endpoints": []}


def endpoints_of(row: Recording) -> list[str]:
    """The endpoints that a class of requests can be given, the busiest first."""
    return logs.readable(one["name"] for one in reading_of(row)["endpoints"])


def traffic_of(document: dict, owner: Owned) -> dict | None:
    """The reading of the log that somebody's result replays, to stand beside it; None where it replays none, or none that is there.

    What the lines of the log say is left out: the result may be shown to others.
    """
    key = ((document.get("config") or {}).get("arrivals") or {}).get("recording")
    if not key:
        return None
    rows = Recording.objects.defer("arrays").filter(key=key)
    own = rows.filter(same_owner(owner)).first()
    row = own or rows.exclude(visibility=Visibility.PRIVATE).first() or rows.filter(usable_by_owner(owner)).first()
    return row and {name: value for name, value in reading_of(row).items() if name not in logs.OF_LINES}


def inputs_for(document: ScenarioDocument, who: Who) -> dict[str, Requests]:
    """The Recordings that `document` and its other pools name, by key; Mistake where `who` may see none with that key."""
    inputs = {}
    for key in list_recordings(document):
        visible = [row for row in Recording.objects.defer("arrays").filter(key=key) if can_see(who, row)]
        if not visible:
            # Without the key, which is a hash over the names in the log.
            sentence = N_("config.arrivals.recording: the recording does not exist, or you do not have access to it. Ask its owner to "
                          "share it, import the same log, or choose another recording.")
            raise Mistake("config.arrivals.recording", sentence)
        preferred = [row for row in visible if who.made(row)] or visible
        inputs |= load_copies(select_copies(Recording.objects.filter(pk__in=[row.pk for row in preferred])))
    return inputs


def has_large_inputs(document: ScenarioDocument) -> bool:
    """Whether `document` names Recordings, or has so many pools, that the web server should leave it to a job."""
    if document.pools and len(document.pools.others) >= SMALL_POOLS:
        return True
    named = list_recordings(document)
    sizes = dict(Recording.objects.filter(key__in=named).values_list("key", "rows")) if named else {}
    return sum(sizes.values()) > SMALL_ROWS


def inputs_of(document: ScenarioDocument, owner: Owned | None = None) -> dict[str, Requests]:
    """The Recordings that `document` names, by key: those that are there.

    owner: the Run or Experiment that needs them. Without one, they may be any user's private copies.
    """
    return load_copies(find_copies(document.recordings(), owner))


def load_copies(copies: dict[str, Copy]) -> dict[str, Requests]:
    """The Recordings of these copies, by key: those that are still there."""
    loaded = {}
    for key, copy in copies.items():
        with suppress(Recording.DoesNotExist):  # it has just been deleted
            loaded[key] = _loaded(key, copy)
    return loaded


@lru_cache(maxsize=KEPT_LOADED)
def _loaded(key: str, copy: Copy) -> Requests:
    # The row and its fit identify the content, so the cached value never goes stale.
    return Requests.from_bytes(bytes(Recording.objects.get(pk=copy.pk, key=key).arrays))
