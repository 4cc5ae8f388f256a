"""Decides to which row of My work an object belongs.

A branch, a repeat, a stress test, a search for a fix and a hunt's run follow their origin, like all that the browser creates from an
object's page (`join`). The rest is grouped by its recording, its scenario or its title.
Diagrams of the same title must also share half their components.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial
from typing import NamedTuple
from uuid import NAMESPACE_URL, UUID, uuid4, uuid5

from django.db import DatabaseError, IntegrityError, transaction
from django.db.models import Q, QuerySet

from simulator.engine.system import find_system
from simulator.runs.access import Who, mine
from simulator.runs.models import Comparison, Experiment, Hunt, Recording, Run, Scenario
from simulator.runs.my_work.models import Category, Role, WorkItem
from simulator.runs.owners.owned import Owned
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.write_turns import write_turn
from simulator.scenarios.document_json import ScenarioJson, list_parts

DIAGRAMS = "architecture"
COMPARED_VERSIONS = 200
"""How many earlier diagrams a diagram is compared with."""

Key = tuple[str, object]
"""One of models.SUBJECTS, and a primary key."""


class Place(NamedTuple):
    """A row of My work."""

    row: UUID
    category: str


class Version(NamedTuple):
    """What tells whether two diagrams are versions of one drawing."""

    title: str
    components: frozenset[str]


@dataclass(frozen=True, slots=True)
class _Loose:
    """An object without an item. origin: the object whose row it takes, if the same user owns it."""

    key: Key
    role: Role
    created: datetime
    words: str
    origin: Key | None
    place: Place
    version: Version | None = None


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
    """Give an item to everything of `who` that lacks one."""
    for _attempt in range(2):
        with suppress(IntegrityError):  # a subject was deleted meanwhile
            if items := _Grouping(who).items():
                with write_turn(), transaction.atomic():
                    WorkItem.objects.bulk_create(items, batch_size=500, ignore_conflicts=True)
            return


def join(made: Owned, source: Owned | None, who: Who) -> None:
    """Put the new object `made` into the row of `source`, from whose page it was created. None: it begins a new diagram."""
    if made.document["system"] != (source.document["system"] if source else DIAGRAMS) or (source and not who.made(source)):
        return
    if getattr(made, "scenario_id", None) not in (None, source and source.scenario_id):
        return
    with suppress(DatabaseError):  # `made` exists, so its request must succeed
        if source and not place_of(source):
            group(who)
        if place := place_of(source) if source else Place(uuid4(), Category.DIAGRAM):
            fields = {**place._asdict(), "role": _role(made), "touched": made.created, "words": _words(made)}
            with write_turn():
                WorkItem.objects.update_or_create(fields, **{made._meta.model_name: made})


def retitled(subject: Owned) -> None:
    """Bring the item of `subject` up to date with its title. A built-in diagram that the user has given a name becomes their own."""
    item_of(subject).update(stamp="", words=_words(subject))
    if isinstance(subject, Run) and subject.document["system"] == DIAGRAMS:
        item_of(subject).filter(category=Category.SCENARIO).update(row=uuid4(), category=Category.DIAGRAM)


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


def _role(subject: Owned) -> Role:
    if getattr(subject, "branch_at_ns", None) is not None:
        return Role.BRANCH
    if isinstance(subject, Experiment) and subject.plan["kind"] in (Role.QUESTION, Role.STRESS, Role.FIX):
        return Role(subject.plan["kind"])
    return Role(subject._meta.model_name)


def _find_origin(row: Experiment) -> Key | None:
    """What repeats, a stress test or a search for a fix were started from."""
    if source := row.plan.get("source"):
        return "comparison" if row.plan["lanes"][1:] else "run", UUID(source)
    if origin := row.plan.get("origin"):
        return origin[0], UUID(origin[1])
    return None


def _words(subject: Owned) -> str:
    """The title of a replay may contain another user's name for the log, so it is searched only once it has been redacted."""
    return "" if recording_keys(subject) else "\n".join(translations(subject.document["title"])).casefold()


def _named(category: Category, *identity: object) -> Place:
    return Place(uuid5(NAMESPACE_URL, "distviz:" + "\n".join(map(str, identity))), category)


def _version(document: ScenarioJson) -> Version:
    parts = list_parts(document)
    return Version(translations(document["title"])[0], frozenset(part["name"] for part in parts if part["kind"] != "clients"))


class _Grouping:
    """One pass over the objects that have no item."""

    def __init__(self, who: Who) -> None:
        self.who, self.subjects = who, subjects(who)
        self.places: dict[Key, Place | None] = {}

    def items(self) -> list[WorkItem]:
        """The new items, unsaved. An origin is older than what follows it."""
        items = []
        for loose in sorted(self._loose(), key=lambda loose: loose.created):
            place = self.places[loose.key] = self._of_origin(loose.origin) or self._of_earlier_version(loose.version) or loose.place
            if loose.version:
                self._versions.setdefault(loose.version.title, []).append((loose.version, place))
            kind, key = loose.key
            items.append(WorkItem(**place._asdict(), role=loose.role, touched=loose.created, words=loose.words, **{f"{kind}_id": key}))
        return items

    def _loose(self) -> Iterator[_Loose]:
        rows = {kind: found.filter(work_item=None) for kind, found in self.subjects.items()}
        for key, created, name, recording in rows["recording"].values_list("pk", "created", "name", "key"):
            yield _Loose(("recording", key), Role.RECORDING, created, name.casefold(), None, _named(Category.LOG, recording))
        stored = ("created", "document", "scenario")
        for row in rows["scenario"].only("created", "document").iterator():
            yield self._described(row, row.pk, None)
        for row in rows["run"].only(*stored, "branch_at_ns", "parent").iterator():
            hunt = self._hunts.get(row.pk)
            yield self._described(row, row.scenario_id, ("hunt", hunt) if hunt else row.parent_id and ("run", row.parent_id))
        for row in rows["comparison"].only(*stored, "branch_at_ns", "parent").iterator():
            yield self._described(row, row.scenario_id, row.parent_id and ("comparison", row.parent_id))
        for row in rows["experiment"].only(*stored, "plan").iterator():
            yield self._described(row, row.scenario_id, _find_origin(row))
        for row in rows["hunt"].only(*stored).iterator():
            yield self._described(row, row.scenario_id, None)

    def _described(self, subject: Owned, scenario: int | None, origin: Key | None) -> _Loose:
        system, title = subject.document["system"], translations(subject.document["title"])[0]
        key, scenario = (subject._meta.model_name, subject.pk), scenario or self._scenarios.get((system, title))
        loose = partial(_Loose, key, _role(subject), subject.created, _words(subject))
        if scenario in self._builtin:  # those of a custom system get new primary keys when they are loaded again
            return loose(origin, _named(Category.SCENARIO, "built-in", self._builtin[scenario]))
        if scenario and not origin and not isinstance(subject, Scenario):
            origin = "scenario", scenario
        if (facts := find_system(system)) and facts.replays_program:
            return loose(origin, _named(Category.PROGRAM, title))
        if recordings := recording_keys(subject):
            return loose(origin, _named(Category.LOG, recordings[0]))
        if system == DIAGRAMS:
            place = _named(Category.DIAGRAM, "scenario", scenario) if scenario else Place(uuid4(), Category.DIAGRAM)
            return loose(origin, place, _version(subject.document))
        return loose(origin, _named(Category.SCENARIO, system, title))

    def _of_origin(self, origin: Key | None) -> Place | None:
        if origin and origin not in self.places:
            kind, key = origin
            rows = WorkItem._meta.get_field(kind).related_model.objects.filter(pk=key)
            subject = mine(self.who, rows).only("comparison" if kind == "run" else "created").first()
            self.places[origin] = subject and (
                self.places.get(("comparison", getattr(subject, "comparison_id", None))) or place_of(subject)
            )
        return origin and self.places[origin]

    def _of_earlier_version(self, version: Version | None) -> Place | None:
        """The row of the most similar earlier diagram, and of equally similar ones the latest."""
        if version is None:
            return None
        own, earlier = version.components, reversed(self._versions.get(version.title, [])[-COMPARED_VERSIONS:])
        similar = [(names, place) for (_title, names), place in earlier if 2 * len(own & names) >= max(1, min(len(own), len(names)))]
        return min(similar, key=lambda found: len(own ^ found[0]))[1] if similar else None

    @cached_property
    def _hunts(self) -> dict[UUID, UUID]:
        return {run: hunt for hunt, *runs in self.subjects["hunt"].values_list("pk", "worst_run", "shrunk_run") for run in runs}

    @cached_property
    def _builtin(self) -> dict[int | None, str]:
        return dict(Scenario.objects.filter(builtin=True).values_list("pk", "key"))

    @cached_property
    def _scenarios(self) -> dict[tuple[str, str], int]:
        """The built-in scenarios by system and title, for an object that was made from an edited copy."""
        found = Scenario.objects.filter(builtin=True).values_list("pk", "document__system", "document__title")
        return {(system, title): key for key, system, titles in found for title in translations(titles)}

    @cached_property
    def _versions(self) -> dict[str, list[tuple[Version, Place]]]:
        """The diagrams by title, oldest first. It begins with the latest that have a row already."""
        items = items_of(self.who).filter(category=Category.DIAGRAM, role__in=(Role.RUN, Role.BRANCH, Role.SCENARIO), comparison=None)
        latest = items.order_by("-touched").values_list("run__document", "scenario__document", *Place._fields)[:COMPARED_VERSIONS]
        found: dict[str, list[tuple[Version, Place]]] = {}
        for of_run, of_scenario, *place in reversed(list(latest)):
            version = _version(of_run or of_scenario)
            found.setdefault(version.title, []).append((version, Place(*place)))
        return found
