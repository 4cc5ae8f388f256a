"""A stored run as JSON for one viewer, and its segments."""

from collections.abc import Iterator
from uuid import UUID

from simulator.engine.words import N_
from simulator.runs.access import Who, can_change, can_see
from simulator.runs.models import Comparison, Run, Segment
from simulator.runs.privacy.proxy_names import show_to
from simulator.runs.privacy.redaction import redact
from simulator.runs.scheduling.workers import unattended
from simulator.scenarios.mistake import Mistake
from simulator.stage import codec
from simulator.stage import run_json as plain
from simulator.stage.data import JsonObject


def run_json(run: Run, who: Who) -> JsonObject:
    """The run as REST and sockets send it. Only redaction queries the database, and only once."""
    waiting = {"unattended": unattended(run)}
    return redact(plain.run_json(show_to(run, who)) | waiting | ownership(run, who), run, who)


def status_key(run: Run) -> str:
    """The state of `run` with the reason it is waiting. Subscribers are notified when this string changes."""
    return f"{run.state} unattended" if unattended(run) else str(run.state)


def ownership(item: Run | Comparison, who: Who) -> JsonObject:
    """The fields that say who may do what with `item`."""
    return {
        "visibility": item.visibility,
        "kept": item.kept is not None,
        "mine": can_change(who, item),
        "can_act": who.may_create and can_see(who, item),
    }


def segment_payload(run: Run, number: int) -> bytes | None:
    """The packed segment, wherever in the lineage it is stored; None if it is not stored yet."""
    if not 0 <= number < run.segment_count:
        return None
    return payload_of(run.holder(number), number)


def stored_payloads(run: Run) -> Iterator[bytes]:
    """The packed segments in order. Raises Mistake (404) if the run is deleted meanwhile."""
    for number in range(run.segment_count):
        payload = segment_payload(run, number)
        if payload is None:
            raise Mistake("", N_("This run was deleted while it was being read."), status=404)
        yield payload


def operations(run: Run) -> list[JsonObject]:
    """Every client operation in the stored segments, in the order of invocation."""
    found: dict[int, JsonObject] = {}
    for payload in stored_payloads(run):
        found |= {row["id"]: row for row in codec.table(payload, "operations")}
    return [found[id] for id in sorted(found)]


def payload_of(holder: UUID, number: int) -> bytes | None:
    """The packed segment `number` that is stored for the run `holder` itself."""
    found = Segment.objects.filter(run=holder, number=number).values_list("payload", flat=True).first()
    return None if found is None else bytes(found)
