"""The pictures of MapReduce and of the file system name what goes wrong, show real data and keep their text readable."""

import base64
from collections import Counter

import pytest
from playwright.sync_api import expect

from simulator.scenarios import play
from simulator.scenarios.library import builtin
from simulator.systems.map_reduce.texts import GETTYSBURG
from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster
from tests.front.frame_recount import nodes_at, segment_at
from tests.front.module_calls import evaluate_json

pytestmark = pytest.mark.slow

PROBE = "async ([name, ...given]) => (await import('/tests/front/picture_texts.js'))[name](...given)"
DESK, LESSON, EMBED, PHONE = SIZES = (1406, 500), (660, 330), (782, 308), (372, 490)
COUNTS = Counter(GETTYSBURG.lower().translate(str.maketrans(",.-", "   ")).split())
MOMENTS = {
    "mapreduce-slow-disk": (33, "r3: straggler", "m11: straggler, killed", "slow disk"),
    "mapreduce-skewed-key": (41, "straggler: hot key “the”"),
    "mapreduce-lost-output": (20, "output lost with worker-2", "lost with worker-2", "crashed"),
    "mapreduce-crashing-record": (20, "crashed 4× on record 13", "job failed"),
    "mapreduce-mean-combiner": (13, "wrong result", ": sum 2, count 1"),
    "mapreduce-two-attempts": (27, "written twice"),
    "mapreduce-out-of-reach": (17, "cannot fetch from worker-2", "unreachable on worker-2"),
    "hdfs-lost-rack": (300, "the whole rack is down", "no heartbeat from 4 nodes", "fewer than 3 replicas on running nodes"),
    "hdfs-missing-fence": (22, "both active"),
    "hdfs-safe-mode": (45, "safe mode: rejects writes"),
    "record-append": (25, "primary, lease: 51 s", "crashed, not yet detected", "chunk 0: 3 duplicate records", "not in this replica"),
    "resize-modulo": (22, "moved here", "waiting to move here"),
}


@pytest.fixture
def picture(page, site):
    """Loads a run, and returns a function from a size and a time to what its picture shows."""

    def load(scenario, config=None, without=""):
        fake = FakeCluster(scenario, (("", config or {}),))
        run = fake.first[0]
        open_blank(page, site, themed=True)
        payloads = [base64.b64encode(data).decode() for data in fake.payloads[run["id"]]]
        evaluate_json(page, PROBE, ["load", run, fake.system, payloads, without])
        return lambda size, at_s: evaluate_json(page, PROBE, ["look", *size, at_s * 1e9])

    return load


@pytest.mark.proof
@pytest.mark.soak_except("mapreduce-two-attempts-then", "hdfs-lost-rack-then")
@pytest.mark.parametrize("shares", [pytest.param((1,), id="then"), pytest.param((0, 0.3, 0.7), id="earlier")])
@pytest.mark.parametrize("scenario", MOMENTS)
def test_fault_is_named_and_text_is_readable_at_every_size(picture, scenario, shares):
    look, (at_s, *named) = picture(scenario), MOMENTS[scenario]
    assert set(named) <= set(look(DESK, at_s)["texts"])
    assert not set(named) & set(look(DESK, 0.5)["texts"]), "nothing has happened yet"
    for size in SIZES:
        for share in shares:
            assert look(size, share * at_s)["problems"] == [], (size, share * at_s)


@pytest.mark.proof
@pytest.mark.soak_except("mapreduce-lost-output")
@pytest.mark.parametrize("scenario", ["hdfs-lost-rack", "mapreduce-lost-output", "federated-masked-sum"])
def test_repainting_a_node_leaves_no_residue_of_its_outline(picture, page, scenario):
    picture(scenario)
    at_ns = builtin()[scenario].duration_ns * 5 / 16
    assert [page.evaluate(PROBE, ["residue", *size, at_ns]) for size in ((908, 540), LESSON, PHONE)] == [0, 0, 0]


@pytest.mark.proof
def test_word_count_shows_words_and_the_gantt_chart(picture):
    look = picture("mapreduce-word-count")
    for size in SIZES:
        texts = look(size, 30)["texts"]
        assert {f"worker-{number}" for number in range(6)} | {"0 s", "four"} <= set(texts), size
        files = "".join(texts[texts.index("file 0") :])
        assert all(f"{word}: {COUNTS[word]}" in files for word in ("that", "here", "and", "we")), size
        assert f": {COUNTS['that']}" not in look(size, 15)["texts"], f"the output is not known yet: {size}"


@pytest.mark.proof
@pytest.mark.soak_except("inverted_index-lines 3")
@pytest.mark.parametrize(("job", "shown"), [("inverted_index", "lines 3"), ("sort", "We are met"), ("grep", ": line 3"), ("mean", ": 4.2")])
def test_other_jobs_show_their_records(picture, job, shown):
    look = picture("mapreduce-word-count", {"job": job})
    assert shown in "\n".join(look(DESK, 44)["texts"])
    assert [problem for size in SIZES for at_s in (7.3, 44) for problem in look(size, at_s)["problems"]] == []


@pytest.mark.proof
@pytest.mark.soak_except("empty")
@pytest.mark.parametrize(
    "config",
    [
        {"splits": 1, "reducers": 1, "workers": 1},
        {"splits": 128, "reducers": 30, "workers": 14, "map_slots": 3, "split_mb": 8},
        {"input": {"name": "own", "text": " "}},
        {"input": {"name": "own", "text": "x" * 500 + "\n分布式系统" * 30}, "combiner": False},
    ],
    ids=["one", "many", "empty", "long"],
)
def test_other_sizes_and_texts_are_readable(picture, config):
    look = picture("mapreduce-word-count", config)
    for found in (look(size, at_s) for size in SIZES for at_s in (44, 0, 7.3)):
        assert found["problems"] == [] and not [text for text in found["texts"] if "NaN" in text or "undefined" in text]


@pytest.mark.proof
def test_next_job_shows_nothing_of_the_previous_one(picture):
    """The crashed master and the crashed worker keep their attempts of the first job."""
    actions = [{"at_ns": 15 * 10**9, "kind": "crash", "target": target} for target in ("master-0", "worker-2")]
    document = builtin()["mapreduce-word-count"].document() | {"duration_s": 120, "beats": None}
    look = picture(
        document | {"actions": [*actions, {"at_ns": 100 * 10**9, "kind": "submit", "target": "client-0"}]},
        {"failures": {"lost_master_s": 5, "lost_worker_s": 5, "answer_s": 5}},
    )
    texts = look((2400, 500), 102)["texts"]  # wide enough for the state of each map task beside the timeline
    assert "queued" in texts and "0 s" not in texts and not [text for text in texts if text.startswith(("re-executing", "lost with"))]


@pytest.mark.soak
def test_federated_server_shortens_its_progress_instead_of_cutting_it(picture):
    look = picture("federated-first-rounds")
    assert not [text for width in (800, 900) for text in look((width, 540), 3)["texts"] if text.endswith("…")]


@pytest.mark.proof
def test_legend_omits_healthy_replicas_while_there_are_none(picture):
    assert "replica of a chunk" not in picture("record-append")(DESK, 25)["texts"]


@pytest.mark.proof
def test_run_without_samples_shows_the_gantt_chart(picture):
    found = picture("mapreduce-lost-output", without="display")(DESK, 33)
    assert {"m11", "r1", "worker-3"} <= set(found["texts"]) and "Shuffle" not in found["texts"] and not found["problems"]


@pytest.mark.proof
def test_results_show_a_users_text_as_text(page, site):
    config = {"job": "sort", "input": {"name": "own", "text": "<b>z</b>\n<img src=x>"}}
    FakeCluster(builtin()["mapreduce-word-count"].document(), (("", config),)).open(page, site, t_ns=1)
    page.get_by_role("tab", name="Results").click()
    expect(page.locator(".job-output tbody th")).to_have_text(["<b>z</b>", "<img src=x>"])


@pytest.mark.proof
def test_bars_end_when_their_worker_crashes(page, picture):
    picture("mapreduce-lost-output")  # worker-2 crashes at 16 s
    for cursor_s in (20, 50):
        before, after = (set(page.evaluate(PROBE, ["busyAt", cursor_s * 1e9, at_s * 1e9])) for at_s in (15, 18))
        assert before - after == {"worker-2"}, cursor_s


def headline_at(page, site, scenario, at_s):
    FakeCluster(scenario).open(page, site, t_ns=at_s * 10**9)
    rows = page.locator(".lane-headline > div")
    expect(rows.first).to_be_visible()
    return dict(row.split("\n") for row in rows.all_inner_texts())


@pytest.mark.proof
@pytest.mark.soak_except("mapreduce-lost-output-20-including lost outputs-2")
@pytest.mark.parametrize(
    ("scenario", "at_s", "title", "value"),
    [
        ("mapreduce-lost-output", 15, "including lost outputs", None),
        ("mapreduce-lost-output", 20, "including lost outputs", "2"),
        ("mapreduce-lost-output", 50, "including lost outputs", None),
        ("hdfs-lost-rack", 300, "undetected crashes", "4"),
        ("hdfs-lost-rack", 800, "undetected crashes", None),
        ("record-append", 25, "actually under-replicated", "1"),
    ],
)
def test_headline_shows_a_crash_until_it_is_detected(page, site, scenario, at_s, title, value):
    assert headline_at(page, site, scenario, at_s).get(title) == value


@pytest.mark.proof
def test_counts_before_detection_name_their_source_and_add_the_true_figure(page, site):
    before = headline_at(page, site, "hdfs-lost-rack", 61)
    expect(page.locator(".transport-key")).to_have_text("Under-replicated (NameNode's view) 0")
    fake, t_ns = FakeCluster("hdfs-lost-rack"), 61 * 10**9
    nodes = nodes_at(segment_at(fake.first[0], fake.payloads[fake.first[0]["id"]], t_ns), t_ns)
    replicas = Counter(block for node in nodes if node["role"] == "data_node" and node["state"] == "up" for block in node["blocks"])
    assert (before["under-replicated"], before["actually under-replicated"]) == ("0", str(sum(count < 3 for count in replicas.values())))


BUSY_GFS = builtin()["record-append"].document() | {
    "duration_s": 60,
    "beats": None,
    "actions": [
        {"at_ns": at_s * 10**9, "kind": kind, "target": f"chunkserver-{node}"}
        for at_s, kind, node in ((5, "crash", 1), (9, "restart", 1), (20, "crash", 2), (24, "restart", 2))
    ],
}
BUSY = {
    "files": 2,
    "think_ms": 100,
    "mix": {"create": 0, "write": 0, "append": 1, "read": 0, "delete": 0},
    "size": {"law": "constant", "mb": 1.0},
    "network": {"loss": 0.1},
    "disk": {"fsync_ms": 50},
}
UNSYNCED_GFS = BUSY_GFS | {
    "actions": [
        {"at_ns": round(at_s * 1e9), "kind": kind, "target": target, "params": params}
        for at_s, kind, target, params in (
            (5, "append", "client-0", {"file": "f0", "mb": 4.0}),
            (9, "slow_disk", "chunkserver-1", {"fsync_ms": 900}),
            (10, "append", "client-0", {"file": "f0", "mb": 4.0}),
            (10.5, "crash", "chunkserver-1", {}),
            (10.6, "restart", "chunkserver-1", {}),
        )
    ]
}


@pytest.mark.proof
@pytest.mark.soak_except("write lost in a crash")
@pytest.mark.parametrize(
    ("scenario", "config", "times"),
    [("record-append", {}, (7, 11.5, 25, 90, 125)), (BUSY_GFS, BUSY, (15, 30, 59)), (UNSYNCED_GFS, {}, (10.3, 10.7, 20))],
    ids=["built-in", "busy", "write lost in a crash"],
)
def test_appended_records_are_those_on_the_chunkservers_disks(page, picture, scenario, config, times):
    picture(scenario, config)
    fake = FakeCluster(scenario, (("", config),))
    playing, expected = play.prepare(fake.documents[fake.first[0]["id"]]), {}
    for at_s in times:
        playing.live(round(at_s * 1e9))
        replicas = {
            f"{node.id} {handle}": [piece.id for piece in chunk.pieces if piece.kind == "record"]
            for node in playing._simulation.cluster.of("chunkserver")
            for handle, chunk in node.chunks().items()
        }
        expected[at_s] = {replica: [ids, len(ids) - len(set(ids))] for replica, ids in replicas.items() if ids}
    assert any(duplicates for _ids, duplicates in expected[times[-1]].values())
    for at_s in (*times, *reversed(times)):
        assert page.evaluate(PROBE, ["appendedAt", at_s * 1e9]) == expected[at_s], at_s


@pytest.mark.proof
@pytest.mark.soak_except("mapreduce-lost-output-50")
@pytest.mark.parametrize(("scenario", "at_s"), [("mapreduce-slow-disk", 33), ("mapreduce-lost-output", 50)])
def test_gantt_labels_stay_inside_their_bars(page, picture, scenario, at_s):
    picture(scenario)
    for width in range(700, 1500, 50):
        labels = page.evaluate(PROBE, ["barLabels", width, 500, at_s * 1e9])
        assert labels and [label for label in labels if not label["inside"]] == [], width


def test_block_on_crashed_nodes_only_is_missing_before_the_name_node_knows(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    held = {"a": ("down", [1, 2, 3]), "b": ("down", [1, 2]), "c": ("down", [1]), "d": ("up", [3])}  # block 2 has been deleted
    nodes = [{"id": name, "state": state, "fields": {"blocks": blocks}} for name, (state, blocks) in held.items()]
    risks = """async ([nodes, live]) =>
        [...(await import('/static/distviz/systems/sharded_files/replicas.js')).blocksAtRisk(nodes, 3, false, live)]"""
    assert page.evaluate(risks, [nodes, {}]) == [[1, "missing"], [3, "reduced"]]
    assert page.evaluate(risks, [nodes, dict.fromkeys("abc", "dead")]) == [[3, "reduced"]], "the NameNode reports no loss"
