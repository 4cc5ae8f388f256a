"""A sizing varies one group of a load balancer's servers. This module picks that group and reports the size of the whole pool."""

import re

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase

_TOTAL = N_("This counts only server group {group}. With the other groups, the total is {total} (now: {today}).")


def main_group(document: ScenarioDocument) -> str | None:
    """The path of the count of the largest active group; None for a system without server groups."""
    counts = _active(document)
    return f"servers.{max(counts, key=counts.__getitem__)}.count" if counts else None


def total_note(document: ScenarioDocument, path: str, count: int) -> Phrase | None:
    """The number of active servers if the group at `path` has `count`; None if no other group is active."""
    found, counts = re.fullmatch(r"servers\.([0-9]+)\.count", path), _active(document)
    if found is None or int(found[1]) not in counts or len(counts) < 2:
        return None
    today = sum(counts.values())
    return Phrase(_TOTAL, group=int(found[1]) + 1, total=today - counts[int(found[1])] + count, today=today)


def _active(document: ScenarioDocument) -> dict[int, int]:
    groups = document.config["servers"] if document.system == "load_balancer" else []
    return {index: group["count"] for index, group in enumerate(groups) if not (group.get("backup") or group.get("disabled"))}
