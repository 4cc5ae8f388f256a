"""Values that the browser's modules derive from a run or a form, checked one function at a time."""

import pytest

pytestmark = pytest.mark.slow

HELPERS = """
const load = (name) => import(`/static/distviz/${name}.js`);
const { html, render } = await load("lib/html");
const shown = (View, given) => {
  const place = document.createElement("div");
  render(html`<${View} ...${given} />`, place);
  return place;
};"""


@pytest.fixture
def evaluate(page, site):
    """evaluate(the body of an async function, its argument `given`)."""
    blank = f"{site}/tests/front/charts/blank.html"
    if page.url != blank:
        page.goto(blank)
    return lambda body, given=None: page.evaluate(f"async (given) => {{ {HELPERS} {body} }}", given)


def test_an_experiment_within_its_budget_lists_the_limits_that_exist(evaluate):
    text = evaluate("""
      const { Amount } = await load("experiment/workload");
      const now = { kind: "grid", axes: [], seeds: 10, duration_s: 60, config: {} };
      const form = { document: { value: now }, recordings: [] };
      const budget = { replications: 500, requests: 1000 };  // the number of requests is unknown here
      return shown(Amount, { form, system: { schema: { properties: {} } }, budget }).querySelector(".field-help").textContent;""")
    assert text == "Within limits: 10 of 500 replications."


def test_the_history_chart_grows_by_a_row_per_client_up_to_a_limit(evaluate):
    heights = evaluate("""
      const { HistoryChart } = await load("history/chart");
      return [1, 2, 3, 14, 40].map((length) => {
        const operations = Array.from({ length }, (_, id) => ({ id, client: `client-${id}`, invoked_ns: 0, completed_ns: 1 }));
        return new HistoryChart({}, { model: { operations, bands: [], network: [], lanes: [] } }).height;
      });""")
    assert heights == [32 + 24 * rows for rows in (2, 2, 3, 14, 14)]


def test_slots_in_use_leave_out_removed_servers_and_idle_standbys(evaluate):
    rows = evaluate("""
      const { Overview } = await load("systems/load_balancer/inspector/overview_traffic");
      const servers = [{ slots: 6 }, { slots: 100, state: "removed" }, { slots: 50, backup: true }, { slots: 2, backup: true }];
      const counts = { totals: { ok: 0, failed: 0, sent: 2 }, in_system: 2, queued: 0, rate_per_s: 1, exact: true, steady: true };
      const frame = { ...counts, servers: servers.map((server) => ({ state: "up", ...server })), busy: [1, 0, 0, 1], busy_total: 2 };
      const desk = { lanes: { value: [{}] }, frame: () => frame };
      const table = Overview({ desk, node: "clients" }).find((part) => part?.props?.class === "requests-now");
      return [...shown(() => table).querySelectorAll("tr")].map((row) => [...row.cells].map((cell) => cell.textContent));""")
    assert "".join(dict(rows)["slots in use"].split()) == "25%"


def test_the_federated_server_has_its_full_height_from_270_px_of_room(evaluate):
    heights = evaluate("""
      const { arrangeFederation } = await load("systems/federated_learning/layout");
      const nodes = [{ role: "server" }, { role: "client" }, { role: "client" }];
      const height = 16 + (270 + 8) / 0.61;  // margins, a gap, and 39 % for the charts
      return [-1, 0].map((less) => arrangeFederation(nodes, 800, height + less).boxes[0].height);""")
    assert heights == [40, 56]


def test_consumer_groups_are_those_that_running_brokers_coordinate(evaluate):
    def node(role, state, group):
        return {"role": role, "state": state, "fields": {"groups": {group: {"generation": 1}}}}

    nodes = [node("broker", "up", "b"), node("broker", "down", "c"), node("consumer", "up", "d"), node("broker", "up", "a")]
    groups = evaluate('return (await load("systems/replicated_log/consumer_groups")).groupsOf(given);', nodes)
    assert groups == [{"name": "a", "generation": 1}, {"name": "b", "generation": 1}]


def test_a_replaced_group_coordinator_is_ignored(evaluate):
    nodes = [
        {"role": "broker", "state": "up", "fields": {"leads": {"__consumer_offsets-7": epoch}, "groups": {"a": {"phase": phase}}}}
        for epoch, phase in ((1, "Stable"), (0, "Empty"))
    ]
    groups = evaluate('return (await load("systems/replicated_log/consumer_groups")).groupsOf(given);', nodes)
    assert groups == [{"name": "a", "phase": "Stable"}]


def test_the_longest_queue_of_each_sample_is_charted(evaluate):
    queues = evaluate("""
      const { Series } = await load("trace/series");
      const series = new Series({ duration_ns: 2e9, window_ns: 2e9, sample_ns: 1e9 });
      const none = [0, 0];
      const samples = { t_ns: [1e9, 2e9], queued: [7, 3], sent: none, ok: none, failed: none, p50_ms: none, p90_ms: none, p99_ms: none };
      const keyframe = { servers: [0, 1].map((index) => ({ id: `server-${index}`, slots: 1, state: "up" })) };
      const servers = { queue: [2, 5, 3, 0], busy: [1, 1, 1, 0] };
      series.add({ number: 0, from_ns: 0, until_ns: 2e9, keyframe, tables: { samples, servers } });
      return series.queues();""")
    assert queues == {"t": [1, 2], "queued": [7, 3], "longest": [5, 3]}


def test_a_selected_server_has_a_thicker_outline_than_a_hovered_one(evaluate):
    widths = evaluate("""
      const { drawFocus } = await load("systems/load_balancer/marks/server");
      return [{ selected: true }, { hovered: true }].map((marks) => {
        const context = { beginPath() {}, roundRect() {}, stroke() {} };
        drawFocus(context, { x: 0, y: 0, width: 80, height: 40 }, marks, {});
        return context.lineWidth;
      });""")
    assert widths == [2.5, 1.25]


@pytest.mark.parametrize(("state", "outline"), [("up", ["accent", "solid"]), ("down", ["stopped", "dashed"])])
def test_the_federated_server_is_dashed_only_while_it_is_down(evaluate, state, outline):
    body = """
      const { drawServer } = await load("systems/federated_learning/marks");
      const context = document.createElement("canvas").getContext("2d");
      const theme = { accent: "#0000ff", stopped: "#808080", font: "sans-serif" };
      const outlines = [];
      context.stroke = () => outlines.push([
        Object.keys(theme).find((name) => theme[name] === context.strokeStyle), context.getLineDash().length ? "dashed" : "solid",
      ]);
      const federation = { server: { id: "server-0", state: given }, held: { phase: "done", round: 1, picked: [], answered: [] } };
      drawServer(context, { x: 0, y: 0, width: 300, height: 24 }, federation, { ills: [] }, theme);
      return outlines[0];"""
    assert evaluate(body, state) == outline
