"""A default hunt varies only what the user has left open, repeats from its actions, and does not blame correct programs."""

from dataclasses import replace

import pytest

from simulator.maelstrom.outputs import Send
from simulator.programs.hunt import hunt
from simulator.programs.search.seeds import run_schedule, run_seed
from simulator.programs.search.traffic import Traffic
from simulator.reports.model import Report, Severity
from tests.maelstrom.hunting import SOLUTIONS, planned, planted_words, prepared, seed_results, solution_words
from tests.maelstrom.in_process import KIT, in_process
from tests.maelstrom.planted.catalogue import BUGS

pytestmark = pytest.mark.slow

FIRST_FAILING_SEEDS = {
    "figure-8": 29,
    "stale-append-truncates": 25,
    "unconfirmed-leader-read": 4,
    "read-without-write-back": 4,
    "accept-keeps-old-ballot": 172,
    "lease-counted-from-reply": 90,
    "retry-grows-batch": 3,
    "retries-run-out": 20,
    "cursor-jumps-gap": 1,
    "size-as-digest": 58,
    "retry-counts-twice": 3,
    "overlapping-flushes": 16,
    "stale-subtotal-wins": 3,
    "poll-skips-unwritten-offset": 7,
    "fetch-appended-twice": 5,
    "commit-without-fencing": 99,
    "commit-timeout-as-abort": 3,
    "intermediate-write-replicated": 4,
    "read-back-claims-id": 12,
    "block-overrun": 4,
}
"""From `python -m tests.bench program_hunts`. Any change of the search changes them."""
SLOW_SET = """
from distviz_node import Node
node, elements = Node(), set()
node.on("add")(lambda request: (elements.add(request.body.element), node.reply(request)))
node.on("read")(lambda request: node.reply(request, {"value": sorted(elements)}))
node.on("merge")(lambda message: elements.update(message.body.elements))
node.every(40_000, lambda: [node.send(peer, {"type": "merge", "elements": sorted(elements)}) for peer in node.peers])
node.run()
"""
DURABLE_IDS = """
import os, sys
from distviz_node import Node
node = Node()
log = open("ids", "ab", buffering=int(sys.argv[1]))
node.on("generate")(lambda request: (log.write(b"."), node.reply(request, {"id": log.tell()})))
node.run()
"""


def variants(*words):
    trial, space = planned(words)
    return [variant.config for seed in range(1, 60) if (variant := space.variant(trial.config, seed))]


def hunted(words, seeds):
    trial, space = planned(words)
    return hunt(trial, seeds, 1, True, lambda _title, _unit: None, space)


def written(folder, text):
    (folder / "node.py").write_text(text)
    return str(folder / "node.py")


@pytest.mark.parametrize(
    ("flag", "value", "read"),
    [
        ("--rate", 5, lambda config: config.rate_per_s),
        ("--time-limit", 10, lambda config: config.time_limit_s),
        ("--latency", 0, lambda config: config.network.latency_ms),
        ("--latency-dist", "constant", lambda config: config.network.distribution),
        ("--concurrency", 3, lambda config: config.clients),
        ("--key-count", 4, lambda config: config.key_count),
    ],
)
def test_an_option_is_varied_unless_it_is_given(flag, value, read):
    assert len(set(map(read, variants()))) > 1 and set(map(read, variants(flag, str(value)))) == {value}


def test_targets_apply_only_to_the_test_that_they_were_set_for():
    varied = variants("-w", "broadcast", "--availability", "total", "--max-latency", "600")
    assert len(varied) == 29 and {(config.availability, config.targets.max_latency_ms) for config in varied} == {(None, None)}


def test_a_new_leader_is_recognised_by_its_messages():
    traffic = Traffic(("a", "b", "c"))

    def multicast(node, received, kind):
        return traffic.add(node, {"type": received}, [Send(node, peer, {"type": kind}) for peer in "abc" if peer != node])

    *_, usual = (multicast("a", "timer", "append") for _ in range(20))
    multicast("b", "timer", "request_vote")
    won = multicast("b", "vote", "append")
    assert (traffic.hub(), usual.began, won.began, len(traffic.reactions)) == ("a", None, traffic.heartbeat(), 3)


@pytest.mark.parametrize("faults", ["none", "loss", "kill", "partition,duplication"])
def test_only_the_named_faults_are_injected_and_the_others_are_reported(faults):
    with in_process():
        coverage = hunted([*solution_words("echo"), "--nemesis", faults], range(2, 8)).coverage
    assert (",".join(coverage.faults) or "none") == faults
    _exercised, left_out = coverage.extended(Report("hunt", Severity.OK, "", outcome="yes")).findings
    assert "pause" in left_out.title and not any(kind in left_out.title for kind in coverage.faults)


def test_a_clean_hunt_names_the_nodes_without_a_client():
    with in_process():
        coverage = hunted([*solution_words("echo"), "--concurrency", "2"], range(2, 4)).coverage
    assert coverage.extended(Report("hunt", Severity.OK, "", outcome="yes")).warnings[0].startswith("No client used n2, so")


@pytest.mark.parametrize("workload", ["g-set", "lin-kv", "kafka"])
@pytest.mark.soak_except("g-set")
def test_a_seed_repeats_from_its_actions(workload):
    for guided in seed_results(*prepared([*solution_words(workload), "--nemesis", "all", "--recovery-time", "5"]), range(1, 8)):
        with in_process():
            again = run_schedule(guided.trial)
        assert (again.inputs, again.results.figures["operations"]) == (guided.inputs, guided.results.figures["operations"])


@pytest.mark.proof
@pytest.mark.parametrize("workload", ["broadcast", "lin-kv", "kafka"])
@pytest.mark.soak_except("broadcast")
def test_real_processes_give_the_same_results(workload, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(KIT))
    trial, space = prepared(solution_words(workload))
    for fast in seed_results(trial, space, range(1, 5)):
        real = run_seed(replace(trial, seed=fast.trial.seed), space)
        assert (real.trial, real.inputs, real.results.document()) == (fast.trial, fast.inputs, fast.results.document())


@pytest.mark.proof
@pytest.mark.soak_except("lin-kv-4", "kafka-4", "g-counter-4")
@pytest.mark.parametrize("count", [4, 50])
@pytest.mark.parametrize("workload", SOLUTIONS)
def test_a_correct_program_gets_no_failure_and_no_warning(workload, count):
    found = [*seed_results(*prepared(solution_words(workload)), range(1, count + 1))]
    assert [result.trial.seed for result in found if result.results.valid == "no" or result.results.anomalies] == []
    assert sum(result.results.valid == "yes" for result in found) >= 0.9 * count


@pytest.mark.quick_rows("retry-counts-twice")
@pytest.mark.parametrize("bug", BUGS, ids=lambda bug: bug.name)
def test_the_default_hunt_finds_a_planted_bug(bug):
    (result,) = seed_results(*prepared(planted_words(bug)), [FIRST_FAILING_SEEDS[bug.name]])
    assert result.fails("workload")


@pytest.mark.quick_rows("retry-counts-twice")
@pytest.mark.soak_except("retry-counts-twice", "figure-8")
@pytest.mark.parametrize("bug", BUGS, ids=lambda bug: bug.name)
def test_the_seed_that_finds_a_planted_bug_spares_its_correct_version(bug):
    (result,) = seed_results(*prepared(planted_words(bug, correct=True)), [FIRST_FAILING_SEEDS[bug.name]])
    assert result.results.valid == "yes"


def test_slow_convergence_is_a_warning_unless_the_user_has_set_a_limit(tmp_path):
    words = ["-w", "g-set", "--node-count", "2", written(tmp_path, SLOW_SET)]
    (patient,), (strict,) = (seed_results(*planned([*words, *limit]), [1]) for limit in ((), ("--recovery-time", "10")))
    assert (patient.results.valid, patient.results.anomalies[-1].model, strict.results.valid) == ("yes", "slow_recovery", "no")
    assert next(seed_results(*planned([*words, "--recovery-time", "10"]), [2])).results.valid == "yes"


def test_a_program_that_never_replies_still_fails(tmp_path):
    node = written(tmp_path, "from distviz_node import Node\nnode = Node()\nnode.on('generate')(id)\nnode.run()")
    assert all(result.fails("progress") for result in seed_results(*planned(["-w", "unique-ids", node]), range(1, 4)))


def test_a_varied_test_with_too_many_messages_has_no_verdict():
    trial, space = planned(solution_words("g-set"))
    (result,) = seed_results(trial, replace(space, max_inputs=10), [2])
    assert (result.results.valid, result.check.verdict.model) == ("unknown", "too_busy")


@pytest.mark.proof
def test_a_hunt_with_kills_finds_an_unflushed_file(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(KIT))
    words = ["-w", "unique-ids", "--node-count", "1", "--nemesis", "kill", written(tmp_path, DURABLE_IDS)]
    flushed, buffered = (hunted([*words, size], range(2, 6)) for size in ("0", "4096"))
    assert flushed.minimal is None and flushed.coverage.document()["restarts_served"] > 0
    assert [action.kind for action in buffered.minimal.actions] == ["crash", "restart"]
