"""Every Action on every system of actors: it can be done and the run goes on, or it is refused with a reason that the menu shows."""

import json

import pytest

from simulator.engine.action import Action, ActionRefused
from simulator.engine.nemesis import PALETTE
from simulator.scenarios.action_validation import check_action
from simulator.conformance.fault_matrix import CUT, UNTIL_NS, WHEN_NS, inject, prepare, run_on, targets
from simulator.conformance.runner import Run
from simulator.scenarios.mistake import Mistake
from tests import builtin
from tests.systems.systems import ACTORS, own_actions, start, subject

pytestmark = pytest.mark.slow


def list_cells():
    """The engine injects a fault in the same way everywhere, so built-in systems take turns with most faults. The soak has the rest."""
    for row, (key, facts) in enumerate(ACTORS.items()):
        specific = {"crash", "restart", "crash_at", *facts.actors.refuses, *(spec.kind for spec in own_actions(facts))}
        for column, spec in enumerate(facts.actions):
            is_kept = spec.kind in specific or key not in builtin.systems() or (row + column) % 4 == 0
            yield pytest.param(key, spec.kind, id=f"{key}-{spec.kind}", marks=() if is_kept else pytest.mark.soak)


def ready(key, spec, place):
    """(run, its targets) at a moment at which the Action makes sense for the target at `place`."""
    run = Run(subject(key).cases[0].document, 1, keep=True, cut=CUT)
    found = targets(run, spec)
    prepare(run, spec, found[place])
    return run, found


@pytest.mark.parametrize(("key", "kind"), list(list_cells()))
def test_an_action_runs_or_is_refused_with_a_reason_that_is_shown(key, kind):
    facts = ACTORS[key]
    if kind in facts.actors.refuses:
        return refused_everywhere(key, kind)
    spec = next(spec for spec in facts.actions if spec.kind == kind)
    driven, found = ready(key, spec, 0)
    for place, target in enumerate(found):
        if place:
            driven, _found = ready(key, spec, place)
        run = driven.protocol
        at_ns = run.now_ns
        if spec.role in ("", "node", *facts.roles):
            shown = [reason for kind, where, reason in run.actions() if (kind, where) == (spec.kind, target)]
            assert len(shown) == 1, "the menu has it once"
        try:
            inject(driven, spec, target)
        except ActionRefused as refused:
            assert str(refused) and "{" not in str(refused)
            assert spec in own_actions(facts), f"{kind} of {target} was refused: {refused}"
            continue  # test_own_actions.py has a setup in which it is accepted
        run_on(driven)
        row = next(row for row in run.tables()["actions"] if row["kind"] == kind and row["at_ns"] == at_ns)
        assert row["said"] and "{" not in row["said"]
        summary = run.summary()
        json.dumps([run.keyframe(), summary], allow_nan=False)
        allowed = {"atomicity"} if kind.startswith("heuristic_") else set()  # the operator's guess may contradict the coordinator
        assert {breach["property"] for breach in summary["breaches"]} <= allowed, f"{kind} of {target} broke a promise"


def refused_everywhere(key, kind):
    """By the kernel, by the check of scenarios and clicks, and in the menu, each time with the system's own reason."""
    facts = ACTORS[key]
    reason = facts.actors.refuses[kind]
    run = start(facts, 1, CUT)
    run.advance(WHEN_NS)
    node = list(run.cluster.nodes)[0]
    with pytest.raises(ActionRefused) as refused:
        run.apply(Action(run.now_ns, kind, node))
    assert str(refused.value) == reason
    with pytest.raises(Mistake) as mistake:
        check_action(facts, facts.config(), {"at_ns": 1, "kind": kind, "target": node}, CUT.duration_ns, [], "action")
    assert reason in str(mistake.value)
    assert reason.endswith(".")
    menu = [shown for shown_kind, _target, shown in run.actions() if shown_kind == kind]
    assert menu and set(menu) == {reason}


@pytest.mark.parametrize("key", ACTORS)
def test_what_would_change_nothing_is_refused_with_the_menus_reason(key):
    run = start(ACTORS[key], 1, CUT)
    run.advance(WHEN_NS)
    node = list(run.cluster.nodes)[0]
    run.apply(Action(run.now_ns, "crash", node))
    for kind, target, reason in run.actions():
        if target == node and reason and kind not in ACTORS[key].actors.refuses:
            with pytest.raises(ActionRefused) as refused:
                run.apply(Action(run.now_ns, kind, target))
            assert str(refused.value) == reason


@pytest.mark.parametrize("key", ACTORS)
def test_a_nemesis_with_every_fault_runs_to_the_end(key):
    """With all that the palette holds, over some seeds: no exception, and every row is JSON."""
    rough = {"rate_per_s": 20.0, "mean_duration_ms": 100.0, "faults": list(PALETTE), "spare": "nobody"}
    for seed in range(5):
        run = start(ACTORS[key], seed, CUT, nemesis=rough)
        run.advance(UNTIL_NS)
        assert run.tables()["actions"]
        json.dumps(run.summary(), allow_nan=False)
