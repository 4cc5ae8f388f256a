"""The HPA's rules per direction and the rollout strategy in the diagram editor."""

import pytest
from playwright.sync_api import expect

from tests.front.canvas import add, part
from tests.front.diagram_editor import more, sent

pytestmark = pytest.mark.proof


def test_scaling_rules_are_edited_in_the_inspector_and_survive_other_edits(sheet):
    page, posted = sheet()
    part(page, "mailer").click()
    more(page, "Steps, autoscaling and more")
    for title in ("Autoscaling", "Scale-up rules", "Scale-down rules", "Rolling deploys"):
        page.get_by_role("checkbox", name=title, exact=True).check()
    up, down = (page.locator(f"[data-switch={key}]") for key in ("scale_up", "scale_down"))
    overridden = page.get_by_label("Scale-up limit (instances)", exact=True)
    expect(overridden).to_be_visible()
    for _policy in range(2):
        up.get_by_role("button", name="Add: Scaling policies").click()
    expect(overridden).to_have_count(0)
    up.get_by_label("Policy type, Scaling policies 2").select_option("percent")
    up.get_by_label("Largest change, Scaling policies 2").fill("50")
    up.get_by_label("Period, Scaling policies 1").fill("60")
    up.get_by_label("Stabilisation window", exact=True).fill("300")
    down.get_by_label("Policy selection", exact=True).select_option("disabled")
    page.get_by_label("Recreate", exact=True).check()
    expect(page.get_by_label("Max surge", exact=True)).to_have_count(0)
    page.get_by_label("Minimum ready time", exact=True).fill("10")
    page.get_by_label("Instances", exact=True).fill("3")
    add(page, "Cache")
    mailer = next(component for component in sent(page, posted)["parts"] if component["name"] == "mailer")
    policies = [{"kind": "pods", "value": 4, "period_s": 60}, {"kind": "percent", "value": 50, "period_s": 15}]
    assert mailer["autoscaling"]["scale_up"] == {"stabilisation_s": 300, "select": "max", "policies": policies, "tolerance": None}
    assert mailer["autoscaling"]["scale_down"]["select"] == "disabled"
    assert (mailer["rollout"]["recreate"], mailer["rollout"]["min_ready_s"]) == (True, 10)
