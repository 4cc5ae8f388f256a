"""The federated learning stage: node layout and state, and classification of a drawn digit by the model at the cursor."""

from itertools import combinations

import pytest
from playwright.sync_api import expect

from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster
from tests.front.hands import draw
from tests.front.handwriting import HANDS
from tests.front.legibility import LEAST_PX, MEASURE, apart

pytestmark = pytest.mark.slow

S = 1_000_000_000
END = 14 * S
ATTACK = {"attack": {"attackers": 4, "from_round": 7}}
PLACED = """async ([clients, width, height]) => {
  const { arrangeFederation } = await import("/static/distviz/systems/federated_learning/layout.js");
  return arrangeFederation([{ role: "server" }, ...Array.from({ length: clients }, () => ({ role: "client" }))], width, height);
}"""
ABOVE_LEGEND = """async ([width, height]) => {
  const { Picture } = await import("/static/distviz/systems/federated_learning/federated_learning.js");
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.resize(width, height);
  return picture.height;
}"""
READ = """async ([model, hands]) => {
  const { blocksOf } = await import("/static/distviz/systems/federated_learning/handwriting.js");
  const { recognise } = await import("/static/distviz/systems/federated_learning/digit_model.js");
  const { sampleOf, strokesOf } = await import("/static/distviz/systems/federated_learning/sample_digits.js");
  const read = (strokes) => recognise(model, blocksOf(strokes)).digit;
  const moved = (strokes, [size, wide, slant]) => strokes.map((points) => points.map(([x, y]) => [30 + size * (wide * x + slant * y),
                                                                                                  size * y]));
  const manners = [[1, 1, 0], [0.3, 0.75, -0.2], [4, 1.3, 0.1]];
  return {
    samples: Object.keys(hands).map((digit) => read(sampleOf(digit))),
    hands: Object.values(hands).map((texts) => texts.flatMap((text) => manners.map((manner) => read(moved(strokesOf(text), manner))))),
  };
}"""
BLOCKS = """async (drawings) =>
  (await import("/static/distviz/systems/federated_learning/handwriting.js").then(({ blocksOf }) => drawings.map(blocksOf)))"""
ACTIVITY = """async (cases) => {
  const { federationOf } = await import("/static/distviz/systems/federated_learning/federation.js");
  const node = (id, role, { state = "up", ...fields }) => ({ id, role, state, fields, durable: {} });
  return cases.map(([server, client]) => federationOf([node("s", "server", server), node("c", "client", client)]).clients[0].activity);
}"""


def federation(*lanes, actions=(), **config):
    """Ten rounds of twenty clients."""
    document = {
        "format": "distviz-scenario/1",
        "system": "federated_learning",
        "title": "Digits",
        "seed": 1,
        "duration_s": END / S,
        "config": {"rounds": 10} | config,
        "actions": list(actions),
    }
    return FakeCluster(document, lanes or (("", {}),))


def opened(page, site, stage, t_ns=END, size=(1440, 900)):
    page.set_viewport_size({"width": size[0], "height": size[1]})
    page.emulate_media(reduced_motion="reduce")  # else it plays on after an action
    stage.open(page, site, t_ns=t_ns)
    expect(page.locator("caption", has_text="Nodes at").first).to_be_attached()
    return stage


def box_of(page, place):
    """The layout box of the node at the given index, in canvas coordinates."""
    area = page.locator(".lane-canvas").bounding_box()
    size = [round(area["width"]), round(area["height"])]
    return page.evaluate(PLACED, [20, size[0], page.evaluate(ABOVE_LEGEND, size)])["boxes"][place]


def write(page, *strokes):
    """Draw strokes on the pad with the mouse. Points are on a 100 x 100 grid."""
    paper = page.locator(".digit-paper").bounding_box()
    for points in strokes:
        for place, (x, y) in enumerate(points):
            page.mouse.move(paper["x"] + paper["width"] * x / 100, paper["y"] + paper["height"] * y / 100, steps=3)
            if place == 0:
                page.mouse.down()
        page.mouse.up()


@pytest.fixture
def blank(page, site):
    open_blank(page, site)
    return page


@pytest.mark.proof
def test_layout_has_no_overlaps_at_any_size(blank):
    for clients in (1, 5, 20, 200):
        for width, height in ((850, 560), (1500, 760), (366, 580), (366, 340), (480, 200), (760, 150)):
            plan = blank.evaluate(PLACED, [clients, width, height])
            boxes = [*plan["boxes"], *plan["charts"].values(), *plan["meters"].values()]
            assert len(plan["boxes"]) == clients + 1 and {"rounds", "labels"} <= set(plan["charts"])
            assert all(apart(a, b) for a, b in combinations(boxes, 2)), (clients, width, height)
            assert all(
                0 <= box["x"] < box["x"] + box["width"] <= width and 0 <= box["y"] < box["y"] + box["height"] <= height for box in boxes
            )


def test_client_is_a_straggler_after_missing_its_round(blank):
    asked = {"round": 3, "phase": "training", "picked": ["c"]}
    over = {"round": 4, "phase": "resting", "picked": ["c"]}
    ignored = over | {"answered": ["c"], "directions": [{"client": "c", "kept": False}]}
    cases = [
        (asked, {"doing": "idle", "round": 3}, "asked"),
        (asked, {"doing": "training", "round": 4}, "training"),
        (asked, {"doing": "training", "round": 3}, "late"),
        (over, {"doing": "sending", "round": 4}, "late"),
        (asked | {"answered": ["c"]}, {"doing": "idle", "round": 4}, "answered"),
        (ignored, {"doing": "idle", "round": 4}, "ignored"),
        (asked, {"doing": "dropped", "round": 4}, "dropped"),
        (asked, {"state": "down", "doing": "training", "round": 4}, "down"),
        (asked | {"picked": []}, {"doing": "idle", "round": 2}, "idle"),
    ]
    assert blank.evaluate(ACTIVITY, cases) == [activity for *_, activity in cases]


def test_drawing_is_preprocessed_like_optical_digits(blank):
    seven = [[[10, 10], [70, 10], [30, 90]]]
    small = [[[x / 4 + 50, y / 4] for x, y in seven[0]]]
    large, little, dash, dot, nothing = blank.evaluate(BLOCKS, [seven, small, [[[0, 5], [90, 5]]], [[[5, 5]]], []])
    assert large == little and len(large) == 64 and max(large) == 16 and 300 <= sum(large) <= 330
    assert any(large[:8]) and any(large[-8:]) and max(large[::8]) <= 4, "it fills the height and keeps off the edge"
    assert any(dash) and dot is None and nothing is None


@pytest.mark.proof
def test_trained_model_recognises_handwriting(blank):
    stage = federation()
    model = blank.evaluate(
        """async (bytes) => {
      const { decodeSegment } = await import("/static/distviz/trace/decode.js");
      const { keyframe } = await decodeSegment(new Uint8Array(bytes));
      return keyframe.nodes[0].fields.model;
    }""",
        list(stage.payloads[stage.first[0]["id"]][-1]),
    )
    read = blank.evaluate(READ, [model, HANDS])
    assert read["samples"] == list(range(10))
    right = [answers.count(digit) for digit, answers in enumerate(read["hands"])]
    assert sum(right) >= 0.85 * sum(map(len, read["hands"])) and min(right) >= 5, read["hands"]


@pytest.mark.proof
def test_drawn_digit_is_classified_before_and_after_attack(page, site):
    opened(page, site, federation(**ATTACK))
    before, after = page.locator(".digit-answer").nth(0), page.locator(".digit-answer").nth(1)
    write(page, [(60, 10), (22, 64), (80, 64)], [(62, 12), (62, 90)])
    expect(before).to_contain_text("Before the attack round 6")
    expect(before.locator("b")).to_have_text("4")
    expect(after).to_contain_text("After the attack round 10")
    expect(after.locator("b")).not_to_have_text("4")
    expect(page.locator(".verdict-strip")).to_contain_text("Accuracy fell from ")
    page.get_by_role("button", name="Erase").click()
    expect(page.locator(".digit-answer b")).to_have_text(["?", "?"])


@pytest.mark.proof
def test_keyboard_selects_sample_and_model_follows_cursor(page, site):
    opened(page, site, federation(**ATTACK), t_ns=5 * S)
    page.get_by_role("group", name="Sample digits").get_by_role("button", name="7").press("Enter")
    expect(page.locator(".digit-answer b")).to_have_text(["7"])
    page.keyboard.press("Home")
    expect(page.locator(".digit-answer b")).to_have_text(["?"])
    expect(page.locator(".verdict-strip")).to_contain_text("the first round has not finished yet")


@pytest.mark.proof
def test_each_lane_classifies_the_digit_with_its_own_model(page, site):
    opened(page, site, federation(("Mean", {}), ("Median", {"aggregator": "median"}), **ATTACK), t_ns=END - 1)
    write(page, [(20, 14), (78, 14), (42, 90)])
    expect(page.locator(".digit-answer", has_text="Median").locator("b")).to_have_text("7")
    expect(page.locator(".digit-answer.changed")).to_contain_text("Mean before the attack: 7")
    expect(page.locator(".verdict-strip")).to_contain_text("Model poisoned in “Mean”: accuracy has fallen")


@pytest.mark.soak
def test_mouse_selects_crashes_and_partitions_client(page, site):
    stage = opened(page, site, federation(rounds=2), t_ns=S // 2)
    area, box = page.locator(".lane-canvas").bounding_box(), box_of(page, 4)
    page.mouse.dblclick(area["x"] + box["x"] + 20, area["y"] + box["y"] + 20)
    assert [(act["kind"], act["target"]) for act in stage.acts()] == [("crash", "client-3")]
    expect(page.locator(".inspector-head h2")).to_have_text("client-3")
    expect(page.locator(".lane tr", has_text="client-3")).to_contain_text("crashed")
    first = box_of(page, 1)
    below = first["y"] + first["height"] + 3
    draw(page, (first["x"] - 6, below), (first["x"] + first["width"], below))
    expect(page.locator(".cut-chip")).to_contain_text("client-0")


@pytest.mark.proof
def test_every_client_fault_appears_in_node_table_and_on_card(page, site):
    ills = [{"at_ns": 1, "kind": "crash", "target": "client-5"}, {"at_ns": 1, "kind": "pause", "target": "client-6"}]
    devices = {"stragglers": 3, "dropout": 0.3}
    stage = federation(
        actions=ills, rounds=1, deadline_s=1, devices=devices, attack={"attackers": 1}, privacy={"protection": "noise", "budget": 30}
    )
    opened(page, site, stage, t_ns=2 * S, size=(390, 844))
    page.evaluate(MEASURE)
    told = " ".join(page.locator(".lane tbody tr td:nth-of-type(1)").all_text_contents())
    assert all(word in told for word in ("poisoning", "late", "dropped out", "crashed", "paused")), told
    page.set_viewport_size({"width": 1440, "height": 900})
    page.wait_for_function("() => [...window.drawn.keys()].some((text) => /ε [\\d.]+ of 30/.test(text))")
    written = {text.partition(": ")[2] for text in page.evaluate("() => [...window.drawn.keys()]")}
    assert {"poisoning", "late", "dropped out", "crashed", "paused"} <= written


@pytest.mark.soak
@pytest.mark.parametrize("size", [(390, 844), (1440, 900)], ids=["phone", "desk"])
def test_federation_meets_minimum_font_size(page, site, size):
    page.add_init_script(f"({MEASURE})()")
    opened(page, site, federation(**ATTACK), size=size)
    drawn = dict(page.evaluate("() => [...window.drawn]"))
    assert min(drawn.values()) >= LEAST_PX - 0.05
    assert {"attack", "Accuracy by round", "Accuracy by digit"} <= {text.partition(": ")[2] for text in drawn}
