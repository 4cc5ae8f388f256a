"""Saves the diagram of the workbench as it is drawn, and finds it again from any of its runs.

A diagram need not be a valid scenario. Its runs, and the scenario as which it was saved, follow it.
"""

from contextlib import suppress
from dataclasses import dataclass
from typing import cast
from uuid import UUID

from django.db import transaction

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who, can_see, mine, needs_create
from simulator.runs.disk.space import needs_space
from simulator.runs.models import Run
from simulator.runs.my_work.grouping import file_diagram, item_of
from simulator.runs.my_work.models import Diagram, DiagramVersion
from simulator.runs.my_work.setups import get_setup
from simulator.runs.owners.owned import Visibility
from simulator.runs.owners.quota import needs_quota
from simulator.runs.revisions import FIELD, revision_of
from simulator.runs.runs.layout import set_layout
from simulator.runs.shelf import change_scenario
from simulator.runs.write_turns import write_turn
from simulator.scenarios.checked import loaded
from simulator.scenarios.document import bare
from simulator.stage.data import JsonObject

SUPERSEDED = N_("This diagram has a newer version.")


@dataclass(frozen=True, slots=True)
class Edit:
    """run: the one on the stage. is_simulated: whether it is that of `document`. origin: the run with which the page was opened.

    revision: that of the stored diagram as the page knows it, or "". None replaces whatever is stored.
    """

    document: JsonObject
    run: Run | None
    is_simulated: bool
    origin: Run | None
    revision: str | None


def save_diagram(key: UUID, edit: Edit, who: Who) -> Diagram:
    """Store the diagram of `edit.origin` if that has one, and otherwise the diagram `key`.

    Raises Mistake (409) if the stored one is newer than the page knows.
    """
    needs_create(who)
    needs_space()
    document = loaded(edit.document, "document")
    with write_turn(), transaction.atomic():
        diagram = _lock_or_begin(key, edit.origin, who)
        is_repeated = diagram.document == document  # the response to the same request may have been lost
        if diagram.document and not is_repeated and edit.revision not in (None, revision_of(diagram.document)):
            raise Mistake(FIELD, SUPERSEDED, status=409)
        diagram.document = document
        if edit.run:
            diagram.run = edit.run
            diagram.versions.get_or_create(run=edit.run)
        if edit.run and edit.is_simulated:
            _adopt_run(diagram, edit.run, who)
        diagram.save()
        diagram.refresh_from_db()  # PostgreSQL respells some numbers, which would change the revision
        file_diagram(diagram, edit.origin, who)
    return diagram


def find_diagram(run: Run, who: Who) -> Diagram | None:
    """The user's diagram of which `run` shows the latest or an earlier version."""
    own = mine(who, Diagram.objects.select_related("run")).order_by("-created")
    if found := own.filter(versions__run=run).first():
        return found
    saved_as = own.filter(scenario=run.scenario_id) if run.scenario_id else []
    return next((diagram for diagram in saved_as if is_latest(diagram, run)), None)


def is_latest(diagram: Diagram, run: Run) -> bool:
    """Whether `run` simulates the same as the diagram's last run."""
    return diagram.run is not None and get_setup(diagram.run) == get_setup(run)


def find_run(diagram: Diagram, who: Who) -> Run | None:
    """The run that simulates the diagram as it is now, if there is one."""
    version = diagram.versions.filter(run=diagram.run_id).first()
    return diagram.run if version and version.document == diagram.document and can_see(who, diagram.run) else None


def find_drawn(run: Run) -> JsonObject | None:
    """What the owner of `run` had on the canvas with it, including the components that could not run yet."""
    owned = DiagramVersion.objects.filter(run=run, diagram__owner=run.owner_id, diagram__session_key=run.session_key)
    return owned.filter(document__isnull=False).order_by("-pk").values_list("document", flat=True).first()


def follow_layout(run: Run, layout: JsonObject) -> None:
    """Give a title or positions, which a program has set on `run`, to the diagrams whose last run it is."""
    for diagram in Diagram.objects.filter(run=run, owner=run.owner_id, session_key=run.session_key):
        positions = _get_positions(diagram.document) | _get_positions(layout)  # the run lacks the unconnected components
        diagram.change(layout | {"positions": positions})
        item_of(diagram).update(stamp="")


def _get_positions(document: JsonObject) -> JsonObject:
    return cast(JsonObject, document.get("positions", {}))


def _lock_or_begin(key: UUID, origin: Run | None, who: Who) -> Diagram:
    """A diagram that was just begun has an empty document."""
    diagram = Diagram.objects.select_for_update().filter(pk=key).first()
    if diagram and not who.made(diagram):
        raise Mistake("", N_("This item belongs to another user."), status=403)
    if not diagram and origin and (found := find_diagram(origin, who)):  # another tab has begun it
        diagram = Diagram.objects.select_for_update().get(pk=found.pk)
    if diagram:
        return diagram
    needs_quota(who)
    diagram = Diagram.objects.create(pk=key, document={}, run=origin, **who.marks())
    if origin:
        diagram.versions.create(run=origin)
        if origin.scenario and who.made(origin.scenario) and get_setup(origin.scenario) == get_setup(origin):
            diagram.link(origin.scenario)
    return diagram


def _adopt_run(diagram: Diagram, run: Run, who: Who) -> None:
    version = diagram.versions.filter(run=run)
    if run.visibility != Visibility.PRIVATE:  # its readers must not see what was drawn after it was shared
        version = version.filter(document__isnull=True)
    version.update(document=diagram.document)
    if not who.made(run):
        return
    names = {part["name"] for part in run.document["config"]["parts"]}
    positions = {name: place for name, place in _get_positions(diagram.document).items() if name in names}
    layout = {"title": diagram.document["title"], "positions": positions}
    if changes := {name: value for name, value in layout.items() if value != run.document.get(name, {})}:
        set_layout(run, changes, who)
    _update_scenario(diagram, run, who)


def _update_scenario(diagram: Diagram, run: Run, who: Who) -> None:
    """Others rely on a shared scenario, and one that was changed elsewhere has edits of its own, so both stay as they are."""
    scenario = diagram.scenario
    if scenario is None or scenario.visibility != Visibility.PRIVATE:
        return
    texts = {name: value for name, value in scenario.document.items() if name in ("title", "text") or name not in bare(scenario.document)}
    document = bare(run.document) | {name: get_setup(run)[name] for name in ("actions", "seed")} | texts
    with suppress(Mistake):  # My work then shows that the two differ
        diagram.link(change_scenario(scenario, who, document, revision=diagram.scenario_revision))
