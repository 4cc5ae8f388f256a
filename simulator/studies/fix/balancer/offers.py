"""Sorts the remedies of a load balancer into those on the search's menu, those that need a permission, and those that are withheld."""

from collections.abc import Generator
from contextlib import suppress
from dataclasses import dataclass, field

from simulator.engine.remedy import SERVERS, Permission
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.withheld import Withheld
from simulator.studies.fix.balancer.candidates import Candidates, change_options
from simulator.studies.fix.balancer.shapes import explain_shape, suits_shape
from simulator.studies.fix.balancer.withholding import Site, explain_withholding
from simulator.studies.fix.tasks import Candidate, Item
from simulator.systems.load_balancer.remedies.base import KINDS, BalancerRemedy

OPENERS = ("one_retry", "connect_timeout", "health_checks", "tcp_checks", "slot_connections")
"""The remedies after which others apply."""


@dataclass
class Offers:
    """permissions: those that some remedy needs. withheld: a sentence for each reason to withhold some."""

    menu: list[Item] = field(default_factory=list)
    permissions: set[Permission] = field(default_factory=set)
    withheld: list[Phrase] = field(default_factory=list)


def sort_remedies(candidates: Candidates, site: Site) -> Generator[None, None, Offers]:
    """The menu has the remedies that change something, alone or after one of OPENERS. It yields before it checks each."""
    offers, items = Offers(withheld=explain_shape(candidates.document)), dict[str, Item]()
    # Of equally good remedies the search takes the earlier, so KINDS is the order of preference.
    for before, remedy in sorted(_explore(candidates), key=lambda explored: [*KINDS].index(explored[1].kind)):
        yield
        if remedy.key in items or not _is_offered(candidates, site, before, remedy, offers):
            continue
        item = Item(key=remedy.key, setting=remedy.setting or remedy.key, companions=[*remedy.companions], added=remedy.added)
        if before:
            item["requires"] = before[0]
            item["companions"] = [*dict.fromkeys([*before, *remedy.companions])]
        items[remedy.key] = item
    offers.menu, offers.withheld = [*items.values()], [*dict.fromkeys(offers.withheld)]
    return offers


def _explore(candidates: Candidates) -> list[tuple[Candidate, BalancerRemedy]]:
    """The remedies of the user's setup, and then those that apply only after an opener."""
    first = {remedy.key: remedy for remedy in candidates.list_remedies(candidates.original) if not remedy.requires}
    explored: list[tuple[Candidate, BalancerRemedy]] = [((), remedy) for remedy in first.values()]
    for opener in (first[key] for key in OPENERS if key in first):
        with suppress(Mistake):
            later = candidates.list_remedies(change_options(candidates.original, opener.config))
            new = [remedy for remedy in later if remedy.key not in first or opener.key in remedy.companions]
            explored += [((opener.key,), remedy) for remedy in new if remedy.setting != (opener.setting or opener.key)]
    unsuited = {remedy.key for _before, remedy in explored if not suits_shape(candidates.document, remedy)}
    return [(before, remedy) for before, remedy in explored if unsuited.isdisjoint((*before, remedy.key))]


def _is_offered(candidates: Candidates, site: Site, before: Candidate, remedy: BalancerRemedy, offers: Offers) -> bool:
    """It adds the reason for a no to `offers`. A ladder's rungs differ only in their number, so the search finds out whether they work."""
    if remedy.kind == SERVERS or candidates.is_locked(remedy):
        return not candidates.is_locked(remedy)
    try:
        base, changed = candidates.realise(before), candidates.realise((*before, remedy.key))
        if not (base and changed and changed.config != base.config):
            return False
        needs = candidates.list_needs(changed)
    except Withheld as refusal:
        offers.withheld.append(refusal.sentence)
        return False
    except Mistake:
        return False
    if reasons := [reason for each in changed.remedies if (reason := explain_withholding(site, each))]:
        offers.withheld += map(Phrase, reasons)
        return False
    offers.permissions |= needs
    return needs <= set(candidates.request.allow)
