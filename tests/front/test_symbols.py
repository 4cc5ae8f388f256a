"""A symbol has one meaning: a strategy keeps its colour, a message kind its shape, and red means failure."""

import math
import re
from itertools import combinations, permutations

import pytest
from playwright.sync_api import expect

from simulator.engine.system import find_system
from simulator.rendering.series_colours import printed_colour, series_colours
from simulator.stage.systems import strategy_titles, system
from simulator.systems.sharded_files import gfs, hashed, hdfs
from tests.front.actor_picture import DESK, LONGEST_LEGEND, MOMENTS, Probe
from tests.front.fake_stage import FakeStage
from tests.front.site import ROOT

pytestmark = pytest.mark.slow

OWN = ROOT / "static" / "distviz"
COMMON = ["round_robin", "peak_ewma", "least_connections", "power_of_two", "random"]
VIEWS = [
    [None] * 4,
    [""] * 9,
    ["round_robin", "round_robin"],
    ["haproxy_round_robin", "round_robin", "ring_hash", "custom"],
    ["maglev", "maglev", "peak_ewma", "prequal"],
    [*COMMON, "least_request", "first", "maglev"],
    sorted(strategy_titles()),
]
CALL = """async ([module, name, calls]) => {
  const found = await import(`/static/distviz/${module}.js`);
  return calls.map((given) => found[name](given));
}"""


def tokens(sheet: str) -> dict[str, str]:
    return dict(re.findall(r"--([\w-]+): ([^;]+);", (OWN / "style" / sheet).read_text(encoding="utf-8")))


def linear(colour: str) -> list[float]:
    return [part / 3294.6 if part <= 10 else ((part / 255 + 0.055) / 1.055) ** 2.4 for part in bytes.fromhex(colour[1:])]


def oklab(colour: str) -> list[float]:
    cones = [(0.41222, 0.53633, 0.05145), (0.21190, 0.68070, 0.10740), (0.08830, 0.28172, 0.62998)]
    axes = [(0.21045, 0.79362, -0.00407), (1.97800, -2.42859, 0.45059), (0.02590, 0.78277, -0.80868)]
    roots = [weighted(row, linear(colour)) ** (1 / 3) for row in cones]
    return [weighted(row, roots) for row in axes]


def weighted(weights: tuple[float, ...], values: list[float]) -> float:
    return sum(weight * value for weight, value in zip(weights, values, strict=True))


def degrees_apart(colour: str, other: str) -> float:
    """Between their hues. Grey has none."""
    (_, a, b), (_, c, d) = oklab(colour), oklab(other)
    return 180 if math.hypot(a, b) < 0.04 else abs((math.degrees(math.atan2(b, a) - math.atan2(d, c)) + 180) % 360 - 180)


def contrast(*colours: str) -> float:
    low, high = sorted(weighted((0.2126, 0.7152, 0.0722), linear(colour)) + 0.05 for colour in colours)
    return high / low


def call(page, site, module, name, calls):
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.add_style_tag(url="/static/distviz/style/tokens.css")
    return page.evaluate(CALL, [module, name, calls])


@pytest.mark.parametrize("sheet", ["tokens.css", "tokens_dark.css"])
def test_no_category_is_red(sheet):
    theme = tokens(sheet)
    categories = {name: colour for name, colour in theme.items() if re.fullmatch(r"(hue|series)-\d|kind-(?!attacker)[a-z]+", name)}
    assert len(categories) >= 24
    assert [name for name, colour in categories.items() if degrees_apart(colour, theme["failed"]) < 30] == []


def test_exported_diagrams_have_the_hues_of_the_page():
    hues = re.search(r"hues: \[(.*?)\]", (OWN / "spacetime" / "svg_export.js").read_text(encoding="utf-8"))[1]
    assert re.findall(r"#\w+", hues) == [tokens("tokens.css")[f"hue-{number}"] for number in range(8)]


def test_only_charts_of_failures_are_red():
    lines = [line for file in OWN.rglob("metrics_*.js") for line in re.findall(r'key: "(\w+)"[^{}]*"--failed"', file.read_text("utf-8"))]
    assert set(lines) == {"failed", "lost"}


@pytest.mark.parametrize("sheet", ["tokens.css", "tokens_dark.css"])
def test_series_are_legible_distinct_and_unlike_states(sheet):
    theme = tokens(sheet)
    series = [theme[f"series-{number}"] for number in range(1, 9)]
    assert min(contrast(colour, theme[ground]) for colour in series for ground in ("surface", "ground")) >= 4.5
    assert min(math.dist(oklab(a), oklab(b)) for a, b in combinations(series, 2)) >= 0.14
    assert min(degrees_apart(colour, theme[state]) for colour in series for state in ("ok", "unknown")) >= 30


@pytest.mark.parametrize("sheet", ["tokens.css", "tokens_dark.css"])
def test_the_common_strategies_differ_in_hue(sheet):
    colours = [tokens(sheet)[name.removeprefix("--")] for name in series_colours(COMMON[:4])]
    assert min(degrees_apart(a, b) for a, b in combinations(colours, 2)) >= 40


def test_every_strategy_is_declared_once():
    declared = [name for token, names in tokens("tokens.css").items() if token.endswith("-for") for name in names.split()]
    assert sorted(declared) == sorted(strategy_titles())


def test_a_strategy_keeps_its_colour_in_any_order():
    assert [*map(printed_colour, series_colours(COMMON[:3]))] == ["#c0188c", "#006e14", "#876e00"]
    for lanes in permutations(COMMON, 4):
        assert series_colours(lanes) == [series_colours([name])[0] for name in lanes]
    assert series_colours(["haproxy_round_robin", "round_robin"])[1] == series_colours(["round_robin"])[0]


@pytest.mark.parametrize("view", [view for view in VIEWS if len(view) <= 8])
def test_lanes_differ_and_borrow_no_colour_of_a_strategy_in_view(view):
    colours = series_colours(view)
    own = {series_colours([name])[0] for name in view if name in strategy_titles()}
    assert len(set(colours)) == len(view)
    assert not own & {colour for name, colour in zip(view, colours, strict=True) if view.count(name) > 1 or name == "custom"}


def test_the_browser_and_python_choose_the_same_colours(page, site):
    assert call(page, site, "lib/series_colours", "seriesColours", VIEWS) == [series_colours(view) for view in VIEWS]


def test_lines_of_an_experiment_have_their_strategies_colours(page, site):
    [marks] = call(page, site, "experiment/line_styles", "marksOf", [VIEWS[-1]])
    assert marks[VIEWS[-1].index("round_robin")]["colour"] == "--series-1"
    assert len({(mark["shape"], tuple(mark["dash"])) for mark in marks}) == len(marks)


@pytest.mark.proof
def test_lanes_of_the_stage_have_their_strategies_colours(page, site):
    FakeStage([("Least", {"strategy": "least_connections"}), ("Turns", {"strategy": "round_robin"})]).open(page, site, t_ns=0)
    for lane, colour in enumerate(["rgb(135, 110, 0)", "rgb(192, 24, 140)"]):
        expect(page.locator(".lane-head .lane-swatch").nth(lane)).to_have_css("color", colour)


def test_kinds_of_one_protocol_have_different_shapes(page, site):
    keys = ["paxos", "multi_paxos", "raft", "two_phase_commit", "replicated_store", "map_reduce", "federated_learning", "sharded_files"]
    *whole, files = call(page, site, "marks/message_shapes", "shapesOf", [system(key) for key in keys])
    kinds = find_system("sharded_files").actors.messages
    designs = [[files[kinds.index(kind)] for kind in design.MESSAGES] for design in (hdfs, hashed, gfs)]
    for shapes in (*whole, *designs):
        assert len(set(shapes)) == len(shapes)
    raft = dict(zip((kind["title"] for kind in system("raft")["messages"]), whole[2], strict=True))
    for request, reply in [("RequestVote", "Vote"), ("AppendEntries", "AppendEntriesReply"), ("ClientRequest", "ClientReply")]:
        assert (raft[request] % 2, raft[reply]) == (0, raft[request] + 1)


def test_kinds_of_a_program_keep_their_shapes_in_any_order_of_appearance(page, site):
    titles = ["init", "init_ok", "gossip", "read", "gossip_ok", "request_vote", "error"]
    orders = [{"key": "maelstrom", "messages": [{"title": title} for title in order]} for order in (titles, titles[::-1])]
    forwards, backwards = call(page, site, "marks/message_shapes", "shapesOf", orders)
    assert forwards == backwards[::-1] and len(set(forwards)) == len(titles)


@pytest.mark.proof
def test_the_picture_draws_a_kind_alike_in_every_run(page, site):
    seen = [
        shape
        for key in ("raft-log-repair", "raft-stale-read")
        for probe in [Probe(page, site, key)]
        for share in (0.1, 0.5, 1)
        for shape in probe.look(DESK, share * MOMENTS[key][0])["shapes"]
    ]
    [declared] = call(page, site, "marks/message_shapes", "shapesOf", [system("raft")])
    assert len({kind for kind, _shape in seen}) >= 4 and all(declared[kind] == shape for kind, shape in seen)


@pytest.mark.proof
@pytest.mark.soak_except("raft-stale-read")
@pytest.mark.parametrize("key", MOMENTS)
def test_the_legend_is_short_and_unfolds(page, site, key):
    probe = Probe(page, site, key)
    for at_s in (share * MOMENTS[key][0] for share in (0.3, 0.7, 1)):
        folded, unfolded = probe.call("legends", *DESK, round(at_s * 1e9))
        assert len(folded) <= LONGEST_LEGEND and (unfolded or folded) == probe.look(DESK, at_s)["legend"]
        assert not unfolded or folded[-1] == f"{len(unfolded) - len(folded) + 1} more…"


@pytest.mark.parametrize("text", ["server-2：已崩溃", "位于 server-2（慢 5 倍）", "server-2: crashed", "at long-server-2"])
def test_a_narrow_note_keeps_the_name_of_its_server(page, site, text):
    page.goto(f"{site}/tests/front/charts/blank.html")
    lines, too_wide = page.evaluate(
        """async (text) => {
          const { block } = await import("/static/distviz/systems/load_balancer/marks/text.js");
          const context = Object.assign(new OffscreenCanvas(1, 1).getContext("2d"), { font: "400 11px sans-serif" });
          const width = context.measureText("server-2").width + 1;
          const lines = block(context, [{ text, size: 11 }], { width }, { font: "sans-serif" }).lines.map((line) => line.text);
          return [lines, lines.filter((line) => context.measureText(line).width > width)];
        }""",
        text,
    )
    assert "server-2" in "".join(lines) and too_wide == []
