"""The last release's REST routes, fields and documented names still exist."""

import json
import re
from copy import deepcopy
from importlib import import_module
from pathlib import Path

import pytest

from simulator.web.api.docs import document
from tests.released.conftest import copies
from tests.released.fields import lost
from tests.released.release import HERE, LAST

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def openapi() -> dict:
    """The current OpenAPI document."""
    return json.loads(json.dumps(document(), default=str))


@copies(since=LAST, large=False)
def test_rest_routes_and_fields_still_exist(release, openapi):
    assert lost(release.document("openapi"), openapi) == []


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


def list_documented_names(manual: Path) -> set[tuple[str, str]]:
    """(module, name) from the table of names to import, and from the imports and `distviz.NAME` in the pages for users."""
    table = (manual / "reference" / "compatibility.md").read_text(encoding="utf-8").partition("## Names to import")[2]
    rows = re.findall(r"^\| (`.*`) \| (`.*`) \|$", table, re.MULTILINE)
    text = "\n".join(page.read_text(encoding="utf-8") for page in manual.rglob("*.md") if page.parent.name != "internals")
    rows += re.findall(r"^from ((?:simulator|distviz)[\w.]*) import ([\w, ]+)$", text, re.MULTILINE)
    rows += re.findall(r"\b(distviz)\.(\w+)\(", text)
    words = re.compile(r"[\w.]+").findall
    return {(module, name) for modules, names in rows for module in words(modules) for name in words(names)}


@copies(since=LAST, large=False)
def test_documented_names_import(release):
    names = list_documented_names(release.folder / "manual") | list_documented_names(HERE.parents[1] / "docs")
    assert {("simulator.engine.log", "Log"), ("distviz", "stress")} <= names
    assert [(module, name) for module, name in sorted(names) if not hasattr(import_module(module), name)] == []
