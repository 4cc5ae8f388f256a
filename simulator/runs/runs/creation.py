"""Makes Runs, Branches and Comparisons: checks, budgets, rows, and the task that computes them."""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import TYPE_CHECKING, NotRequired, TypedDict

from django.db import transaction
from django.utils import timezone

from simulator.engine.action import Action
from simulator.engine.simulation import plan
from simulator.engine.words import N_
from simulator.routes.runs import MAX_LANES, check_journal_length, check_lane_number
from simulator.runs import Mistake, Phrase, plain_sql
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.scheduling import task_queue
from simulator.runs.access import Who, can_see, needs_change, needs_create
from simulator.runs.scheduling.admission import check_duration, needs_to_fit
from simulator.runs.announce import announce
from simulator.runs.jobs import web_jobs
from simulator.runs.scheduling.leased_work import lease
from simulator.runs.models import UNFINISHED, Comparison, Run, Scenario, State
from simulator.custom_systems.folder import engine_of, check_loadable
from simulator.runs.owners.owned import Visibility
from simulator.runs.owners.quota import needs_quota
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.program_runs import storage as program_storage
from simulator.runs.recordings.storage import has_large_inputs, inputs_for
from simulator.inputs.documents import checked_journal
from simulator.runs.runs.recompute import came_from
from simulator.scenarios.server_names import name_lane
from simulator.runs.runs.sharing import loans, release, share
from simulator.runs.write_turns import write_turn
from simulator.scenarios.action_validation import check_action
from simulator.scenarios.checked import checked
from simulator.scenarios.document import MAX_SEED, ScenarioDocument, ScheduledAction, parse, with_config, without_pools
from simulator.scenarios.program_replay import refuse_program
from simulator.scenarios.size import expected_work
from simulator.scenarios.stored_documents import parse_stored

if TYPE_CHECKING:
    from simulator.maelstrom.recording import ProgramRecording


OVER_BUDGET = {
    "traffic": N_("The scenario needs about {count:,} requests, but your quota is {most:,} events per run. Reduce the rate or "
                  "duration_s."),
    "actors": N_("The scenario needs about {count:,} events, but your quota is {most:,} events per run. Reduce the load or duration_s."),
}


def create_run(document: dict, who: Who, seed: int | None = None, scenario: Scenario | None = None,
               journal: Iterable[dict] = (), visibility: str = Visibility.PRIVATE, older: dict | None = None) -> Run:
    """A new Run of `document`, queued. `journal`: Actions as documents, on top of the Scenario's own. `older`: see Run."""
    needs_create(who)
    whole = parse(without_pools(document))
    refuse_program(whole)
    actions = checked_journal(whole, journal)
    check_journal_length(len(actions), who.budget.journal)
    run = _new(whole, who, seed, actions, scenario=scenario, visibility=visibility, older=older)
    _begin_all([run], who)
    return run


def create_replay(document: ScenarioDocument, recording: "ProgramRecording", who: Who, older: dict | None = None) -> Run:
    """A new Run that replays a program, queued. `document` is the run that `recording` recorded."""
    needs_create(who)
    check_duration(document, who)
    run = _unsaved(document.document(), document.duration_ns, who, recording.header.seed, [], older=older)
    with transaction.atomic():
        _begin_all([run], who)
        program_storage.store(run, recording)
    return run


def compute_anew(run: Run, who: Who) -> Run:
    """A new Run of the same by today's engine. It shows what an older one had made of it."""
    older = came_from(run.engine_version, run.digest or None, run.summary, run.document["config"], today=engine_of(run.document))
    if program_storage.is_recorded(run):
        return create_replay(parse(run.document), *program_storage.stored(run).values(), who, older)
    return create_run(copy_document(run, who), who, run.seed, run.scenario, run.journal, older=older)


def create_again(document: ScenarioDocument, who: Who, seed: int, **fields) -> Run:
    """A new Run of a checked document that a worker makes for `who`: their Hunt had a budget, so this one needs no room."""
    run = _new(document, who, seed, (), **fields)
    _begin(run)
    return run


def branch(run: Run, at_ns: int, action: dict, who: Who) -> Run:
    """A Run that shares the past of `run` and has `action` ({"kind", "target", "params"}) at `at_ns`."""
    needs_create(who)
    made = _branch(run, at_ns, action, who)
    _begin_all([made], who)
    return made


def cancel(run: Run, who: Who) -> None:
    """Stop computing `run`; what was stored stays. Nothing happens where it is finished already."""
    needs_change(who, run)
    unfinished = Run.objects.filter(pk=run.pk, state__in=UNFINISHED)
    with transaction.atomic():
        stopped = unfinished.update(state=State.CANCELLED, finished=timezone.now())
        if stopped:
            release(run)
    if stopped:
        announce(run.pk, run.segment_count, State.CANCELLED)
    run.refresh_from_db()


def create_comparison(document: dict, lanes: list[dict], who: Who, scenario: Scenario | None = None,
                      seed: int | None = None, visibility: str = Visibility.PRIVATE) -> Comparison:
    """A Run for each of `lanes` ({"title", "config": what differs, optionally "actions" and "server_names"}), on the same seed and traffic."""
    needs_create(who)
    whole = parse(without_pools(document))
    refuse_program(whole)
    if not 2 <= len(lanes) <= MAX_LANES:
        raise Mistake("lanes", Phrase(N_("lanes must be a list of 2 to {most} lanes."), most=MAX_LANES))
    documents = (with_config(whole, lane["config"], f"lanes.{number}.config", lane.get("actions")) for number, lane in enumerate(lanes))
    setups = ((lane["title"], name_lane(setup, lane.get("server_names"))) for lane, setup in zip(lanes, documents, strict=True))
    return compare_setups(whole, setups, who, scenario, seed, visibility)


def compare_setups(whole: ScenarioDocument, setups: Iterable[tuple[str, ScenarioDocument]], who: Who, scenario: Scenario | None,
                   seed: int | None, visibility: str = Visibility.PRIVATE) -> Comparison:
    """`create_comparison` for a caller that has the title and the checked document of each lane."""
    needs_create(who)
    comparison = Comparison(title=whole.document()["title"], document=whole.document(), scenario=scenario, visibility=visibility, **who.marks())
    runs = [_new(setup, who, seed, (), scenario=scenario, visibility=visibility,
                 comparison=comparison, lane=number, lane_title=title) for number, (title, setup) in enumerate(setups)]
    _begin_all(runs, who, comparison)
    return comparison


def branch_comparison(comparison: Comparison, at_ns: int, action: dict, who: Who) -> Comparison:
    """A Comparison whose lanes are Branches of the lanes of `comparison`, all with the same Action."""
    return branch_lanes(comparison, list(comparison.runs.order_by("lane")), at_ns, action, who)[0]


def branch_lanes(comparison: Comparison, lanes: Sequence[Run], at_ns: int, action: dict, who: Who) -> tuple[Comparison, list[Run]]:
    """`branch_comparison` for a caller that has loaded the `lanes`, in order, and needs the new ones."""
    needs_create(who)
    made = Comparison(title=comparison.title, document=copy_document(comparison, who), scenario_id=comparison.scenario_id, parent=comparison,
                      branch_at_ns=at_ns, visibility=inherited_visibility(comparison, who), **who.marks())
    branches = [_branch(lane, at_ns, action, who, comparison=made) for lane in lanes]
    _begin_all(branches, who, made)
    return made, branches


class LaneChange(TypedDict):
    """A new lane: the number of the `lane` that it copies, the options that differ from that lane, and optionally a new title."""

    lane: int
    config: dict[str, object]
    title: NotRequired[str]


def change_lanes(comparison: Comparison, changes: Sequence[LaneChange], who: Who) -> Comparison:
    """A new private comparison with one lane for each of `changes`. It has the scenario, seed and actions of `comparison`.

    The copy is redacted for `who`: a lane that stops replaying a private recording would no longer be redacted when it is shown.
    """
    needs_create(who)
    lanes = list(comparison.runs.order_by("lane"))
    copied = redact({"title": comparison.title, "document": comparison.document}, comparison, who)
    made = Comparison(**copied, scenario=comparison.scenario, **who.marks())
    _begin_all([_changed_lane(lanes, change, number, made, who) for number, change in enumerate(changes)], who, made)
    return made


def _changed_lane(lanes: Sequence[Run], change: LaneChange, number: int, comparison: Comparison, who: Who) -> Run:
    """The unsaved run of lane `number`."""
    check_lane_number(number, change["lane"], len(lanes))
    source = lanes[change["lane"]]
    document = with_config(parse(redacted_document(source, who)), change["config"], f"lanes.{number}.config")
    return _new(document, who, source.seed, checked_journal(document, source.journal), scenario=comparison.scenario,
                comparison=comparison, lane=number, lane_title=change.get("title", redact(source.lane_title, source, who)))


def _branch(parent: Run, at_ns: int, action: dict, who: Who, comparison: Comparison | None = None) -> Run:
    if not can_see(who, parent):
        raise Mistake("run", N_("Run not found."), status=404)
    document = parse_stored(copy_document(parent, who))
    refuse_program(document)
    raw = checked(ScheduledAction, {**action, "at_ns": at_ns}, "action").model_dump()
    others = [*parent.document["actions"], *parent.journal]
    done = check_action(document.facts, document.options, raw, parent.duration_ns, others, "action")
    check_journal_length(len(parent.journal) + 1, who.budget.journal)
    journal = [*(Action(**action) for action in parent.journal), done]
    run = _new(document, who, parent.seed, journal, scenario=parent.scenario, parent=parent,
               branch_at_ns=at_ns, visibility=inherited_visibility(parent, who), comparison=comparison,
               lane=parent.lane if comparison else 0, lane_title=parent.lane_title)
    # Only what the parent has stored by now is shared: a Branch never waits for its parent. Of another engine's past, nothing is.
    run.older = came_from(parent.engine_version, today=engine_of(parent.document))
    run.first_segment = run.segment_count = 0 if run.older else min(at_ns // parent.window_ns, parent.segment_count)
    run.progress_ns = run.first_segment * parent.window_ns
    run.lineage = [entry for entry in parent.lineage if entry[0] < run.first_segment]
    run.lineage.append([run.first_segment, str(run.id)])
    return run


def _begin_all(runs: list[Run], who: Who, comparison: Comparison | None = None) -> None:
    """Store all or none. They were checked before the transaction: an estimate may wait for a job, and SQLite has one writer."""
    with write_turn(), transaction.atomic():
        check_room(who, len(runs))
        if comparison:
            plain_sql.insert(comparison)
        for run in runs:
            _begin(run)


def _begin(run: Run) -> None:
    """Store a new Run: with all that there is of the same, or for a worker to compute."""
    run.lineage = run.lineage or [[0, str(run.id)]]
    with transaction.atomic(savepoint=False):
        known = share(run)
        plain_sql.insert(run)
        for loan in loans(run):
            plain_sql.insert(loan)
        if not known:
            transaction.on_commit(partial(task_queue.queue, run.id))


def _new(document: ScenarioDocument, who: Who, seed: int | None, journal: Iterable[Action], **fields) -> Run:
    """An unsaved Run within the budget of `who`; `journal` has been checked."""
    stored = document.document()
    check_loadable(stored)
    journal = list(journal)
    seed = document.seed if seed is None else seed
    if isinstance(seed, bool) or not isinstance(seed, int) or not 0 <= seed <= MAX_SEED:
        raise Mistake("seed", Phrase(N_("seed must be an integer from 0 to {most:,}."), most=MAX_SEED))
    _check_size(document, journal, who)
    return _unsaved(stored, document.duration_ns, who, seed, journal, **fields)


def _unsaved(document: dict, duration_ns: int, who: Who, seed: int, journal: list[Action], **fields) -> Run:
    cut = plan(duration_ns)
    return Run(
        document=document, seed=seed, journal=[action.document() for action in journal],
        engine_version=engine_of(document), duration_ns=cut.duration_ns, window_ns=cut.window_ns, sample_ns=cut.sample_ns,
        budget_events=who.budget.events, budget_bytes=who.budget.trace_bytes,
        lease_until=lease(), **who.marks(), **fields)


def _check_size(document: ScenarioDocument, journal: list[Action], who: Who) -> None:
    refuse_program(document)
    check_duration(document, who)
    web_jobs.call(_check_estimate, document, journal, who, small=not has_large_inputs(document))


def _check_estimate(document: ScenarioDocument, journal: list[Action], who: Who) -> None:
    budget, inputs = who.budget, inputs_for(document, who)
    expected = expected_work(document, [*document.deeds(), *journal], inputs)
    needs_to_fit(document, inputs, varied=bool(journal) or expected > budget.events)  # for too much load, the budget's message wins
    if expected > budget.events:
        sentence = OVER_BUDGET[document.facts.kernel]
        raise Mistake("duration_s", Phrase(sentence, count=round(expected), most=budget.events), status=413)


def check_room(who: Who, wanted: int) -> None:
    """Mistake (429) where `wanted` more Runs would be more than `who` may have unfinished at a time, or (413) no room to store them."""
    needs_quota(who)
    most = who.budget.concurrent_runs
    column, owner = ("owner_id", who.user.pk) if who.signed_in else ("session_key", who.session_key)
    # In a backlog a branch with all its segments may wait long for its results, and its viewer has moved on.
    condition = f"{column} = %s AND (state = 'running' OR state = 'queued' AND progress_ns < duration_ns)"
    unfinished = plain_sql.rows(f"SELECT id FROM {Run._meta.db_table} WHERE {condition}", owner)
    if len(unfinished) + wanted > most:
        sentence = N_("You have reached the limit on concurrent runs ({most}). Wait for one to finish, or cancel one.")
        raise Mistake("run", Phrase(sentence, most=most), status=429)


def inherited_visibility(parent: Run | Comparison, who: Who) -> str:
    """The visibility of a Branch: the parent's where it is one's own, private otherwise."""
    return parent.visibility if who.made(parent) else Visibility.PRIVATE
