"""The table of verdicts shows what the log checker reports, unseen records included."""

import json

import pytest
from playwright.sync_api import expect

from simulator.runs.histories.verdicts import judge_text
from simulator.web.histories.api import told
from tests.judges.delivery import kafka

pytestmark = pytest.mark.proof


def test_unseen_records_are_counted_beside_a_violation(page, site):
    log = kafka.Kafka(0)
    log.entries.clear()
    kafka.overwritten(log, 0, 0, 1, 2, 3)
    log.send(("b", 0, 4), ("b", 1, 5))
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.evaluate(
        """async (text) => {
        const { html, render, signal } = await import("/static/distviz/lib/html.js");
        const { Verdicts } = await import("/static/distviz/history/verdict_table.js");
        render(html`<${Verdicts} answer=${JSON.parse(text)} marked=${signal(null)} />`, document.body);
    }""",
        json.dumps(told(judge_text(json.dumps(log.entries))[0])),
    )
    expect(page.get_by_role("row", name="Exactly once")).to_contain_text("record 1 was acknowledged at offset 0 but never read")
    expect(page.get_by_role("listitem")).to_contain_text("Unseen records: 2")
    page.get_by_role("button", name="Show Unseen records").click()
    expect(page.get_by_role("button", name="Show Unseen records")).to_have_attribute("aria-pressed", "true")
