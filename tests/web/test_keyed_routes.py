"""A key that is spelled like a fixed route still names its object, or is refused."""

import pytest
from django.test import Client

from simulator.runs.models import Challenge
from simulator.scenarios.challenges.library import challenges
from simulator.web.api.keyed_routes import OBJECT_METHODS
from simulator.web.api.urls import ROUTES, SCENARIO
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

SHADOWING = {match.kwargs["key"]: route for route in ROUTES if (match := SCENARIO.resolve(str(route.pattern)))}


@pytest.mark.parametrize("key", SHADOWING)
def test_a_scenario_with_the_key_of_a_route_can_be_opened_changed_and_deleted(visitor: Client, key: str) -> None:
    url = f"/api/scenarios/{key}/"
    assert not [method for method in OBJECT_METHODS if hasattr(SHADOWING[key].callback.cls, method.lower())]
    assert visitor.post("/api/scenarios/", {"key": key, "document": DOCUMENT}, "application/json").status_code == 201
    assert visitor.get(f"/scenarios/{key}/").status_code == 200
    assert visitor.patch(url, {"document": DOCUMENT | {"seed": 8}}, "application/json").status_code == 200
    assert visitor.post("/api/scenarios/check/", {"document": DOCUMENT}, "application/json").json()["document"]["seed"] == DOCUMENT["seed"]
    assert visitor.get(url).json()["document"]["seed"] == 8
    assert visitor.delete(url).status_code == 204


def test_a_challenge_cannot_take_the_url_of_another_page(visitor: Client) -> None:
    document = next(iter(challenges().values())).document()
    response = visitor.post("/api/challenges/", {"key": "new", "document": document}, "application/json")
    assert (response.status_code, response.json()["field"]) == (409, "key")
    assert not Challenge.objects.filter(key="new").exists()
