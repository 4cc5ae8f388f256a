"""Confirmation messages that describe the side effects of deleting or sharing an object."""

from collections import Counter
from collections.abc import Iterable

from django.contrib.auth.base_user import AbstractBaseUser
from django.db.models import Q
from django.utils.text import capfirst

from simulator.engine.words import N_
from simulator.rendering.told import in_language
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who, can_see
from simulator.runs.course.models import Answer, CourseClass, FinishedStory, Membership
from simulator.runs.models import Assignment, Challenge, Comparison, Experiment, HandIn, Hunt, Recording, Run, Scenario
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.owners.owner_keys import usable_by_owner
from simulator.runs.privacy.private_sources import recording_keys, with_parts
from simulator.runs.program_runs.storage import is_recorded

MAX_NAMED = 5
VISIBILITY_ORDER = [Visibility.PRIVATE, Visibility.UNLISTED, Visibility.PUBLIC]


def deletion_warning(item: Owned, who: Who) -> Phrase | None:
    """The effect of deleting `item` on other objects, or None if there is none."""
    if isinstance(item, Run) and item.hand_ins.exists():
        return Phrase(N_("This run has been submitted. The teacher will keep the result but will no longer be able to view the run."))
    if isinstance(item, Run) and is_recorded(item) and item.program_submissions.exists():
        return Phrase(N_("This run has been submitted to a class. Deleting it withdraws the submission."))
    if isinstance(item, Run | Comparison):
        branches = item.branches.count()
        if isinstance(item, Comparison):
            branches += Run.objects.filter(parent__comparison=item, comparison=None).count()
        if branches:
            return Phrase(N_("Branches: {count}. They will be kept, but will no longer link to their parent run."), count=branches)
    if isinstance(item, Recording):
        names = _named(_replaying(item), who)
        if names:
            return Phrase(
                N_(
                    "This recording is used by: {names}. These items will be kept, but branching, event explanations and full "
                    "exports will no longer be available for them."
                ),
                names=names,
            )
    return None


def account_deletion_warnings(user: AbstractBaseUser, who: Who) -> list[Phrase]:
    """The objects deleted with an account, and the effect on other users' objects."""
    counts = {
        kind._meta.verbose_name_plural: kind.objects.filter(owner=user).count()
        for kind in (
            Scenario,
            Recording,
            Run,
            Comparison,
            Hunt,
            Experiment,
            Challenge,
            Assignment,
            HandIn,
            CourseClass,
            Membership,
            Answer,
            FinishedStory,
        )
    }
    branches = Run.objects.filter(parent__owner=user).exclude(owner=user).count()
    recordings = Recording.objects.filter(owner=user).defer("arrays")
    names = _named([item for recording in recordings for item in _replaying(recording) if item.owner_id != user.pk], who)
    warnings = [Phrase(N_("{things}: {count}"), things=capfirst(items), count=count) for items, count in counts.items() if count]
    if branches:
        warnings.append(Phrase(N_("Branches created by other users: {count}. They will be kept."), count=branches))
    if names:
        sentence = N_(
            "Items owned by other users depend on this account's recordings: {names}. These items will be kept, but branching, "
            "event explanations and full exports will no longer be available for them."
        )
        warnings.append(Phrase(sentence, names=names))
    return warnings


def sharing_warning(item: Owned, visibility: str) -> Phrase | None:
    """The private data revealed by giving `item`, of any model, this visibility. None if there is none."""
    if VISIBILITY_ORDER.index(Visibility(visibility)) <= VISIBILITY_ORDER.index(Visibility(item.visibility)):
        return None
    return disclosure_warning(item)


def disclosure_warning(item: Owned, already: Iterable[str] = ()) -> Phrase | None:
    """The private data revealed by showing `item` to a new viewer. `already` lists recordings that need no confirmation."""
    names = ", ".join(_private_names(item, set(already)))
    if not names:
        return None
    if isinstance(item, Run | Comparison):  # a run can be exported with its requests
        return Phrase(N_("Sharing this reveals the requests and arrival times in these private recordings: {names}."), names=names)
    if isinstance(item, Scenario):
        return Phrase(
            N_("Sharing this scenario reveals its key ({key}) and statistics from these private recordings: {names}."),
            key=item.key,
            names=names,
        )
    return Phrase(N_("Sharing this reveals statistics and results derived from these private recordings: {names}."), names=names)


def needs_consent(sentence: Phrase | None, confirmed: bool) -> None:
    """Raise Mistake (409) if there is a warning that has not been confirmed."""
    if sentence and not confirmed:
        raise Mistake("confirm", Phrase(N_("{what} Confirm to continue."), what=sentence), status=409)


def _replaying(recording: Recording) -> list[Run | Experiment]:
    """The objects that cannot be recomputed without `recording`. Another user's copy of the same requests may serve instead."""
    others = Recording.objects.filter(key=recording.key).exclude(pk=recording.pk).defer("arrays")
    if any(other.visibility != Visibility.PRIVATE for other in others):
        return []
    other_owners = {(other.owner_id, other.session_key) for other in others}
    naming = Q(document__config__icontains=recording.key) | Q(document__pools__icontains=recording.key)
    fields = ("document", "owner", "session_key", "visibility")
    return [
        item
        for kind in (Run, Experiment)
        for item in kind.objects.filter(naming).only(*fields)
        if (item.owner_id, item.session_key) not in other_owners
    ]


def _named(items: Iterable[Run | Experiment], who: Who) -> str:
    """The titles that `who` may see, and the number of remaining objects."""
    counts = Counter(in_language(item.document["title"]) if can_see(who, item) else "" for item in items)
    hidden = counts.pop("", 0)
    shown = [title if count == 1 else f"{title} × {count}" for title, count in counts.most_common(MAX_NAMED)]
    more = hidden + sum(count for _title, count in counts.most_common()[MAX_NAMED:])
    return ", ".join([*shown, *([f"+{more}"] if more else [])])


def _private_names(item: Owned, already: set[str]) -> list[str]:
    """The unshared recordings that `item` is based on, under the names its owner gave them."""
    rows = Recording.objects.filter(key__in={key for part in with_parts(item) for key in recording_keys(part)} - already)
    shared = rows.exclude(visibility=Visibility.PRIVATE).values("key")
    names = dict(rows.filter(usable_by_owner(item)).values_list("key", "name"))
    return sorted({names.get(key, key) for key in rows.exclude(key__in=shared).values_list("key", flat=True)})
