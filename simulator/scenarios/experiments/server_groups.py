"""A sizing varies one group of a load balancer's servers. This module picks that group and reports the size of the whole pool."""

import re
from collections.abc import Sequence
from typing import TypedDict

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.axes import with_cell
from simulator.scenarios.experiments.results import Plan
from simulator.scenarios.mistake import Phrase

_TOTAL = N_("This counts only server group {group}. With the other groups, the total is {total} (now: {today}).")


class PoolSize(TypedDict):
    """The sized group, counted from 1, and the active servers of all groups: with the tested count, and in the scenario."""

    group: int
    total: int
    today: int


def main_group(document: ScenarioDocument) -> str | None:
    """The path of the count of the largest active group; None for a system without server groups."""
    counts = _active(document)
    return f"servers.{max(counts, key=counts.__getitem__)}.count" if counts else None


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


def total_note(pool: PoolSize) -> Phrase:
    """The sentence that follows a count of the sized group."""
    return Phrase(_TOTAL, **pool)


def pool_title(pool: PoolSize, count: int) -> Phrase:
    """The replacement for "3 servers" in a title."""
    return Phrase(N_("{total} servers in total ({count} in group {group})"), total=pool["total"], count=count, group=pool["group"])


def _active(document: ScenarioDocument) -> dict[int, int]:
    groups = document.config["servers"] if document.system == "load_balancer" else []
    return {index: group["count"] for index, group in enumerate(groups) if not (group.get("backup") or group.get("disabled"))}
