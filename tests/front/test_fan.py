"""The load balancer's fan: its numbers agree with a recount of the trace and with theory, and it is legible at every size."""

# ruff: noqa: F811  (the imported fixture)

import re
from bisect import bisect_right
from itertools import pairwise
from operator import itemgetter

import pytest

from simulator.scenarios import library
from simulator.stage.codec import unpack
from tests.front.balancer_requests import document, latencies_of, percentile, requests_of
from tests.front.fake_cluster import FakeCluster
from tests.front.fan_probe import SIZES, probe  # noqa: F401 (a fixture)

pytestmark = pytest.mark.proof

S = 1_000_000_000


PROXY_QUEUE = document(
    10, 150, 50, [{"count": 6, "max_connections": 1}], queue={"on": True}, server_delay={"law": "constant", "delay_ms": 5}
)
RATE_LIMITED = document(10, 150, 5, [{"count": 6}], rate_limit={"rate_per_s": 50})
SEVERAL_BALANCERS = document(10, 150, 50, [{"count": 6}], balancers={"count": 5})


@pytest.mark.soak_except("black-hole")
@pytest.mark.parametrize("key", ["one-slow-server", "black-hole"])
def test_percentiles_and_histogram_match_a_recount_of_the_responses_so_far(probe, key):
    call, payloads = probe(key)
    requests = requests_of(payloads)
    assert call("latency", 0)["count"] == 0
    for t_ns in (345_678_901, 7 * S, 23_456_789_012, 60 * S):
        shown, counted = call("latency", t_ns), latencies_of(requests, t_ns)
        assert shown["exact"] and shown["count"] == len(counted)
        assert (shown["p50"], shown["p99"]) == pytest.approx((percentile(counted, 50), percentile(counted, 99)), rel=1e-9)
        assert shown["bins"] == [bisect_right(counted, high) - bisect_right(counted, low) for low, high in pairwise(shown["edges"])]
        assert sum(shown["bins"]) == len(counted)


@pytest.mark.soak
def test_p99_of_a_sampled_trace_includes_a_server_that_the_sample_misses(probe):
    scenario = document(0.6, 900_000, 0.002, [{"count": 3}, {"count": 1, "speed": 0.5}])
    call, payloads = probe(scenario)
    assert 3 not in {request["server"] for request in requests_of(payloads)}
    shown = call("latency", 600_000_000)
    assert not shown["exact"]
    assert shown["p99"] / 1e6 == pytest.approx(FakeCluster(scenario).first[0]["summary"]["latency_ms"]["p99"], rel=0.2)
    assert call("draw", 600_000_000, 530, 400)["texts"][1].startswith("≈ ")


def test_heap_has_a_dot_per_queued_request_and_the_wait_matches_theory(probe):
    call, payloads = probe("one-slow-server")
    queued = sum(
        request["server"] == 9
        and request["sent_ns"] + request["at_server"] <= 30 * S
        and not request["sent_ns"] + request["start"] <= 30 * S
        for request in requests_of(payloads)
    )
    drawn = call("draw", 30 * S, 530, 400)
    words = " ".join(drawn["texts"])
    assert drawn["red"] == queued > 150 and f"{queued} queued at server-9 (5× slower)" in words
    assert float(re.search(r"waits about (\d+) s", words)[1]) == pytest.approx(queued * 0.25, rel=0.2)  # 50 ms at a fifth of the speed


def test_a_phone_shows_the_rate_of_each_of_a_few_servers(probe):
    call, _ = probe(document(10, 40, 50, [{"count": 4}]))
    texts = call("draw", 9 * S, 326, 290)["texts"]
    rates = [texts[texts.index(f"server-{index}") + 1] for index in range(4)]
    assert [int(rate.removesuffix("/s")) for rate in rates] == pytest.approx([10] * 4, abs=3)


def test_queues_of_all_lanes_share_one_scale(probe):
    def requests_per_dot(call):
        return int(re.search(r"1 dot = (\d+)", " ".join(call("draw", 9 * S, 530, 400)["texts"]))[1])

    mild, severe = (document(10, rate_per_s, 100, [{"count": 20}]) for rate_per_s in (300, 500))
    alone = requests_per_dot(probe(mild)[0])
    call, _payloads = probe(severe)
    shared = requests_per_dot(call)
    call("keepAsOtherLane")
    assert requests_per_dot(probe(mild)[0]) == shared > alone


def test_crashed_server_is_named_with_the_traffic_that_it_still_gets(probe):
    call, payloads = probe("black-hole")
    sent = sum(request["server"] == 4 and 20 * S < request["sent_ns"] + request["at_server"] <= 23 * S for request in requests_of(payloads))
    assert f"crashed, not yet detected; still gets {sent / 3:.0f} requests/s" in " ".join(call("draw", 23 * S, 530, 400)["texts"])
    assert "crashed" not in " ".join(call("draw", 20 * S - 1, 530, 400)["texts"])


def test_failures_are_written_beside_the_node_at_which_they_occur(probe):
    def headline(scenario, t_ns):
        drawn = probe(scenario)[0]("draw", t_ns, 1076, 470)
        assert "No long queue" not in drawn["texts"]
        (text,) = (text for text in drawn["placed"] if re.match(r"\d+ (requests/s|req/s fail)$", text["text"]))
        return text, drawn["layout"]

    text, layout = headline("black-hole", 23 * S)
    rack = layout["servers"]
    assert (text["bottom"] - rack["y"]) // rack["pitch"] == 4 and 0 < text["left"] - rack["x"] - rack["width"] < 30
    text, layout = headline(RATE_LIMITED, 8 * S)
    assert text["right"] < layout["servers"]["x"] and text["top"] > layout["under"]["y"] - 1


def test_requests_in_the_proxy_queue_are_at_the_balancer_and_not_on_wires(probe):
    call, payloads = probe(PROXY_QUEUE)
    requests = requests_of(payloads)
    for t_ns in (7 * S, 8 * S, 9 * S):
        sent = [request for request in requests if request["sent_ns"] <= t_ns]
        waiting = sum(not request["sent_ns"] + request["at_server"] - 5e6 <= t_ns for request in sent)
        travelling = sum(0 < request["sent_ns"] + request["at_server"] - t_ns < 5e6 for request in sent)
        drawn = call("draw", t_ns, 1076, 470, 0)
        assert drawn["forwarded"] <= travelling < 6
        assert waiting - 6 <= drawn["red"] <= waiting and f"{drawn['red']} waiting at the balancer" in " ".join(drawn["texts"])


@pytest.mark.soak_except("constant")
@pytest.mark.parametrize("server_delay", [{"law": "none"}, {"law": "constant", "delay_ms": 2}], ids=itemgetter("law"))
def test_requests_that_wait_for_a_saturated_proxy_are_shown_and_count_as_queued(probe, server_delay):
    """One core at 10 ms per request serves 100 of the 150 requests/s."""
    balancers = {"kind": {"name": "layer_7", "request_ms": 10, "cores": 1}}
    call, payloads = probe(document(10, 150, 5, [{"count": 6}], balancers=balancers, server_delay=server_delay))
    segment = unpack(payloads[-2])
    (balancer,) = segment["keyframe"]["balancers"]
    texts = call("draw", segment["from_ns"], 1076, 470)["texts"]
    waiting = int(re.search(r"≈ (\d+) queued at the balancer", " ".join(texts))[1])
    assert waiting == pytest.approx(balancer["inside"], abs=3) and waiting > 300
    assert "No long queue" not in texts
    assert texts[2] == "queued" and waiting <= int(texts[3].removeprefix("≈ ")) <= waiting + 3


def test_queued_figure_includes_the_proxy_queue(probe):
    call, payloads = probe(PROXY_QUEUE)
    samples = unpack(payloads[-2])["tables"]["samples"]
    assert samples["pending"][-1] > 100
    texts = call("draw", int(samples["t_ns"][-1]), 1076, 470)["texts"]
    assert texts[2:4] == ["queued", str(samples["pending"][-1] + samples["queued"][-1])]


@pytest.mark.soak_except("one-slow-server-36", "custom-9_1")
@pytest.mark.parametrize(
    ("scenario", "seconds"),
    [
        ("one-slow-server", 36),
        ("black-hole", 23),
        ("overload", 50),
        ("grey-failure", 25),
        ("panic", 30),
        ("crash-at-the-peak", 27),
        ("many-small-servers", 30),
        (PROXY_QUEUE, 9),
        (SEVERAL_BALANCERS, 9),
        (RATE_LIMITED, 8),
        (document(2, 3000, 100, [{"count": 300}]), 1.5),
    ],
    ids=lambda value: "custom" if isinstance(value, dict) else None,
)
def test_nothing_covers_text_and_every_node_can_be_clicked_at_any_size(probe, scenario, seconds):
    call, _payloads = probe(scenario)
    assert {size: faults for size in SIZES if (faults := call("draw", seconds * S, *size)["faults"])} == {}


@pytest.mark.soak_except("round_robin")
@pytest.mark.parametrize("strategy", ["round_robin", "peak_ewma"])
def test_a_narrow_lane_cuts_no_word_of_a_crash_note(probe, strategy):
    slow = library.builtin()["one-slow-server"].document()
    crash = {"at_ns": 19 * S, "kind": "crash", "target": "server-2"}
    config = slow["config"] | {"strategy": {"name": strategy}}
    call, _payloads = probe(slow | {"duration_s": 22, "beats": None, "config": config, "actions": [*slow.get("actions", []), crash]})
    drawings = [call("draw", tenths * S // 10, 180, 230)["texts"] for tenths in range(191, 220, 2)]
    assert "detected" in drawings[0]
    assert [text for texts in drawings for text in texts if text.endswith(("…", "-"))] == []
