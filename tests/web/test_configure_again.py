"""Configure for a run without a scenario."""

import pytest

from simulator.runs import service
from tests.web.conftest import DOCUMENT, who_of

pytestmark = pytest.mark.django_db


def test_the_form_of_the_scenario_with_its_title_begins_with_the_run(visitor, scenario_of, client_of, person):
    who = who_of(visitor)
    scenario = scenario_of(who)
    edited, other = (service.create_run(DOCUMENT | change, who) for change in ({"duration_s": 3}, {"title": "Another"}))
    url, none = (visitor.get(f"/runs/{run.pk}/").context["page_data"]["configure_url"] for run in (edited, other))
    assert (url, none) == (f"/scenarios/{scenario.key}/?run={edited.pk}", None)
    data = visitor.get(url).context["page_data"]
    assert (data["edited"]["duration_s"], data["scenario"]["document"]["duration_s"]) == (3, DOCUMENT["duration_s"])

    stranger = client_of(person())
    theirs = scenario_of(who_of(stranger))
    assert [stranger.get(f"/scenarios/{theirs.key}/", {"run": run}).status_code for run in (edited.pk, "no uuid")] == [404, 404]


@pytest.mark.parametrize("path", ["/experiments/new/?run=", "/experiments/new/?experiment=", "/hunts/new/?hunt="])
def test_other_forms_do_not_find_a_key_that_is_no_uuid(visitor, path):
    assert visitor.get(f"{path}abc").status_code == 404
