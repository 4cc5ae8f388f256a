"""Prepares a scenario for a log that comes without the proxy configuration from which the scenario may have been imported."""

from dataclasses import replace

from simulator.engine.words import N_
from simulator.importers.logs import SplitLog
from simulator.inputs.errors import InputError
from simulator.scenarios.document import ScenarioDocument, bare, parse
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.pool_documents import has_several_pools
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config import Config

NO_ROUTES = N_("All requests take the main route. Add the proxy configuration to give each its own.")


def fit_to_log(
    document: ScenarioDocument | None, log: Recording | SplitLog
) -> tuple[ScenarioDocument | None, Recording, dict[str, Recording]]:
    """The scenario, the recording that it is to replay, and those of all pools by their keys.

    Classes of routes and methods fit only the recording that they were made for, so with another they are dropped.
    """
    recordings = {pool.key: pool for pool in log.recordings.values()} if isinstance(log, SplitLog) else {log.key: log}
    if own := next((recordings[key] for key in (document.recordings() if document else ()) if key in recordings), None):
        return document, own, recordings
    busiest = next(iter(recordings.values()))
    if document and has_several_pools(document):
        raise InputError("The scenario has several pools, so the log must be split by their configuration. Add --proxy-config FILE.")
    if document and isinstance(config := document.options, Config) and any(each.kind is not None for each in config.classes):
        document = parse(bare(document.document()) | {"config": document.config | {"classes": []}})
        busiest = replace(busiest, warnings=[*busiest.warnings, Phrase(NO_ROUTES)]) if config.routes else busiest
    return document, busiest, recordings
