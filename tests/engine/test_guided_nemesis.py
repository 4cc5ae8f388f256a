"""The guided nemesis keeps to its options, aims at what matters, and can be written down as Actions."""

from collections import Counter
from statistics import mean

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.engine.fault_search.swarm import draw_mix
from simulator.engine.nemesis import PALETTE
from simulator.engine.simulation import Plan
from tests.proof import single_seeds
from tests.tools.toys import start

pytestmark = pytest.mark.slow

PLAN = Plan(5 * S, 5 * S, 5 * S)
UNTIL_NS = 4 * S
CONFIG = {"peers": 5, "chats": 2}
GUIDED = {"strategy": "guided", "rate_per_s": 5.0, "mean_duration_ms": 100.0, "until_share": 0.8, "faults": list(PALETTE)}
VARIED = {"vary": ["rate", "duration"]}


def injected(seed, stops_ns=(), **options):
    """(the finished run, the rows of the nemesis's actions)."""
    run = start(seed, PLAN, **CONFIG, nemesis=GUIDED | options)
    for stop_ns in (*stops_ns, PLAN.duration_ns):
        run.advance(stop_ns)
    rows = run.tables()["actions"]
    assert not [row for row in rows if row.get("refused")]
    return run, rows


@pytest.mark.parametrize("seed", single_seeds(4, soak=12))
def test_its_actions_give_the_same_run_when_scheduled(seed):
    run, rows = injected(seed, **VARIED)
    replay = start(seed, PLAN, **CONFIG)
    for row in rows:
        replay.advance(row["at_ns"])
        replay.apply(Action(row["at_ns"], row["kind"], row["target"], row["params"]))
    replay.advance(PLAN.duration_ns)
    assert (replay.keyframe(), replay.events) == (run.keyframe(), run.events)


@pytest.mark.parametrize("seed", range(1, 7))
def test_a_run_does_not_depend_on_where_it_is_paused(seed):
    run, rows = injected(seed, **VARIED)
    stops_ns = sorted({*range(0, PLAN.duration_ns, 7 * MS), *(row["at_ns"] for row in rows)})
    assert injected(seed, stops_ns, **VARIED)[0].trace.digest() == run.trace.digest()


@pytest.mark.parametrize("kind", [kind for kind in PALETTE if kind != "crash_at"])
def test_only_the_chosen_fault_is_injected_and_all_is_repaired_in_time(kind):
    fault, kinds = PALETTE[kind], set()
    healthy = start(1, PLAN, **CONFIG).keyframe()["nodes"]
    for seed in range(1, 5):
        run, rows = injected(seed, faults=[kind], **VARIED)
        kinds |= {row["kind"] for row in rows}
        assert all(row["at_ns"] <= UNTIL_NS for row in rows)
        keyframe = run.keyframe()
        assert (keyframe["cut"], keyframe["links"]) == ([], [])
        for now, before in zip(keyframe["nodes"], healthy, strict=True):
            assert all(now[name] == before[name] for name in ("state", "slow_ms", "fsync_ms", "drift_ppm"))
    assert fault.does in kinds and kinds <= {fault.does, fault.undo, "heal"}


@pytest.mark.proof
@pytest.mark.parametrize(("spare", "most"), [("majority", {2}), ("nobody", {3, 4, 5})])
def test_a_majority_is_spared(spare, most):
    peak = 0
    for seed in range(1, 21):
        stopped = set()
        for row in injected(seed, faults=["crash", "pause"], spare=spare, **VARIED)[1]:
            (stopped.add if row["kind"] in ("crash", "pause") else stopped.discard)(row["target"])
            peak = max(peak, len(stopped))
    assert peak in most


def crashes(**options):
    """For each of 40 seeds, how long each crash lasted, in ms."""
    for seed in range(1, 41):
        since, lengths = {}, []
        for row in injected(seed, faults=["crash"], spare="nobody", **options)[1]:
            if row["kind"] == "crash":
                since[row["target"]] = row["at_ns"]
            else:
                lengths.append((row["at_ns"] - since.pop(row["target"])) / MS)
        yield lengths


@pytest.mark.proof
def test_a_rate_and_a_duration_that_are_not_varied_hold_on_average():
    seeds = list(crashes(mean_duration_ms=20.0))
    assert mean(map(len, seeds)) == pytest.approx(20, rel=0.15)
    assert mean(length for lengths in seeds for length in lengths) == pytest.approx(20, rel=0.15)


@pytest.mark.proof
def test_a_varied_duration_differs_widely_between_seeds():
    means = sorted(mean(lengths) for lengths in crashes(vary=["duration"]))
    assert means[-5] > 5 * means[4]


def test_seeds_use_different_subsets_of_the_faults():
    allowed = ["crash", "pause", "partition", "cut"]
    subsets = Counter(frozenset(draw_mix(seed, allowed).faults) for seed in range(500))
    assert len(subsets) == 15 and all(subset <= set(allowed) for subset in subsets)


@pytest.mark.parametrize("options", [{"rate_per_s": 0.0}, {"faults": []}, {"until_share": 0.0}])
def test_no_rate_no_faults_or_no_time_mean_no_nemesis(options):
    assert all(injected(seed, **VARIED, **options)[1] == [] for seed in range(1, 4))
