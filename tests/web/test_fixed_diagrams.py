"""The owner of a diagram who adopts a fix gets all that they drew, with the fix."""

import pytest

from simulator.runs.models import Experiment, Run, Scenario
from simulator.runs.shelf import parsed
from tests.web.diagram_tabs import QUEUE, Tab, drawn
from tests.web.making_work import alone, post  # noqa: F401  `alone` is a fixture
from tests.web.my_work import rows

pytestmark = pytest.mark.slow

LOOSE_LINK = {"source": "api", "target": "queue", "tries": 2}


def draw_and_search(client) -> tuple[Tab, dict]:
    tab, document = Tab(client), drawn("api", loose=(QUEUE,))
    run = tab.edit("api", loose=(QUEUE,))
    document["config"]["links"] = [LOOSE_LINK]
    tab.save(document, run)
    stress_test = post(client, "stress-tests", {"run": run["id"]}, run["url"])
    return tab, post(client, "fixes", {"stress_test": stress_test["id"]}, stress_test["url"])


def use_fix(client, search: dict) -> Tab:
    """Sends what the page sends. The fix is more instances and retries, and is saved without computing the search."""
    document = Experiment.objects.get(pk=search["id"]).document | {"title": "Fixed"}
    document["config"]["parts"][1]["instances"] = 7
    document["config"]["links"] = [{"source": "users", "target": "api", "tries": 3}]
    key = post(client, "scenarios", {"document": parsed(document).document()})["key"]
    return Tab(client, post(client, "runs", {"scenario": key}, search["url"])["url"])


@pytest.mark.parametrize("is_edited_since", [False, True])
def test_the_owner_keeps_the_components_that_cannot_run(visitor, is_edited_since):
    tab, search = draw_and_search(visitor)
    if is_edited_since:
        tab.edit("api", "cart")
    original = Tab(visitor, tab.page).saved["document"]
    fixed = use_fix(visitor, search).saved["document"]

    users, api, queue = drawn("api", loose=(QUEUE,))["config"]["parts"]
    assert fixed["config"]["parts"] == [users, api | {"instances": 7}, queue]
    assert [(link["target"], link["tries"]) for link in fixed["config"]["links"]] == [("queue", 2), ("api", 3)]
    assert (fixed["title"], set(fixed["positions"])) == ("Fixed", {"users", "api", "queue"})
    assert Tab(visitor, tab.page).saved["document"] == original
    assert [row.lead.title for row in rows(visitor)] == ["Fixed", "My system"] and rows(visitor)[0].lead.lanes
    assert len(Scenario.objects.get().document["config"]["parts"]) == 2


def test_a_reader_gets_only_what_was_searched(visitor, client_of, person):
    _tab, search = draw_and_search(visitor)
    for model in (Run, Experiment):
        model.objects.update(visibility="unlisted")
    assert use_fix(client_of(person()), search).saved["document"] is None
