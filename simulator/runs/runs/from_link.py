"""Creates the run or comparison in a link from an interactive site, with a branch for each of its actions.

That can be more runs than a user may have unfinished, so it takes several calls. Whatever the user already has of it is reused:
links with a common past share their parents, and opening a link twice creates nothing new.
"""

from dataclasses import dataclass
from typing import Self
from uuid import UUID

from django.db.models import QuerySet

from simulator.browser_engine.links import Link, with_lane
from simulator.custom_systems.folder import engine_of
from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.inputs.documents import checked_journal
from simulator.runs import Mistake
from simulator.runs.access import Who, can_see, mine, needs_create
from simulator.runs.challenges import guarded
from simulator.runs.challenges.linked import open_attempt
from simulator.runs.models import Comparison, Run, Scenario, State
from simulator.runs.owners.owned import Visibility
from simulator.runs.runs import creation
from simulator.runs.runs.layout import checked_title
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.program_replay import refuse_program
from simulator.stage.data import JsonObject

BRANCHES_PER_CALL = 4
COMPARED = 50
"""How many of the user's latest similar runs or comparisons are considered for reuse."""

Subject = Run | Comparison


@dataclass(frozen=True, slots=True)
class CheckedLink:
    """`setups` has the title and the document of each lane; a single run has one, with an empty title. `lane` is the one to show."""

    link: Link
    lane: int | None
    document: ScenarioDocument
    setups: list[tuple[str, ScenarioDocument]]
    journal: list[Action]

    @classmethod
    def of(cls, text: str, title: str = "") -> Self:
        """`title` replaces the link's, except that of a challenge. Raises Mistake if any part of the link is invalid."""
        link, lane = with_lane(text)
        if title and not link.challenge:
            link = link.model_copy(update={"changes": [*link.changes, (["title"], checked_title(title))]})
        document = link.document().first_pool()
        refuse_program(document)
        setups = [(linked.title, link.document(number)) for number, linked in enumerate(link.lanes or ())] or [("", document)]
        journals = [checked_journal(setup, link.journal()) for _title, setup in setups]
        return cls(link, lane, document, setups, journals[0])


def open_link(wanted: CheckedLink, who: Who, after: UUID | None = None) -> tuple[Subject, int]:
    """The furthest run or comparison so far, and the number of actions that it still lacks. after: what the previous call returned.

    Raises Mistake (429) if there is no room even to begin.
    """
    needs_create(who)
    subject = _owned(wanted, who).filter(pk=after).first() if after else _root(wanted, who)
    if subject is None or not _lanes(subject):
        raise Mistake("run", N_("Run not found."), status=404)
    missing = wanted.journal[len(_lanes(subject)[0].journal) :]
    for action in missing[:BRANCHES_PER_CALL]:
        try:
            subject = _branch(subject, action, wanted, who)
        except Mistake as mistake:
            if mistake.status != 429 or subject.pk == after:
                raise
            break
        del missing[0]
    if not missing and wanted.lane is not None:
        subject = next((run for run in _lanes(subject) if run.lane == wanted.lane), subject)
    return subject, len(missing)


def _root(wanted: CheckedLink, who: Who) -> Subject:
    link, raw = wanted.link, wanted.document.document()
    if link.challenge:
        return open_attempt(link, who)
    titled = {"document__title__en": raw["title"]["en"]} if isinstance(raw["title"], dict) else {"document__title": raw["title"]}
    # Only private ones, because a branch inherits its parent's visibility.
    similar = _owned(wanted, who).filter(branch_at_ns=None, visibility=Visibility.PRIVATE, **titled)
    if not link.lanes:
        similar = similar.filter(seed=link.seed, attempt=None)  # matching an attempt would confirm a guess at its hidden bug
    if known := _reusable(similar, [(title, setup.document(), link.seed, []) for title, setup in wanted.setups]):
        return known
    stored = Scenario.objects.filter(key=link.scenario, builtin=True)
    scenario = next((row for row in stored if row.document == raw and can_see(who, row)), None)
    if link.lanes:
        return creation.compare_setups(wanted.document, wanted.setups, who, scenario, link.seed)
    return creation.create_run(raw, who, link.seed, scenario)


def _branch(parent: Subject, step: Action, wanted: CheckedLink, who: Who) -> Subject:
    at_ns, action = step.at_ns, step.document()
    similar = _owned(wanted, who).filter(parent=parent, branch_at_ns=at_ns, visibility=parent.visibility)
    if known := _reusable(similar, [(run.lane_title, run.document, run.seed, [*run.journal, action]) for run in _lanes(parent)]):
        return known
    if isinstance(parent, Comparison):
        return creation.branch_comparison(parent, at_ns, action, who)
    return guarded.branch(parent, at_ns, action, who)


def _reusable(similar: QuerySet, inputs: list[tuple[str, JsonObject, int, list[JsonObject]]]) -> Subject | None:
    """inputs: the title, document, seed and journal of each lane."""
    subject: Subject
    for subject in similar.order_by("-created")[:COMPARED]:
        lanes = _lanes(subject)
        is_current = all(
            run.state not in (State.FAILED, State.CANCELLED) and run.engine_version == engine_of(run.document) for run in lanes
        )
        if is_current and [(run.lane_title, run.document, run.seed, run.journal) for run in lanes] == inputs:
            return subject
    return None


def _owned(wanted: CheckedLink, who: Who) -> QuerySet:
    return mine(who, Comparison.objects.all() if wanted.link.lanes else Run.objects.filter(comparison=None))


def _lanes(subject: Subject) -> list[Run]:
    return list(subject.runs.order_by("lane").defer("summary")) if isinstance(subject, Comparison) else [subject]
