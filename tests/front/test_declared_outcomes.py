"""The browser takes all that it knows about a request's outcome from the Python declaration."""

import pytest

from simulator.parts.outcomes import DECLARED, Outcome
from tests.tools import browser_outcomes

NEW = Outcome("throttled", "throttled by a quota", "quota", "{server} was over its quota after {whole}.", ends_at="balancer")
SHOWN = """async (number) => {
  const load = (name) => import(`/static/distviz/${name}.js`);
  const { outcomeTitle, signClass } = await load("systems/load_balancer/trace/outcomes");
  const { lastRequests } = await load("systems/load_balancer/trace/request");
  const { statusOf } = await load("systems/load_balancer/inspector/server");
  const { why } = await load("systems/load_balancer/inspector/request_explanation");
  const { flight, flightBuffer } = await load("trace/flight");
  const { tallied } = await load("trace/tally");
  const row = { k: 0, sent_ns: 0, server: 3, outcome: number,
                at_balancer: 0, at_server: 1e6, start: 1e6, depart: 1e6, back: 2e6, done: 2e6 };
  const table = Object.fromEntries(Object.entries(row).map(([name, value]) => [name, [value]]));
  const [request] = lastRequests(table, 3, 3e6, 1);
  const buffer = flightBuffer();
  flight(table, 3e6, 5e6, buffer);
  const segment = { keyframe: { totals: { throttled: 7 } }, tables: { samples: { sent: [0], ok: [0], failed: [0] } } };
  const { TraceStore } = await load("trace/store");
  return {
    title: outcomeTitle(request.outcome), label: statusOf(request), sign: signClass(request.outcome), place: buffer.progress[0],
    why: why({ ...row, outcome: request.outcome }, new TraceStore({})),
    failed: tallied(segment, null, 0, { current: 0, share: 0 }).totals.failed,
  };
}"""


@pytest.mark.slow
def test_a_new_outcome_is_shown_without_an_edit_of_the_browser_code(page, site):
    module = browser_outcomes.generated([*DECLARED, NEW])
    page.route("**/distviz/trace/outcomes.js", lambda route: route.fulfill(body=module, content_type="text/javascript"))
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate(SHOWN, len(DECLARED)) == {
        "title": "throttled by a quota",
        "label": "quota",
        "sign": "sign failed",
        "place": 0.5,
        "why": "server-3 was over its quota after 2 ms.",
        "failed": 7,
    }
