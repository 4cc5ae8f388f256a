"""A release's REST routes, fields and importable names still exist."""

import json
from copy import deepcopy
from importlib import import_module

import pytest

from simulator.web.api.docs import document
from tests.released.conftest import WITH_ONE_ARCHIVE, copies
from tests.released.fields import lost
from tests.released.offered_names import OFFERED

pytestmark = pytest.mark.slow

ADDED_IN_FCCDE2F = {
    "simulator.engine.log": "Log",
    "simulator.parts.balancing.distinct": "another",
    "simulator.parts.balancing.hashing": "hashed",
    "simulator.parts.balancing.strategies": "BUSY_UNTIL LOAD NOTES SLOTS WORKED WORKED_AT strategy",
}

ADDED_IN_6212EB7E = {
    "simulator.engine.cost": "Cost",
    "simulator.engine.measure": "Measure",
    "simulator.engine.system": "LogFields",
    "simulator.engine.world": "World node_as",
    "simulator.parts.options": "NetworkOptions",
}


@pytest.fixture(scope="module")
def openapi() -> dict:
    """The current OpenAPI document."""
    return json.loads(json.dumps(document(), default=str))


@copies(quick=[*WITH_ONE_ARCHIVE, "shared-dea996b"])
def test_rest_routes_and_fields_still_exist(release, openapi):
    released = release.document("openapi")
    assert lost(released, openapi) == []
    assert released["components"]["schemas"].keys() - openapi["components"]["schemas"].keys() == set()


def test_breaking_api_changes_are_found(openapi):
    assert lost(openapi, openapi) == []
    now = deepcopy(openapi)
    del now["paths"]["/api/hunts/{id}/"]["patch"], now["paths"]["/api/judge/"]
    del now["components"]["schemas"]["RunShape"]["properties"]["digest"]
    now["components"]["schemas"]["NewRun"]["required"] = ["seed"]
    found = lost(openapi, now)
    assert {
        "PATCH /api/hunts/{id}/",
        "POST /api/judge/",
        "POST /api/runs/ takes application/json seed: it is required",
        "GET /api/runs/{id}/ answers 200 application/json digest",
        "GET /api/runs/ answers 200 application/json results [] digest",
    } <= set(found)


def test_released_imports_still_work():
    modules = [*OFFERED.items(), *ADDED_IN_FCCDE2F.items(), *ADDED_IN_6212EB7E.items()]
    assert [(module, name) for module, names in modules for name in names.split() if not hasattr(import_module(module), name)] == []
