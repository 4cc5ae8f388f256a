"""The user's names for the pool and the servers of a run. Its trace, its actions and its summary have only ids."""

from simulator.importers.deferred import proxies
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.document_json import ScenarioJson
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.server_names import list_names
from simulator.scenarios.stored_documents import parse_stored
from simulator.stage.json_types import NamesJson, StageSummary


def read_named(raw: ScenarioJson) -> ScenarioDocument | None:
    """The scenario of a run, if it has names and can still be read. Others are not parsed, because lists call this for every run."""
    origin = raw.get("proxy")
    if raw["system"] != "load_balancer" or not (isinstance(origin, dict) and origin.get("names")):
        return None
    try:
        return parse_stored(dict(raw))
    except Mistake:
        return None


def name_changes(summary: StageSummary | None, document: ScenarioDocument | None) -> StageSummary | None:
    """A translated summary with the names in its lines to change. document: a result of `read_named`."""
    if not (document and document.proxy and summary and "changes" in summary):
        return summary
    return {**summary, "changes": proxies.enter_names(summary["changes"], document.proxy)}


def names_json(document: ScenarioDocument) -> NamesJson:
    """The names of a result of `read_named`."""
    assert document.proxy and document.proxy.names
    return {"pool": document.proxy.names.pool, "servers": list_names(document)}
