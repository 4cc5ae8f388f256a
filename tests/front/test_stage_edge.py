"""The stage of an edge system: a map of tiers that shows data age, for one to ten thousand devices."""

import itertools
import re
from xml.etree import ElementTree

import pytest
from playwright.sync_api import expect

from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster
from tests.front.hands import draw
from tests.front.legibility import LEAST_PX, MEASURE, apart
from tests.front.module_calls import ASK
from tests.front.saved_images import SVG, saved_svg, texts
from tests.front.stage_frames import READER
from tests.front.status_line import lines, load, recorded

pytestmark = pytest.mark.slow

S = 1_000_000_000
BOUNDS = [15 * S, 60 * S, 300 * S]
DESK, PHONE, SMALL_LANE = (1074, 640), (366, 400), (470, 170)
WATCH = """async () => {
  const { Picture } = await import("/static/distviz/systems/edge/edge.js");
  const { draw } = Picture.prototype;
  Picture.prototype.draw = function (view) {
    window.drawn.clear();
    this.nodes = null;
    return (window.seen = { picture: this, shown: draw.call(this, view) }).shown;
  };
  document.dispatchEvent(new Event("distviz:theme"));
}"""
PLACED = """async ([sites, seats, size, width, height]) => {
  const { arrangeMap, seatBox } = await import("/static/distviz/systems/edge/layout.js");
  const plan = arrangeMap({ sites, seats, size }, width, height);
  return { ...plan, seats: Array.from({ length: seats }, (_, seat) => seatBox(plan, sites - 1, seat)) };
}"""
PAINTED = """async ([runs, ratio]) => {
  const { Dots } = await import("/static/distviz/systems/edge/devices.js");
  const context = new OffscreenCanvas(100 * ratio, 100 * ratio).getContext("2d");
  context.scale(ratio, ratio);
  const theme = { ages: ["#0000ff", "#00ff00", "#ffff00", "#ff0000"] };
  new Dots(theme, ratio).draw(context, { x: 0, y: 0, width: 100, height: 100 }, 0, 100, runs);
  const { data } = context.getImageData(0, 0, 100 * ratio, 100 * ratio);
  const at = (x, y) => [...data.slice(4 * (y * ratio * 100 * ratio + x * ratio)).slice(0, 4)];
  return Array.from({ length: 100 }, (_, nth) => [5, 2].map((from) => at((nth % 10) * 10 + from, Math.floor(nth / 10) * 10 + from)));
}"""


def scenario(duration_s, config, *actions):
    """Build a scenario document. Each action is (second, kind, target, params)."""
    return {
        "format": "distviz-scenario/1",
        "system": "edge",
        "title": "Sites",
        "seed": 1,
        "duration_s": duration_s,
        "config": config,
        "actions": [{"at_ns": at * S, "kind": kind, "target": target, "params": params} for at, kind, target, params in actions],
    }


OUTAGE = scenario(
    40,
    {
        "devices": {"count": 6},
        "readings": {"every_s": 2},
        "mqtt": {"keep_alive_s": 6},
        "value": {"winner": "version_vector"},
        "sites": {"count": 2, "spool": {"size_bytes": 4000}},
        "network": {"uplink": {"rate_kb_s": 20}},
        "reconnect": {"longest_pause_s": 1},
    },
    (5, "cut_uplink", "site-1", {}),
    (20, "set_value", "site-0", {"value": 19}),
    (21, "set_value", "site-1", {"value": 23}),
    (25, "mend_uplink", "site-1", {}),
)


@pytest.fixture
def ask(page, site):
    """Calls a function of a module in the browser."""
    open_blank(page, site)
    return lambda *given: page.evaluate(ASK, list(given))


@pytest.fixture
def stage(page, site):
    """Open a scenario document at the given second and return its fake server."""
    page.emulate_media(reduced_motion="reduce")  # else it plays on after an action

    def opened(document, at_s, size=(1440, 900)):
        page.set_viewport_size({"width": size[0], "height": size[1]})
        fake = FakeCluster(document)
        fake.open(page, site, t_ns=round(at_s * S))
        expect(page.locator(".lane caption")).to_have_count(1)
        page.evaluate(MEASURE)
        page.evaluate(WATCH)
        page.wait_for_function("() => window.seen?.shown")
        return fake

    return opened


def written(page):
    """The strings drawn on the canvas."""
    return [text.partition(" px: ")[2] for text in page.evaluate("() => [...window.drawn.keys()]")]


def box(page, node):
    """The bounding box of a node on the canvas."""
    return page.evaluate("(node) => window.seen.picture.boxOf(node, window.seen.shown)", node)


@pytest.mark.proof
def test_freshness_thresholds_follow_reading_and_summary_intervals(ask):
    def bounds(summary_s):
        config = {"readings": {"every_s": 10}, "sites": {"summary_s": summary_s}}
        return [ns / S for ns in ask("systems/edge/ages.js", "boundsOf", {"config": config, "duration_ns": 7200 * S})]

    assert bounds(None) == [15, 120, 900]
    assert bounds(60)[0] == 90


@pytest.mark.proof
def test_batched_device_takes_age_grade_of_nearest_sample(ask):
    def grades(heard_s, devices, at_s):
        return ask("systems/edge/ages.js", "gradesOf", [second * S for second in heard_s], devices, at_s * S, BOUNDS)

    assert grades([100, 800, 950, 990], 4, 1000) == [1, 1, 1, 1, 0]
    assert grades([1, 1, 1, 1, 995, 996, 997, 998, 999], 201, 1000) == [113, 0, 0, 88, 0]
    assert grades([0], 1, 10) == [0, 0, 0, 0, 1], "its first reading is not due yet"
    assert grades([0], 1, 100) == [0, 0, 1, 0, 0], "it is overdue"


@pytest.mark.proof
def test_batch_dots_match_broken_and_disconnected_counts(ask):
    runs = ask("systems/edge/devices.js", "runsOf", [90, 0, 0, 10, 0], {"connected": 80, "broken": 4, "installing": 6, "updated": 30})
    dots = [(run["grade"], run["hollow"], run["update"]) for run in runs for _ in range(run["count"])]
    assert len(dots) == 100 and sum(hollow for _, hollow, _ in dots) == 20
    assert [sum(update == status for *_, update in dots) for status in ("broken", "installing", "updated")] == [4, 6, 26]
    assert [grade for grade, *_ in dots] == [3] * 10 + [0] * 90


@pytest.mark.proof_rows("2")
@pytest.mark.parametrize("ratio", [2, 1])
def test_each_device_is_a_dot_and_stale_ones_are_square(page, ask, ratio):
    runs = [{"count": 37, "grade": 3}, {"count": 58, "grade": 0}]
    middles, corners = zip(*page.evaluate(PAINTED, [runs, ratio]), strict=True)
    assert list(middles) == [[255, 0, 0, 255]] * 37 + [[0, 0, 255, 255]] * 58 + [[0, 0, 0, 0]] * 5
    assert [alpha > 200 for *_, alpha in corners] == [True] * 37 + [False] * 63, "a square reaches into its corners, a disc does not"


@pytest.mark.proof
def test_layout_has_no_overlaps_up_to_ten_thousand_devices(page, ask):
    fleets = [(1, 1, 1), (3, 20, 1), (1, 60, 17), (20, 3, 167), (50, 4, 50), (2, 100, 500)]
    for fleet, (width, height) in itertools.product(fleets, (DESK, PHONE, SMALL_LANE)):
        plan = page.evaluate(PLACED, [*fleet, width, height])
        boxes = [area for area in (plan["key"], plan["panel"], plan["cloud"], plan["region"], *plan["sites"], *plan["fields"]) if area]
        assert all(apart(a, b) for some in (boxes, plan["seats"]) for a, b in itertools.combinations(some, 2)), (fleet, width)
        assert all(within(area, {"x": 0, "y": 0, "width": width, "height": height}) for area in boxes), (fleet, width)
        assert all(within(seat, plan["fields"][-1]) for seat in plan["seats"]), (fleet, width)


def test_the_only_device_is_twice_as_high_as_its_site(page, ask):
    plan = page.evaluate(PLACED, [1, 1, 1, *DESK])
    assert plan["seats"][0]["height"] >= 2 * plan["sites"][0]["height"]


def within(inner, outer):
    """Whether the inner box is non-empty and lies inside the outer box."""
    ways = (("x", "width"), ("y", "height"))
    return all(outer[at] <= inner[at] < inner[at] + inner[size] <= outer[at] + outer[size] for at, size in ways)


def test_roaming_device_takes_free_slot_and_others_stay(ask):
    homes = ["a", "b", "a", "b"]
    assert ask("systems/edge/layout.js", "seatsOf", homes, homes, 3) == [0, 0, 1, 1]
    assert ask("systems/edge/layout.js", "seatsOf", homes, ["b", "b", "a", "b"], 3) == [2, 0, 1, 1]
    assert ask("systems/edge/layout.js", "seatsOf", homes, ["b", "a", "a", "b"], 2) == [0, 0, 1, 1]


def test_a_slower_uplink_is_thinner(ask):
    widths = [ask("systems/edge/links.js", "thicknessOf", kb_s) for kb_s in (0.1, 20, 1250, None)]
    assert widths[0] >= 1 and all(thick >= thin + 2 for thin, thick in itertools.pairwise(widths))


def test_packets_use_mqtt_names(ask):
    def name(kind, topic="", payload=None, **body):
        message = {"kind": kind, "title": kind, "body": body | {"message": {"topic": topic, "payload": payload}}}
        return ask("systems/edge/packets.js", "packetOf", message)["name"]

    assert name("Publish", "reading/d0", {"made_ns": 5}, qos=2, packet=7, dup=True) == "PUBLISH QoS 2 #7 DUP"
    assert name("Pubrel", packet=7) == "PUBREL #7"
    assert name("Publish", "status/d0", {"online": False}, qos=1) == "will message: status/d0"
    assert name("Publish", "status/d0", {"online": True}, qos=1) == "PUBLISH status/d0"


@pytest.mark.proof
def test_status_line_canvas_and_live_region_track_outage(page, stage):
    stage(OUTAGE, 0)
    page.evaluate(READER, ["loaded"])
    for at_s, said, shown in [
        (19, "Data loss: the spool of site-1 is full", ["link down", "spool full", "20 kB/s", "3 of 3 stale, up to 1[456] s"]),
        (4.5, "Healthy: data from all 6 devices is fresh", ["spool 0 %", "3 devices"]),
        (6, "Degraded: the uplink of site-1 is down, but this has not been detected yet", ["down, undetected"]),
        (39, "there are conflicting values (19 and 23) at site-0, site-1 and cloud-0", ["conflict: 19 ≠ 23"]),
    ]:
        page.evaluate(READER, ["paused", round(at_s * S), False])
        expect(page.locator(".verdict-strip")).to_contain_text(said)
        expect(page.locator(".lane [aria-live]")).to_contain_text(said)
        found = written(page)
        assert all(any(re.fullmatch(pattern, text) for text in found) for pattern in shown), found


@pytest.mark.proof
@pytest.mark.soak_except("will")
@pytest.mark.parametrize(
    ("document", "at_s", "said", "shown"),
    [
        (
            scenario(6, {"devices": {"count": 60, "nodes": 4}, "sites": {"count": 1}, "mqtt": {"connects_per_s": 5}}),
            3.1,
            "44 connection requests are queued at site-0; 16 of 60 devices are connected",
            "44 connection requests queued",
        ),
        (
            scenario(
                12,
                {"devices": {"count": 20, "nodes": 2}, "updates": {"first_share": 0.25, "install_s": 1, "watch_s": 4}},
                (2, "roll_out", "cloud-0", {"breaks": 1}),
            ),
            5.5,
            "firmware 2 (wave 1 of 2) has broken 5 of 20 devices",
            "wave 1 of 2",
        ),
        (
            scenario(6, {"devices": {"count": 2}, "readings": {"every_s": 1}, "tasks": {"every_s": 1, "place": "cloud"}}),
            5,
            "is fresh",
            "Where the last task ran",
        ),
        (
            scenario(
                20, {"devices": {"count": 1}, "readings": {"every_s": 1}, "mqtt": {"keep_alive_s": 4}}, (3, "move", "device-0", {"site": 1})
            ),
            15,
            "the cloud lists 1 connected device as offline",
            "1 will message",
        ),
    ],
    ids=["line", "update", "tasks", "will"],
)
def test_other_events_in_status_line_and_canvas(page, stage, document, at_s, said, shown):
    stage(document, at_s)
    expect(page.locator(".verdict-strip")).to_contain_text(said)
    assert shown in written(page)


@pytest.mark.soak
def test_drag_partitions_uplink_and_double_click_crashes_device(page, stage):
    fake = stage(OUTAGE, 3)
    site = box(page, "site-0")
    draw(page, (site["x"], site["y"] - 8), (site["x"] + site["width"], site["y"] - 8))
    assert fake.acts() == [{"kind": "partition", "target": "", "params": {"groups": "region-0|site-0"}}]
    expect(page.locator(".cut-chip")).to_contain_text("link failure: site-0 ↮ region-0")
    page.wait_for_function("() => window.seen.picture.canvasHeight === document.querySelector('.lane-canvas').clientHeight")
    device = box(page, "device-3")
    page.locator(".lane-canvas").dblclick(position={"x": device["x"] + device["width"] / 2, "y": device["y"] + device["height"] / 2})
    assert {"kind": "crash", "target": "device-3"}.items() <= fake.acts(2)[1].items()


@pytest.mark.soak
def test_phone_layout_has_legend_and_legible_text(page, stage):
    stage(OUTAGE, 19, size=(390, 844))
    assert {"Data age", "≤ 3 s", "spool full"} <= set(written(page))
    assert min(page.evaluate("() => [...window.drawn.values()]")) >= LEAST_PX - 0.05


@pytest.mark.proof
def test_lanes_are_compared_by_readings_not_operations(page, site):
    load(page, site, recorded(OUTAGE), recorded(OUTAGE | {"config": OUTAGE["config"] | {"sites": {"count": 2}}}))
    (line,) = lines(page, [19 * S])
    assert line["more"].endswith("0 in “B”.")


@pytest.mark.proof
def test_lanes_with_tasks_are_compared_by_task_latency(page, site):
    configs = [{"devices": {"count": 1}, "tasks": {"every_s": 1, "place": place}} for place in ("device", "edge")]
    load(page, site, *(recorded(scenario(3, config)) for config in configs))
    (line,) = lines(page, [round(2.9 * S)])
    assert re.search(r"Mean task latency: 500\sms in “A”, 11[23]\sms in “B”\.", f"{line['words']} {line['more']}")


@pytest.mark.proof
def test_svg_export_has_a_dot_per_device(page, stage):
    stage(scenario(3, {"devices": {"count": 120, "nodes": 3}, "readings": {"every_s": 1}, "mqtt": {"wills": False}}), 2.9)
    root: ElementTree.Element = saved_svg(page)
    assert {"site-2", "Devices by data age", "40 devices"} <= set(texts(root))
    sizes = [circle.get("r") for circle in root.iter(f"{SVG}circle")]
    assert 120 in map(sizes.count, set(sizes))


def test_fields_of_crashed_nodes_are_not_shown_as_current(ask):
    site = {"id": "site-0", "state": "up", "fields": {"uplink": "up"}}
    regions = [{"id": "region-0", "state": state} for state in ("up", "down")]
    assert [ask("systems/edge/fleet.js", "uplinkOf", site, region, []) for region in regions] == ["up", "down"]
    device = {"state": "down", "fields": {"connected": 1, "queued": 3, "installing": 1}}
    assert ask("systems/edge/format.js", "deviceNotes", device, None) == ["no reading yet", "not connected"]


def test_broker_is_overloaded_from_ten_queued_connection_requests(ask):
    brokers = [{}, {"knocking": 9}, {"knocking": 10}, {"knocking": 11}]
    assert [ask("systems/edge/fleet.js", "isSwamped", fields) for fields in brokers] == [False, False, True, True]
