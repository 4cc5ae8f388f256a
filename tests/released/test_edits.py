"""A release's comparisons of an edit with its base get the same results, and its links to "Test a config" still open."""

import json

import pytest

from tests.released.browser_modules import evaluate
from tests.released.compare import differences
from tests.released.conftest import copies
from tests.released.edits import OUTPUTS, request_edit
from tests.released.outputs import lost_fields

pytestmark = pytest.mark.slow

SINCE = "cbe23456"
EDITS = ["pools", "rollout"]


def compare_again(server, name: str, output: str) -> tuple[bytes, bytes]:
    """The release's output and the current one. A server does not store an edit, so its files are sent again."""
    release = server.release
    before = (release.folder / OUTPUTS[output].format(name)).read_bytes()
    return before, request_edit(server.client(), release.folder, release.document(f"edits/{name}.request"), output)


def list_results(sarif: bytes) -> list[tuple]:
    (run,) = json.loads(sarif)["runs"]
    return [(result["ruleId"], result["level"], result["locations"]) for result in run["results"]]


@pytest.mark.parametrize("name", EDITS)
@copies(since=SINCE, quick=[])
def test_an_edit_keeps_its_verdict_fields_and_numbers(server, name):
    before, now = map(json.loads, compare_again(server, name, "json"))
    assert (now["format"], now["is_regression"]) == ("distviz-edit/1", before["is_regression"])
    assert before["findings"]
    assert (differences if server.same_engine else lost_fields)(before, now) == []


@pytest.mark.parametrize("name", [pytest.param("pools", marks=pytest.mark.soak), "rollout"])
@copies(since=SINCE, quick=[])
def test_sarif_keeps_its_rules_and_lines(server, name):
    before, now = compare_again(server, name, "sarif")
    assert lost_fields(json.loads(before), json.loads(now)) == []
    assert list_results(now) == list_results(before) != []


@pytest.mark.parametrize("name", [pytest.param("pools", marks=pytest.mark.soak), "rollout"])
@copies(since=SINCE, quick=[])
def test_the_comment_keeps_the_shape_of_its_table(server, name):
    before, now = (
        [line.count(b"|") for line in text.splitlines() if line.startswith(b"|")] for text in compare_again(server, name, "markdown")
    )
    assert now == before != []


@copies(since=SINCE)
def test_a_link_opens_with_its_files_and_conditions(release):
    link = release.document("browser/config-link")
    assert differences(link["config"], evaluate(["editor/link"], "return link.readLink();", url=link["url"]), verbatim=True) == []
