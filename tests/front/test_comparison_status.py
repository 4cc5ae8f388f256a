"""The status sentence of a comparison: its claim is true, and its numbers are a recount of the trace up to the cursor."""

import re

import pytest

from simulator.judges.consistency.flags import flags
from simulator.judges.consistency.history import of_rows
from simulator.scenarios import library
from tests.front.balancer_requests import document, latencies_of, percentile, requests_of
from tests.front.status_cases import scenario
from tests.front.status_line import S, lines, load, recorded

pytestmark = pytest.mark.proof

ONE_SLOW = [{"count": 9}, {"count": 1, "speed": 0.2}]
"""At 120 requests/s of 50 ms, round robin sends the slow server 12 requests/s, and it can serve 4."""
EWMA = {"name": "peak_ewma"}


@pytest.fixture
def compare(page, site):
    """compare(t_ns, *documents) -> (the status of lanes A, B, ..., the requests of each)."""

    def at(t_ns, *documents):
        runs = [recorded(scenario) for scenario in documents]
        load(page, site, *runs)
        return lines(page, [t_ns])[0], [requests_of(run.payloads) for run in runs]

    return at


def p99(requests, t_ns):
    ns = percentile(latencies_of(requests, t_ns), 99)
    return f"{ns / S:#.3g} s" if ns >= S else f"{ns / 1e6:.3g} ms"


def queued(requests, t_ns):
    return sum(one["sent_ns"] + one["at_server"] <= t_ns and not one["sent_ns"] + one["start"] <= t_ns for one in requests)


def test_an_overloaded_lane_is_contrasted_with_one_that_keeps_up(compare):
    t_ns = 17_654_321_000
    status, (slow, fast) = compare(t_ns, document(20, 120, 50, ONE_SLOW), document(20, 120, 50, ONE_SLOW, strategy=EWMA))
    evidence = f"p99 latency is {p99(slow, t_ns)} against {p99(fast, t_ns)} on the same requests."
    assert status["words"] == f"“A” cannot keep up, “B” can: {evidence}"
    assert (status["tone"], status["more"]) == ("failed", "")


def test_queues_are_contrasted_while_the_p99_does_not_show_the_overload(compare):
    """The requests that round robin sends to a paused server have no response yet."""
    pause = {"actions": [{"at_ns": 2 * S, "kind": "pause", "target": "server-0"}]}
    status, (stuck, _) = compare(9 * S, document(10, 80, 5, [{"count": 4}]) | pause, document(10, 80, 5, [{"count": 4}]))
    assert status["words"].startswith(f"“A” cannot keep up, “B” can: {queued(stuck, 9 * S)} requests are queued against ")


def test_further_overloaded_lanes_are_named(compare):
    strategies = (EWMA, {"name": "round_robin"}, {"name": "random"})
    status, _requests = compare(18 * S, *(document(20, 120, 50, ONE_SLOW, strategy=strategy) for strategy in strategies))
    worst = re.match("“([BC])” cannot keep up, “A” can: ", status["words"])[1]
    assert status["more"] == f"Overload in “{'BC'.replace(worst, '')}”."


def test_a_lane_that_rejects_requests_is_not_said_to_keep_up(compare):
    status, (unbounded, bounded) = compare(9 * S, *(document(10, 150, 50, [{"count": 4, **limit}]) for limit in ({}, {"queue_limit": 2})))
    assert status["words"].startswith(f"“A” cannot keep up: p99 latency is {p99(unbounded, 9 * S)} against {p99(bounded, 9 * S)} in “B”")
    assert re.match(r".* in “B”: \d+ of \d+ requests failed", status["more"])


def test_no_lane_keeps_up_and_different_loads_are_not_the_same_requests(compare):
    status, (high, low) = compare(9 * S, *(document(10, rate_per_s, 50, [{"count": 4}]) for rate_per_s in (200, 150)))
    assert status["words"] == f"No lane can keep up: total queue length is {queued(low, 9 * S):,} to {queued(high, 9 * S):,}."


def test_failures_outrank_the_lower_latency_that_they_cause(compare):
    status, both = compare(9 * S, *(document(10, 60, 50, [{"count": 4, **limit}]) for limit in ({}, {"queue_limit": 1})))
    failed = sum(request["outcome"] > 1 and request["sent_ns"] + request["done"] <= 9 * S for request in both[1])
    assert status["words"] == f"“B” has more failures than “A”: {failed} against 0 on the same requests."


def test_healthy_lanes_are_compared_by_their_tails(compare):
    blind, aware = (document(10, 130, 50, [{"count": 10}], strategy={"name": name}) for name in ("random", "least_connections"))
    status, (long, short) = compare(9 * S, blind, aware)
    assert status["words"].startswith(f"“A” has a longer tail than “B”: p99 latency is {p99(long, 9 * S)} against {p99(short, 9 * S)}")
    assert compare(9 * S, aware, aware)[0]["words"] == f"Similar tail latency: p99 latency is {p99(short, 9 * S)} on the same requests."
    assert compare(0, blind, aware)[0]["words"].startswith("All runs are healthy.")


def test_a_saturated_proxy_is_overloaded(compare):
    one_core, four_cores = (
        document(10, 150, 5, [{"count": 6}], balancers={"kind": {"name": "layer_7", "request_ms": 10, "cores": cores}}) for cores in (1, 4)
    )
    assert compare(9 * S, one_core)[0]["words"].startswith("Overload: the balancer cannot keep up")
    assert compare(9 * S, one_core, four_cores)[0]["words"].startswith("“A” cannot keep up, “B” can: ")


def test_the_cap_comparison_gives_each_lane_its_own_reason(page, site):
    groups = "replica-0,client-0|" + ",".join(f"{role}-{number}" for role in ("replica", "client") for number in range(1, 5))
    builtin = library.builtin()["store-cut-consistent"].document()
    runs = []
    for lane in builtin["compare"][::2]:
        config = builtin["config"] | lane["config"]
        runs.append(recorded(scenario("replicated_store", 10, config, (3, "partition", "", {"groups": groups}))))
    operations = [[row for part in run.segments() for row in part["tables"]["operations"] if row["outcome"]] for run in runs]
    for run, rows in zip(runs, operations, strict=True):
        run.run["summary"]["flags"] = flags(of_rows(rows))
    assert [{row["client"] for row in rows if row["outcome"] != "ok"} for rows in operations] == [{"client-0"}, set()]
    load(page, site, *runs)
    (status,) = lines(page, [8 * S])
    assert re.fullmatch(
        r"Degraded in “A”: operations of client-0 are rejected.*\. \w+ in “B”: a read at .* overwritten value\.", status["words"]
    )
    assert "partition" not in status["words"] and status["more"].startswith("In all lanes: there is a network partition.")
