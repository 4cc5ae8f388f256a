"""A sizing varies one group of a load balancer's servers. This module picks that group and reports the size of the whole pool."""

import re
from collections.abc import Sequence
from typing import cast

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.axes import with_cell
from simulator.studies.experiment.results import Plan, PoolSize


def main_group(document: ScenarioDocument) -> str | None:
    """The path of the count of the largest active group; None for a system without server groups."""
    counts = _active(document)
    return f"servers.{max(counts, key=counts.__getitem__)}.count" if counts else None


def default_sized(document: ScenarioDocument) -> str | None:
    """The path of the count that a sizing proposes to vary: the main group's, or that of an architecture's busiest service."""
    if document.system != "architecture":
        return main_group(document)
    from simulator.systems.architecture.config import Config  # loads that system
    from simulator.systems.architecture.estimates.busiest import find_busiest_service

    busiest = find_busiest_service(cast(Config, document.options))
    return f"parts.{busiest.part}.instances" if busiest else None


def pool_size(document: ScenarioDocument, plan: Plan, at: Sequence[int], count: int | None) -> PoolSize | None:
    """The pool of the sizing's cell `at` with `count` servers in the sized group. None if `count` is already the whole pool."""
    found = plan["sizing"] and re.fullmatch(r"servers\.([0-9]+)\.count", plan["sizing"]["servers"])
    if not found or count is None:
        return None
    varies_servers = any(axis["path"].partition(".")[0] == "servers" for axis in plan["axes"])
    group, counts = int(found[1]), _active(with_cell(document, [dict(axis) for axis in plan["axes"]], at) if varies_servers else document)
    if group not in counts or len(counts) < 2:
        return None
    return {"group": group + 1, "total": sum(counts.values()) - counts[group] + count, "today": sum(_active(document).values())}


def _active(document: ScenarioDocument) -> dict[int, int]:
    return document.options.active_counts() if document.system == "load_balancer" else {}  # type: ignore[attr-defined]
