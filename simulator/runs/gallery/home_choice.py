"""The featured scenarios on the home page and their order: the default, or a choice by staff."""

import logging
from collections.abc import Container, Iterable

from django.db import transaction

from simulator.engine.words import N_
from simulator.runs import Forbidden, Mistake
from simulator.runs.access import Who
from simulator.runs.gallery import versions
from simulator.runs.gallery.catalogue import Line
from simulator.runs.models import Version
from simulator.runs.revisions import require_revision
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.home import PLACES, Choice, Featured, home
from simulator.scenarios.home import Picture as Picture  # for the admin, which does not import scenarios

log = logging.getLogger(__name__)


def choice() -> Choice:
    """The current choice."""
    newest = Version.objects.filter(scenario=None).first()
    return parse_choice(newest and newest.document)


def parse_choice(document: dict[str, object] | None) -> Choice:
    """Parse a stored choice. Falls back to the default if it is null or is not valid in this version."""
    if document is None:
        return default_choice()
    try:
        return _parsed(document)
    except Mistake as error:
        log.warning("the stored home page choice is invalid: %s", error)
        return default_choice()


def default_choice() -> Choice:
    """The built-in choice."""
    return Choice(featured=home().featured)


def choose(document: dict[str, object] | None, who: Who, revision: str | None = None) -> None:
    """Store a new choice. None restores the default. Raises Mistake for an invalid field, or if `revision` is outdated."""
    if who.role != "staff":
        raise Forbidden(N_("Only staff can change the home page."))
    chosen = None if document is None else dump_choice(_parsed(document))
    with transaction.atomic():
        require_revision(revision, dump_choice(choice()))
        versions.record(chosen, who)


def dump_choice(chosen: Choice) -> dict[str, object]:
    """The JSON that is stored and edited."""
    return chosen.model_dump(mode="json", by_alias=True)


def featured(chosen: Choice, available: Container[str]) -> list[Featured]:
    """The chosen scenarios in order. Each one that is not `available` is replaced by a default one."""
    taken = {entry.scenario for entry in chosen.featured}
    spare = (entry for entry in home().featured if entry.scenario in available and entry.scenario not in taken)
    entries = [entry if entry.scenario in available else next(spare, None) for entry in chosen.featured]
    return [entry for entry in (*entries, *spare) if entry is not None][:PLACES]


def in_default_order(lines: Iterable[Line]) -> list[Line]:
    """Built-in scenarios, headed by those that home.json names, and then saved scenarios in their given order."""
    first = {key: place for keys in home().first.values() for place, key in enumerate(keys)}
    return sorted(lines, key=lambda line: (not line.builtin, first.get(line.key, len(first)), line.place if line.builtin else 0))


def system_rank(key: str) -> int:
    """The position of a system in a list of scenarios. Custom systems come last."""
    return [*home().first, key].index(key)


def _parsed(document: dict[str, object]) -> Choice:
    chosen = checked(Choice, loaded(document))
    if len({entry.scenario for entry in chosen.featured}) < len(chosen.featured):
        raise Mistake("featured", N_("A scenario can appear on the home page only once."))
    return chosen
