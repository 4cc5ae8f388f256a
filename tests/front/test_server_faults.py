"""Servers that return errors, are unreachable or have a cache: what the load balancer's picture and texts say, against the trace."""

import re

import pytest

from simulator.engine.action import Action
from simulator.parts.balancing.outcomes import CONNECT_TIMEOUT, ERROR, OK, TIMED_OUT
from simulator.stage.codec import unpack
from tests.front.balancer_requests import document, requests_of
from tests.front.fan_probe import SIZES, probe  # noqa: F401 (a fixture)
from tests.front.status_line import S, lines, load, recorded

pytestmark = pytest.mark.slow

UNREACHABLE = Action(2 * S, "unreachable", "server-4")
ERRORS = Action(2 * S, "errors", "server-1", {"share": 0.5, "status": 503})
ALL_FAIL = Action(2 * S, "errors", "", {"share": 0.3})
CACHES = {"server_cache": {"on": True, "capacity": 10, "miss_ms": 5}, "sources": {"population": 20}}
WHY = """async ([k, t_ns]) => {
  const { findRequest } = await import("/static/distviz/systems/load_balancer/trace/request.js");
  const { why } = await import("/static/distviz/systems/load_balancer/inspector/request_explanation.js");
  const [{ store }] = window.desk.lanes;
  return why(await findRequest(store, k, t_ns), store);
}"""
LOG = """() => {
  const { kernel, system, lanes: [{ store }] } = window.desk;
  const bands = kernel.bands(store).map(({ kind, from_ns, until_ns }) => [kind, from_ns / 1e9, until_ns / 1e9]);
  return { bands, log: kernel.log(store, system).map(({ words }) => words) };
}"""
HOMEWARD = """async ([server, from_ns, until_ns]) => {
  const { WAY, flight, flightBuffer } = await import("/static/distviz/trace/flight.js");
  const [{ store }] = window.desk.lanes;
  const found = [];
  for (let t_ns = from_ns; t_ns < until_ns; t_ns += 3e6) {
    const out = flightBuffer(256);
    flight(store.requests(store.shownAt(t_ns)), t_ns, 4e7, out);
    for (let at = 0; at < out.count; at += 1) {
      if (out.server[at] === server && out.way[at] === WAY.HOME) found.push([out.failed[at], out.progress[at]]);
    }
  }
  return found;
}"""


def scenario(*actions: Action, **config) -> dict:
    """Six servers at a third of their capacity, whose faults the balancer does not detect."""
    usual = {"server_delay": {"law": "constant", "delay_ms": 2}, "detection_ms": 60_000}
    return document(10, 60, 30, [{"count": 6}], **usual | config) | {"actions": [action.document() for action in actions]}


def words(call, t_ns: int) -> str:
    return " ".join(call("draw", t_ns, 1076, 470)["texts"])


@pytest.mark.soak_except("no timeout", "connect timeout")
@pytest.mark.parametrize(
    "config",
    [
        {},
        {"timeout_ms": 700},
        {"retries": {"connect_timeout_ms": 600, "try_timeout_ms": 200}},
        {"retries": {"retries": 2, "try_timeout_ms": 600}},
        {"retries": {"retries": 2, "try_timeout_ms": 400, "retrier": "client"}, "timeout_ms": 900},
    ],
    ids=["no timeout", "client timeout", "connect timeout", "attempt timeout", "client retries"],
)
def test_as_many_requests_hang_as_the_balancer_has_in_flight(probe, config):  # noqa: F811
    call, payloads = probe(scenario(UNREACHABLE, **config))
    for segment in map(unpack, payloads[40::11]):
        in_flight = segment["keyframe"]["servers"][4]["in_flight"]
        drawn = call("draw", segment["from_ns"], 1076, 470)
        assert f"unreachable {in_flight} hanging" in " ".join(drawn["texts"]) and drawn["forwarded"] >= min(in_flight, 5)
        assert "at the balancer" not in " ".join(drawn["texts"])


def test_a_fault_is_marked_only_while_it_lasts(probe):  # noqa: F811
    ends = [Action(5 * S, "errors", "server-1", {"share": 0}), Action(5 * S, "reachable", "server-4")]
    call, _payloads = probe(scenario(ERRORS, UNREACHABLE, *ends))
    assert "50 % errors HTTP 503" in words(call, 4 * S)
    for t_ns in (2 * S - 1, 5 * S + 1):
        assert not re.search("errors|HTTP|unreachable", words(call, t_ns))
    assert "hanging" in words(call, 5 * S + 1), "until the next retransmission"
    assert "hanging" not in words(call, 9 * S + S // 2)


@pytest.mark.parametrize(
    "given", [scenario(ERRORS, UNREACHABLE), scenario(ALL_FAIL), scenario(ERRORS, **CACHES)], ids=["both", "all servers", "caches"]
)
def test_the_marks_are_legible_at_every_size(probe, given):  # noqa: F811
    call, _payloads = probe(given)
    for size in SIZES:
        drawn = call("draw", 6 * S, *size)
        assert drawn["faults"] == [] and "errors" in " ".join(drawn["texts"]), size
        assert not [text for text in drawn["texts"] if text.endswith("…")], size


def test_each_server_shows_its_recent_hit_rate(probe):  # noqa: F811
    call, payloads = probe(scenario(**CACHES))
    first, last = (unpack(payloads[number]) for number in (74, 80))
    pairs = zip(first["keyframe"]["servers"], last["keyframe"]["servers"], strict=True)
    counted = [100 * (now["hits"] - before["hits"]) / (now["lookups"] - before["lookups"]) for before, now in pairs]
    shown = re.findall(r"(\d+) % hits", words(call, last["from_ns"]))
    assert [int(share) for share in shown] == pytest.approx(counted, abs=0.5)


@pytest.mark.parametrize(
    ("action", "fact", "remedy"),
    [
        (ERRORS, "server-1 returns HTTP 503 for 50 % of requests", "Stop errors on server-1"),
        (ALL_FAIL, "all servers return HTTP 500 for 30 % of requests", "Stop errors on all servers"),
        (UNREACHABLE, "requests are hanging; server-4 is unreachable but still in rotation", "Make server-4 reachable"),
    ],
)
def test_the_status_line_names_the_fault_and_offers_to_end_it(page, site, action, fact, remedy):
    load(page, site, recorded(scenario(action)))
    before, during = lines(page, [S, 4 * S])
    assert before["label"] == "Healthy" and fact in during["words"] and during["remedy"] == remedy


def test_errors_on_all_servers_are_one_band_and_one_log_entry(page, site):
    later = [Action(4 * S, "errors", "", {"share": 0}), Action(6 * S, "unreachable", "server-2")]
    load(page, site, recorded(scenario(ALL_FAIL, *later)))
    assert page.evaluate(LOG) == {
        "bands": [["errors", 2, 4], ["unreachable", 6, 10]],
        "log": ["30 % errors on all servers (HTTP 500)", "Stop errors on all servers", "packets to and from server-2 are now dropped"],
    }


@pytest.mark.parametrize(
    ("given", "outcome", "index", "sentence"),
    [
        (scenario(ERRORS), ERROR, 1, r"server-1 responded with HTTP 503\. The client got the error after 4 ms\."),
        (scenario(UNREACHABLE, retries={"connect_timeout_ms": 200}), CONNECT_TIMEOUT, 4, r"server-4 was unreachable, so the balancer .*"),
        (scenario(UNREACHABLE, timeout_ms=200), TIMED_OUT, 4, r".* 200 ms, while the request was waiting for server-4, which was unr.*"),
        (
            scenario(Action(2 * S, "errors", "server-1"), retries={"retries": 1, "statuses": [500], "target": "untried"}),
            OK,
            1,
            r"Completed in [\d.]+ ms: \d[^,]* queued, \d[^,]* in service\. This was attempt 2, on server-[^1]\.",
        ),
        (
            scenario(UNREACHABLE, Action(3 * S, "reachable", "server-4")),
            OK,
            4,
            r"Completed in .* server-4 was unreachable, which delayed the request by 1(\.0+)? s\.",
        ),
    ],
    ids=["error", "connect timeout", "client timeout", "retried", "delayed"],
)
def test_the_explanation_of_a_request_says_what_happened(page, site, given, outcome, index, sentence):
    run = recorded(given)
    load(page, site, run)
    rows = (row for row in requests_of(run.payloads) if row["sent_ns"] > 2.1 * S)
    request = next(row for row in rows if (row["outcome"], row["server"]) == (outcome, index))
    assert re.fullmatch(sentence, page.evaluate(WHY, [request["k"], request["sent_ns"] + request["done"] - 1]))


def test_the_explanation_of_an_unfinished_request_says_that_it_hangs(page, site):
    run = recorded(scenario(UNREACHABLE))
    load(page, site, run)
    request = next(row for row in requests_of(run.payloads) if row["sent_ns"] > 3 * S and row["server"] == 4)
    assert page.evaluate(WHY, [request["k"], 4 * S]).endswith("It hangs because server-4 was unreachable.")


def test_a_retried_error_is_drawn_as_a_failure_and_only_up_to_the_balancer(page, site):
    retries = {"retries": 1, "statuses": [500], "target": "untried"}
    load(page, site, recorded(scenario(Action(2 * S, "errors", "server-1"), retries=retries)))
    dots = page.evaluate(HOMEWARD, [1, 3 * S, 4 * S])
    assert dots and all(failed and progress <= 0.5 for failed, progress in dots)


def test_no_response_is_drawn_from_an_unreachable_server(page, site):
    load(page, site, recorded(scenario(UNREACHABLE, retries={"connect_timeout_ms": 200})))
    dots = page.evaluate(HOMEWARD, [4, 3 * S, 4 * S])
    assert dots and all(failed and progress >= 0.5 for failed, progress in dots)
