"""The invariants of the replicated store that only some of its designs promise. The others are not checked against them."""

import json
from collections.abc import Mapping

from simulator.engine.system import system_named
from simulator.reports.result import Summary


def unpromised(system: str, config: Mapping[str, object], summary: Summary) -> set[str]:
    """The keys of the invariants that were not checked. The summary may be empty."""
    if system != "replicated_store":
        return set()
    from simulator.systems.replicated_store.designs import design_of  # a browser loads only the system that it runs

    try:
        options = system_named(system).config.model_validate_json(json.dumps(config))
    except ValueError:  # a stored run whose design was removed
        return set()
    design, counts = design_of(options), {row["key"]: row["value"] for row in summary.get("metrics", ())}
    promised = {
        "reads_are_fresh": design.fresh(options) and not counts.get("stale"),  # clock skew voids a strict quorum's promise
        "causes_are_seen": design.causal(options),
        "leaders_have_acknowledged_writes": design.complete(options),
    }
    return {key for key, is_promised in promised.items() if not is_promised} - {row["property"] for row in summary.get("breaches", ())}
