"""Applies a fix to the diagram as its owner drew it. The search for the fix knows only the components that can run."""

from contextlib import suppress
from operator import itemgetter
from typing import cast
from uuid import uuid4

from django.db import DatabaseError

from simulator.runs import Mistake
from simulator.runs.access import Who, mine
from simulator.runs.models import Experiment, Run
from simulator.runs.my_work.diagrams import Edit, save_diagram
from simulator.runs.my_work.grouping import DIAGRAMS, group, item_of
from simulator.runs.my_work.models import Diagram, DiagramVersion, Role
from simulator.runs.my_work.setups import get_setup
from simulator.stage.data import JsonObject

IDENTITIES = {"parts": ("name",), "links": ("source", "target")}
"""The fields that identify an entry in each list that a fix can change."""


def draw_fix(run: Run, search: Experiment, who: Who) -> None:
    """Give `run` a new diagram, if it is that of a scenario that was saved with a fix of `search`, and `who` drew the original."""
    if search.plan["kind"] != Role.FIX or run.document["system"] != DIAGRAMS or run.scenario_id in (None, search.scenario_id):
        return
    with suppress(DatabaseError, Mistake):  # `run` exists, so its request must succeed
        group(who)
        if drawn := _find_searched(search, who):
            document = _apply_changes(drawn, search.document, run.document)
            save_diagram(uuid4(), Edit(document, run, is_simulated=True, origin=run, revision=None), who)


def _find_searched(search: Experiment, who: Who) -> JsonObject | None:
    """What the user last had on the canvas with the setup of `search`."""
    own = mine(who, Diagram.objects.filter(work_item__row__in=item_of(search).values("row")))
    versions = DiagramVersion.objects.filter(diagram__in=own).select_related("diagram", "run").defer("run__summary")
    for version in versions.order_by("-pk").iterator():
        drawn: JsonObject | None = version.diagram.document if version.diagram.run_id == version.run_id else version.document
        if drawn and _sort_actions(get_setup(version.run)) == _sort_actions(get_setup(search)):
            return drawn
    return None


def _sort_actions(setup: JsonObject) -> JsonObject:
    actions = cast(list[JsonObject], setup["actions"])
    return setup | {"actions": sorted(actions, key=itemgetter("at_ns"))}


def _apply_changes(drawn: JsonObject, before: JsonObject, after: JsonObject) -> JsonObject:
    """A three-way merge: `drawn` with the values in which `after` differs from `before`."""
    merged = {name: value for name, value in drawn.items() if name in after or name not in before}
    for name, new in after.items():
        ours, old = drawn.get(name), before.get(name)
        if name in before and new == old:
            continue
        if isinstance(ours, dict) and isinstance(old, dict) and isinstance(new, dict):
            merged[name] = _apply_changes(ours, old, new)
        elif name in IDENTITIES:
            indexed = (_index_entries(cast(list[JsonObject], entries or []), IDENTITIES[name]) for entries in (ours, old, new))
            merged[name] = list(_apply_changes(*indexed).values())
        else:
            merged[name] = new
    return merged


def _index_entries(entries: list[JsonObject], fields: tuple[str, ...]) -> JsonObject:
    return {repr([entry.get(field) for field in fields]): entry for entry in entries}
