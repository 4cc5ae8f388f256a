"""Renames, shares, keeps and deletes a whole row of My work."""

import time
from collections import Counter
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID, uuid4

from django.db import transaction
from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.runs import Phrase
from simulator.runs.access import Who, mine, needs_create
from simulator.runs.disk.failures import with_reserve
from simulator.runs.models import Comparison, Experiment, HandIn, Hunt, ProgramSubmission, Recording, Run, Scenario
from simulator.runs.my_work.listing import in_row, loaded
from simulator.runs.my_work.models import SAVED, Diagram, Role
from simulator.runs.owners.owned import Owned
from simulator.runs.owners.retention import last_days
from simulator.runs.privacy.confirmations import needs_consent, sharing_warning
from simulator.runs.revisions import revision_of
from simulator.runs.runs.creation import cancel
from simulator.runs.runs.layout import checked_title
from simulator.runs.shelf import change_scenario
from simulator.runs.studies.admission import cancel_study

RESULTS = {"run": Run, "comparison": Comparison, "experiment": Experiment, "hunt": Hunt}
"""A saved scenario and a recording have a visibility of their own, which a row does not change."""

BATCH_SIZE = 50
DELETE_S = 2.0
"""One request deletes for about this long, so that a row of thousands of runs neither times out nor keeps other writers waiting."""


@dataclass(frozen=True, slots=True)
class Standing:
    """visibilities: how many items have each. expires: when retention deletes the first, if it does. warnings: for deleting the row."""

    visibilities: dict[str, int]
    expires: datetime | None
    warnings: list[Phrase]


def standing(key: UUID, who: Who) -> Standing:
    """Who can see the row, and what depends on it."""
    results, visibilities = _results(key, who), Counter[str]()
    saved = [mine(who, model.objects.filter(work_item__row=key)).order_by() for model in (Scenario, Recording)]
    for rows in (*results.values(), *saved):
        visibilities.update(dict(rows.values_list("visibility").annotate(Count("pk"))))
    days = last_days(Run, results["run"].values("pk")) | last_days(Comparison, results["comparison"].values("pk"))
    return Standing(visibilities, min(days.values(), default=None), _deletion_warnings(key, results, who))


def rename(key: UUID, title: object, who: Who) -> UUID:
    """Retitle all results of a row, its diagrams and its saved scenario. Returns its key from now on.

    A later run of a built-in scenario is other work, so the row moves out of its way. The row of a saved scenario or a log stays.
    """
    needs_create(who)
    title, results = checked_title(title), _results(key, who)
    renamed = key if in_row(key, who).filter(role__in=SAVED).exists() else uuid4()
    for rows in _with_lanes(results):
        keys = list(rows.values_list("pk", flat=True))
        for first in range(0, len(keys), BATCH_SIZE):
            with transaction.atomic():
                batch = rows.model.objects.select_for_update().filter(pk__in=keys[first : first + BATCH_SIZE])
                for pk, document in list(batch.order_by("pk").values_list("pk", "document")):
                    rows.model.objects.filter(pk=pk).update(document=document | {"title": title})
    results["comparison"].update(title=title)
    for scenario in mine(who, Scenario.objects.filter(work_item__row=key)):
        following = list(scenario.diagrams.filter(scenario_revision=revision_of(scenario.document)))
        change_scenario(scenario, who, scenario.document | {"title": title})
        for diagram in following:
            diagram.link(scenario)
    for diagram in mine(who, Diagram.objects.filter(work_item__row=key)):
        diagram.change({"title": title})
    in_row(key, who).update(row=renamed, stamp="", words=title.casefold())
    return renamed


def share(key: UUID, visibility: str, who: Who, confirmed: bool) -> None:
    """Give all results of a row one visibility. Raises Mistake (409) if that reveals a private recording, unless that is `confirmed`."""
    needs_create(who)
    results = _results(key, who)
    if not confirmed:
        subjects = (subject for rows in results.values() for subject in _with_recordings(rows).iterator(BATCH_SIZE))
        warnings = {said(warning) for subject in subjects if (warning := sharing_warning(subject, visibility))}
        needs_consent(Phrase("{text}", text=" ".join(sorted(warnings))) if warnings else None, confirmed)
    with transaction.atomic():
        for rows in _with_lanes(results):
            rows.update(visibility=visibility)


def keep(key: UUID, who: Who) -> None:
    """Exempt the row's runs and comparisons from retention."""
    needs_create(who)
    results = _results(key, who)
    for kind in ("run", "comparison"):
        results[kind].filter(kept=None).update(kept=timezone.now())


def delete(key: UUID, who: Who) -> int:
    """Cancel and delete items of a row for about DELETE_S. Returns how many remain."""
    needs_create(who)
    until = time.monotonic() + DELETE_S
    # Newest first: branches go before their parents, which then have no segments to hand over.
    while batch := loaded(in_row(key, who).order_by("-pk")[:BATCH_SIZE]):
        for item in batch:
            stop(item.subject, who)
            with_reserve(item.subject.delete)
            if time.monotonic() > until:
                return in_row(key, who).count()
    return 0


def stop(item: Owned, who: Who) -> bool:
    """Cancel what is being computed of `item`, and return whether there was anything."""
    parts = item.runs.all() if isinstance(item, Comparison) else [item]
    unfinished = [part for part in parts if getattr(part, "unfinished", False)]
    for part in unfinished:
        (cancel if isinstance(part, Run) else cancel_study)(part, who)
    return bool(unfinished)


def _results(key: UUID, who: Who) -> dict[str, QuerySet]:
    return {kind: mine(who, model.objects.filter(work_item__row=key)).order_by() for kind, model in RESULTS.items()}


def _with_lanes(results: dict[str, QuerySet]) -> list[QuerySet]:
    return [*(results | {"run": _runs_and_lanes(results)}).values()]


def _runs_and_lanes(results: dict[str, QuerySet]) -> QuerySet:
    return Run.objects.filter(Q(pk__in=results["run"]) | Q(comparison__in=results["comparison"]))


def _with_recordings(rows: QuerySet) -> QuerySet:
    """Those that may replay a recording. A comparison or an experiment can name one outside its document."""
    return rows.filter(document__config__icontains="recording").defer("summary") if rows.model is Run else rows


def _deletion_warnings(key: UUID, results: dict[str, QuerySet], who: Who) -> list[Phrase]:
    runs = _runs_and_lanes(results)
    foreign = Run.objects.filter(parent__in=runs, lane=0).exclude(pk__in=mine(who, Run.objects.all()))
    counted = (
        (
            N_("Runs submitted to an assignment: {count}. The teacher keeps the results, but can no longer view the runs."),
            HandIn.objects.filter(run__in=runs).count(),
        ),
        (N_("Runs submitted to a class: {count}. The submissions are withdrawn."), ProgramSubmission.objects.filter(run__in=runs).count()),
        (N_("Branches created by other users: {count}. They will be kept."), foreign.count()),
    )
    warnings = [Phrase(sentence, count=count) for sentence, count in counted if count]
    if in_row(key, who).filter(role=Role.RECORDING).exists():
        warnings.append(Phrase(N_("Runs outside this row that replay the log are kept, but may no longer be branched.")))
    return warnings
