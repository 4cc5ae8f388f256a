"""The setup form and the stage do not count idle backup and disabled servers as capacity."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.status_line import S, load, recorded

pytestmark = pytest.mark.proof

CONFIG = {
    "arrivals": {"law": "deterministic", "rate_per_s": 200},
    "service": {"law": "deterministic", "mean_ms": 10},
    "servers": [{"count": 2, "slots": 2}, {"count": 1, "slots": 8, "backup": True}, {"count": 1, "slots": 8, "disabled": True}],
}
DOCUMENT = {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 5, "config": CONFIG}
OFFERED = """async (config) => {
  const { Load, capacityPerS, offered } = await import("/static/distviz/setup/offered_load.js");
  const { html, render } = await import("/static/distviz/lib/html.js");
  const place = document.createElement("div");
  render(html`<${Load} config=${config} recordings=${[]} />`, place);
  return [offered(config, []).share, capacityPerS(config, []), place.textContent];
}"""
UTILISATION = """async () => {
  const { Series } = await import("/static/distviz/trace/series.js");
  const [{ store }] = window.desk.lanes;
  const series = new Series(store);
  for (const segment of store.segments()) series.add(segment);
  return series.utilisation().mean.slice(1);
}"""


def test_offered_load_and_utilisation_chart(page, site):
    run = recorded(DOCUMENT)
    load(page, site, run)
    share, capacity, text = page.evaluate(OFFERED, run.run["config"])
    assert (share, capacity) == (0.5, 400) and "400 requests/s (servers: 2, without backup and disabled ones)" in text
    assert all(mean == pytest.approx(0.5) for mean in page.evaluate(UTILISATION))


def test_results_mark_the_servers(page, site):
    FakeCluster(DOCUMENT).open(page, site, t_ns=S)
    page.get_by_role("tab", name="Results").click()
    expect(page.get_by_role("region", name="By server").get_by_role("rowheader")).to_have_text(
        ["server-0", "server-1", "server-2 (backup)", "server-3 (disabled)"]
    )
