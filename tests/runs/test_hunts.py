"""Hunts in the database and in workers: every seed once, whatever happens to the worker, and the same answer."""

import json
import random
from datetime import timedelta

import pytest
from django.core.management import call_command
from django.utils import timezone

from simulator.runs import Forbidden, Mistake, reconcile, shelf
from simulator.runs.hunts.creation import create_hunt, hunt_json, proposed_hunt
from simulator.runs.studies.admission import cancel_study
from simulator.runs.owners.ownership import adopt
from simulator.runs.scheduling import leased_work, task_queue
from simulator.runs.access import BUDGETS, Who
from simulator.terminal.command import CommandError
from tests.runs.study_steps import step_hunt
from simulator.runs.models import Chunk, Hunt, Run, Scenario
from simulator.runs.studies import chunks, worker
from simulator.scenarios.document import parse
from simulator.studies.hunt import minimization, search as hunting
from tests.runs.conftest import BUG, DOCUMENT, PROTOCOL

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
SEEDS = 40


class Killed(BaseException):
    """Ends a task as a kill does: nothing is tidied up."""


@pytest.fixture(autouse=True)
def small_steps(monkeypatch):
    """Chunks of a few seeds, and an empty queue that the reconciler sees."""
    monkeypatch.setattr(leased_work, "STEP_S", 0.02)
    monkeypatch.setattr(task_queue, "waiting", lambda _priority: 0)


@pytest.fixture
def start(who, django_capture_on_commit_callbacks):
    """start(**changes) -> a Hunt, queued."""

    def make(**changes) -> Hunt:
        with django_capture_on_commit_callbacks(execute=True):
            return create_hunt(**{"document": PROTOCOL, "who": who, "seeds": SEEDS, **changes})

    return make


@pytest.fixture
def hunt(start):
    """A Hunt with a bug to find, queued."""
    return start(config=BUG)


@pytest.fixture
def work(steps, django_capture_on_commit_callbacks):
    """work(shuffle=None): what workers do: take steps from the queue until it is empty."""

    def work(shuffle: random.Random | None = None) -> None:
        with django_capture_on_commit_callbacks(execute=True):
            while steps:
                step_hunt(*steps.pop(shuffle.randrange(len(steps)) if shuffle else 0))

    return work


def answer(hunt: Hunt, who: Who) -> dict:
    """What the Hunt says, without what differs between two of them."""
    hunt.refresh_from_db()
    said = hunt_json(hunt, who)
    return {name: value for name, value in said.items() if name not in ("id", "created", "run", "worst_run")}


def expected(seeds: int = SEEDS, first: int = 1, config: dict = BUG) -> dict:
    """The tally of a search in one go."""
    return hunting.search(hunting.hunted(parse(PROTOCOL), config), range(first, first + seeds))


@pytest.mark.proof
def test_a_hunt_says_what_one_search_says(hunt, who, work):
    work()
    hunt.refresh_from_db()
    assert hunt.state == "done" and hunt.tally == expected() and hunt.tally["violations"] > 0
    said = answer(hunt, who)
    assert said["rate"] == hunt.tally["violations"] / SEEDS and said["interval"][0] < said["rate"] < said["interval"][1]
    assert not hunt.chunks.exists()


@pytest.mark.proof
def test_every_seed_is_searched_once_and_chunks_grow(hunt, work, monkeypatch):
    monkeypatch.setattr(leased_work, "STEP_S", 60)  # so that they grow however busy the machine is
    searched, add = [], worker.add

    def recorded(store, chunk, finished, *rest):
        searched.append([task for task, _performed in finished if isinstance(task, int)])
        return add(store, chunk, finished, *rest)

    monkeypatch.setattr(worker, "add", recorded)
    work()
    assert [seed for seeds in searched for seed in seeds] == list(range(1, SEEDS + 1))
    assert len(searched[0]) == 1 and max(map(len, searched)) > 1
    assert searched.count([]) == 1, "all attempts of the shrinking fit into one step"


@pytest.mark.proof
@pytest.mark.parametrize("seed", [0, pytest.param(1, marks=pytest.mark.soak), pytest.param(2, marks=pytest.mark.soak)])
def test_the_order_of_the_steps_does_not_matter(hunt, who, seed, work):
    work(random.Random(seed))
    assert hunting.merged(hunting.nothing(), Hunt.objects.get(pk=hunt.pk).tally) == expected()


@pytest.mark.proof
def test_the_worst_seed_and_the_minimal_schedule_become_runs(hunt, who, queued, work):
    work()
    hunt.refresh_from_db()
    assert set(queued) == {hunt.worst_run_id, hunt.shrunk_run_id}
    worst, small = hunt.worst_run, hunt.shrunk_run
    assert worst.seed == small.seed == hunt.tally["earliest"][0]["seed"] and who.made(worst) and who.made(small)
    assert worst.document["config"]["nemesis"]["rate_per_s"] == 20 and small.document["config"]["nemesis"]["rate_per_s"] == 0
    assert small.document["actions"] == [{**action, "params": action["params"]} for action in hunt.shrinking["actions"]]


@pytest.mark.proof
def test_nothing_found_is_an_answer_too(who, start, queued, work):
    hunt = start(seeds=30)
    work()
    said = answer(hunt, who)
    assert (said["state"], said["done"], said["violations"], said["rate"], said["worst"]) == ("done", 30, 0, 0.0, None)
    assert said["interval"][0] == 0 and 0.05 < said["interval"][1] < 0.15 and queued == []
    assert said["reached"]["a_value_is_chosen"] > 0


@pytest.mark.proof
def test_a_task_killed_in_the_midst_of_a_chunk_costs_time_not_seeds(hunt, steps, monkeypatch, work):
    search, calls = hunting.search, []

    def killed(*arguments):
        calls.append(arguments)
        if len(calls) in (2, 4):
            raise Killed
        return search(*arguments)

    monkeypatch.setattr(hunting, "search", killed)
    while steps:
        try:
            work()
        except Killed:
            pass  # the worker is gone, and its message with it
    hunt.refresh_from_db()
    if hunt.unfinished:
        lose_leases(hunt)
        assert reconcile.reconcile() == 1
        work()
    hunt.refresh_from_db()
    assert (hunt.state, hunt.tally) == ("done", expected())


def lose_leases(hunt: Hunt) -> None:
    """As if everybody at work had been gone for a while."""
    gone = timezone.now() - timedelta(seconds=1)
    hunt.chunks.update(lease_until=gone)
    Hunt.objects.filter(pk=hunt.pk).update(lease_until=gone)


def test_a_message_that_is_delivered_twice_adds_nothing_twice(hunt, steps):
    chunk, store = chunks.claim(hunt), worker.open_for_work(hunt)
    finished = worker.perform(store, chunk, lambda: None)
    assert worker.add(store, chunk, finished) and not worker.add(store, chunk, finished)
    hunt.refresh_from_db()
    assert hunt.tally == expected(1)


def test_two_tasks_never_claim_the_same_seeds(hunt):
    first, second = chunks.claim(hunt), chunks.claim(Hunt.objects.get(pk=hunt.pk))
    assert second.number == first.number + first.count


def test_a_chunk_whose_task_is_gone_is_taken_again(hunt):
    chunk = chunks.claim(hunt)
    lose_leases(hunt)
    again = chunks.claim(hunt)
    assert (again.pk, again.attempts) == (chunk.pk, 2)


def test_seeds_that_kill_their_workers_end_the_hunt_with_a_sentence(hunt, who, steps, monkeypatch):
    def killed(*arguments):
        raise Killed

    monkeypatch.setattr(hunting, "search", killed)
    for _attempt in range(leased_work.ATTEMPTS_AT_MOST):
        with pytest.raises(Killed):
            step_hunt(hunt.pk, hunt.generation)
        lose_leases(hunt)
    step_hunt(hunt.pk, hunt.generation)
    said = answer(hunt, who)
    assert said["state"] == "failed" and said["error"] == "The worker crashed 5 times on seeds 1 to 1, so the hunt was aborted."


@pytest.mark.proof
def test_a_task_killed_while_it_shrinks_goes_on_where_it_was(hunt, who, monkeypatch, work):
    monkeypatch.setattr(leased_work, "STEP_S", 0.0)  # one try a step
    step, calls = minimization.step, []

    def killed(*arguments):
        calls.append(arguments)
        if len(calls) == 2:
            raise Killed
        return step(*arguments)

    monkeypatch.setattr(minimization, "step", killed)
    for _round in range(20):
        try:
            work()
        except Killed:
            pass  # the worker is gone
        hunt.refresh_from_db()
        if not hunt.unfinished:
            break
        lose_leases(hunt)
        reconcile.reconcile()
    assert hunt.state == "done" and hunt.shrunk_run_id


def test_a_shrinking_that_kills_its_workers_keeps_the_tally(start, who, monkeypatch):
    def killed(*arguments):
        raise Killed

    monkeypatch.setattr(minimization, "begin", killed)
    hunt = start(config=BUG, seeds=1, first_seed=expected()["earliest"][0]["seed"])
    step_hunt(hunt.pk, hunt.generation)
    for _attempt in range(leased_work.ATTEMPTS_AT_MOST):
        with pytest.raises(Killed):
            step_hunt(hunt.pk, hunt.generation)
        lose_leases(hunt)
    step_hunt(hunt.pk, hunt.generation)
    said = answer(hunt, who)
    assert (said["state"], said["violations"], said["shrunk"]) == ("done", 1, None) and said["error"]


def test_steps_of_an_older_generation_stop(hunt, steps):
    old = list(steps)
    lose_leases(hunt)
    steps.clear()
    assert reconcile.reconcile() == 1 and reconcile.reconcile() == 0
    for step in old:
        step_hunt(*step)
    assert Hunt.objects.get(pk=hunt.pk).tally["done"] == 0 and len(steps) == len(old)


def test_cancel_stops_it_and_keeps_what_was_found(hunt, who, steps, announced, work):
    for _step in range(3):
        step_hunt(*steps.pop(0))
    cancel_study(hunt, who)
    before = Hunt.objects.get(pk=hunt.pk).tally["done"]
    work()
    hunt.refresh_from_db()
    assert (hunt.state, hunt.tally["done"]) == ("cancelled", before) and 0 < before < SEEDS
    assert announced[-1] == (hunt.pk, before, "cancelled")


def test_a_step_that_is_no_longer_wanted_ends_while_it_computes(hunt, who, monkeypatch):
    monkeypatch.setattr(leased_work, "HEARTBEAT_S", -1.0)
    beat = chunks.make_heartbeat(hunt, chunks.claim(hunt))
    beat()
    cancel_study(hunt, who)
    with pytest.raises(leased_work.WorkCancelled):
        beat()


@pytest.mark.proof
def test_progress_is_announced(hunt, announced, work):
    work()
    counts = [count for hunt_id, count, _state in announced if hunt_id == hunt.pk]
    assert counts == sorted(counts) and counts[-1] == SEEDS and announced[-1][2] == "done"


def test_the_budget_of_events_ends_it(who, start, work):
    hunt = start()
    Hunt.objects.filter(pk=hunt.pk).update(budget_events=500)
    work()
    said = answer(hunt, who)
    assert said["state"] == "budget" and said["error"] == "Limit reached: 500 events." and 0 < said["done"] < SEEDS


@pytest.mark.parametrize(("wrong", "field"), [
    ({"seeds": 0}, "seeds"), ({"seeds": BUDGETS["visitor"].hunt_seeds + 1}, "seeds"), ({"seeds": True}, "seeds"),
    ({"first_seed": -1}, "first_seed"), ({"model": "fast"}, "model"), ({"first_seed": 2**53}, "first_seed"), ({"config": {"faulty": "x"}}, "config.faulty"),
    ({"config": {"nemesis": {"faults": ["flood"]}}}, "config.nemesis.faults.0"), ({"document": DOCUMENT}, "system"),
    ({"document": {**PROTOCOL, "duration_s": 8 * 86400}}, "duration_s"),
])
def test_a_slip_is_one_sentence_that_names_the_field(who, wrong, field):
    with pytest.raises(Mistake) as slip:
        create_hunt(**{"document": PROTOCOL, "who": who, **wrong})
    assert slip.value.field == field and field.split(".")[-1].rstrip("0.") in str(slip.value) and str(slip.value).endswith(".")


def test_only_so_many_hunts_at_a_time(who, other):
    for _number in range(BUDGETS["visitor"].concurrent_hunts):
        create_hunt(PROTOCOL, who, 10)
    with pytest.raises(Mistake) as slip:
        create_hunt(PROTOCOL, who, 10)
    assert slip.value.status == 429
    create_hunt(PROTOCOL, other, 10)


def test_who_may_do_what_is_as_with_runs(hunt, who, other, member):
    with pytest.raises(Forbidden):
        cancel_study(hunt, other)
    with pytest.raises(Forbidden):
        create_hunt(PROTOCOL, Who(None, "", False), 10)
    shelf.set_visibility(hunt, "public", who)
    assert Hunt.objects.get(pk=hunt.pk).visibility == "public"
    with pytest.raises(Mistake) as slip:
        shelf.delete(hunt, who)
    assert slip.value.status == 409
    cancel_study(hunt, who)
    adopt(who.session_key, member.user)
    shelf.delete(Hunt.objects.get(pk=hunt.pk), member)
    assert not Hunt.objects.exists() and not Chunk.objects.exists()


@pytest.mark.proof
def test_a_visibility_holds_for_the_runs_it_made(hunt, who, work):
    work()
    hunt.refresh_from_db()
    shelf.set_visibility(hunt, "unlisted", who)
    assert {run.visibility for run in Run.objects.all()} == {"unlisted"}


def test_the_nemesis_is_woken_where_it_sleeps(who):
    asleep = {**PROTOCOL, "config": {}}
    rate = create_hunt(asleep, who, 10).document["config"]["nemesis"]["rate_per_s"]
    assert rate == hunting.usual_rate(hunting.hunted(parse(asleep))) > 0
    told = create_hunt(asleep, who, 10, config={"nemesis": {"rate_per_s": 0}})
    assert told.document["config"]["nemesis"]["rate_per_s"] == 0


STALE = {"format": "distviz-scenario/1", "system": "replicated_store", "duration_s": 0.5, "config": {
    "replication": {"name": "dynamo", "n": 3, "r": 1, "w": 1, "read_repair": False}, "replicas": 3, "keys": 1, "think_ms": 10,
    "nemesis": {"rate_per_s": 10, "faults": ["cut", "crash"], "mean_duration_ms": 200}}}


@pytest.mark.proof
def test_a_hunt_for_a_history_that_a_model_rejects_ends_with_a_minimal_schedule(who, start, work):
    hunt = start(document=STALE, seeds=10, model="linearizable")
    work()
    said = answer(hunt, who)
    assert said["state"] == "done" and said["model"] == "linearizable" and said["wanted"] == "Every history satisfies this consistency model: Linearizable."
    assert list(said["properties"]) == ["linearizable"] and said["violations"] > 0
    assert said["worst"]["property"] == "linearizable" and said["worst"]["sentence"].endswith(".")
    assert said["shrunk"]["minimal"] and len(said["shrunk"]["actions"]) <= len(said["worst"]["actions"])
    assert proposed_hunt(hunt.document, hunt)["model"] == "linearizable", "the next seeds are searched for the same"


FILES = {"format": "distviz-scenario/1", "system": "sharded_files", "duration_s": 60}


def test_files_are_no_registers_and_no_model_is_asked_about_them(who, start, work, tmp_path):
    assert list(proposed_hunt(FILES)["models"]) == [""]
    with pytest.raises(Mistake, match="^Clients see files and their sizes") as caught:
        start(document=FILES, seeds=10, model="linearizable")
    assert caught.value.field == "model"
    file = tmp_path / "files.json"
    file.write_text(json.dumps(FILES))
    with pytest.raises(CommandError, match="^Clients see files and their sizes"):
        call_command("hunt", str(file), "--seeds", "5", "--model", "linearizable")


@pytest.mark.proof
def test_the_command_hunts_for_histories_too(tmp_path, capsys):
    file = tmp_path / "stale.json"
    file.write_text(json.dumps(STALE))
    call_command("hunt", str(file), "--seeds", "5", "--model", "linearizable")
    out = capsys.readouterr().out
    assert "histories that violate linearizable: " in out and "minimal schedule: " in out
    assert "failing seed: " in out and " 1 attempts" not in out


def test_a_scenario_that_goes_takes_no_hunt_along(who, hunt):
    scenario = Scenario.objects.create(key="x", document=parse(PROTOCOL).document(), **who.marks())
    made = create_hunt(PROTOCOL, who, 10, scenario=scenario)
    scenario.delete()
    made.refresh_from_db()
    assert made.scenario is None


@pytest.mark.proof
def test_the_command_hunts_without_any_service(tmp_path, capsys):
    path = tmp_path / "scenario.json"
    path.write_text(json.dumps(PROTOCOL))
    call_command("hunt", str(path), "--seeds", "40", "--set", "faulty=accepts_below_promise", "--json")
    said = json.loads(capsys.readouterr().out)
    assert {name: said[name] for name in ("done", "violations", "properties")} == {
        name: expected()[name] for name in ("done", "violations", "properties")}
    assert said["shrunk"]["state"] == "done"
    call_command("hunt", str(path), "--seeds", "20")
    out = capsys.readouterr().out
    assert "violations: 0 of 20" in out and "invariant agreement: not violated" in out
