"""The live figures of an architecture's run at many moments, computed by the browser's modules without a stage."""

import json

from playwright.sync_api import Page

AT = """async (times) => {
  const { readingsAt } = await import("/static/distviz/systems/architecture/readings.js");
  const plain = (_key, value) => (value instanceof Map ? Object.fromEntries(value) : value === undefined ? "undefined"
    : typeof value === "number" && !Number.isFinite(value) ? "not finite" : value);
  return JSON.stringify(times.map((t_ns) => readingsAt(window.desk.lanes[0].store, t_ns)), plain);
}"""
SHOW = """async ([t_ns, name]) => {
  const { html, render } = await import("/static/distviz/lib/html.js");
  const { Breakdown } = await import("/static/distviz/systems/architecture/breakdown.js");
  const { readingsAt } = await import("/static/distviz/systems/architecture/readings.js");
  const choose = (chosen) => (window.chosen = chosen);
  render(html`<${Breakdown} readings=${readingsAt(window.desk.lanes[0].store, t_ns)} name=${name} choose=${choose} />`, document.body);
}"""


def readings(page: Page, times_ns: list[int]) -> list[dict]:
    """`readingsAt` of the run that status_line.load has loaded, at each time. Every value is a finite number or null."""
    text = page.evaluate(AT, times_ns)
    assert '"undefined"' not in text and '"not finite"' not in text
    return json.loads(text)
