"""The routes and fields of the REST API, and the names to import, that a release offered are still there."""

import json
from copy import deepcopy
from importlib import import_module

import pytest

from simulator.web.api.docs import document
from tests.released.conftest import copies
from tests.released.fields import lost

OFFERED = {
    "distviz.asgi": "application",
    "distviz.celery": "app",
    "simulator.engine.actor": "Crashed Node",
    "simulator.engine.chance": "below uniform",
    "simulator.engine.clock": "MS NEVER S",
    "simulator.engine.properties": "Breach always sometimes",
    "simulator.engine.protocol": "actors",
    "simulator.engine.words": "N_",
    "simulator.parts.options": "ActorConfig Option quantity",
    "simulator.systems.load_balancer.distinct": "another",
    "simulator.systems.load_balancer.hashing": "hashed",
    "simulator.systems.load_balancer.strategies": "BUSY_UNTIL LOAD NOTES SLOTS WORKED WORKED_AT strategy",
}
"""What the released README, and the files to which it sends the authors of strategies and protocols, say can be imported."""

ADDED_IN_FCCDE2F = {
    "simulator.engine.log": "Log",
    "simulator.parts.balancing.distinct": "another",
    "simulator.parts.balancing.hashing": "hashed",
    "simulator.parts.balancing.strategies": "BUSY_UNTIL LOAD NOTES SLOTS WORKED WORKED_AT strategy",
}


@pytest.fixture(scope="module")
def openapi() -> dict:
    """The current OpenAPI document."""
    return json.loads(json.dumps(document(), default=str))


@copies()
def test_every_route_and_field_of_rest_is_there(release, openapi):
    assert lost(release.document("openapi"), openapi) == []


def test_what_is_lost_from_rest_is_found(openapi):
    assert lost(openapi, openapi) == []
    now = deepcopy(openapi)
    del now["paths"]["/api/hunts/{id}/"]["patch"], now["paths"]["/api/judge/"]
    del now["components"]["schemas"]["RunShape"]["properties"]["digest"]
    now["components"]["schemas"]["NewRun"]["required"] = ["seed"]
    found = lost(openapi, now)
    assert {"PATCH /api/hunts/{id}/", "POST /api/judge/", "POST /api/runs/ takes application/json seed: it is required",
            "GET /api/runs/{id}/ answers 200 application/json digest",
            "GET /api/runs/ answers 200 application/json results [] digest"} <= set(found)


def test_what_could_be_imported_can_be():
    modules = OFFERED | ADDED_IN_FCCDE2F
    assert [(module, name) for module, names in modules.items() for name in names.split() if not hasattr(import_module(module), name)] == []
