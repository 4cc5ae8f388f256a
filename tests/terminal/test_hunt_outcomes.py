"""Hunts that check nothing, have no faults, shrink to another violation or raise an exception, in the command and in Python."""

from functools import reduce
from io import StringIO
from itertools import permutations

import pytest
from django.core.management import call_command

import distviz
from simulator.python_api.hunts import Hunt
from simulator.studies.hunt import minimization, search
from simulator.studies.hunt import verdict as hunt
from simulator.studies.hunt.rejection import checked
from simulator.studies.hunt.study import HuntStudy
from simulator.terminal.command import CommandError
from simulator.terminal.progress import _count
from tests.own_folder import example, opened
from tests.terminal.screens import Terminal, as_json, flat, piped, shown, suggested

pytestmark = pytest.mark.slow

RING = example("add-a-system.md")
RAISES = RING.replace('waits for the token."""', 'waits for the token."""\n        self.working = 1 // 0')
FAILING_HUNT = ("hunt", "two_phase_commit", "--set", "duration_s=1", "--set", "faulty=forgets_too_early", "--jobs", 1)


@pytest.fixture
def systems(tmp_path):
    with opened(tmp_path) as folder:
        yield folder


@pytest.mark.parametrize(
    ("source", "model", "reason"),
    [
        (RING, "linearizable", "the history is empty, or undecided for linearizable"),
        (RING.replace("(one_at_a_time, full_round)", "(full_round,)"), None, "this setup has no invariants"),
    ],
    ids=["history", "invariants"],
)
def test_a_hunt_that_checked_nothing_does_not_pass(systems, source, model, reason):
    systems.save("token_ring.py", source)
    result = distviz.hunt("token-ring", seeds=2, model=model, jobs=1)
    assert (result.ok, result.unchecked, result.violation) == (False, 2, None)
    with pytest.raises(AssertionError, match=f"Nothing was checked in 2 seeds: {reason}"):
        result.assert_ok()
    words = ("hunt", "token-ring", "--systems", systems.path, "--seeds", 2, "--jobs", 1, *(("--model", model) if model else ()))
    text = flat(shown(*words))
    assert text.startswith(f"! Nothing was checked in 2 seeds: {reason}.") and "violation rate" not in text and "Next" not in text
    assert f"unchecked: 2 of 2 seeds ({reason})" in piped(*words).splitlines()


def test_undecided_histories_are_counted_and_tallies_merge_in_any_order():
    undecided = distviz.hunt("two_phase_commit", {"duration_s": 1}, seeds=2, model="linearizable", jobs=1)
    assert (undecided.ok, undecided.unchecked) == (False, 2)
    tallies = [search.nothing() | {"done": 3}, *(search.nothing() | {"done": count, "unchecked": count} for count in (1, 4))]
    study = HuntStudy(undecided.scenario.document, {"model": "causal"})
    for order in permutations(tallies):
        found = study.conclude({"tally": reduce(search.merged, order), "shrinking": None})
        mixed = Hunt(undecided.scenario, found, False, None)
        assert mixed.ok and mixed.verdict.endswith("Causal consistency was not violated in 3 seeds, and 5 more could not be checked.")
    assert "unchecked" not in search.merged(tallies[0], tallies[0])


@pytest.mark.parametrize(("outcome", "decided"), [("ok", True), ("fail", False), ("info", False)])
def test_a_history_is_decided_only_if_an_operation_succeeded(outcome, decided):
    write = {"id": 1, "client": "a", "f": "write", "key": None, "value": 1, "result": None, "invoked_ns": 1, "completed_ns": 2}
    assert checked([write | {"outcome": outcome}], "linearizable") == (decided, None)


@pytest.mark.proof
def test_a_fault_rate_of_zero_is_kept(systems):
    systems.save("token_ring.py", RAISES)  # any restart would raise
    for options in ({"nemesis.rate_per_s": 0}, {"nemesis": {"rate_per_s": 0}}):
        result = distviz.hunt("token-ring", options, seeds=2, jobs=1)
        assert result.ok and result.scenario.options["nemesis.rate_per_s"] == 0
    text = shown("hunt", "token-ring", "--systems", systems.path, "--seeds", 2, "--jobs", 1, "--set", "nemesis.rate_per_s=0")
    assert " 0 faults/s" in text and "random faults" not in text


@pytest.mark.proof
def test_each_violation_is_shown_with_its_own_run(systems):
    timed = RING.replace('at the same time."), first', 'at {now}."), now=world.now_ns, first')
    systems.save(
        "token_ring.py", timed.replace('"""After a crash, every member waits for the token."""', "self.on_token(Token(), self.id)")
    )
    hunts = (distviz.hunt("token-ring", first_seed=seed, seeds=1, jobs=1) for seed in range(1, 40))
    found = next(one for one in hunts if one.minimal_violation and one.minimal_violation.message != one.violation.message)
    whole, minimal = found.failing_run.violations[0], found.minimal_run.violations[0]
    assert f"with all its faults: {whole.message}\n" in repr(found) and f"s: Violation: {minimal.message}\n" in repr(found)
    words = ("hunt", "token-ring", "--systems", systems.path, "--first-seed", found.failing_seed, "--seeds", 1)
    assert f"violation with only the minimal schedule: {minimal.message}" in piped(*words)
    assert f"s: Violation: {minimal.message}" in flat(shown(*words))


@pytest.mark.proof
def test_a_schedule_that_is_not_minimal_comes_with_advice(monkeypatch):
    monkeypatch.setattr(minimization, "TRIES_AT_MOST", 2)
    sentence = "Shrinking stopped at its limit of 2 attempts, so this schedule may not"
    found = distviz.hunt("two_phase_commit", {"duration_s": 1, "faulty": "forgets_too_early"}, stop_at_first=True, jobs=1)
    printed = piped(*FAILING_HUNT, "--first-seed", found.failing_seed, "--seeds", 1)
    assert f"\nshrinking incomplete: {sentence}" in printed and "For a shorter one, hunt over more seeds:" in printed
    for text in (flat(shown(*FAILING_HUNT, "--stop-at-first")), repr(found)):
        assert sentence in text and "For a shorter one, do not stop at the first failing seed:" in text


@pytest.mark.proof
def test_only_a_long_schedule_comes_with_advice(monkeypatch):
    assert "For a shorter one" not in piped(*FAILING_HUNT, "--stop-at-first")
    monkeypatch.setattr(hunt, "LONG_SCHEDULE", 0)
    printed = piped(*FAILING_HUNT, "--stop-at-first")
    assert "\nlong schedule: This schedule is long, although no single action can be removed." in printed
    assert "For a shorter one, do not stop at the first failing seed:" in printed


def test_a_run_without_invariants_does_not_claim_that_they_held(systems):
    systems.save("token_ring.py", RING.replace("(one_at_a_time, full_round)", "(full_round,)"))
    sentence = distviz.simulate("token-ring").verdict
    assert "no invariants" in sentence and sentence in flat(shown("simulate", "token-ring", "--systems", systems.path))


@pytest.mark.proof
def test_a_handlers_exception_is_short_on_a_terminal_and_can_be_repeated(systems, tmp_path_factory):
    def message(*words):
        stderr = Terminal()
        with pytest.raises(CommandError) as raised:
            call_command(*map(str, words), stdout=StringIO(), stderr=stderr)
        assert raised.value.returncode == 1 and "ZeroDivisionError" not in stderr.getvalue()  # it is reported only once
        return str(raised.value)

    systems.save("token_ring.py", RAISES)
    words = ("hunt", "token-ring", "--systems", systems.path, "--seeds", 20, "--jobs", 1)
    text, line = message(*words), RAISES.splitlines().index("        self.working = 1 // 0") + 1
    assert text.startswith(f"token_ring.py, line {line}: ZeroDivisionError") and text.count('File "') == 1
    [again] = suggested(text)
    assert message(*again) == text
    with pytest.raises(ZeroDivisionError) as in_pipe:
        piped(*words)
    with pytest.raises(ZeroDivisionError):
        message(*words, "--traceback")
    [replay] = suggested(message(*words, "--output", tmp_path_factory.mktemp("saved") / "error.json"))
    assert message(*replay).startswith(f"token_ring.py, line {line}: ZeroDivisionError")
    with pytest.raises(ZeroDivisionError) as replayed:
        as_json(*replay)
    assert replay[0] == "simulate" and replayed.value.__notes__ == in_pipe.value.__notes__
    assert in_pipe.value.__notes__[0].startswith(f"With seed {again[again.index('--first-seed') + 1]},")


def test_an_exception_outside_a_handler_gets_a_note_with_the_seed(monkeypatch):
    monkeypatch.setattr(search, "checked", lambda *_arguments: 1 // 0)
    with pytest.raises(ZeroDivisionError) as raised:
        distviz.hunt("paxos-one-proposer", first_seed=7, seeds=1, model="linearizable", jobs=1)
    assert raised.value.__notes__ == ["Raised with seed 7."]


def test_the_progress_bar_counts_in_the_singular():
    counts = [_count(1, None, "attempts"), _count(2, None, "attempts"), _count(1, 1, "seeds"), _count(1, 2, "seeds")]
    assert counts == ["1 attempt", "2 attempts", "1 of 1 seed", "1 of 2 seeds"]
