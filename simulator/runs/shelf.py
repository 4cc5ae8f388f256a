"""Scenarios that people keep, the built-in ones, who may see a thing, and how it is forgotten."""

from django.db import transaction
from django.utils.text import slugify

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.gallery import versions
from simulator.runs.access import Who, needs_change, needs_create
from simulator.runs.disk.failures import with_reserve
from simulator.runs.disk.space import needs_space
from simulator.runs.privacy.confirmations import needs_consent, deletion_warning, sharing_warning, disclosure_warning
from simulator.runs.keys import insert, make_key, store_builtin
from simulator.runs.models import UNFINISHED, Comparison, Experiment, Hunt, Recording, Run, Scenario
from simulator.runs.my_work.grouping import retitled
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.revisions import lock, require_revision
from simulator.scenarios.document import ScenarioDocument, parse, without_pools
from simulator.scenarios.library import builtin, builtin_index
from simulator.scenarios.pool_documents import find_recordings
from simulator.scenarios.program_replay import refuse_program


def parsed(document: Scenario | dict) -> ScenarioDocument:
    """The checked document of a Scenario, or of JSON; Mistake names the field that is wrong."""
    return parse(document.document if isinstance(document, Scenario) else document)


def parse_first_pool(scenario: Scenario) -> ScenarioDocument:
    """`parsed` without the other pools of a proxy, which may be many times as large."""
    return parse(without_pools(scenario.document))


def list_other_recordings(scenario: Scenario) -> list[str]:
    """The keys of those that its other pools replay."""
    return find_recordings((scenario.document.get("pools") or {}).get("others", ()))


def parsed_scenario(document: dict) -> ScenarioDocument:
    """`parsed`, for a document that is to be saved as a Scenario. The recording of a program belongs to its run alone."""
    checked = parse(document)
    refuse_program(checked)
    return checked


def load_builtin() -> int:
    """Bring the built-in Scenarios in the database up to date with the files; how many there are."""
    return store_builtin(Scenario, {key: document.document() for key, document in builtin().items()})


def load_own(documents: dict[str, ScenarioDocument], systems: list[str]) -> None:
    """Offer the Scenarios of a folder of one's own as if they were built in; those of `systems` stay while their file is broken."""
    with transaction.atomic():
        gone = Scenario.objects.filter(builtin=True).exclude(key__in=[*builtin_index(), *documents])
        gone.exclude(document__system__in=systems).delete()
        saved = Scenario.objects.filter(builtin=False, key__in=documents).values_list("key", flat=True)
        for key in documents.keys() - set(saved):
            Scenario.objects.update_or_create(key=key, defaults={
                "document": documents[key].document(), "builtin": True, "visibility": Visibility.PUBLIC})


def save_scenario(document: dict, who: Who, key: str | None = None, visibility: str = Visibility.PRIVATE,
                  origin: Scenario | None = None, confirmed: bool = False) -> Scenario:
    """Keep a Scenario of one's own, under `key` or under one made from its title. `origin`: what it is a copy of.

    Mistake (409, field confirm) where it shares something of a private Recording, unless that is `confirmed`.
    """
    needs_create(who)
    needs_space()
    checked = parsed_scenario(document)
    made = Scenario(key=key or _key(checked), document=checked.document(), visibility=_visibility(visibility), origin=origin, **who.marks())
    if visibility != Visibility.PRIVATE:
        needs_consent(disclosure_warning(made), confirmed)
    insert(made)
    return made


def change_scenario(scenario: Scenario, who: Who, document: dict | None = None, visibility: str | None = None,
                    confirmed: bool = False, revision: str | None = None) -> Scenario:
    """Replace the document, who may see it, or both. Runs made from it keep what they were made from.

    Mistake (409) where the stored document is no longer that of `revision`.
    """
    needs_change(who, scenario)
    if scenario.builtin:
        raise Mistake("key", N_("Built-in scenarios are read-only. Save a copy under a different key."), status=409)
    checked = None if document is None else parsed_scenario(document).document()
    with transaction.atomic():
        lock(scenario)
        require_revision(revision, scenario.document)
        before, replayed = scenario.document, recording_keys(scenario)
        scenario.document = checked or before
        if visibility is not None:
            needs_consent(sharing_warning(scenario, _visibility(visibility)), confirmed)
            scenario.visibility = visibility
        if scenario.visibility != Visibility.PRIVATE:
            needs_consent(disclosure_warning(scenario, already=replayed), confirmed)
        scenario.save()
        versions.record_change(scenario, before, who)
        retitled(scenario)
        scenario.refresh_from_db()  # PostgreSQL respells some numbers, which would change the revision
    return scenario


def set_visibility(thing: Owned, visibility: str, who: Who, confirmed: bool = False) -> None:
    """Say who may see a Run, a Comparison (with its lanes), a Hunt (with the Runs it made), an Experiment, a Scenario or a Recording.

    Mistake (409, field confirm) where a private Recording would be shared with it, unless that is `confirmed`.
    """
    needs_change(who, thing)
    needs_consent(sharing_warning(thing, _visibility(visibility)), confirmed)
    thing.visibility = visibility
    thing.save(update_fields=["visibility"])
    if isinstance(thing, Comparison):
        thing.runs.update(visibility=visibility)
    if isinstance(thing, Hunt):
        Run.objects.filter(pk__in=filter(None, (thing.worst_run_id, thing.shrunk_run_id))).update(visibility=visibility)


def delete(thing: Scenario | Recording | Run | Comparison | Hunt | Experiment, who: Who, confirmed: bool = False) -> None:
    """Forget a thing of one's own. Mistake (409) while it is computed; and where others build upon it, unless that is `confirmed`."""
    needs_change(who, thing)
    if isinstance(thing, Scenario) and thing.builtin:
        raise Mistake("key", N_("A built-in scenario cannot be deleted."), status=409)
    if isinstance(thing, Run) and thing.comparison_id:
        raise Mistake("run", N_("This run is part of a comparison. Delete the comparison instead."), status=409)
    if isinstance(thing, Run | Comparison) and _lanes(thing).filter(state__in=UNFINISHED).exists():
        raise Mistake("run", N_("This is still being computed: cancel it first."), status=409)
    if isinstance(thing, Hunt) and thing.unfinished:
        raise Mistake("hunt", N_("This is still being computed: cancel it first."), status=409)
    if isinstance(thing, Experiment) and thing.unfinished:
        raise Mistake("experiment", N_("This is still being computed: cancel it first."), status=409)
    needs_consent(deletion_warning(thing, who), confirmed)
    with_reserve(thing.delete)


def _lanes(thing: Run | Comparison):
    return thing.runs.all() if isinstance(thing, Comparison) else Run.objects.filter(pk=thing.pk)


def _visibility(visibility: str) -> str:
    if visibility not in Visibility.values:
        allowed = ", ".join(Visibility.values)
        raise Mistake("visibility", Phrase(N_("visibility must be one of: {allowed}."), allowed=allowed))
    return visibility


def _key(document: ScenarioDocument) -> str:
    # The title of a replay contains the name of its recording, which may be private; an address cannot be hidden later.
    stem = "replay" if document.recordings() else slugify(document.told("en")["title"]) or "scenario"
    return make_key(stem)
