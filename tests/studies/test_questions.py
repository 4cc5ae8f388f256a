"""What-ifs, sizing and capacity against queueing theory."""

from math import exp, factorial, log

import pytest

from simulator.engine.action import Action
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from simulator.studies.question import edits
from simulator.studies.question.faults import in_force
from simulator.studies.question.search import smallest
from tests.studies.questions import S, answer, answers, exponential, report, scenario, service, shop, single, users

pytestmark = pytest.mark.slow


def erlang_b(servers: int, load: float) -> float:
    return load**servers / factorial(servers) / sum(load**count / factorial(count) for count in range(servers + 1))


def late_share(servers: int, rate: float, service_rate: float, limit_s: float) -> float:
    """P(response time > limit) in M/M/c (Gross and Harris, section 2.4)."""
    load = rate / service_rate
    if load >= servers:
        return 1.0
    blocked = erlang_b(servers, load)
    waits, drain = blocked / (1 - load / servers * (1 - blocked)), servers * service_rate - rate
    both = (drain * exp(-service_rate * limit_s) - service_rate * exp(-drain * limit_s)) / (drain - service_rate)
    return (1 - waits) * exp(-service_rate * limit_s) + waits * both


def database(rate: float, endpoint: str, below_ms: float) -> dict:
    store = {"kind": "store", "name": "db", "cores": 1, "read": exponential(10), "write": exponential(10)}
    return scenario([users(rate, asks=[{"part": "db", "endpoint": endpoint}]), store], objective={"below_ms": below_ms})


def test_slowing_a_database_multiplies_an_earlier_slowdown_and_keeps_other_faults():
    config = parse(shop()).options
    others = [Action(0, "slower", "cache-0", {"factor": 5.0}), Action(0, "crash", "a-0", {})]
    _config, faults = edits.slowed(config, [Action(0, "slower", "db-0", {"factor": 3.0}), *others], "db", 2.0)
    assert faults == [Action(0, "slower", "db-0", {"factor": 6.0}), *others]


def test_twice_as_slow_matches_the_p99_of_mm1():
    now, slower = answer(single(25), "slower", "api")["cases"]
    assert now["p99_ms"] == pytest.approx(1000 * log(100) / (100 - 25), rel=0.1)
    assert slower["p99_ms"] == pytest.approx(1000 * log(100) / (50 - 25), rel=0.1)


@pytest.mark.parametrize("kind", ["service", "function"])
def test_slower_doubles_pauses_as_well_as_work(kind):
    steps = [{"do": do, "time": {"law": "deterministic", "mean_ms": ms}} for do, ms in (("work", 5), ("pause", 100))]
    part = {"cores": 50, "endpoints": [{"steps": steps}]} if kind == "service" else {"steps": steps, "provisioned": 50}
    cases = answer(scenario([users(20), {"kind": kind, "name": "api", **part}]), "slower", "api")["cases"]
    assert [case["p99_ms"] for case in cases] == pytest.approx([105, 210], rel=0.01)


def test_down_compares_one_instance_with_all():
    found = answer(single(120, options={"instances": 3}), "down", "api")
    assert [(case["title"], case["meets_slo"], case["errors"]) for case in found["cases"]] == [
        ("Now", True, 0),
        ("One down", True, 0),
        ("All down", False, 1),
    ]
    assert found["sentence"] == "If api is down, 100 % of requests fail."


@pytest.mark.proof
@pytest.mark.parametrize(("rate", "below_ms"), [(330, 65), (140, 55), (720, 54)])
def test_the_cores_of_a_database_are_those_of_mmc(rate, below_ms):
    cores = next(count for count in range(1, 20) if late_share(count, rate, 100, below_ms / 1000) <= 0.01)
    assert answer(database(rate, "read", below_ms), "size", "db")["result"]["value"] == cores


@pytest.mark.proof
def test_a_loose_slo_still_leaves_headroom():
    found = answer(single(450, objective={"below_ms": 5000}), "size", "api")
    assert found["result"]["value"] == 6  # 4.5 busy cores are 90 % of five instances


@pytest.mark.proof
def test_read_replicas_are_offered_for_reads_only():
    reads, writes = (answer(database(250, endpoint, 500), "size", "db") for endpoint in ("read", "write"))
    assert reads["result"]["value"] == writes["result"]["value"] == 3
    assert "Read replicas also work: 3 instances" in reads["notes"][0]
    assert "would not be enough" in writes["notes"][0]


@pytest.mark.proof
def test_the_concurrency_limit_of_a_function_is_that_of_erlang_b():
    function = {
        "kind": "function",
        "name": "resize",
        "limit": 2,
        "start": {"law": "deterministic", "mean_ms": 1},
        "steps": [{"do": "pause", "time": exponential(100)}],
    }
    found = answer(scenario([users(50), function], objective={"failure_share": 0.013}), "size", "resize")
    assert found["result"]["value"] == next(limit for limit in range(1, 30) if erlang_b(limit, 5) <= 0.013)


@pytest.mark.proof
def test_the_deliveries_of_a_queue_follow_from_littles_law():
    worker = {"kind": "service", "name": "worker", "endpoints": [{"steps": [{"do": "pause", "time": exponential(100)}]}]}
    found = answer(scenario([users(72), {"kind": "queue", "name": "jobs", "target": "worker", "at_once": 2}, worker]), "size", "jobs")
    assert found["result"]["value"] == 9  # 7.2 are in progress: 90 % of eight, 80 % of nine


@pytest.mark.proof
def test_sizing_the_database_cures_the_run_in_which_the_cache_crashed():
    raw = shop()
    found = answer(raw, "size", "db")
    assert found["sentence"] == "db needs 6 cores; it has 1."
    before, after = (simulate(parse(raw | {"config": config})) for config in (raw["config"], found["change"]["config"]))
    assert (before["served"], before["bottleneck"]) == (False, "db")
    assert after["served"] and not after["bottleneck_details"]["saturated"]
    assert found["cases"][1]["cost_per_h"] == pytest.approx(0.6)


def test_a_fault_that_was_repaired_is_left_out():
    raw = shop()
    raw["actions"].append({"at_ns": 20 * S, "kind": "restart", "target": "cache-0"})
    found = report(raw, "size", "db")
    assert found.headline == "With temporary faults left out, db needs 1 core, as it has now."


def test_a_component_can_be_down_in_a_zone_that_has_failed():
    parts = [users(10), service("api", 1, {"do": "call", "part": "extra", "needed": False}, zone=1), service("extra", 1, zone=2)]
    raw = scenario(parts, config={"zones": {"count": 2}}, actions=[{"at_ns": S, "kind": "zone_fails", "params": {"zone": 2}}])
    assert [case["errors"] for case in answer(raw, "down", "extra")["cases"]] == [0, 0]


@pytest.mark.proof
def test_sizing_names_the_bottleneck_if_it_is_elsewhere():
    found = answer(shop(), "size", "a")
    assert (found["sentence"], found["change"]) == ("Scaling a will not help: the bottleneck is db.", None)


@pytest.mark.proof
def test_a_changed_load_counts_but_is_not_written_into_the_diagram():
    found = answer(single(80, actions=[{"at_ns": S, "kind": "rate", "params": {"factor": 3}}]), "size", "api")
    assert "Load: 240 req/s." in found["assumptions"] and found["result"]["value"] == 3
    assert found["change"]["config"]["parts"][0]["arrivals"]["rate_per_s"] == 80


@pytest.mark.proof
def test_an_autoscaled_service_gets_the_number_as_its_minimum():
    found = answer(single(240, options={"autoscaling": {"min_instances": 1, "max_instances": 2}}), "size", "api")
    scaling = found["change"]["config"]["parts"][1]["autoscaling"]
    assert (scaling["min_instances"], scaling["max_instances"]) == (3, 3)


@pytest.mark.proof
def test_an_autoscaled_service_is_measured_after_it_has_scaled_out():
    raw = single(
        500,
        options={"autoscaling": {"min_instances": 1, "max_instances": 12, "target_utilisation": 0.8}, "price": 1},
        objective={"below_ms": 1000},
    )
    found = answer(raw, "capacity")
    assert found["result"]["value"] == pytest.approx(1150, rel=0.06)
    assert found["cases"][0]["cost_per_h"] == pytest.approx(7)  # 5 cores / 0.8
    assert answer(raw, "down", "api")["cases"][-1]["errors"] == 1


@pytest.mark.proof
@pytest.mark.parametrize("rate", [5, 300])
def test_capacity_is_the_load_at_which_mm1_reaches_the_slo(rate):
    found = answer(single(rate, objective={"below_ms": 100}), "capacity")
    assert found["result"]["value"] == pytest.approx(100 - log(100) / 0.1, rel=0.1)
    assert found["sentence"].endswith("api saturates first.")


@pytest.mark.proof
def test_capacity_names_the_component_with_the_highest_demand():
    parts = [users(20), service("front", 4, {"do": "call", "part": "back", "times": 3}), service("back", 2)]
    found = answer(scenario(parts, objective={"below_ms": 900}), "capacity")
    assert 0.88 / 0.006 < found["result"]["value"] < 1 / 0.006 and "back saturates first" in found["sentence"]


def test_keeping_a_function_warm_removes_cold_starts_at_a_price():
    function = {"kind": "function", "name": "resize", "keep_alive_s": 0.1, "steps": [{"do": "pause", "time": exponential(20)}]}
    found = answer(scenario([users(10), function]), "warm", "resize")
    now, warm = found["cases"]
    assert now["p99_ms"] > 250 > warm["p99_ms"] and warm["cost_per_h"] > 0
    assert found["change"]["config"]["parts"][1]["provisioned"] == found["result"]["value"] > 0


@pytest.mark.proof
def test_guessed_cores_give_a_range_of_capacities():
    raw = single(100, options={"cores": 2, "guessed": ["cores"]}, objective={"below_ms": 2000})
    (sentence,) = report(raw, "capacity").warnings
    assert [found["result"]["value"] for found in answers(raw, "capacity")] == pytest.approx([190, 95, 760], rel=0.05)
    assert sentence.startswith("The answer depends on guessed values: the cores of api. With half the cores: 9")


@pytest.mark.proof
def test_an_answer_says_when_the_guesses_do_not_matter():
    found = report(single(20, options={"cores": 8, "guessed": ["cores"]}), "slower", "api")
    assert found.severity == "ok" and found.headline.endswith("within the SLO.")
    assert found.warnings[0].startswith("Guessed values: the cores of api. The variants tried give about the same answer. With half the")


@pytest.mark.parametrize(
    ("actions", "kept"),
    [
        (["crash a-0", "crash a-1", "restart a-0"], ["crash a-1"]),
        (["pause a-0", "crash a-0", "restart_wiped a-0", "flush "], []),
        (["cut a-0->b-0", "isolate c-0", "heal ", "cut b-0->a-0"], ["cut b-0->a-0"]),
        (["cut a-0->b-0", "mend a-0->b-0"], []),
        (["isolate a-0", "mend a-0->b-0"], ["isolate a-0", "mend a-0->b-0"]),
        (["zone_fails ", "restart a-0"], ["zone_fails ", "restart a-0"]),
        (["zone_fails ", "restart a-0", "zone_returns "], []),
        (["crash a-0", "zone_fails ", "restart a-0"], ["zone_fails ", "restart a-0"]),
    ],
)
def test_only_faults_that_are_still_in_force_are_kept(actions, kept):
    found = in_force(Action(at_ns + 1, *text.split(" "), {}) for at_ns, text in enumerate(actions))
    assert [f"{action.kind} {action.target}" for action in found] == kept and not any(action.at_ns for action in found)


def test_the_search_finds_every_threshold_from_every_start():
    for threshold in range(1, 13):
        for start in range(1, 13):
            assert smallest(threshold.__le__, start, 2, 10) == (max(2, threshold) if threshold <= 10 else None)
