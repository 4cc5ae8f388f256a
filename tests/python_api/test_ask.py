"""`ask` and `list_questions`: answers against queueing theory, the ends of a range, and errors that list the valid names."""

import json

import pytest

import distviz
from simulator.studies.question import recovery_setup
from simulator.studies.question.request import TITLES
from tests.studies.questions import FORMER_CALIBRATION, S, pooled, single, storm

pytestmark = pytest.mark.slow

GUESSED = single(70, options={"guessed": ["cores"]})


def test_the_highest_load_is_that_of_an_mm1_queue():
    """p99 is ln(100) / (100 - rate), which is 200 ms at 77 requests per second."""
    answer = distviz.ask(single(30), "capacity", objective="p99 <= 200 ms", jobs=1)
    assert (answer.as_drawn.kind, answer.as_drawn.value) == ("load", pytest.approx(77, rel=0.08))
    assert answer.pessimistic == answer.as_drawn == answer.optimistic
    assert (answer.ok, answer.certain, answer.calibration, answer.url) == (True, True, None, None)
    assert answer.as_drawn.text in answer.verdict and answer.table["title"] == ["Now", answer.as_drawn.text]


@pytest.mark.parametrize(("question", "component"), [("capacity", None), ("slower", "api")])
def test_the_ends_of_a_range_are_those_of_its_headline(question, component):
    answer = distviz.ask(GUESSED, question, component, objective="p99 <= 300 ms", jobs=1)
    assert not answer.certain and not answer.ok
    if question == "capacity":
        assert f"between {answer.pessimistic.value:g} and {answer.optimistic.text}" in answer.verdict
        assert answer.pessimistic.value <= answer.as_drawn.value < answer.optimistic.value
    else:
        assert f"met ({answer.optimistic.text}) or missed ({answer.pessimistic.text})" in answer.verdict
    assert "the cores of api" in answer.warnings[0]
    with pytest.raises(distviz.InvariantViolation, match="the cores of api"):
        answer.assert_ok()


def test_the_recommended_scenario_meets_the_slo():
    answer = distviz.ask(single(150), "size", "api", objective="p99 <= 200 ms", jobs=1)
    assert answer.as_drawn.value >= 2 and f"Recommended: {answer.recommendation}." in repr(answer)
    assert distviz.simulate(answer.recommended).summary["objective"]["met"]
    assert not distviz.simulate(answer.scenario).summary["objective"]["met"]


def test_a_spike_is_the_disturbance_of_a_recovery_map(monkeypatch):
    monkeypatch.setattr(recovery_setup, "GRIDS", ((4, 4, 1), (4, 4, 1)))
    spike = [{"at_ns": at_s * S, "kind": "rate", "params": {"factor": factor}} for at_s, factor in ((5, 3), (10, 1))]
    counts = []
    answer = distviz.ask(storm(), "recovery", actions=spike, jobs=1, progress=lambda done, total: counts.append((done, total)))
    assert (answer.summary["map"]["disturbance"], answer.as_drawn.kind, answer.ok) == ("rate", "never", False)
    assert set(answer.table["diagram"]) == {"as_drawn", "retry_budget"} and "70 req/s (now)" in repr(answer)
    assert counts == sorted(set(counts)) and counts[0] == (1, 10) and counts[-1] == (10, 10)


def test_an_answer_is_shown_and_saved(tmp_path):
    answer = distviz.ask(single(30, calibration=FORMER_CALIBRATION), "down", "api", jobs=1)
    assert answer.warnings[0].startswith("Calibration: poor.") and answer.warnings[0].endswith("edited since it was calibrated.")
    assert str(answer).splitlines()[:2] == [answer.verdict, answer.warnings[0]]
    assert "<table" in answer._repr_html_() and answer.verdict in answer._repr_html_()
    answer.save(tmp_path / "answer.json")
    assert json.loads((tmp_path / "answer.json").read_text()) == answer.to_dict() == answer.summary
    with pytest.raises(TypeError, match="no truth value"):
        bool(answer)


def test_a_diagram_offers_the_questions_that_apply_to_it():
    offers = {row["question"]: row for row in distviz.list_questions(pooled())}
    assert offers.keys() == TITLES.keys() - {"warm"}
    assert (offers["down"]["components"], offers["capacity"]["components"]) == (["gateway", "orders", "db"], [])
    assert (offers["recovery"]["needs_component"], offers["recovery"]["mitigations"]) == (False, ["load_shedding"])
    assert set(distviz.list_questions("architecture-cold-starts")["question"]) == TITLES.keys()


@pytest.mark.parametrize(
    ("names", "mitigation", "field", "message"),
    [
        (["capcity"], None, "question", "capacity, recovery, slower, down, size. Did you mean capacity?"),
        (["warm", "db"], None, "question", "applies to no component of this diagram"),
        (["down"], None, "component", "needs a component. Name one of: gateway, orders, db."),
        (["down", "order"], None, "component", "gateway, orders, db. Did you mean orders?"),
        (["down", "users"], None, "component", "cannot be asked about users"),
        (["capacity", "db"], None, "component", "takes no component"),
        (["capacity"], "load_shedding", "mitigation", "Only the question recovery"),
        (["recovery"], "{shedding}", "mitigation", "This diagram allows: load_shedding."),
        (["recovery"], "retry_budget", "mitigation", "No link retries"),
        ([None], None, "question", "must be a key"),
    ],
)
def test_a_wrong_name_is_refused_with_the_right_ones(names, mitigation, field, message):
    with pytest.raises(distviz.DistvizError) as raised:
        distviz.ask(pooled(), *names, mitigation=mitigation)
    assert raised.value.field == field and message in str(raised.value)


def test_a_scenario_without_a_diagram_is_refused():
    with pytest.raises(distviz.DistvizError, match=r"only to the diagram of an architecture, .* system is load_balancer"):
        distviz.ask("calm", "capacity")


def test_inferred_limits_are_printed_once():
    answer = distviz.ask(single(30, options={"inferred": ["cores"]}), "down", "api", jobs=1)
    assert str(answer).count("Limits inferred from queueing") == 1
    assert all("Limits inferred" in answer.summary["report"][field] for field in ("conditions", "basis"))
