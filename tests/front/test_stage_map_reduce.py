"""The MapReduce stage: tasks appear in their workers' rows, and stragglers are named."""

import pytest
from playwright.sync_api import expect

from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster
from tests.front.legibility import apart

pytestmark = pytest.mark.slow

PLACED = """async ([workers, width, height]) => {
  const { arrangeGantt, ganttRoute } = await import("/static/distviz/systems/map_reduce/layout.js");
  const others = ["client", "master", "master", "file_system"].map((role) => ({ role }));
  const nodes = [...others, ...Array.from({ length: workers }, () => ({ role: "worker" }))];
  const plan = arrangeGantt(nodes, width, height);
  return plan && { boxes: plan.boxes, chart: plan.chart, way: ganttRoute(plan, 4, 4 + workers - 1).flat() };
}"""
CHART_SHARE = """async ([config, kinds]) => {
  const { arrangeGantt, subjectOf } = await import("/static/distviz/systems/map_reduce/layout.js");
  const { flow } = arrangeGantt([{ role: "master" }, { role: "worker" }], 1040, 600, subjectOf(config, kinds.map((kind) => ({ kind }))));
  return 1 - (flow?.width ?? 0) / 1040;
}"""
TOLD = """async ([attempts, t_ns]) => {
  const { linesOf, parseAttempt, spanAt } = await import("/static/distviz/systems/map_reduce/tasks.js");
  const { lines, most } = linesOf(attempts);
  return { lines: Object.fromEntries(lines), most, names: attempts.map(({ attempt }) => parseAttempt(attempt)), span: spanAt(t_ns) };
}"""
STRAGGLERS = """async (given) => [...(await import("/static/distviz/systems/map_reduce/tasks.js")).stragglersOf(...given)]"""
UNREACHABLE = """async (given) => [...(await import("/static/distviz/systems/map_reduce/tasks.js")).unreachableFrom(...given).keys()]"""
WRAPPED = """async ([text, letters, count]) => {
  const { wrapped } = await import("/static/distviz/systems/map_reduce/labels.js");
  const pen = { width: ({ length }) => length, context: { font: "1px monospace", measureText: ({ length }) => ({ width: length }) } };
  return wrapped(pen, text, letters, count);
}"""
BLUE_SHARE = """async () => {
  for (let left = 5; left > 0; left -= 1) await new Promise(requestAnimationFrame);
  const canvas = document.querySelector(".lane-canvas canvas");
  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
  copy.drawImage(canvas, 0, 0);
  const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
  let blue = 0;
  for (let at = 0; at < data.length; at += 4) blue += data[at + 2] - data[at] > 100 && data[at + 3] > 128;
  return blue / (canvas.width * canvas.height);
}"""


@pytest.fixture
def blank(page, site):
    """A page that can import modules."""
    open_blank(page, site)
    return page


@pytest.mark.parametrize("size", [(1040, 600), (366, 480)])
@pytest.mark.parametrize("workers", [2, 6, 16])
def test_every_worker_has_a_row_without_overlaps(blank, workers, size):
    plan = blank.evaluate(PLACED, [workers, *size])
    boxes = [*plan["boxes"], plan["chart"]]
    assert all(apart(a, b) for place, a in enumerate(boxes) for b in boxes[:place])
    assert all(box["x"] >= 0 and box["x"] + box["width"] <= size[0] for box in boxes)
    assert all(box["y"] >= 0 and box["y"] + box["height"] <= size[1] for box in boxes)
    assert min(plan["way"][::2]) >= 0, "what travels between workers stays within the picture"


def test_timeline_dominates_where_the_scenario_injects_faults(blank):
    def share(*kinds, **config):
        return blank.evaluate(CHART_SHARE, [config, kinds])

    assert share("slow_disk") == share("pace", "submit") == 1
    assert 0.6 < share("crash") == share("slow_disk", "crash") < 1
    assert share() == share("submit", "cut") == share("crash", faulty="output_is_not_renamed") < 0.4


def test_a_thousand_workers_have_no_rows(blank):
    assert blank.evaluate(PLACED, [1000, 1040, 600]) is None


def test_concurrent_attempts_of_a_worker_get_separate_lines(blank):
    def attempt(name, since, until, worker="worker-0"):
        return {"attempt": name, "worker": worker, "since_ns": since, "until": until}

    some = [attempt("m0.0", 0, 5), attempt("m1.0", 2, 6), attempt("m2.1001", 5, 9), attempt("r0.0", 1, 9)]
    told = blank.evaluate(TOLD, [some, 40_000_000_000])
    assert told["lines"] == {"m0.0": 0, "m1.0": 1, "m2.1001": 0, "r0.0": 0} and told["most"] == {"map": 2, "reduce": 1}
    assert told["names"][2] == {"kind": "map", "task": "m2", "nth": 1}
    assert told["span"] == 45_000_000_000


@pytest.mark.proof
def test_deep_link_shows_task_bars_before_and_after_resize(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeCluster("mapreduce-slow-disk").open(page, site, t_ns=30_300_000_000)
    expect(page.locator(".lane-headline")).to_contain_text("24 of 24")
    for width in (1440, 1200):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate(BLUE_SHARE) > 0.03, "24 finished maps"


@pytest.mark.proof
def test_headline_shows_job_progress_and_stragglers(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeCluster("mapreduce-slow-disk").open(page, site, t_ns=35_000_000_000)
    headline = page.locator(".lane-headline")
    expect(headline).to_contain_text("stragglers")
    rows = dict(row.split("\n") for row in headline.locator("> div").all_inner_texts())
    assert rows == {"maps": "24 of 24", "reducers": "3 of 4", "speculative attempts": "2", "stragglers": "r3"}


def test_straggler_takes_half_as_long_again_as_the_completed_attempts_of_its_kind(blank):
    def attempt(name, since_ns, until_ns, **more):
        return {"attempt": name, "since_ns": since_ns, "until_ns": until_ns, **more}

    def stragglers(ended, t_ns):
        return blank.evaluate(STRAGGLERS, [ended, running, t_ns])

    maps = [attempt("m0.0", 0, 10, how="done"), attempt("m1.0", 10, 40, how="done"), attempt("m2.0", 0, 900, how="killed")]
    running = [attempt("m3.0", 40, 70), attempt("m4.0", 40, 71), attempt("r0.0", 40, 500), attempt("r1.0", 40, 500, phase="copy")]
    assert stragglers([], 50) == []
    assert stragglers(maps, 50) == ["m4.0"], "the mean is 20, and no reducer has completed"
    assert stragglers(maps, 71) == ["m3.0", "m4.0"], "an overdue attempt counts with its time so far"
    assert stragglers([attempt("r2.0", 0, 20, how="done")], 50) == ["r0.0"], "a reducer that still copies is waiting for others"


def test_isolating_a_worker_marks_only_that_worker(blank):
    names = ["client-0", "master-0", "file_system-0", "worker-0", "worker-1"]
    nodes = [{"id": name, "role": name[:-2], "state": "up", "fields": {"active": True}} for name in names]

    def marked(isolated):
        cut = [[src, dst] for src in names for dst in names if src != dst and isolated in (src, dst)]
        return {name for name in blank.evaluate(UNREACHABLE, [nodes, cut]) if name.startswith("worker")}

    assert [marked(name) for name in ("worker-1", "client-0", "master-0")] == [{"worker-1"}, set(), {"worker-0", "worker-1"}]


def test_long_record_wraps_between_words_and_its_last_line_is_shortened(blank):
    def lines(letters, count):
        return blank.evaluate(WRAPPED, ["Four score, and seven years ago", letters, count])

    assert lines(14, 4) == ["Four score,", "and seven", "years ago"]
    assert lines(14, 2) == ["Four score,", "and seven…"]
    assert lines(1, 3) == [""], "nothing fits"
