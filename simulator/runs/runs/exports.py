"""Takes a Run out of the database as files for other tools, and in again."""

from collections.abc import Iterator


from simulator.engine.system import find_system
from simulator.stage import codec
from simulator.exports import contents
from simulator.exports.run_document import parts_of
from simulator.runs.access import Who, needs_create
from simulator.runs.privacy.exported_logs import alias_endpoints, check_hashes, replace_keys, seal_endpoints
from simulator.runs.privacy.redaction import hidden_from, redacted_run
from simulator.runs.models import Recording, Run
from simulator.custom_systems.folder import engine_of
from simulator.runs.owners.owned import Visibility
from simulator.runs.owners.owner_keys import usable_by_owner
from simulator.runs.owners.quota import needs_quota
from simulator.runs.program_runs.importing import import_program_run
from simulator.runs.program_runs.storage import is_recorded, stored
from simulator.inputs.exported_columns import exported_failures
from simulator.inputs.exported_facts import exported_facts
from simulator.inputs.exported_fit import exported_fit
from simulator.inputs.exported_kinds import exported_kinds
from simulator.runs.recordings.storage import inputs_of, keep
from simulator.runs.runs.creation import create_run
from simulator.inputs.documents import check_document, recordings_in
from simulator.runs.runs.presentation import operations, stored_payloads
from simulator.runs.runs.recompute import came_from
from simulator.runs.runs.worker import prepare
from simulator.scenarios.document import parse
from simulator.stage.explanation import STORY_EVENTS_AT_MOST

COMPUTED_ANEW = ("requests", "messages", "shiviz", "chrome-trace")
"""Exports that hold more than what is stored of a Run."""


def engine_of_export(run: Run, name: str) -> str:
    """The version of the engine that computed what the export called `name` holds."""
    return engine_of(run.document) if name in COMPUTED_ANEW else run.engine_version


def document_parts(run: Run, who: Who | None = None) -> dict:
    """The whole Run: all that it was made from, and what came out. Columns are arrays, the series an iterator. who: for whom, else its owner."""
    seen = redacted_run(run, who) if who else run
    if is_recorded(run):
        return parts_of(seen, {key: recording.document() for key, recording in stored(run).items()}, export_series(run))
    inputs = inputs_of(parse(run.document), run)
    names = _names_of(run, list(inputs), who)
    if who:
        check_hashes(inputs, run, who)
    if who and hidden_from(run, who).has_log:
        aliased = {key: alias_endpoints(log, run, who) for key, log in inputs.items()}
        seen.document = replace_keys(seen.document, aliased, run, who)
        recordings = {log.key: _arrays(log) | {"name": names.get(key, log.key)} for key, log in aliased.items()}
    else:
        recordings = {key: _arrays(seal_endpoints(log, run)) | {"name": names.get(key, key)} for key, log in inputs.items()}
    return parts_of(seen, recordings, export_series(run))


def import_document(document: dict, who: Who) -> Run:
    """A new Run from an exported document; it ends with the same digest, or tells what an older engine had made of it."""
    needs_create(who)
    needs_quota(who)
    checked = check_document(document)
    system = checked["scenario"].get("system")
    if isinstance(system, str) and (facts := find_system(system)) and facts.replays_program:
        return import_program_run(checked, parse(checked["scenario"]), who)
    for recording in recordings_in(checked).values():
        keep(recording, who)
    whole = parse(checked["scenario"]).document()
    older = came_from(checked["engine_version"], checked["digest"], checked["summary"], checked["scenario"].get("config"), today=engine_of(whole))
    return create_run(checked["scenario"], who, checked["seed"], journal=checked["journal"], older=older)


def export_requests(run: Run) -> Iterator[dict]:
    """Every request of a Run, computed again (Segments may hold a sample), one dict a row; bounded by its budget.

    In the order in which they ended, those that never did last. Mistake where the Run itself did not end.
    """
    return contents.requests(run, lambda: prepare(run))


def export_messages(run: Run) -> Iterator[dict]:
    """Every message of a Run of a protocol, computed again, one dict a row: times in ns, from whom, to whom, what became of it.

    `values` are the message's fields as JSON, in their order; `cause` is the event that sent it, -1 for none.
    """
    return contents.messages(run, lambda: prepare(run))


def export_history(run: Run) -> Iterator[dict]:
    """What the clients saw, as a history the way Jepsen writes it, one dict an entry."""
    return contents.history(run, lambda: operations(run))


def export_text(run: Run, form: str) -> Iterator[str]:
    """A Run of a protocol for another tool, piece by piece; `form`: "shiviz", "chrome-trace" or "edn"."""
    if form == "edn":
        return contents.history_edn(run, lambda: operations(run))
    return contents.events(run, lambda: prepare(run), form, STORY_EVENTS_AT_MOST)


def export_series(run: Run) -> Iterator[dict]:
    """The samples of all stored Segments in order, one dict a row: at_ns first, then what the system samples."""
    for payload in stored_payloads(run):
        yield from contents.series(codec.table(payload, "samples"))


def _names_of(run: Run, keys: list[str], who: Who | None) -> dict[str, str]:
    """What the owner of `run` calls these Recordings, those that `who` may see: the same requests may lie there under somebody else's name, too."""
    rows = Recording.objects.filter(key__in=keys)
    shared, own = rows.exclude(visibility=Visibility.PRIVATE), rows.filter(usable_by_owner(run))
    seen = own if who is None or who.made(run) or who.role == "staff" else own.none()
    return dict(shared.values_list("key", "name")) | dict(seen.values_list("key", "name"))


def _arrays(recording) -> dict:
    """The requests of a Recording, for whoever may see the Run."""
    demand, more = recording.demand_ns, {name: getattr(recording, name) for name in ("asked", "endpoint", "hashed", "kind")}
    return {"name": recording.name, "arrival_ns": recording.arrival_ns, "demand_ns": demand, **exported_fit(recording),
            **{name: column for name, column in more.items() if column is not None}, **exported_failures(recording),
            **exported_facts(recording), **exported_kinds(recording),
            **({"endpoints": list(recording.endpoints)} if recording.endpoints else {})}
