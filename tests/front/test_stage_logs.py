"""The servers' logs are shown side by side, aligned by index, with the relevant entries in view."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster

pytestmark = pytest.mark.slow

ASK = """async ([module, name, ...given]) => (await import(`/static/distviz/${module}`))[name](...given)"""


@pytest.fixture
def ask(page, site):
    """Calls a function of a module in the browser."""
    open_blank(page, site)
    return lambda *given: page.evaluate(ASK, list(given))


def shown(columns):
    return [column["index"] for column in columns if "index" in column]


def left_out(columns):
    return sum(column["until"] - column["from"] + 1 for column in columns if "from" in column)


def test_short_log_is_shown_in_full(ask):
    columns = ask("layouts/logs.js", "columnsOf", {"first": 1, "last": 9, "parting": None}, 20)
    assert shown(columns) == list(range(1, 21))


def test_long_log_shows_newest_and_divergent_entries_and_counts_the_rest(ask):
    for parting in ([68, 70], [1, 1], [113, 113], [60, 115], None):
        for fitting in (10, 19, 33):
            columns = ask("layouts/logs.js", "columnsOf", {"first": 1, "last": 115, "parting": parting}, fitting)
            seen = shown(columns)
            assert len(columns) <= fitting and seen == sorted(set(seen))
            assert 115 in seen and (parting is None or parting[0] in seen), (parting, fitting, seen)
            assert left_out(columns) + len([index for index in seen if index <= 115]) == 115


def test_narrow_log_always_shows_its_last_entry(ask):
    for last in range(20, 26):
        assert last in shown(ask("layouts/logs.js", "columnsOf", {"first": 1, "last": last, "parting": [15, 16]}, 10))


def test_compacted_prefix_collapses_to_one_column(ask):
    columns = ask("layouts/logs.js", "columnsOf", {"first": 84, "last": 90, "parting": None}, 20)
    assert columns[0] == {"from": 1, "until": 83} and shown(columns)[0] == 84


@pytest.mark.parametrize("size", [(1074, 645), (364, 505), (1554, 860), (528, 590)])
def test_three_to_nine_logs_leave_room_for_their_servers(ask, size):
    for count in range(3, 10):
        area = ask("layouts/logs.js", "logArea", count, *size)
        assert area["row"] >= 15 and area["fitting"] >= 10 and area["cell"] >= 20
        assert area["y"] >= 0.48 * size[1] and area["y"] + area["height"] <= size[1]
        assert area["label"] + area["fitting"] * area["cell"] <= area["width"]


def test_no_log_area_without_space_or_logs(ask):
    assert ask("layouts/logs.js", "logArea", 5, 530, 170) is None and ask("layouts/logs.js", "logArea", 0, 1074, 645) is None


def server(name, entries, snapshot=0, commit=0, state="up"):
    log = [{"term": term, "index": snapshot + 1 + place, "command": {"f": "write"}} for place, term in enumerate(entries)]
    kept = {"log": log, "snapshot": {"last_index": snapshot}}
    return {"id": name, "role": "server", "state": state, "fields": kept | {"commit_index": commit}, "durable": kept}


RAFT = {"logs": {"server": {"entries": "log", "compacted": "snapshot.last_index", "accepted": ""}}, "committed": ["commit_index"]}
EXTENT = """async ([nodes, system]) => {
  const { extentOf, logsOf } = await import("/static/distviz/trace/logs.js");
  return extentOf(logsOf(nodes, system));
}"""


@pytest.mark.parametrize(
    ("logs", "parting"),
    [
        ([[1, 1, 2], [1, 1, 2]], None),
        ([[1, 1, 2, 2], [1, 1, 3], [1]], [3, 3]),
        ([[1, 1, 2, 2], [1, 1]], [3, 3]),
        ([[1, 2, 2, 4], [1, 3, 3, 4]], [2, 3]),
    ],
)
def test_logs_diverge_at_conflict_or_end_of_shortest_log(page, ask, logs, parting):
    nodes = [server(f"server-{place}", terms) for place, terms in enumerate(logs)]
    assert page.evaluate(EXTENT, [nodes, RAFT])["parting"] == parting


def test_snapshot_counts_as_its_compacted_entries(page, ask):
    nodes = [server("server-0", [2, 2], snapshot=40), server("server-1", [1, 1, 2, 2], snapshot=38)]
    assert page.evaluate(EXTENT, [nodes, RAFT]) == {"first": 39, "last": 42, "parting": None}


PAINTED = """async ([states, system]) => {
  const { columnsOf, logArea, placed } = await import("/static/distviz/layouts/logs.js");
  const { drawLogs } = await import("/static/distviz/marks/logs.js");
  const { extentOf, logsOf } = await import("/static/distviz/trace/logs.js");
  const { readTheme, sizeCanvas } = await import("/static/distviz/lib/canvas.js");
  const [area, theme] = [logArea(3, 900, 700), readTheme()];
  const draw = (context, painted, nodes) => {
    const logs = logsOf(nodes, system);
    const hues = { names: ["term"], index: new Map(), status: [] };
    drawLogs(context, area, logs, placed(columnsOf(extentOf(logs), area.fitting), area), { hues, marked: [], painted }, theme);
    return context.canvas.toDataURL();
  };
  const fresh = () => [sizeCanvas(document.createElement("canvas"), 900, 700), new Map()];
  const kept = fresh();
  return states.map((nodes) => [draw(...kept, nodes), draw(...fresh(), nodes)]);
}"""


@pytest.mark.proof
def test_incremental_redraw_matches_full_redraw(page, ask):
    ask("layouts/logs.js", "logArea", 3, 900, 700)
    long = [1] * 60
    states = [
        [server("server-0", [1, 1]), server("server-1", [1]), server("server-2", [])],
        [server("server-0", [1, 1], commit=2), server("server-1", [1, 2, 2]), server("server-2", [1], state="down")],
        [server("server-0", [1, 2, 2], commit=3), server("server-1", [1, 2, 2], commit=1), server("server-2", [1])],
        [server("server-0", long, commit=50), server("server-1", [1, 2, 2]), server("server-2", long)],
        [server("server-0", long[:20], snapshot=40, commit=60), server("server-1", long[:4], snapshot=50), server("server-2", long)],
        [server("server-0", [1, 1]), server("server-1", [1]), server("server-2", [])],
    ]
    painted = page.evaluate(PAINTED, [states, RAFT])
    assert len({once for _, once in painted}) == len(states) - 1
    assert [step == once for step, once in painted] == [True] * len(states)


WHERE = """async ([node, index]) => {
  const { columnsOf, logArea, placed } = await import("/static/distviz/layouts/logs.js");
  const canvas = document.querySelector(".lane-canvas");
  const { left, top } = canvas.getBoundingClientRect();
  const { Picture } = await import("/static/distviz/systems/raft/raft.js");
  const picture = new Picture([]);
  picture.resize(canvas.clientWidth, canvas.clientHeight);
  const area = logArea(5, picture.width, picture.height);
  const column = placed(columnsOf({ first: 1, last: 115, parting: [68, 70] }, area.fitting), area).find((one) => one.index === index);
  return [left + column.x + column.width / 2, top + area.y + area.head + (node + 0.5) * area.row];
}"""


@pytest.mark.proof
@pytest.mark.soak_except("1440-900")
@pytest.mark.parametrize(("width", "height"), [(1440, 900), (390, 844)])
def test_entry_has_tooltip_and_click_selects_its_server(page, site, width, height):
    page.set_viewport_size({"width": width, "height": height})
    FakeCluster("raft-log-repair").open(page, site, t_ns=3_000_000_000)
    told = page.get_by_role("list", name="Logs", include_hidden=True)
    expect(told).to_contain_text("server-0: last entry 70, committed up to 66")
    expect(told).to_contain_text("The logs diverge at entry 68.")
    expect(page.locator(".cut-chip span").first).to_have_text(re.compile("^network partition: server-0,"))  # the operator is no bridge
    expect(page.locator(".cut-slider output")).to_have_text("4 | 1")
    for node, words in ((0, r"server-0, entry 68: .*term 1.*\(not committed\)"), (1, r"server-1, entry 68: .*term 4.*\(committed\)")):
        page.mouse.move(*page.evaluate(WHERE, [node, 68]))
        expect(page.locator(".lane-tip")).to_have_text(re.compile(words))
    page.mouse.click(*page.evaluate(WHERE, [1, 68]))
    expect(page.locator(".inspector-head h2")).to_have_text("server-1")


@pytest.mark.proof
def test_multi_paxos_slots_use_the_same_log_view(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeCluster("multi-paxos-gap").open(page, site, t_ns=3_500_000_000)
    told = page.get_by_role("list", name="Logs", include_hidden=True)
    expect(told).to_contain_text("server-0: last entry 4, committed up to 2")
    expect(told).to_contain_text("The logs diverge at entry 3.")
