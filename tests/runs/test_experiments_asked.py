"""What may be asked of Experiments, and how much at a time."""

import pytest

from simulator.runs import Mistake
from simulator.runs.experiments.creation import create_experiment, proposed_experiment
from simulator.runs.access import BUDGETS
from simulator.runs.experiments.presentation import phase
from simulator.runs.models import Scenario
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from tests.runs.conftest import PROTOCOL
from tests.runs.test_experiments import DOCUMENT, WANTED

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.mark.parametrize(("wrong", "field", "status"), [
    ({"axes": []}, "axes", 400), ({**WANTED, "config": {"servers": [{"count": 0}]}}, "config.servers.0.count", 400),
    ({**WANTED, "duration_s": -1}, "duration_s", 400), ({**WANTED, "duration_s": 8 * 86400, "axes": [{"path": "detection_ms", "values": [1]}]}, "duration_s", 413),
    ({**WANTED, "seeds": 1000, "axes": [{"path": "detection_ms", "values": list(range(21))}]}, "seeds", 413),
    ({**WANTED, "duration_s": 86400}, "seeds", 413),
])
def test_a_slip_is_one_sentence_that_names_the_field(who, wrong, field, status):
    with pytest.raises(Mistake) as slip:
        create_experiment(DOCUMENT, who, wrong)
    assert (slip.value.field, slip.value.status) == (field, status) and str(slip.value).endswith(".")


def test_protocols_have_none(who):
    with pytest.raises(Mistake) as slip:
        create_experiment(PROTOCOL, who, WANTED)
    assert slip.value.field == "system"
    with pytest.raises(Mistake):
        proposed_experiment(PROTOCOL, who)


def test_only_so_many_at_a_time(who, other):
    for _number in range(BUDGETS["visitor"].concurrent_experiments):
        create_experiment(DOCUMENT, who, WANTED)
    with pytest.raises(Mistake) as slip:
        create_experiment(DOCUMENT, who, WANTED)
    assert slip.value.status == 429
    create_experiment(DOCUMENT, other, WANTED)


@pytest.mark.parametrize(("duration_s", "events"), [(5, 20_000_000), (1000, 80_000_000)])
def test_the_event_budget_is_20_per_expected_request_and_at_least_20_million(who, duration_s, events):
    """Four seeds at 1,000 requests per second."""
    wanted = {"axes": [{"path": "arrivals.rate_per_s", "values": [1000]}], "seeds": 4, "duration_s": duration_s, "warm_up_s": 0}
    assert create_experiment(DOCUMENT, who, wanted).budget_events == events


def test_a_scenario_that_goes_takes_no_experiment_along(who):
    scenario = Scenario.objects.create(key="x", document=parse(DOCUMENT).document(), **who.marks())
    made = create_experiment(DOCUMENT, who, WANTED, scenario)
    scenario.delete()
    made.refresh_from_db()
    assert made.scenario is None


def test_what_changes_the_whole_scenario_comes_before_the_axes(who):
    made = create_experiment(DOCUMENT, who, {**WANTED, "config": {"servers": [{"count": 9}]}, "duration_s": 2})
    assert made.document["config"]["servers"][0]["count"] == 9 and made.document["duration_s"] == 2


@pytest.mark.proof
def test_a_sweep_starts_with_the_shortlist_and_the_strategies_of_the_lanes(who):
    proposal = proposed_experiment(builtin()["one-slow-server"].document(), who)
    shortlist = ["round_robin", "least_connections", "power_of_two"]
    assert [value["name"] for value in proposal["sizing_axes"][0]["values"]] == shortlist
    assert [value["name"] for value in proposal["axes"][0]["values"]] == [*shortlist, "peak_ewma"]


def test_a_form_begins_with_a_few_strategies(who):
    proposal = proposed_experiment(DOCUMENT, who)
    names = [value["name"] for value in proposal["axes"][0]["values"]]
    assert set(names) == {parse(DOCUMENT).config["strategy"]["name"], "round_robin", "power_of_two", "least_connections"}
    made = create_experiment(
        DOCUMENT, who, {name: proposal[name] for name in ("kind", "axes", "seeds", "first_seed", "duration_s", "warm_up_s")})
    assert phase(made) == "warm_up" and made.total == len(names) * 11
    sizing = create_experiment(DOCUMENT, who, {"kind": "sizing", "sizing": proposal["sizing"]})
    assert phase(sizing) == "probes"
