"""Applies remedies to the user's diagram, as far as the request's locks and permissions allow."""

from collections.abc import Sequence
from typing import NamedTuple

from pydantic import ValidationError

from simulator.engine.remedy import SERVERS, Remedy
from simulator.scenarios.document import ScenarioDocument, bare, parse
from simulator.scenarios.mistake import Mistake
from simulator.studies.fix.locks import breaks_lock, check_locks, list_locked_options
from simulator.studies.fix.request import FixRequest
from simulator.studies.fix.tasks import Candidate, Item
from simulator.studies.question.trials import get_diagram
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.calls import list_links
from simulator.systems.architecture.remedies.draft import apply_remedy
from simulator.systems.architecture.remedies.menu import KINDS, list_remedies
from simulator.systems.architecture.remedies.observed import Observed

IMPLIED_LOCKS = {
    "timeouts": ("parts.patience_ms", "parts.header_s", "links.pool_timeout_ms"),
    "limits": ("parts.threads", "parts.backlog", "parts.connections"),
}
"""See `list_locked_options`."""


class Changed(NamedTuple):
    """The scenario with some remedies, without its texts."""

    document: ScenarioDocument
    remedies: list[Remedy]


def check_diagram_locks(locks: Sequence[str], config: Config) -> None:
    """Raises Mistake for a lock that names nothing."""
    check_locks(locks, KINDS, with_all_links(config))


def with_all_links(config: Config) -> Config:
    """The same diagram, in which the links that have the defaults are listed too."""
    return config.model_copy(update={"links": list_links(config)})


def list_unlocked(document: ScenarioDocument, request: FixRequest, observed: Observed) -> list[Remedy]:
    """The remedies that give a valid scenario and break no lock, whether or not they need a permission."""
    config = get_diagram(document)
    remedies = [remedy for remedy in list_remedies(config, observed) if remedy.kind not in request.locks]
    return [remedy for remedy in remedies if _accept(document, request, _try_remedy(config, remedy))]


def build_menu(remedies: Sequence[Remedy], request: FixRequest) -> list[Item]:
    """Those of the remedies that are allowed."""
    allowed = {remedy.key: remedy for remedy in remedies if remedy.needs is None or remedy.needs in request.allow}
    return [
        Item(
            key=key,
            setting=remedy.setting,
            companions=[other for other in remedy.companions if other in allowed],
            added=remedy.added if remedy.kind == SERVERS else 0,
        )
        for key, remedy in allowed.items()
    ]


def apply_candidate(document: ScenarioDocument, request: FixRequest, observed: Observed, candidate: Candidate) -> Changed | None:
    """None if a remedy no longer applies after the earlier ones, or if together they are invalid or break a lock."""
    config, remedies = get_diagram(document), []
    for key in candidate:
        remedy = next((remedy for remedy in list_remedies(config, observed) if remedy.key == key), None)
        if remedy is None or (changed := _try_remedy(config, remedy)) is None:
            return None
        config = changed
        remedies.append(remedy)
    accepted = _accept(document, request, config)
    return Changed(accepted, remedies) if accepted else None


def _try_remedy(config: Config, remedy: Remedy) -> Config | None:
    try:
        return apply_remedy(config, remedy)
    except ValidationError:
        return None


def _accept(document: ScenarioDocument, request: FixRequest, config: Config | None) -> ScenarioDocument | None:
    """The scenario's actions may need what a remedy removes, such as the autoscaler."""
    if config is None or _is_locked(request.locks, get_diagram(document), config):
        return None
    try:
        return parse(bare(document.document()) | {"config": config.model_dump(mode="json")})
    except Mistake:
        return None


def _is_locked(locks: Sequence[str], before: Config, after: Config) -> bool:
    """A remedy may spell out a link that was implicit, which changes their order."""
    paths = list_locked_options(locks, KINDS, IMPLIED_LOCKS)
    if not paths:
        return False
    before, after = with_all_links(before), with_all_links(after)
    links = {(link.source, link.target): link for link in after.links}
    aligned = [links[link.source, link.target] for link in before.links]
    return breaks_lock(paths, before, after.model_copy(update={"links": aligned}))
