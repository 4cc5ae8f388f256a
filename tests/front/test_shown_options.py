"""The setup form hides the options that have no effect."""

import pytest
from playwright.sync_api import expect

from tests.front import pages
from tests.front.setup_form import STARTED, submitted
from tests.front.test_setup import form, shown  # noqa: F401  a fixture

pytestmark = pytest.mark.slow


@pytest.mark.proof
def test_an_option_appears_with_its_condition_and_keeps_its_value_while_hidden(shown):  # noqa: F811
    page, asked = form(shown, STARTED)
    field = lambda path: page.locator(f"#field-config-{path}")  # noqa: E731
    for path in ("recorded_sources", "first_backup_only", "health-rise", "retries-backoff_ms", "servers-0-zone"):
        expect(field(path)).to_have_count(0)
    page.locator(".row-more summary").first.click()
    field("servers-0-backup").check()
    expect(field("first_backup_only")).to_have_count(1)
    field("servers-0-backup").uncheck()
    field("health-on").check()
    expect(field("detection_ms")).to_have_count(0)
    field("health-rise").fill("7")
    field("health-on").uncheck()
    expect(field("health-rise")).to_have_count(0)
    assert submitted(page, asked).health.rise == 7


@pytest.mark.proof
def test_a_hidden_option_is_shown_for_its_error_and_stays_while_it_is_corrected(shown):  # noqa: F811
    refusal = {"error": "Not this interval.", "field": "document.config.health.interval_ms"}
    page, _asked = form(shown, {"/api/runs/": (400, refusal)})
    switch, rise, run = (
        page.locator("#field-config-health-on"),
        page.locator("#field-config-health-rise"),
        page.get_by_role("button", name="Run", exact=True),
    )
    switch.check()
    rise.fill("0")
    switch.uncheck()
    expect(page.locator("#field-config-health-rise-error")).to_be_visible()
    rise.fill("4")
    expect(rise).to_be_visible()
    run.click()
    expect(page.locator("#field-config-health-interval_ms-error")).to_have_text(refusal["error"])


def test_an_option_is_shown_if_an_axis_of_an_experiment_can_give_it_an_effect(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate(
        """async (config) => {
      const { applies } = await import("/static/distviz/setup/applicable.js");
      const { FormState } = await import("/static/distviz/setup/form_state.js");
      const formOf = (path) => new FormState({ document: { config, axes: [{ path }] } });
      return ["strategy", "retries.retries"].map((path) => applies(formOf(path), { when: "retries" }, "config.retries"));
    }""",
        pages.document()["config"],
    ) == [False, True]
