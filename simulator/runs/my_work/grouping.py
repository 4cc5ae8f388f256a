"""Decides to which row of My work an object belongs.

A branch, a repeat, a stress test, a search for a fix and a hunt's run follow their origin, like all that the browser creates from an
object's page (`join`). The rest is grouped by its scenario, challenge or recording, or begins a row. Titles play no part.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import NamedTuple
from uuid import NAMESPACE_URL, UUID, uuid4, uuid5

from django.db import DatabaseError, IntegrityError, transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from simulator.engine.system import find_system
from simulator.runs.access import Who, mine
from simulator.runs.models import Comparison, Experiment, Hunt, Recording, Run, Scenario, Try
from simulator.runs.my_work.models import Category, Diagram, Role, WorkItem
from simulator.runs.my_work.setups import get_setup
from simulator.runs.owners.owned import Owned
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.write_turns import write_turn

DIAGRAMS = "architecture"
RECENT_RUNS = 50
"""Among so many of the latest runs, a new scenario looks for the one that it was made from."""

Key = tuple[str, object]
"""One of models.SUBJECTS, and a primary key."""


class Place(NamedTuple):
    """The fields of a WorkItem that those who follow it inherit."""

    row: UUID
    category: str
    based_on_id: int | None = None
    is_derived: bool = False


@dataclass(frozen=True, slots=True)
class _Loose:
    """An object without an item. origin: the object whose row it takes, if the same user owns it."""

    key: Key
    role: Role
    created: datetime
    words: str
    origin: Key | None
    place: Place


def subjects(who: Who) -> dict[str, QuerySet]:
    """All that `who` has in My work, by kind. Lanes belong to their comparison."""
    found = {
        "run": Run.objects.filter(comparison=None),
        "comparison": Comparison.objects.all(),
        "experiment": Experiment.objects.all(),
        "hunt": Hunt.objects.all(),
        "scenario": Scenario.objects.filter(builtin=False),
        "recording": Recording.objects.all(),
        "diagram": Diagram.objects.all(),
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


def join(made: Owned, source: Owned, who: Who) -> None:
    """Put the new object `made` into the row of `source`, from which it was created."""
    scenario_id = source.pk if isinstance(source, Scenario) else source.scenario_id
    if made.document["system"] != source.document["system"] or made.scenario_id not in (None, scenario_id):
        return
    with suppress(DatabaseError):  # `made` exists, so its request must succeed
        if place := _place_beside(source, made, who):
            is_derived = isinstance(source, Experiment | Hunt) and isinstance(made, Run | Comparison)
            place = place._replace(based_on_id=scenario_id or place.based_on_id, is_derived=is_derived)
            fields = {**place._asdict(), "role": _role(made), "touched": made.created, "words": _words(made)}
            with write_turn():
                WorkItem.objects.update_or_create(fields, **{made._meta.model_name: made})


def file_diagram(diagram: Diagram, origin: Run | None, who: Who) -> None:
    """Make the diagram that was just saved the latest item of its row, and put its run there.

    It begins in the row of `origin`, unless that run is a template: a built-in scenario, a cell of a study, or another user's.
    """
    place = place_of(diagram) or (origin and _place_beside(origin, diagram, who))
    if not place or place.is_derived or place.category == Category.SCENARIO:
        place = _named(Category.DIAGRAM, "diagram", diagram.pk)
    fields = {**place._asdict(), "role": Role.DIAGRAM, "touched": timezone.now(), "stamp": "", "words": _words(diagram)}
    WorkItem.objects.update_or_create(fields, diagram=diagram)
    if diagram.run and _place_beside(diagram.run, diagram, who) and diagram.versions.filter(run=diagram.run, document__isnull=False):
        item_of(diagram.run).update(row=place.row, category=place.category, is_derived=False)


def file_scenario(scenario: Scenario, source: Owned | None, who: Who) -> None:
    """Give a scenario that was just saved in a browser one row with the work that led to it. source: the subject of that page.

    It joins that work's row. If the row belongs to another scenario, the runs of this setup move to a new one instead.
    """
    with suppress(DatabaseError), write_turn():  # `scenario` exists, so its request must succeed
        group(who)
        recent = subjects(who)["run"].filter(scenario=None, work_item__is_derived=False).defer("summary").order_by("-created")
        equal = [run for run in recent[:RECENT_RUNS] if get_setup(run) == get_setup(scenario)]
        is_own_run = isinstance(source, Run) and who.made(source) and source.document["system"] == scenario.document["system"]
        origin = source if is_own_run else next(iter(equal), None)
        place, own = origin and place_of(origin), place_of(scenario)
        if not place or not own or place.row == own.row:
            return
        row = items_of(who).filter(row=place.row)
        if not place.is_derived and not row.filter(Q(role__in=(Role.SCENARIO, Role.RECORDING)) | Q(run__scenario__isnull=False)).exists():
            item_of(scenario).update(row=place.row, category=place.category)
            for diagram in mine(who, Diagram.objects.filter(run=origin)):
                diagram.link(scenario)
            return
        moved = row.filter(run__in=equal, run__diagram_versions=None)
        while keys := list(moved.values_list("run", flat=True)):
            WorkItem.objects.filter(run__in=keys).update(row=own.row, category=own.category)
            moved = row.filter(run__parent__in=keys)


def find_base(run: Run, who: Who) -> Scenario | None:
    """The scenario of which the user's `run` is an edit."""
    if not who.made(run):
        return None
    if run.parent_id and not place_of(run):  # a branch inherits it when it is grouped
        with suppress(DatabaseError):
            group(who)
    base: Scenario | None = Scenario.objects.filter(pk__in=item_of(run).values("based_on")).first()
    return base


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
    title = subject.document["title"]
    translations = title.values() if isinstance(title, dict) else [title]
    return "" if recording_keys(subject) else "\n".join(translations).casefold()


def _named(category: Category, *identity: object) -> Place:
    return Place(uuid5(NAMESPACE_URL, "distviz:" + "\n".join(map(str, identity))), category)


def _begin_row(subject: Owned, key: Key) -> Place:
    """The row of the recording that `subject` replays, or else the row of the object `key`."""
    system = subject.document["system"]
    if (facts := find_system(system)) and facts.replays_program:
        return _named(Category.PROGRAM, *key)
    if recordings := recording_keys(subject):
        return _named(Category.LOG, recordings[0])
    return _named(Category.DIAGRAM if system == DIAGRAMS else Category.SCENARIO, *key)


def _place_beside(source: Owned, made: Owned, who: Who) -> Place | None:
    """A built-in scenario is only a template, so each edit of it begins a row. None: grouping decides."""
    if isinstance(source, Scenario) and source.builtin:
        return None if made.scenario_id else _begin_row(made, (made._meta.model_name, made.pk))
    if not who.made(source):
        return None
    if not place_of(source):
        group(who)
    return place_of(source)


class _Grouping:
    """One pass over the objects that have no item."""

    def __init__(self, who: Who) -> None:
        self.who, self.subjects = who, subjects(who)
        self.places: dict[Key, Place | None] = {}

    def items(self) -> list[WorkItem]:
        """The new items, unsaved. An origin is older than what follows it."""
        items = []
        for loose in sorted(self._loose(), key=lambda loose: loose.created):
            place = self._of_origin(loose.origin) or loose.place
            if loose.role == Role.RUN and loose.key[1] in self._hunts:
                place = place._replace(is_derived=True)
            self.places[loose.key] = place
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
        for row in rows["diagram"].iterator():
            yield self._described(row, None, row.run_id and ("run", row.run_id))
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
        key = subject._meta.model_name, subject.pk
        if scenario in self._builtin:  # those of a custom system get new primary keys when they are loaded again
            place = _named(Category.SCENARIO, "built-in", self._builtin[scenario])
        elif subject.pk in self._attempts:
            place = _named(Category.SCENARIO, "challenge", self._attempts[subject.pk])
        else:
            place = _begin_row(subject, ("scenario", scenario) if scenario else key)
            if scenario and not origin and not isinstance(subject, Scenario):
                origin = "scenario", scenario
        return _Loose(key, _role(subject), subject.created, _words(subject), origin, place)

    def _of_origin(self, origin: Key | None) -> Place | None:
        if origin and origin not in self.places:
            kind, key = origin
            rows = WorkItem._meta.get_field(kind).related_model.objects.filter(pk=key)
            subject = mine(self.who, rows).only("comparison" if kind == "run" else "created").first()
            self.places[origin] = subject and (
                self.places.get(("comparison", getattr(subject, "comparison_id", None))) or place_of(subject)
            )
        return origin and self.places[origin]

    @cached_property
    def _hunts(self) -> dict[UUID, UUID]:
        return {run: hunt for hunt, *runs in self.subjects["hunt"].values_list("pk", "worst_run", "shrunk_run") for run in runs}

    @cached_property
    def _builtin(self) -> dict[int | None, str]:
        return dict(Scenario.objects.filter(builtin=True).values_list("pk", "key"))

    @cached_property
    def _attempts(self) -> dict[UUID, int]:
        """The challenge of each run that attempts one."""
        return dict(Try.objects.filter(run__in=self.subjects["run"]).values_list("run", "challenge"))
