"""The replicated log's picture: what it draws agrees with the trace and the simulation, fits every box, and responds to the pointer."""

import json
import re
from itertools import combinations

import pytest
from playwright.sync_api import expect

from simulator.scenarios import library
from tests.front.fake_cluster import FakeCluster
from tests.front.log_picture import (
    COURSE,
    DESK,
    EMBED,
    LANE,
    PHONE,
    Log,
    S,
    middle,
    numbers,
    overlap,
    partitions,
    scenario,
    texts_in,
    words,
)
from tests.released.release import HERE, unpack

pytestmark = pytest.mark.proof


def end_of(broker, name):
    return max([batch["base"] + batch["records"] for batch in broker["logs"][name]], default=0)


def assert_lag_adds_up(texts):
    """A panel's lag is its high watermark minus its committed offset or, without one, its position. Returns the lag."""
    (lag,), (mark,) = numbers(texts, "lag #"), numbers(texts, "high watermark #")
    (start,) = numbers(texts, "committed (?:offset )?#") or numbers(texts, "position #")
    assert lag == max(0, mark - start), texts
    return lag


def check_replicas(picture, panel, nodes):
    """Every row has its broker's name and role, and a cell for each of its records from the axis's break on."""
    name = panel["name"]
    state = nodes["controller-0"]["partitions"][name]
    brokers = [nodes[f"broker-{number}"] for number in state["replicas"]]
    rows = [texts_in(picture, row) for row in panel["rows"]]
    cells = [[int(text) for text in row if text.isdigit()] for row in rows]
    first = max(end_of(broker, name) for broker in brokers) - max(map(len, cells))
    assert max(map(len, cells)) >= 3
    for number, broker, row, digits in zip(state["replicas"], brokers, rows, cells, strict=True):
        members = {"Leader": [state["leader"]], "ISR": state["isr"], "ELR": state["elr"], "Out of sync": state["replicas"]}
        role = next(role for role, listed in members.items() if number in listed)
        assert row[0] == broker["id"]
        assert row[1] in ((role,) if broker["state"] == "up" or role in ("Leader", "ELR") else ("crashed", "shut down"))
        assert digits == [offset % 100 for offset in range(first, end_of(broker, name))]
    if state["leader"] is not None:
        assert numbers(texts_in(picture, panel), "high watermark #") == [nodes[f"broker-{state['leader']}"]["high_watermarks"][name]]


@pytest.mark.soak_except("log-last-replica-times1")
@pytest.mark.parametrize(
    ("key", "times"), [("log-first-records", (3.3, 9, 20.05)), ("log-last-replica", (3, 5.5, 9, 14)), ("log-silent-follower", (30, 50, 70))]
)
def test_replicas_offsets_and_lag_match_the_trace(page, site, key, times):
    log = Log(page, site, FakeCluster(key))
    for at_s in times:
        picture, nodes = log.drawn(at_s), log.nodes(at_s)
        consumer = nodes["consumer-0"]
        assert [panel["name"] for panel in picture["panels"]] == list(nodes["controller-0"]["partitions"])
        for panel in picture["panels"]:
            check_replicas(picture, panel, nodes)
            texts = texts_in(picture, panel)
            assert numbers(texts, "position #") == [consumer["positions"][panel["name"]]]
            assert numbers(texts, "committed offset #") == [consumer["committed"][panel["name"]]]
            assert_lag_adds_up(texts)


@pytest.mark.soak_except("12")
@pytest.mark.parametrize("count", [3, 12, 40])
def test_lags_of_partitions_and_of_consumers_add_up_to_the_metric(page, site, count):
    log = Log(page, site, FakeCluster(partitions(count)))
    picture, lag = log.drawn(1.9), log.metrics(1.9)["committed_lag"]
    by_partition = {panel["name"]: found for panel in picture["panels"] if (found := numbers(texts_in(picture, panel), "lag #"))}
    by_consumer = [numbers(texts_in(picture, picture["nodes"][f"consumer-{nth}"]), "lag #")[0] for nth in range(3)]
    assert len(by_partition) == count and sum(found for (found,) in by_partition.values()) == sum(by_consumer) == lag > 20
    assert max(by_consumer) == by_consumer[1]


@pytest.mark.soak_except("consumer")
@pytest.mark.parametrize("protocol", ["none", "classic", "consumer"])
def test_lag_between_commits_is_measured_from_the_committed_offset_and_is_healthy(page, site, protocol):
    """500 records per second are processed at once, but committed only every 5 s."""
    config = {
        "topics": {"partitions": 1},
        "producers": {"between": {"law": "constant", "delay_ms": 2}, "linger_ms": 200},
        "consumers": {"protocol": protocol, "reset": "earliest"},
        "coordinators": {"first_wait_s": 0},
    }
    log = Log(page, site, FakeCluster(scenario(config, duration_s=12)), stage_at_s=0)
    page.evaluate("() => import('/tests/front/frame_reader.js').then((reader) => (window.reader = reader))")
    lags = []
    for at_s in (0.95, 9.5, 10.9):
        picture, metrics = log.drawn(at_s), log.metrics(at_s)
        lags.append(assert_lag_adds_up(texts_in(picture, picture["panels"][0])))
        assert numbers(texts_in(picture, picture["nodes"]["consumer-0"]), "lag #") == [lags[-1]] == [metrics["committed_lag"]]
        assert metrics["lag"] < 200 and (lags[-1] < 100 or f"{lags[-1]:,}" not in words(picture)), "no heap"
        frame = page.evaluate("(t_ns) => reader.loaded().then(() => reader.paused(t_ns, false))", round(at_s * S))
        (lane,) = frame["lanes"]
        assert lane["headline"]["consumer lag"] == f"{lags[-1]:,}" and "caught up" not in lane["headline"]
        assert frame["status"].startswith("Healthy") and f"consumer lag is {lags[-1]:,}" in frame["status"]
        expect(page.locator(".lane-headline .warn")).to_have_count(0)
    assert lags[1] > 2000 and lags[2] < 600


def test_lag_adds_up_while_the_leader_changes(page, site):
    """The controller's new leader learns of its election only after the slow network has delivered the metadata."""
    config = {
        "network": {"delay": {"law": "constant", "delay_ms": 60}},
        "topics": {"partitions": 1, "replication_factor": 3},
        "brokers": {"session_s": 1, "heartbeat_s": 0.2},
        "consumers": {"commit_s": 1},
    }
    log = Log(page, site, FakeCluster(scenario(config, [(2.5, "crash", "broker-0")], 5)))
    for step in range(48, 96):
        picture = log.drawn(step / 20)
        assert_lag_adds_up(texts_in(picture, picture["panels"][0]))


@pytest.mark.soak_except("log-isolated-leader-1-199-212", "log-isolated-leader-all-199-212")
@pytest.mark.parametrize(
    ("key", "acks", "before_s", "after_s"),
    [
        ("log-isolated-leader", "1", 199, 212),
        ("log-isolated-leader", "all", 199, 212),
        ("log-acks", "1", 10, 24.9),
        ("log-acks", "0", 10, 24.9),
    ],
)
def test_lost_records_match_the_metric_and_do_not_appear_early(page, site, key, acks, before_s, after_s):
    producers = library.builtin()[key].document()["config"]["producers"] | {"acks": acks}
    log = Log(page, site, FakeCluster(key, [("", {"producers": producers})]))
    lost = log.metrics(after_s)["lost"]
    assert (lost > 0) == (acks != "all")
    assert sum(numbers(words(log.drawn(after_s)), "# acknowledged records? lost")) == lost
    assert not numbers(words(log.drawn(before_s)), "# acknowledged records? lost")


@pytest.mark.parametrize(
    ("key", "at_s", "pattern", "metric", "metric_s"),
    [
        ("log-group-lost-work", 10, "# records skipped: consumer-1", "passed_over", 22),
        ("log-bug-to-find", 4.2, "# records? .* stored twice", "stored_twice", 4.2),
    ],
)
def test_skipped_and_duplicate_records_match_their_metrics(page, site, key, at_s, pattern, metric, metric_s):
    log = Log(page, site, FakeCluster(key))
    assert sum(numbers(words(log.drawn(at_s)), pattern)) == log.metrics(metric_s)[metric] > 0
    assert not numbers(words(log.drawn(3)), pattern)


def test_unread_records_deleted_by_retention_match_the_metric(page, site):
    config = {"topics": {"partitions": 1, "retention_s": 1, "segment_s": 0.3}, "brokers": {"cleanup_s": 0.5}, "consumers": {"commit_s": 0}}
    log = Log(page, site, FakeCluster(scenario(config, [(1, "crash", "consumer-0")], 5)))
    assert numbers(words(log.drawn(4.9)), "Retention deleted # unread") == [log.metrics(4.9)["deleted_unread"]]


@pytest.mark.soak_except("stalled", "offline")
@pytest.mark.parametrize(
    ("key", "healthy_s", "at_s", "problem", "legend"),
    [
        ("log-silent-follower", 4, 30, "Writes stalled: broker-2 cannot reach the leader", "link down"),
        ("log-last-replica", 1, 9, "Offline: no running replica may become leader", "eligible leader replica"),
        ("log-zombie", 3, 4.9, "A transaction left open at offset", "open transaction"),
        ("log-group-two-owners", 11, 14.15, "Two owners: consumer-0 and consumer-2", "in-sync replica"),
    ],
    ids=["stalled", "offline", "open transaction", "two owners"],
)
def test_problem_is_named_and_its_marks_are_in_the_legend(page, site, key, healthy_s, at_s, problem, legend):
    log = Log(page, site, FakeCluster(key))
    picture = log.drawn(at_s)
    below = {"left": 0, "right": DESK[0], "top": max(panel["bottom"] for panel in picture["panels"]), "bottom": DESK[1]}
    assert any(text.startswith(problem) for text in words(picture)) and any(text.startswith(legend) for text in texts_in(picture, below))
    assert not any(text.startswith(problem) for text in words(log.drawn(healthy_s)))


def test_legend_is_one_line_of_the_marks_that_are_drawn(page, site):
    log = Log(page, site, FakeCluster(partitions(3)))
    legends = []
    for picture in (log.drawn(at_s) for at_s in (0, 0.9, 1.9)):
        bottom = max(box["bottom"] for box in [*picture["panels"], *picture["nodes"].values()])
        entries = [text for text in picture["texts"] if text["top"] >= bottom]
        assert max(text["top"] for text in entries) < min(text["bottom"] for text in entries)
        legends.append({text["text"] for text in entries})
    assert ["record" in legend for legend in legends] == [False, True, True]
    assert ["high lag" in legend for legend in legends] == [False, False, True]


@pytest.mark.soak_except("log-silent-follower-30-expected1")
@pytest.mark.parametrize(
    ("key", "at_s", "expected"),
    [
        ("log-silent-follower", 4, {}),
        ("log-silent-follower", 30, {"stalled partitions": "1"}),
        ("log-silent-follower", 55, {"under-replicated": "1"}),
        ("log-acks", 12, {"stalled partitions": "1"}),
    ],
)
def test_headline_shows_a_fault_before_and_after_kafka_detects_it(page, site, key, at_s, expected):
    Log(page, site, FakeCluster(key), stage_at_s=at_s)
    rows = page.locator(".lane-headline > div")
    expect(rows.first).to_be_visible()
    counters = dict(row.split("\n") for row in rows.all_inner_texts())
    assert {title: value for title, value in counters.items() if value != "0" and title != "consumer lag"} == expected


@pytest.mark.soak_except("twelve")
@pytest.mark.parametrize(
    ("document", "at_s", "count"),
    [
        ("log-first-records", 3.3, 3),
        ("log-zombie", 5.3, 2),
        ("log-last-replica", 9, 1),
        (partitions(12), 1.9, 12),
        (partitions(200, 30), 1.9, 200),
    ],
    ids=["three", "transactions", "offline", "twelve", "many"],
)
def test_every_partition_and_node_fits_every_box_and_nothing_covers_text(page, site, document, at_s, count):
    log = Log(page, site, FakeCluster(document))
    for size in (DESK, COURSE, EMBED, PHONE, LANE):
        picture = log.drawn(at_s, size)
        boxes = [*picture["panels"], *picture["nodes"].values()]
        assert len({panel["name"] for panel in picture["panels"]}) == count and set(picture["nodes"]) == set(log.nodes(at_s))
        assert any(len(panel["rows"]) == 3 for panel in picture["panels"]), size
        assert count > 12 or {panel["name"] for panel in picture["panels"]} <= set(words(picture)), size
        assert all(
            0 <= box["left"] < box["right"] <= size[0] and 0 <= box["top"] < box["bottom"] <= size[1] for box in boxes + picture["texts"]
        ), size
        assert not [pair for group in (boxes, picture["texts"]) for pair in combinations(group, 2) if overlap(*pair)], size
        wires = [{"left": x - 3, "right": x + 3, "top": y - 3, "bottom": y + 3} for wire in picture["wires"] for x, y in wire["points"]]
        assert not [text for text in picture["texts"] for dot in picture["dots"] + wires if overlap(text, dot)], size
        assert not [text for text in words(picture) if text.endswith("…")], size
        assert min(text["size"] for text in picture["texts"]) >= 10.95


FAST = {"between": {"law": "constant", "delay_ms": 20}}
ALARMS = r"NaN|undefined|\d lost|records? lost|twice|duplicate|more than once"


@pytest.mark.soak_except("restart")
@pytest.mark.parametrize(
    ("config", "actions"),
    [
        ({"producers": {"count": 0}, "consumers": {"count": 0}}, []),
        ({"brokers": {"count": 1}, "controllers": {"count": 1}, "producers": FAST | {"acks": "0", "count": 3}}, []),
        ({"brokers": {"count": 15}, "controllers": {"count": 9}, "topics": {"count": 2, "partitions": 2, "replication_factor": 7}}, []),
        (
            {"consumers": {"protocol": "consumer", "groups": 3, "count": 2}, "producers": FAST},
            [(1, "add_consumer", ""), (1, "add_producer", "")],
        ),
        (
            {
                "topics": {"cleanup": "compact", "segment_s": 0.2},
                "brokers": {"cleaner_s": 0.3},
                "producers": FAST | {"acks": "0", "partitioner": "keys", "keys": 4},
            },
            [],
        ),
        ({"producers": FAST | {"acks": "1"}}, [(1, "crash", "producer-0"), (1.5, "restart", "producer-0")]),
    ],
    ids=["no clients", "one broker", "many brokers", "groups", "compaction", "restart"],
)
def test_other_setups_fit_and_show_no_false_alarm(page, site, config, actions):
    log = Log(page, site, FakeCluster(scenario(config, actions)))
    for at_s in (2.9, 0, 1.2):
        for size in (DESK, EMBED, PHONE):
            picture = log.drawn(at_s, size)
            assert not [text for text in words(picture) if re.search(ALARMS, text)]
            assert all(0 <= text["left"] < text["right"] <= size[0] and text["bottom"] <= size[1] for text in picture["texts"]), size
            assert not [pair for pair in combinations(picture["texts"], 2) if overlap(*pair)], (at_s, size)


def test_each_lane_of_a_comparison_shows_its_own_log(page, site):
    lanes = [(f"acks={acks}", {"producers": {"between": None, "acks": acks}}) for acks in ("1", "all", "0")]
    log = Log(page, site, FakeCluster("log-isolated-leader", lanes), stage_at_s=212)
    assert all(len(log.drawn(212, size)["panels"][0]["rows"]) == 3 for size in ((480, 180), (366, 180)))
    page.evaluate("() => import('/tests/front/frame_reader.js').then((reader) => (window.reader = reader))")
    frame = page.evaluate("() => reader.loaded().then(() => reader.paused(215e9, false))")
    texts = [[text["text"] for text in lane["canvas"]] for lane in frame["lanes"]]
    assert all("Leader" in lane for lane in texts)
    assert [sum(numbers(lane, "# (?:acknowledged records )?lost")) for lane in texts] == [100, 0, 100]


def test_controllers_are_small_unless_an_action_targets_one(page, site):
    heights = []
    for target in ("broker-0", "controller-0"):
        picture = Log(page, site, FakeCluster(scenario({}, [(1, "crash", target)]))).drawn(2)
        heights.append(picture["nodes"]["controller-1"]["bottom"] - picture["nodes"]["controller-1"]["top"])
    assert heights[0] < 30 and heights[1] > 60


def test_unhealthy_or_chosen_partition_is_the_expanded_one(page, site):
    log = Log(page, site, FakeCluster(partitions(12)))
    expanded = [
        [panel["name"] for panel in log.drawn(at_s, **view)["panels"] if panel["rows"]]
        for at_s, view in ((0.9, {}), (1.9, {}), (1.9, {"partition": "t0-8"}))
    ]
    assert expanded == [["t0-0"], ["t0-1"], ["t0-8"]]


def test_clicks_select_nodes_and_links_and_expand_a_partition(page, site):
    log = Log(page, site, FakeCluster(partitions(12)), stage_at_s=1.9)
    log.drawn(0)
    canvas = page.locator(".lane-canvas")
    box = canvas.bounding_box()
    size = round(box["width"]), round(box["height"])
    title = page.get_by_role("complementary", name="Inspector").get_by_role("heading", level=2)

    def click(point, expected):
        canvas.click(position=dict(zip("xy", point, strict=True)))
        expect(title).to_have_text(expected)

    picture = log.drawn(1.9, size)
    for node in ("broker-1", "consumer-2"):
        click(middle(picture["nodes"][node]), node)
    wire = next(wire for wire in picture["wires"] if (wire["a"], wire["b"]) == ("controller-0", "controller-1"))
    click(wire["points"][20], re.compile("controller-0.*controller-1"))
    replicas = log.nodes(1.9)["controller-0"]["partitions"]["t0-8"]["replicas"]
    click(middle(picture["panels"][8]), f"broker-{replicas[0]}")
    click(middle(log.drawn(1.9, size, partition="t0-8")["panels"][8]["rows"][2]), f"broker-{replicas[2]}")


def test_a_stroke_across_a_replication_link_cuts_it(page, site):
    cluster = FakeCluster(scenario({"topics": {"partitions": 1, "replication_factor": 3, "placement": "0,1,2"}}))
    page.emulate_media(reduced_motion="reduce")  # else it plays on after an action
    log = Log(page, site, cluster, stage_at_s=2)
    log.drawn(0)
    box = page.locator(".lane-canvas").bounding_box()
    picture = log.drawn(2, (round(box["width"]), round(box["height"])))
    x, y = next(wire for wire in picture["wires"] if (wire["a"], wire["b"]) == ("broker-0", "broker-2"))["points"][30]
    page.mouse.move(box["x"] + x - 25, box["y"] + y)
    page.mouse.down()
    page.mouse.move(box["x"] + x + 5, box["y"] + y, steps=3)
    expect(page.locator(".stroke-words")).to_contain_text(re.compile("broker-0.*broker-2"))
    page.mouse.up()
    expect(page.locator(".cut-chip")).to_contain_text(re.compile("broker-0.*broker-2"))


def test_run_stored_by_an_earlier_engine_is_drawn(page, site, tmp_path):
    release = unpack(HERE / "fccde2f", tmp_path)
    stored = release.rows("SELECT * FROM runs_run WHERE state = 'done' AND json_extract(document, '$.system') = 'replicated_log'")[0]
    cluster = FakeCluster(json.loads(stored["document"]))
    payloads = cluster.payloads[cluster.first[0]["id"]] = release.segments(stored)
    cluster.first[0] |= {"segments": len(payloads), "window_ns": stored["window_ns"], "sample_ns": stored["sample_ns"]}
    log = Log(page, site, cluster, stage_at_s=0)
    picture, nodes = log.drawn(0.25), log.nodes(0.25)
    assert "log_starts" not in nodes["broker-0"]
    for panel in picture["panels"]:
        leader = nodes[f"broker-{nodes['controller-0']['partitions'][panel['name']]['leader']}"]
        texts = texts_in(picture, panel)
        assert leader["id"] in texts and numbers(texts, "high watermark #") == [leader["high_watermarks"][panel["name"]]]
    assert len(picture["panels"]) == 3
    page.evaluate("() => import('/tests/front/frame_reader.js').then((reader) => (window.reader = reader))")
    (lane,) = page.evaluate("() => reader.loaded().then(() => reader.paused(25e7, false))")["lanes"]
    assert lane["headline"]["consumer lag"] == str(sum(assert_lag_adds_up(texts_in(picture, panel)) for panel in picture["panels"]))
