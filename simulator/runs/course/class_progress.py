"""The progress of a class: one row for each learner and one column for each assigned chapter, in a fixed number of queries."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from simulator.runs.access import Who
from simulator.runs.course.classes import require_teacher
from simulator.runs.course.learners import LATEST_FIRST, is_right
from simulator.runs.course.outlines import OutlineChapter, class_outline
from simulator.runs.models import Answer, CourseClass, Membership, Try
from simulator.runs.owners.owner_keys import aliases, of_session

LAST_TIME_ZONE = timedelta(hours=12)
"""A due date has passed once it has ended everywhere, which is in UTC-12."""

Owner = int | str
"""An account's id, or a visitor's owner key."""


@dataclass(frozen=True, slots=True)
class Tally:
    """Questions and challenges: how many there are, and how many were answered, answered correctly and solved."""

    questions: int
    answered: int
    right: int
    challenges: int
    solved: int

    @property
    def complete(self) -> bool:
        """Whether every question is answered, correctly or not, and every challenge is solved."""
        return self.answered == self.questions and self.solved == self.challenges


@dataclass(frozen=True, slots=True)
class LearnerRow:
    """A learner, with a tally for each chapter. `account` is empty for a visitor."""

    membership_id: int
    name: str
    account: str
    chapters: tuple[Tally, ...]


@dataclass(frozen=True, slots=True)
class ClassProgress:
    """The assigned chapters in course order, and the learners sorted by name."""

    chapters: tuple[OutlineChapter, ...]
    learners: tuple[LearnerRow, ...]


def tally(chapter: OutlineChapter, answers: Mapping[str, str], solved: Collection[str]) -> Tally:
    """A learner's progress in a chapter."""
    answered = [concept for concept in chapter.concepts if concept in answers]
    right = sum(is_right(concept, answers[concept]) for concept in answered)
    return Tally(len(chapter.concepts), len(answered), right, int(chapter.challenge is not None), int(chapter.challenge in solved))


def total(tallies: Iterable[Tally]) -> Tally:
    """The sum of the tallies."""
    parts = list(tallies)
    return Tally(*(sum(getattr(part, name) for part in parts) for name in ("questions", "answered", "right", "challenges", "solved")))


def is_past_due(chapter: OutlineChapter) -> bool:
    """Whether the chapter has a due date that has passed."""
    return chapter.due is not None and chapter.due < (timezone.now() - LAST_TIME_ZONE).date()


def class_progress(course_class: CourseClass, who: Who) -> ClassProgress:
    """The progress of all learners of a class. Only its teacher may see it."""
    require_teacher(course_class, who)
    chapters = tuple(chapter for chapter in class_outline(course_class).chapters if chapter.assigned)
    members = {_owner(row.owner_id, row.session_key): row for row in course_class.memberships.select_related("owner").order_by("created")}
    keys = aliases(*(key for key in members if isinstance(key, str)))
    theirs = Q(owner__in=[key for key in members if isinstance(key, int)]) | Q(owner=None, session_key__in=sorted(keys))
    answers: dict[Owner, dict[str, str]] = defaultdict(dict)
    given = Answer.objects.filter(theirs, concept__in=[concept for chapter in chapters for concept in chapter.concepts])
    for owner_id, key, concept, choice in given.order_by(*LATEST_FIRST).values_list("owner", "session_key", "concept", "choice"):
        answers[_owner(owner_id, key)][concept] = choice
    solved: dict[Owner, set[str]] = defaultdict(set)
    for owner_id, key, challenge in Try.objects.filter(theirs, met=True).values_list("owner", "session_key", "challenge__key").distinct():
        solved[_owner(owner_id, key)].add(challenge)
    rows = [_row(member, tuple(tally(chapter, answers[owner], solved[owner]) for chapter in chapters)) for owner, member in members.items()]
    return ClassProgress(chapters, tuple(sorted(rows, key=lambda row: (row.name.casefold(), row.account, row.membership_id))))


def _owner(owner_id: int | None, session_key: str) -> Owner:
    return of_session(session_key) if owner_id is None else owner_id


def _row(member: Membership, tallies: tuple[Tally, ...]) -> LearnerRow:
    if member.owner is None:
        return LearnerRow(member.pk, member.name, "", tallies)
    return LearnerRow(member.pk, member.owner.get_full_name() or member.name, member.owner.get_username(), tallies)
