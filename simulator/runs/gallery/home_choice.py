"""Which Scenarios stand on the home page, and in which order: as they come with the product, or as staff chose."""

import logging
from collections.abc import Container
from typing import Any, cast

from simulator.engine.words import N_
from simulator.runs import Forbidden, Mistake
from simulator.runs.access import Who
from simulator.runs.gallery import versions
from simulator.runs.models import Version
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.home import PLACES, Choice, Featured, Picture, home

__all__ = ["Choice", "Picture", "choice", "choose", "featured", "understood", "usual"]
log = logging.getLogger(__name__)


def choice() -> Choice:
    """The one in force."""
    newest = Version.objects.filter(scenario=None).first()
    return understood(newest and newest.document)


def understood(document: dict[str, Any] | None) -> Choice:
    """A stored choice; the usual one where it is null, or of another version of the product."""
    if document is None:
        return usual()
    try:
        return _parsed(document)
    except Mistake as slip:
        log.warning("a choice for the home page is not understood: %s", slip)
        return usual()


def usual() -> Choice:
    """What comes with the product."""
    return Choice(featured=home().featured)


def choose(document: dict[str, Any] | None, who: Who) -> None:
    """Put another choice in force; None is the usual one. Mistake names the field that is wrong."""
    if who.role != "staff":
        raise Forbidden(N_("Only staff can change the home page."))
    versions.keep(None if document is None else _parsed(document).model_dump(mode="json", by_alias=True), who)


def featured(chosen: Choice, there: Container[str]) -> list[Featured]:
    """Those that are `there`, in order. In place of each other one stands one of the usual."""
    taken = {one.scenario for one in chosen.featured}
    spare = (one for one in home().featured if one.scenario in there and one.scenario not in taken)
    standing = [one if one.scenario in there else next(spare, None) for one in chosen.featured]
    return [one for one in (*standing, *spare) if one is not None][:PLACES]


def _parsed(document: dict[str, Any]) -> Choice:
    chosen = cast(Choice, checked(Choice, loaded(document)))
    if len({one.scenario for one in chosen.featured}) < len(chosen.featured):
        raise Mistake("featured", N_("A scenario can appear on the home page only once."))
    return chosen
