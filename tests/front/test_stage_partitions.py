"""The stage of a replicated log: partitions with their replicas, records, high watermarks and consumers."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster

ENTRY = "systems/replicated_log/replicated_log.js"
ASK = """async ([module, name, ...given]) => (await import(`/static/distviz/${module}`))[name](...given)"""
BATCH = {"epoch": 0, "records": 2, "kind": ""}
STATE = {"replicas": [0, 1, 2], "isr": [0, 1], "elr": [2], "leader": 0, "leader_epoch": 3}


@pytest.fixture
def ask(page, site):
    """Calls a function of a module in the browser."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda *given: page.evaluate(ASK, list(given))


def nodes(position=1, **state):
    """A controller, a leader with four records, of which three are readable, and a consumer."""
    log = {"t0-0": [{**BATCH, "base": 0}, {**BATCH, "base": 2}]}
    return [
        {"id": "controller-0", "role": "controller", "state": "up",
         "fields": {"epoch": 1, "standing": "leader", "partitions": {"t0-0": STATE | state, "__transaction_state-1": STATE}}},
        {"id": "broker-0", "role": "broker", "state": "up", "fields": {"logs": log, "high_watermarks": {"t0-0": 3}}},
        {"id": "consumer-4", "role": "consumer", "state": "up", "fields": {"positions": {"t0-0": position}}}]


def test_partition_state_comes_from_leader_and_consumers(ask):
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", nodes())
    assert (partition["leader"], partition["mark"], partition["end"], partition["lag"]) == (0, 3, 4, 2)
    assert partition["readers"] == [{"id": "consumer-4", "number": 4, "at": 1}]


def test_leaderless_partition_shows_longest_remaining_log(ask):
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", nodes(leader=None, isr=[]))
    assert partition["leader"] is None and partition["end"] == 4
    assert "no leader" in ask("systems/replicated_log/marks.js", "partitionText", partition)


def test_fully_expired_log_starts_at_its_end_offset(ask):
    there = nodes(position=3, replicas=[3, 0, 1], adding=[3], removing=[0, 1])
    there[1]["fields"]["logs"]["t0-0"] = []
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", there)
    assert (partition["start"], partition["end"], partition["lag"]) == (3, 3, 0)


def test_the_headline_shows_the_gauges_and_leaves_out_unknown_ones(ask):
    rows = ask(ENTRY, "headline", {"nodes": nodes(), "gauges": {"offline": None, "under_replicated": 1, "lag": 2}})
    assert {row["key"]: row["value"] for row in rows} == {"under_replicated": "1", "lag": "2"}


def test_unhealthy_partitions_are_shown_when_not_all_fit(ask):
    all_well = [{"name": f"t0-{nth}", "leader": 0, "isr": [0, 1], "replicas": [0, 1], "lag": nth} for nth in range(100)]
    all_well[7]["leader"] = None
    all_well[3]["isr"] = [0]
    visible = ask("systems/replicated_log/layout.js", "visiblePartitions", all_well, 4)
    assert [partition["name"] for partition in visible] == ["t0-3", "t0-7", "t0-98", "t0-99"]


@pytest.mark.parametrize("size", [(1074, 645), (364, 505), (528, 590)])
def test_partitions_leave_room_for_the_nodes(ask, size):
    for count in (1, 3, 100):
        area = ask("systems/replicated_log/layout.js", "partitionArea", count, 3, *size)
        assert area["height"] <= 0.5 * size[1] and area["records"] > 100 and area["row"] >= 18


@pytest.mark.parametrize(("height", "rows"), [(254, 3), (202, 2)])
def test_a_phone_shows_partitions_and_nodes_with_their_names(ask, page, height, rows):
    assert ask("systems/replicated_log/layout.js", "partitionArea", 3, 3, 366, height)["rows"] == rows
    roles = [*["controller"] * 3, *["broker"] * 3, "producer", "consumer"]
    there = [{"id": f"{role}-{nth}", "role": role, "state": "up", "fields": {}} for nth, role in enumerate(roles)]
    there[0]["fields"] = {"epoch": 1, "partitions": {f"t0-{nth}": STATE for nth in range(3)}}
    boxes = page.evaluate("""async ([nodes, height]) => {
      const { Picture } = await import("/static/distviz/systems/replicated_log/replicated_log.js");
      const picture = Object.assign(new Picture([]), { width: 366, height, system: { cards: {} } });
      picture.cards = picture.cardsOf(nodes);
      return [picture.place(nodes), picture.room[1]];
    }""", [there, height])
    assert all(box["width"] >= 56 and box["height"] >= 26 and box["y"] + box["height"] <= boxes[1] for box in boxes[0])


def test_broker_card_lists_led_partitions_and_on_disk_logs_after_crash(ask):
    fields = {"standing": "leaving", "leads": {"t0-0": 0, "__consumer_offsets-3": 0}, "groups": {"group-0": {}},
              "logs": {"t0-0": [], "t0-1": []}}
    up = ask(ENTRY, "plainNode", {"role": "broker", "state": "up", "fields": fields, "durable": {"directory": 1}})
    assert up["fields"] == {"standing": "leaving", "leads": ["t0-0"], "groups": ["group-0"]}
    down = ask(ENTRY, "plainNode", {"role": "broker", "state": "down", "fields": fields, "durable": {"directory": 1}})
    assert down["durable"] == {"logs": ["t0-0", "t0-1"]} and "standing" not in down["fields"]


def test_start_offset_label_does_not_overlap_lagging_consumer(page, ask):
    partition = {"name": "t0-0", "leader": 0, "epoch": 0, "replicas": [0], "isr": [0], "elr": [], "start": 40, "end": 42, "mark": 42,
                 "lag": 30, "batches": [{"base": 40, "records": 2, "epoch": 0, "kind": ""}], "readers": [{"number": 7, "at": 12}]}
    found = page.evaluate("""async (one) => {
      const { drawPartitions } = await import("/static/distviz/systems/replicated_log/marks.js");
      const context = document.createElement("canvas").getContext("2d");
      const said = {};
      context.fillText = (text, x) => (said[text] = [x, x + context.measureText(text).width]);
      const area = { x: 0, y: 0, width: 600, height: 30, row: 30, foot: 0, label: 50, chips: 26, heap: 100, records: 424 };
      const theme = { font: "sans-serif", hues: ["blue"] };
      drawPartitions(context, area, [one], { step: 10, left: 0 }, theme);
      return said;
    }""", partition)
    assert found["7"][1] < found["… 40"][0]


def test_headline_counts_offline_partitions(page, site):
    page.set_viewport_size({"width": 1440, "height": 900})
    FakeCluster("log-last-replica").open(page, site, t_ns=7_000_000_000)
    line = page.locator(".lane-headline")
    expect(line).to_contain_text("offline partitions")
    expect(line.locator(".bad")).to_contain_text("1")
