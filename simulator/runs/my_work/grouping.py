"""Decides to which row of My work an object belongs.

A branch, a repeat and a hunt's run follow their origin, and so does whatever the browser creates from another object's page (`join`).
The rest is grouped by its recording, its scenario or its title. Diagrams of the same title must also share half their components.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial
from typing import NamedTuple, cast
from uuid import NAMESPACE_URL, UUID, uuid4, uuid5

from django.db import DatabaseError, IntegrityError, transaction
from django.db.models import Q, QuerySet

from simulator.engine.system import find_system
from simulator.runs.access import Who, mine
from simulator.runs.disk.failures import with_reserve
from simulator.runs.models import Comparison, Experiment, Hunt, Recording, Run, Scenario
from simulator.runs.my_work.models import Category, Role, WorkItem
from simulator.runs.owners.owned import Owned
from simulator.runs.privacy.private_sources import recording_keys

DIAGRAMS = "architecture"
COMPARED_VERSIONS = 50
"""How many earlier diagrams of the same title a diagram is compared with."""

Key = tuple[str, object]
"""One of models.SUBJECTS, and a primary key."""


class Place(NamedTuple):
    """A row of My work."""

    row: UUID
    category: str


@dataclass(frozen=True, slots=True)
class _Loose:
    """An object without an item. origin: the object whose row it takes, if the same user owns it."""

    key: Key
    role: Role
    created: datetime
    origin: Key | None
    title: str
    place: Place
    components: frozenset[str] | None = None


def subjects(who: Who) -> dict[str, QuerySet]:
    """All that `who` has in My work, by kind. Lanes belong to their comparison."""
    found = {
        "run": Run.objects.filter(comparison=None),
        "comparison": Comparison.objects.all(),
        "experiment": Experiment.objects.all(),
        "hunt": Hunt.objects.all(),
        "scenario": Scenario.objects.filter(builtin=False),
        "recording": Recording.objects.all(),
    }
    return {kind: mine(who, rows).order_by() for kind, rows in found.items()}


def items_of(who: Who) -> QuerySet[WorkItem]:
    """The items of those subjects."""
    return WorkItem.objects.filter(Q(*((f"{kind}__in", rows.values("pk")) for kind, rows in subjects(who).items()), _connector=Q.OR))


def group(who: Who) -> None:
    """Give an item to everything of `who` that lacks one. It may use the disk reserve, because users free space through My work."""
    for _attempt in range(2):
        with suppress(IntegrityError):  # a subject was deleted meanwhile
            if items := _Grouping(who).items():
                with_reserve(partial(_store, items))
            return


def join(made: Owned, source: Owned | None, who: Who) -> None:
    """Put the new object `made` into the row of `source`, from whose page it was created. None: it begins a new diagram."""
    if made.document["system"] != (source.document["system"] if source else DIAGRAMS) or (source and not who.made(source)):
        return
    if made.scenario_id not in (None, source and source.scenario_id):
        return
    with suppress(DatabaseError):  # `made` exists, so its request must succeed
        group(who)
        place = place_of(source) if source else Place(uuid4(), Category.DIAGRAM)
        if place:
            item_of(made).update(**place._asdict())


def item_of(subject: Owned) -> QuerySet[WorkItem]:
    """The item of `subject`, or of its comparison if it is a lane. Empty until it has been grouped."""
    if isinstance(subject, Run) and subject.comparison_id:
        return WorkItem.objects.filter(comparison=subject.comparison_id)
    return WorkItem.objects.filter(**{subject._meta.model_name: subject.pk})


def place_of(subject: Owned) -> Place | None:
    """The row of `subject`, once it has been grouped."""
    return next((Place(*found) for found in item_of(subject).values_list(*Place._fields)), None)


def translations(title: object) -> list[str]:
    """A title in each of its languages, English first."""
    return sorted(title.values(), key=lambda text: text != title.get("en")) if isinstance(title, dict) else [str(title)]


def _store(items: list[WorkItem]) -> None:
    with transaction.atomic():
        WorkItem.objects.bulk_create(items, batch_size=500, ignore_conflicts=True)


def _named(category: Category, *identity: object) -> Place:
    return Place(uuid5(NAMESPACE_URL, "distviz:" + "\n".join(map(str, identity))), category)


def _components(document: Mapping[str, object]) -> frozenset[str]:
    parts = cast(dict[str, list[dict[str, str]]], document["config"]).get("parts", [])
    return frozenset(part["name"] for part in parts if part["kind"] != "clients")


class _Grouping:
    """One pass over the objects that have no item."""

    def __init__(self, who: Who) -> None:
        self.who, self.subjects = who, subjects(who)
        self.places: dict[Key, Place] = {}
        self.versions: dict[str, list[tuple[frozenset[str], Place]]] = {}

    def items(self) -> list[WorkItem]:
        """The new items, unsaved. An origin is older than what follows it."""
        items = []
        for loose in sorted(self._loose(), key=lambda loose: loose.created):
            place = self.places[loose.key] = self._of_origin(loose.origin) or self._earlier_version(loose) or loose.place
            if loose.components is not None:
                self._versions(loose.title).append((loose.components, place))
            kind, key = loose.key
            items.append(WorkItem(**place._asdict(), role=loose.role, touched=loose.created, words=loose.title, **{f"{kind}_id": key}))
        return items

    def _loose(self) -> Iterator[_Loose]:
        rows = {kind: found.filter(work_item=None) for kind, found in self.subjects.items()}
        for key, created, name, recording in rows["recording"].values_list("pk", "created", "name", "key"):
            yield _Loose(("recording", key), Role.RECORDING, created, None, name.casefold(), _named(Category.LOG, recording))
        for scenario in rows["scenario"].only("created", "document").iterator():
            yield self._described(scenario, Role.SCENARIO, scenario.pk, None)
        stored = ("created", "document", "scenario")
        for run, origin in self._runs(rows["run"].only(*stored, "branch_at_ns", "parent")):
            yield self._described(run, Role.RUN if run.branch_at_ns is None else Role.BRANCH, run.scenario_id, origin)
        for row in rows["comparison"].only(*stored, "branch_at_ns", "parent").iterator():
            role = Role.COMPARISON if row.branch_at_ns is None else Role.BRANCH
            yield self._described(row, role, row.scenario_id, row.parent_id and ("comparison", row.parent_id))
        for row in rows["experiment"].only(*stored, "plan").iterator():
            role = Role.QUESTION if row.plan["kind"] == "question" else Role.EXPERIMENT
            yield self._described(row, role, row.scenario_id, self._repeated(row))
        for row in rows["hunt"].only(*stored).iterator():
            yield self._described(row, Role.HUNT, row.scenario_id, None)

    def _runs(self, runs: QuerySet[Run]) -> Iterator[tuple[Run, Key | None]]:
        for run in runs.iterator():
            hunt = self._hunts.get(run.pk)
            yield run, ("hunt", hunt) if hunt else run.parent_id and ("run", run.parent_id)

    @cached_property
    def _hunts(self) -> dict[UUID, UUID]:
        return {run: hunt for hunt, *runs in self.subjects["hunt"].values_list("pk", "worst_run", "shrunk_run") for run in runs}

    def _repeated(self, experiment: Experiment) -> Key | None:
        source = experiment.plan.get("source")
        return source and ("comparison" if experiment.plan["lanes"][1:] else "run", UUID(source))

    def _described(self, subject: Owned, role: Role, scenario: int | None, origin: Key | None) -> _Loose:
        document, key = subject.document, (subject._meta.model_name, subject.pk)
        system, titles, recordings = document["system"], translations(document["title"]), recording_keys(subject)
        scenario = scenario or self._scenarios.get((system, titles[0]))
        # The title of a replay may contain another user's name for the log, so it is searched only once it has been redacted.
        loose = partial(_Loose, key, role, subject.created, origin, "" if recordings else "\n".join(titles).casefold())
        if scenario in self._builtin:
            return loose(_named(Category.SCENARIO, "scenario", scenario))
        if system == DIAGRAMS:
            if scenario:
                return loose(_named(Category.DIAGRAM, "scenario", scenario))
            return loose(Place(uuid4(), Category.DIAGRAM), _components(document))
        if recordings:
            return loose(_named(Category.LOG, recordings[0]))
        facts = find_system(system)
        category = Category.PROGRAM if facts and facts.replays_program else Category.SCENARIO
        return loose(_named(category, "scenario", scenario) if scenario else _named(category, system, titles[0]))

    @cached_property
    def _builtin(self) -> set[int]:
        return set(Scenario.objects.filter(builtin=True).values_list("pk", flat=True))

    @cached_property
    def _scenarios(self) -> dict[tuple[str, str], int]:
        """The scenarios by system and title, for an object that was made from an edited copy. Built-in ones take precedence."""
        rows = Scenario.objects.filter(Q(builtin=True) | Q(pk__in=self.subjects["scenario"].values("pk"))).order_by("builtin", "created")
        found = rows.values_list("pk", "document__system", "document__title")
        return {(system, title): key for key, system, titles in found for title in translations(titles)}

    def _of_origin(self, origin: Key | None) -> Place | None:
        if origin is None or origin in self.places:
            return origin and self.places[origin]
        kind, key = origin
        rows = {"run": Run, "comparison": Comparison, "hunt": Hunt}[kind].objects.filter(pk=key)
        subject = mine(self.who, rows).only("comparison" if kind == "run" else "created").first()
        lane_of = getattr(subject, "comparison_id", None)
        return subject and (self.places.get(("comparison", lane_of)) or place_of(subject))

    def _earlier_version(self, loose: _Loose) -> Place | None:
        """The row of the most similar earlier diagram, and of equally similar ones the latest."""
        if (own := loose.components) is None:
            return None
        earlier = reversed(self._versions(loose.title)[-COMPARED_VERSIONS:])
        similar = [(names, place) for names, place in earlier if 2 * len(own & names) >= max(1, min(len(own), len(names)))]
        return min(similar, key=lambda version: len(own ^ version[0]))[1] if similar else None

    def _versions(self, title: str) -> list[tuple[frozenset[str], Place]]:
        if title not in self.versions:
            items = items_of(self.who).filter(category=Category.DIAGRAM, role=Role.RUN, words__startswith=title).order_by("-touched")
            found = items.values_list("run__document", *Place._fields)[:COMPARED_VERSIONS]
            self.versions[title] = [(_components(document), Place(*place)) for document, *place in found][::-1]
        return self.versions[title]
