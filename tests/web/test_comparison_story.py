"""A comparison shows the scenario's beats only if one of its lanes runs the setup that they describe."""

import pytest

from simulator.runs.models import Comparison
from simulator.scenarios.library import builtin
from simulator.web.sharing import display

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def beats_of(client, key: str, places: list[int], **more) -> list[dict]:
    """The beats of a comparison of the scenario's lanes at `places`. Its page, and its embed or saved file, must have the same."""
    scenario = builtin()[key]
    request = {"document": scenario.document(), "lanes": [scenario.lanes("en")[place] for place in places], **more}
    made = client.post("/api/comparisons/", request, content_type="application/json").json()
    beats = client.get(made["url"]).context["page_data"]["beats"]
    comparison = Comparison.objects.get(pk=made["id"])
    assert display.data(comparison, display.lanes_of(comparison))["beats"] == beats
    return beats


@pytest.mark.proof
def test_beats_name_the_lane_that_they_describe(visitor):
    assert beats_of(visitor, "one-slow-server", [3, 0]) == [beat | {"lane": 1} for beat in builtin()["one-slow-server"].story("en")]


@pytest.mark.proof
def test_an_invitation_to_compare_is_left_out(visitor):
    story = builtin()["black-hole"].story("en")
    assert story[-1]["turn"]["compare"]
    assert [beat["title"] for beat in beats_of(visitor, "black-hole", [0, 2])] == [beat["title"] for beat in story[:-1]]


@pytest.mark.parametrize(("places", "more"), [([1, 3], {}), ([0, 3], {"seed": 2})])
def test_other_strategies_or_another_seed_have_no_written_beats(visitor, places, more):
    assert beats_of(visitor, "one-slow-server", places, **more) == []
