"""The status line reports the worst condition first. It is checked at many times against a naive reading of the trace."""

import re
from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.scenario_rows import split_seeds
from tests.front.status_audit import MOMENTS, audit
from tests.front.status_cases import CASES, crash, scenario
from tests.front.status_line import Recorded, S, lines, load, older, recorded
from tests.front.status_recount import BLUE, RED, Reader, allowed, false_figures


@pytest.mark.proof
@pytest.mark.parametrize("name", ["livelock", "no quorum", "store without replicas"])
def test_custom_system_outage_is_detected_from_operations(page, site, name):
    run = recorded(CASES[name][0])
    load(page, site, run, own=False)
    early, late = lines(page, [S // 10, run.run["duration_ns"] - 1])
    assert (early["tone"], late["tone"]) == (BLUE, RED) and late["words"].startswith("Outage: no operation has succeeded"), late


@pytest.mark.proof
def test_audit_detects_wrong_severity_and_wrong_figures():
    reader = Reader(recorded(CASES["hung database"][0]))
    assert [allowed(reader, reader.state(at_s * S))[0] for at_s in (4, 15)] == [{BLUE}, {RED}]
    claims = "Outage: no request has succeeded for 3 s; 7 requests are queued at db; app-0 is down."
    assert len(false_figures(reader, reader.state(15 * S), claims)[0]) == 3


@pytest.mark.proof
@pytest.mark.soak_except("0.01")
@pytest.mark.parametrize("errors", [0.01, 0.5])
def test_status_does_not_flap_at_a_failure_rate_threshold(page, site, errors):
    document = CASES["errors"][0]
    users, app = document["config"]["parts"]
    parts = [users | {"arrivals": {"law": "poisson", "rate_per_s": 400}}, app | {"endpoints": [app["endpoints"][0] | {"errors": errors}]}]
    load(page, site, recorded(document | {"config": document["config"] | {"parts": parts}}))
    tones = [line["tone"] for line in lines(page, list(range(2 * S, 10 * S, S // 50)))]
    assert sum(before != after for before, after in pairwise(tones)) <= 2


@pytest.mark.proof
@pytest.mark.soak_except("dead letters", "SYN flood")
@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("dead letters", "Dead letters: at least "),
        ("database behind threads", "The bottleneck is db."),
        ("SYN flood", "A SYN flood fills the backlog of front_door"),
        ("function at its limit", "resize is throttling calls"),
    ],
    ids=["dead letters", "database behind threads", "SYN flood", "function at its limit"],
)
def test_status_is_correct_for_older_engine_run(page, site, name, said):
    document, at_s, tone, _pattern = CASES[name]
    load(page, site, older(recorded(document)))
    (line,) = lines(page, [at_s * S])
    assert said in line["words"] and line["tone"] == tone, line


@pytest.mark.proof
def test_missing_segments_are_not_reported_as_an_outage(page, site):
    run = recorded(scenario("raft", 4, {"servers": 3}))
    arrived = [b"" if 10 <= number < len(run.payloads) - 1 else payload for number, payload in enumerate(run.payloads)]
    load(page, site, Recorded(run.run, arrived))
    assert lines(page, [4 * S - 1])[0]["tone"] == BLUE


@pytest.mark.proof
def test_comparison_shows_worst_lane_first(page, site):
    load(page, site, recorded(scenario("raft", 4, {"servers": 3})), recorded(CASES["no quorum"][0]))
    before, after = lines(page, [9 * S // 10, 3 * S])
    assert before["tone"] == BLUE and before["words"].startswith("All runs are healthy.")
    assert after["tone"] == RED and re.fullmatch(r"Outage in “B”: no quorum.*\. Healthy in “A”\.", after["words"])
    assert re.fullmatch(r"Successful operations so far: \d+ in “A”, \d+ in “B”\.", after["more"])


@pytest.mark.proof
def test_outage_shows_in_status_and_live_region_with_restart_button(page, site):
    fake = FakeCluster(scenario("raft", 4, {"servers": 3}, *crash(1, "server-0", "server-1")))
    fake.open(page, site, t_ns=3 * S)
    strip = page.get_by_role("group", name="Current status")
    expect(strip).to_have_class(re.compile("failed"))
    expect(page.locator(".lane [aria-live]")).to_have_text(re.compile("^Outage: no quorum"))
    strip.get_by_role("button", name="Restart server-0").click()
    assert {"kind": "restart", "target": "server-0"}.items() <= fake.acts()[0].items()


@pytest.mark.proof
def test_no_verdict_until_earlier_segments_are_loaded(page, site):
    fake = FakeCluster(scenario("raft", 4, {"servers": 3}, *crash(1, "server-0", "server-1")))
    send, late = fake.send, []
    fake.send = lambda socket, run, number: late.append((socket, run, number)) if number == 5 else send(socket, run, number)
    fake.open(page, site, t_ns=3 * S)
    said = [page.get_by_role("group", name="Current status"), page.locator(".lane [aria-live]")]
    for text in said:
        expect(text).to_have_text(re.compile("^Loading the run"))
    send(*late[0])
    for text in said:
        expect(text).to_have_text(re.compile("^Outage: no quorum"))


@pytest.mark.proof
def test_timeline_leaves_a_gap_for_a_missing_segment(page, site):
    fake = FakeCluster(scenario("raft", 4, {"servers": 3}, *crash(1, "server-0")))
    send, late, run = fake.send, [], fake.first[0]
    fake.send = lambda socket, run, number: late.append((socket, run, number)) if number == 8 else send(socket, run, number)
    fake.open(page, site, t_ns=run["duration_ns"])
    has_curve = """(share) => { const canvas = document.querySelector(".timeline-track canvas");
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
      copy.drawImage(canvas, 0, 0);
      const { data } = copy.getImageData(share * canvas.width, 0, 1, 0.6 * canvas.height);
      return data.some((red, place) => place % 4 === 0 && data[place + 1] - red > 30) }"""
    gap, after = ((number + 0.5) * run["window_ns"] / run["duration_ns"] for number in (8, 10))
    expect(page.locator(".timeline-track canvas")).to_be_visible()
    page.wait_for_function(has_curve, arg=after)
    assert not page.evaluate(has_curve, gap)
    send(*late[0])
    page.wait_for_function(has_curve, arg=gap)


@pytest.mark.proof
def test_dead_consumer_suggests_restart(page, site):
    load(page, site, recorded(CASES["one consumer"][0]))
    before, after = lines(page, [7 * S, 25 * S])
    assert (before["leader"], after["leader"], after["remedy"]) == (None, None, "Restart consumer-1")


@pytest.mark.soak_except("raft-3-config0-2", "replicated_log-10-config7-2", "load_balancer-20-config11-2", "architecture-10-config12-2")
@pytest.mark.parametrize("seed", split_seeds(proof=[2], soak=[3, 4]))
@pytest.mark.parametrize(
    ("system", "duration_s", "config"),
    [
        ("raft", 3, {}),
        ("raft", 3, {"servers": 7}),
        ("multi_paxos", 5, {}),
        ("multi_paxos", 5, {"servers": 7}),
        ("paxos", 5, {}),
        ("two_phase_commit", 4, {}),
        ("replicated_store", 4, {}),
        ("replicated_log", 10, {"consumers": {"count": 2, "protocol": "classic"}}),
        ("sharded_files", 30, {}),
        ("edge", 60, {}),
        ("federated_learning", 5, {}),
        ("load_balancer", 20, {}),
        ("architecture", 10, {}),
    ],
)
def test_default_config_is_never_reported_unhealthy(page, site, system, duration_s, config, seed):
    load(page, site, recorded(scenario(system, duration_s, config) | {"seed": seed}))
    said = lines(page, [duration_s * S * step // 200 for step in range(200)])
    assert [line["words"] for line in said if line["tone"] != BLUE][:3] == []


@pytest.mark.soak_except("raft-6-2", "replicated_log-15-2", "sharded_files-40-2")
@pytest.mark.parametrize("seed", split_seeds(proof=[2], soak=[3]))
@pytest.mark.parametrize(
    ("system", "duration_s"),
    [
        ("raft", 6),
        ("multi_paxos", 8),
        ("paxos", 6),
        ("two_phase_commit", 6),
        ("replicated_store", 6),
        ("replicated_log", 15),
        ("sharded_files", 40),
        ("map_reduce", 40),
        ("edge", 60),
        ("federated_learning", 8),
        ("architecture", 10),
    ],
)
def test_status_matches_trace_under_random_faults(page, site, system, duration_s, seed):
    nemesis = {"rate_per_s": 8 / duration_s, "mean_duration_ms": 200 * duration_s, "spare": "nobody"}
    run = recorded(scenario(system, duration_s, {"nemesis": nemesis}) | {"seed": seed})
    load(page, site, run)
    assert audit(page, run)["unclear"] < MOMENTS
