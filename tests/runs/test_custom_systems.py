"""The custom systems folder: the current version of each file is used, and errors are reported with their line."""

from types import SimpleNamespace

import pytest

from simulator.custom_systems import folder, limits
from simulator.engine.system import registered
from simulator.parts.balancing.strategies import strategies
from simulator.runs import Mistake
from simulator.runs.challenges import guarded
from simulator.runs.models import Run, State
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.identity import trace_key
from simulator.runs.runs.presentation import run_json
from simulator.runs.runs.worker import execute
from simulator.runs.scheduling import leased_work
from simulator.runs.scheduling.leased_work import WorkCancelled
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.stage.systems import strategy_titles
from tests.own_folder import example, opened
from tests.runs.batches import execute_with_hook
from tests.runs.conftest import DOCUMENT

pytestmark = pytest.mark.slow

RING = example("add-a-system.md")
STRATEGY = example("add-a-strategy.md")
SCENARIO = {"format": "distviz-scenario/1", "system": "token_ring", "title": "Ring", "duration_s": 1}


@pytest.fixture
def own(tmp_path):
    """A folder with the token ring example from the manual."""
    with opened(tmp_path) as systems:
        systems.save("token_ring.py", RING)
        yield systems


def test_documented_protocol_runs_unchanged(own):
    (document,) = folder.current().scenarios.values()
    assert (document.told("en")["title"], own.said()) == ("Token ring", [])
    assert play.simulate(document)["reached"]["full_round"]


@pytest.mark.proof
def test_documented_strategy_is_registered_until_file_is_removed(own):
    own.save("shortest_expected_delay.py", STRATEGY)
    chosen = DOCUMENT | {"duration_s": 0.5, "config": DOCUMENT["config"] | {"strategy": {"name": "shortest_expected_delay"}}}
    assert parse(chosen).options.strategy.name in strategies()
    assert "shortest_expected_delay" in strategy_titles()
    own.remove("shortest_expected_delay.py")
    assert "shortest_expected_delay" not in strategy_titles()
    with pytest.raises(Mistake, match=r"strategy\.name must be one of"):
        parse(chosen)


@pytest.mark.proof
def test_strategy_keeps_a_name_that_a_later_release_gave_to_a_built_in_one(own):
    built_in = strategies()["nginx_hash"]
    chosen = DOCUMENT | {"config": DOCUMENT["config"] | {"strategy": {"name": "nginx_hash"}}}
    for comment in ("# saved", "# saved again"):
        with pytest.warns(RuntimeWarning, match="nginx_hash replaces the built-in one"):
            own.save("nginx_hash.py", STRATEGY.replace("shortest_expected_delay", "nginx_hash") + comment)
        assert (own.said(), type(parse(chosen).options.strategy).__module__) == ([], "nginx_hash")
    own.remove("nginx_hash.py")
    assert strategies()["nginx_hash"] is built_in and type(parse(chosen).options.strategy) is built_in.config


@pytest.mark.proof
def test_strategy_cannot_take_a_name_that_was_always_built_in(own):
    own.save("maglev.py", STRATEGY.replace("shortest_expected_delay", "maglev"))
    assert "must be the only one of the name maglev" in own.said()[0]


@pytest.mark.proof
def test_next_run_uses_saved_file(own):
    before = play.simulate(parse(SCENARIO))["digest"]
    own.save("token_ring.py", RING.replace("quantity(5,", "quantity(3,"))
    assert parse(SCENARIO).options.nodes == 3 and play.simulate(parse(SCENARIO))["digest"] != before
    own.save("token_ring.py", RING)
    assert play.simulate(parse(SCENARIO))["digest"] == before


def test_overlong_title_is_reported(own):
    own.save("token_ring.py", RING.replace('title=N_("Token ring")', f'title=N_("{"Ring " * 100}")'))
    assert len(own.said()) == 1 and own.said()[0].startswith("token_ring.py, line ")


@pytest.mark.proof
def test_module_reloads_when_imported_sibling_changes(own):
    own.save("_sizes.py", "MEMBERS = 4\n")
    importing = RING.replace("from typing", "from _sizes import MEMBERS\nfrom typing", 1)
    own.save("token_ring.py", importing.replace("quantity(5,", "quantity(MEMBERS,"))
    code = folder.engine_of(SCENARIO)
    own.save("_sizes.py", "MEMBERS = 6\n")
    assert parse(SCENARIO).options.nodes == 6 and folder.engine_of(SCENARIO) != code


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("def begin(self) -> None:", "def begin(self) -> None", "line 30: SyntaxError: expected ':'. Source line: def begin(self) -> None"),
        ("engine.words", "engine.wrods", "line 9: ModuleNotFoundError: No module named 'simulator.engine.wrods'."),
        ("quantity(5,", "quantity(1,", "line 16: config.nodes must be an integer from 2 to 50. Source line: nodes: int = quantity(1, "),
        ("range(config.nodes)", "range(config.members)", "line 76: AttributeError: 'Config' object has no attribute 'members'."),
        (
            '{f"member-{n}": Member for',
            '{f"member-{n}": "member" for',
            "The decorated function must return a mapping from node names to classes",
        ),
        ("class Token(", "raise SystemExit(3)\n\n\nclass Token(", "line 21: SystemExit: 3."),
    ],
)
def test_load_error_is_reported_with_line_number(own, old, new, said):
    own.save("token_ring.py", RING.replace(old, new, 1))
    (told,) = own.said()
    assert told.startswith("token_ring.py, line ") and said in told
    with pytest.raises(Mistake, match=r"token_ring\.py, line"):
        folder.check_loadable(SCENARIO)
    assert "token_ring" in registered(), "what was computed before can still be looked at"


def test_import_infinite_loop_is_stopped_with_its_line(own, monkeypatch):
    # each clock read advances time by one second
    monkeypatch.setattr(limits, "time", SimpleNamespace(thread_time=iter(range(10**9)).__next__))
    own.save("token_ring.py", f"while True: pass\n{RING}")
    assert "token_ring.py, line 1: Stopped after 5 s. Check for an infinite loop. Source line: while True: pass" in own.said()


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("raft.py", "raft conflicts with a built-in name"),
        ("token.py", "token is already the name of a Python module"),
        ("my-ring.py", "A module name must start with a letter"),
    ],
)
def test_bad_module_name_is_reported(own, name, said):
    own.save(name, RING)
    (told,) = own.said()
    assert told.startswith(f"{name}, line 1: {said}")
    assert registered()["raft"].title == "Raft"


def test_invalid_scenario_is_reported_with_line_number(own):
    own.save("ring-of-one.json", '{\n "format": "distviz-scenario/1",\n "system": "token_ring",\n "config": {\n  "nodes": 1}}')
    assert own.said() == ['ring-of-one.json, line 5: config.nodes must be an integer from 2 to 50. Source line: "nodes": 1}}']


@pytest.mark.proof
@pytest.mark.django_db
def test_handler_error_fails_run_with_line_number(own, who):
    own.save("token_ring.py", RING.replace("(self.index + 1) % len(ring)", "self.index + 1"))
    run = create_run(SCENARIO, who)
    execute(run.pk, "a task")
    run.refresh_from_db()
    said = run_json(run, who)["error"]
    assert run.state == State.FAILED and said.startswith("token_ring.py, line 53: IndexError: tuple index out of range.")
    assert "Raised in on_work_timeout on member-4 at " in said
    assert said.endswith("Source line: self.send(ring[self.index + 1], Token())")


@pytest.mark.proof
@pytest.mark.django_db
def test_infinite_loop_in_handler_is_stopped(own, who, monkeypatch):
    monkeypatch.setattr(leased_work.limits.computing.__wrapped__, "__defaults__", (0.2,))
    own.save("token_ring.py", RING.replace("        ring = self", "        while True:\n            pass\n        ring = self"))
    run = create_run(SCENARIO, who)
    execute(run.pk, "a task")
    run.refresh_from_db()
    assert "Check for an infinite loop. Raised in on_work_timeout on member-0" in run_json(run, who)["error"]


@pytest.mark.proof
@pytest.mark.django_db
def test_unfinished_run_restarts_after_code_change(own, who):
    run = create_run(SCENARIO, who)
    execute_with_hook(run.pk, "a task", after_batch=stopped)
    run.refresh_from_db()
    assert run.unfinished and run.segment_count
    own.save("token_ring.py", RING.replace("quantity(20.0,", "quantity(7.0,"))
    execute(run.pk, "a task")
    run.refresh_from_db()
    assert (run.state, run.digest) == (State.DONE, play.simulate(parse(run.document))["digest"])
    assert run_json(run, who)["outdated"] is False


def stopped():
    """Stop the worker after the first segments."""
    raise WorkCancelled


@pytest.mark.proof
@pytest.mark.django_db
def test_results_are_not_reused_after_code_change(own, who):
    first = create_run(SCENARIO, who)
    execute(first.pk, "a task", alone=False)
    same = create_run(SCENARIO, who)
    assert same.state == State.DONE, "the same code need not compute it twice"
    own.save("token_ring.py", RING.replace("self.working = True", "self.working = bool(m is not None)"))
    other = create_run(SCENARIO, who)
    branch = guarded.branch(Run.objects.get(pk=first.pk), 500_000_000, {"kind": "crash", "target": "member-1"}, who)
    assert (other.state, branch.first_segment) == (State.QUEUED, 0)
    assert run_json(Run.objects.get(pk=first.pk), who)["outdated"]


@pytest.mark.proof
def test_custom_code_does_not_change_builtin_trace_keys(own, who, db):
    run = create_run(DOCUMENT, who)
    before = trace_key(run)
    own.save("token_ring.py", RING + "\n")
    assert trace_key(run) == before and folder.engine_of(run.document) == run.engine_version
