"""Experiments on architectures find the loads and sizes that theory predicts, and use the same traffic in every cell."""

from math import exp, factorial

import pytest

from simulator.engine.clock import S
from simulator.scenarios.document import parse
from simulator.scenarios.replication import record
from simulator.studies.experiment.axes import options
from simulator.studies.experiment.verdict import findings
from tests.builtin import builtin
from tests.studies.experiments import grid, report_of, sized
from tests.systems.architecture.diagrams import at_rate, chain, clients, constant, link, service

pytestmark = pytest.mark.slow

LOAD, TILLS = "parts.0.arrivals.rate_per_s", "parts.1.instances"


def scenario(parts, links, seconds=60, **more):
    return parse(
        {
            "format": "distviz-scenario/1",
            "system": "architecture",
            "title": "Drawn",
            "duration_s": seconds,
            "config": {"parts": parts, "links": links},
            **more,
        }
    )


def tills(rate_per_s=100, seconds=60, below_ms=60, **more):
    return scenario(
        [clients(rate_per_s, name="people"), service("till", at_rate(100), **more)],
        [link("people", "till")],
        seconds,
        objective={"below_ms": below_ms},
    )


# Theory of M/M/c: rates in 1/s, times in s


def late(load, rate, cores, after):
    """The share of the requests that take longer than `after`: they are queued with the Erlang C probability, and then served."""
    offered = load / rate
    waiting = offered**cores / factorial(cores) * cores / (cores - offered)
    waits = waiting / (sum(offered**k / factorial(k) for k in range(cores)) + waiting)
    drain = cores * rate - load
    return exp(-rate * after) * (1 + waits * (1 - exp(-(drain - rate) * after)) * rate / (drain - rate))


def largest_load(rate, cores, after, share=0.01):
    low, high = 0.0, rate * cores - 1e-9
    for _halving in range(60):
        middle = (low + high) / 2
        low, high = (middle, high) if late(middle, rate, cores, after) <= share else (low, middle)
    return low


@pytest.mark.proof
def test_highest_load_meeting_the_slo_matches_theory():
    theory = largest_load(100, 3, 0.06)
    tried = [round(share * theory, 3) for share in (0.8, 0.95, 1.05, 1.2)]
    document = tills(seconds=200, cores=3)
    plan, cells = grid(document, axes=[{"path": LOAD, "values": tried}], seeds=10)
    found = findings.answer(document, plan, cells)
    assert found["loads"][0]["largest_met"] == tried[1]
    assert not found["loads"][0]["met_open"]
    assert report_of(document, plan, found, cells).headline.startswith("The system meets the SLO up to")
    for load, cell in zip(tried, cells, strict=True):
        within = cell["facts"]["within"]
        assert abs(within["mean"] - (1 - late(load, 100, 3, 0.06))) <= within["half"], "theory lies within the interval"


def test_a_violated_invariant_is_reported():
    document = builtin()["architecture-outbox"]
    plan, cells = grid(document, axes=[{"path": "parts.0.arrivals.rate_per_s", "values": [10]}], seeds=2)
    report = report_of(document, plan, findings.answer(document, plan, cells), cells)
    assert report.severity == "violation" and "Dual-write consistency" in report.findings[0].detail


@pytest.mark.proof
def test_sizing_finds_the_theoretical_maximum_load():
    theory = largest_load(100, 3, 0.06)
    document = tills(seconds=100, cores=3)
    plan, (size,) = sized(document, sizing={"servers": LOAD, "low": 150, "high": 300})
    assert 0.9 * theory < size["servers"] <= theory, "what is undecided does not count as carried"
    assert report_of(document, plan, {"sizes": [size]}).headline.endswith(f"up to {size['servers']} requests/s.")


@pytest.mark.proof
def test_sizing_finds_the_fewest_instances_that_meet_the_slo():
    document = tills(250)
    plan, cells = grid(document, axes=[{"path": TILLS, "values": [2, 3, 4, 5, 6, 7]}], seeds=10)
    met = [cell["facts"]["within"]["mean"] >= 0.99 for cell in cells]
    _plan, (size,) = sized(document, sizing={"servers": TILLS, "low": 1, "high": 12})
    assert size["servers"] == plan["axes"][0]["values"][met.index(True)]
    _plan, (size,) = sized(document, sizing={"servers": TILLS, "low": 2, "high": 12, "lost": 1})
    assert size["servers"] == plan["axes"][0]["values"][met.index(True)] + 1, "one more where one is lost"


@pytest.mark.proof
def test_every_cell_gets_the_same_requests():
    strategies = {"path": "parts.1.strategy", "values": [{"name": "round_robin"}, {"name": "least_connections"}, {"name": "random"}]}
    parts = [clients(200), {"kind": "balancer", "target": "app"}, service("app", at_rate(100), instances=3)]
    document = scenario(parts, chain(["clients", "balancer", "app"]), 20)
    plan, cells = grid(document, axes=[strategies, {"path": "parts.2.instances", "values": [3, 4]}], seeds=4, warm_up_s=2.0)
    sent = [[record["sent"] for record in cell["records"]] for cell in cells]
    assert all(counts == sent[0] for counts in sent)
    assert len({*sent[0]}) == 4, "another traffic for each seed"
    found = findings.answer(document, plan, cells)
    lower = next(pair["mean_ms"]["lower"] for pair in found["points"][0]["pairs"] if (pair["a"], pair["b"]) == (0, 1))
    assert lower == "b", "the fewest connections answer sooner than each in turn"


def test_overloaded_component_is_reported():
    names = ["clients", "front", "back"]
    parts = [clients(120), service("front", constant(1), "back"), service("back", at_rate(100))]
    found, _tail = record(scenario(parts, chain(names), 30), 1, 0, {})
    assert (found["stable"], found["values"]["part"]) == (False, "back")


def test_attacker_requests_are_excluded_from_results():
    mob = clients(50, name="mob", hostile=True, patience_ms=1)
    parts, links = [clients(20), mob, service("app", constant(5), cores=4)], [link("clients", "app"), link("mob", "app")]
    found, _tail = record(scenario(parts, links), 1, 0, {})
    assert found["failed"] == found["unanswered"] == 0
    assert found["sent"] == pytest.approx(20 * 60, rel=0.1)


def test_record_has_instance_cost_and_latency_per_request_type():
    quick, slow = [{"name": name, "steps": [{"do": "work", "time": constant(ms)}]} for name, ms in (("quick", 1), ("slow", 30))]
    app = {"kind": "service", "name": "app", "instances": 3, "cores": 8, "price": 0.5, "endpoints": [quick, slow]}
    asks = [{"part": "app", "endpoint": name} for name in ("quick", "slow")]
    found, _tail = record(scenario([clients(20, asks=asks), app], [link("clients", "app")]), 1, 10 * S, {})
    assert found["extras"]["cost_per_h"] == 1.5
    assert found["extras"]["app.quick_p99_ms"] == pytest.approx(1, rel=0.01)
    assert found["extras"]["app.slow_p99_ms"] == pytest.approx(30, rel=0.01)


@pytest.mark.proof_rows("architecture-shop-checkout", "architecture-hotel-search", "architecture-social-post", "architecture-bug-to-find")
@pytest.mark.parametrize("key", [key for key, document in builtin().items() if document.system == "architecture"])
def test_every_architecture_can_be_replicated_and_its_options_varied(key):
    whole = builtin()[key]
    document = parse({**whole.document(), "duration_s": 2, "warm_up_s": 0, "actions": [], "compare": None, "beats": None})
    found, tail = record(document, 1, 0, {})
    assert found["ok"] == tail.count or not found["stable"]
    named = {option["path"]: str(option["title"]) for option in options(document)}
    assert named["parts.0.arrivals.rate_per_s"].startswith(document.config["parts"][0]["name"])
