"""The import form's fields for the current setup."""

import pytest

pytestmark = pytest.mark.slow

PLACEHOLDER = """async () => {
  const { CurrentSetup } = await import("/static/distviz/recordings/current_setup.js");
  const { html, render } = await import("/static/distviz/lib/html.js");
  const found = { workers: 2, workers_from: "log", groups: [{ workers: 5 }, { workers: 2 }, { workers: 2 }] };
  const place = document.createElement("div");
  render(html`<${CurrentSetup} setup=${{}} found=${found} strategies=${{}} />`, place);
  return place.querySelector("#mapping-workers").placeholder;
}"""


def test_the_placeholder_lists_the_workers_of_unequal_servers(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate(PLACEHOLDER) == "2, 5 (from the log)"
