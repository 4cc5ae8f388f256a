"""Recovery maps against the fluid model and the condition for a metastable failure."""

import pytest

from simulator.scenarios.document import parse
from simulator.studies.question.recovery import Normal, _with_cause, recovery_row
from simulator.studies.question.trials import Lab, situation
from simulator.studies.question.wording import latency
from simulator.systems.architecture.probe import Sample
from tests.studies.questions import answer, report, scenario, service, single, storm, users


def row(raw: dict, load: float, lengths_s: list[float], mitigated: bool = False, **changes) -> list[dict]:
    document, setup = parse(raw), answer(raw, "recovery") | {"lengths_s": lengths_s} | changes
    return recovery_row(Lab(document, {}), situation(document), setup, load, mitigated)


def states(cells: list[dict]) -> list[str]:
    return [cell["state"] for cell in cells]


@pytest.mark.proof
def test_the_axes_surround_the_load_and_end_below_the_capacity():
    parts = [users(37), service("front", 2, {"do": "call", "part": "back"}), service("back", 20, instances=2)]
    setup = answer(scenario(parts), "recovery")
    assert (setup["component"], setup["capacity"]) == ("back", pytest.approx(100, rel=0.05))
    assert setup["loads"][0] < 37 < 75 < setup["loads"][-1] < 95 and 37 in setup["loads"]
    assert 100 / setup["slowdown"] <= 37 / 2


@pytest.mark.proof
@pytest.mark.soak_except("500")
@pytest.mark.parametrize("load", [500, 800])
def test_without_retries_the_backlog_drains_as_in_the_fluid_model(load):
    cells = row(single(700, options={"cores": 10}), load, [10, 20], slowdown=4, seeds=3)
    assert [cell["recovery_s"] for cell in cells] == pytest.approx([(load - 250) * length / (1000 - load) for length in (10, 20)], rel=0.12)
    assert max(queued for _at_s, queued in cells[1]["queue"]) == pytest.approx((load - 250) * 20, rel=0.05)


@pytest.mark.proof
def test_a_backlog_that_outlasts_the_horizon_is_not_called_metastable():
    (cell,) = row(single(70, {"timeout_ms": 500}), 90, [100], slowdown=4)  # the fluid model: 650 s
    assert cell["state"] == "slow"


@pytest.mark.proof
@pytest.mark.parametrize("attempts", [2, 3])
def test_the_boundary_is_where_all_attempts_exceed_the_capacity(attempts):
    raw = single(70, {"timeout_ms": 500, "tries": attempts})
    below, above = (row(raw, 100 / attempts * factor, [10], slowdown=10)[0] for factor in (0.8, 1.2))
    assert (below["state"], above["state"]) == ("recovers", "never")
    assert above["amplified"] == ("api", pytest.approx(attempts, abs=0.2)) and above["retrying"]


@pytest.mark.proof
def test_a_storm_starts_only_once_the_wait_passes_the_timeout():
    raw = single(700, {"timeout_ms": 2000, "tries": 3}, {"cores": 10})
    # The wait grows by (700 - 250) / 1000 s per second, so it reaches 2 s after 4.4 s. The slow phase itself times out after 2 s.
    assert states(row(raw, 700, [1.5, 5.5], slowdown=4, seeds=1)) == ["recovers", "never"]


@pytest.mark.proof
@pytest.mark.parametrize("mitigation", ["retry_budget", "load_shedding"])
def test_each_mitigation_ends_the_storm(mitigation):
    assert states(row(storm(), 70, [5, 10], mitigated=True, mitigation=mitigation)) == ["recovers"] * 2


@pytest.mark.proof
def test_a_bounded_queue_with_collapsed_goodput_has_not_recovered():
    raw = single(70, {"timeout_ms": 500, "tries": 3}, {"threads": 1, "backlog": 150})
    (cell,) = row(raw, 70, [5])
    assert cell["state"] == "never" and max(queued for _at_s, queued in cell["queue"]) <= 151


@pytest.mark.proof
def test_a_deadline_that_keeps_the_queue_finite_does_not_hide_the_failure():
    raw = storm()
    raw["config"]["parts"][0]["patience_ms"] = 3000
    (cell,) = row(raw, 70, [5])
    assert cell["state"] == "never" and max(queued for _at_s, queued in cell["queue"]) < 1000


@pytest.mark.proof
@pytest.mark.parametrize("options", [{}, {"threads": 1, "backlog": 10}])
def test_a_load_above_the_capacity_is_unstable_and_not_metastable(options):
    found = report(single(130, options=options), "recovery")
    assert found.headline == "With no faults, the system is overloaded at 130 req/s even without a disturbance."


@pytest.mark.proof
def test_a_diagram_without_retries_gets_a_yes():
    found = report(single(70, {"timeout_ms": 500}), "recovery")
    assert found.headline.startswith("If api slows to 25 % for up to 20 s at 70 req/s, the system recovers within ")
    assert found.severity == "ok" and "No call is retried" in found.findings[0].title


@pytest.mark.proof
def test_a_diagram_with_retries_gets_a_no_and_the_cure():
    found = report(storm(), "recovery")
    assert found.headline.endswith("or longer at 70 req/s, a retry storm keeps the system from ever recovering.")
    assert found.severity == "failure" and found.findings[1].title.startswith("With a retry budget it recovers")


@pytest.mark.proof
def test_a_varying_load_is_replaced_by_its_mean():
    raw = storm()
    raw["config"]["parts"][0]["arrivals"] = {"law": "curve", "points": [[0, 20], [30, 80]]}
    assert answer(raw, "recovery")["load"] == pytest.approx(50, rel=0.06)


@pytest.mark.proof
def test_the_load_of_a_closed_loop_is_its_users():
    raw = storm()
    raw["config"]["parts"][0]["arrivals"] = {"law": "closed", "clients": 40, "think_ms": 1000}
    setup = answer(raw, "recovery")
    assert (setup["unit"], setup["load"]) == ("users", 40) and all(load == int(load) for load in setup["loads"])
    assert states(row(raw, 40, [5])) == ["recovers"]


@pytest.mark.proof
def test_a_busy_diagram_gets_fewer_cells_and_seeds():
    small, large = (answer(single(rate, options={"cores": rate // 70}), "recovery") for rate in (70, 28_000))
    assert (small["seeds"], len(small["lengths_s"])) == (3, 8) and (large["seeds"], len(large["lengths_s"])) == (1, 4)
    assert len(large["loads"]) < len(small["loads"])


@pytest.mark.parametrize(("sent", "retries", "retrying"), [(0, 0, False), (100, 20, False), (100, 21, True)])
def test_retries_are_a_cause_only_above_a_fifth_of_the_requests(sent, retries, retrying):
    before = Sample(at_s=10, queued=50, sent=500, ok=0, failed=0, retries=300, calls=(0, 800))
    now = before._replace(at_s=12, sent=500 + sent, retries=300 + retries, calls=(0, 800 + sent + retries))
    cell = _with_cause({}, situation(parse(storm())), before, now, Normal(queued=5, success=1.0, calls_per_s=[0.0, 50.0]))
    assert cell["retrying"] == retrying


def test_the_amplified_component_is_the_one_whose_calls_rose_most():
    before = Sample(at_s=10, queued=50, sent=500, ok=0, failed=0, retries=300, calls=(500, 800))
    now = before._replace(at_s=12, calls=(600, 1100))
    cell = _with_cause({}, situation(parse(storm())), before, now, Normal(queued=5, success=1.0, calls_per_s=[50.0, 50.0]))
    assert cell["amplified"] == ("api", 3.0)


@pytest.mark.parametrize(("ms", "text"), [(999, "999 ms"), (1000, "1 s"), (12_500, "12.5 s")])
def test_a_latency_is_in_seconds_from_one_second_on(ms, text):
    assert latency(ms) == text
