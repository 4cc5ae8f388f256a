"""POST /api/comparisons/{id}/lanes/ starts a copy of a comparison with other lanes."""

import pytest
from django.test import Client

from simulator.runs.models import Comparison

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

DOCUMENT = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Test",
    "duration_s": 2,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 20}, "servers": [{"count": 3}], "strategy": {"name": "round_robin"}},
}
LANES = [{"title": "Three"}, {"title": "Five", "config": {"servers": [{"count": 5}]}}]
CRASH = {"at_ns": 10**9, "action": {"kind": "crash", "target": "server-2"}}


def post(client, path: str, body: dict):
    return client.post(f"/api/comparisons/{path}", body, content_type="application/json")


@pytest.fixture
def branch(visitor) -> dict:
    """A comparison with seed 7 in which the visitor has crashed a server. Its runs count as finished."""
    first = post(visitor, "", {"document": DOCUMENT, "lanes": LANES, "seed": 7}).json()
    Comparison.objects.get(pk=first["id"]).runs.update(state="done")
    made = post(visitor, f"{first['id']}/branch/", CRASH).json()
    Comparison.objects.get(pk=made["id"]).runs.update(state="done")
    return made


def test_new_lanes_keep_the_seed_the_actions_and_the_options_of_their_source(visitor, branch):
    lanes = [{"lane": 1}, {"lane": 1, "title": "Random", "config": {"strategy": {"name": "random"}}}]
    runs = post(visitor, f"{branch['id']}/lanes/", {"lanes": lanes}).json()["runs"]
    source = branch["runs"][1]
    assert [(run["lane"], run["lane_title"]) for run in runs] == [(0, "Five"), (1, "Random")]
    assert [run["config"] for run in runs] == [source["config"], source["config"] | {"strategy": {"name": "random"}}]
    assert source["journal"] and all((run["seed"], run["journal"]) == (7, source["journal"]) for run in runs)


@pytest.mark.parametrize(
    ("lanes", "field"),
    [
        ([{"lane": 0}], "lanes"),
        ([{"lane": 0}] * 5, "lanes"),
        ([{"lane": 0}, {"lane": 2}], "lanes.1.lane"),
        ([{"lane": -1}, {"lane": 0}], "lanes.0.lane"),
        ([{"lane": 0}, {"lane": 0, "config": {"strategy": {"name": "best"}}}], "lanes.1.config"),
        ([{"lane": 0}, {"lane": 0, "config": {"servers": [{"count": 1}]}}], "journal.0.target"),
    ],
)
def test_invalid_lanes_are_rejected_and_nothing_is_stored(visitor, branch, lanes, field):
    response = post(visitor, f"{branch['id']}/lanes/", {"lanes": lanes})
    assert response.status_code == 400 and response.json()["field"].startswith(field)
    assert Comparison.objects.count() == 2


def test_only_a_shared_comparison_can_be_copied_by_others_and_the_copy_is_private(branch):
    body = {"lanes": [{"lane": 0}, {"lane": 1}]}
    assert post(Client(), f"{branch['id']}/lanes/", body).status_code == 404
    Comparison.objects.filter(pk=branch["id"]).update(visibility="public")
    copy = post(Client(), f"{branch['id']}/lanes/", body).json()
    assert (copy["mine"], copy["visibility"]) == (True, "private")


def test_the_strategy_in_a_lanes_title_follows_the_readers_language(visitor):
    lanes = [{"title": title} for title in ("Round robin", "Five, Round robin", "轮询", "Random")]
    path = f"/api/comparisons/{post(visitor, '', {'document': DOCUMENT, 'lanes': lanes}).json()['id']}/"
    read = [visitor.get(path, headers={"Accept-Language": code}).json()["runs"] for code in ("zh-hans", "en")]
    assert all([{"title": run["lane_title"]} for run in runs] == lanes for runs in read)
    titles = [[run.get("lane_label", run["lane_title"]) for run in runs] for runs in read]
    assert titles == [["轮询", "Five, 轮询", "轮询", "Random"], ["Round robin", "Five, Round robin", "Round robin", "Random"]]
