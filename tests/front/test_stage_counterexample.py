"""On the page of a failed test, Why? and the counterexample lead to the decisive operation."""

import pytest
from playwright.sync_api import expect

from simulator.engine.action import Action
from simulator.programs.replay import replay
from simulator.programs.runner import run_test
from tests.maelstrom import hosting

pytestmark = pytest.mark.proof

UNREPLICATED = """
    if kind == "cas" and (body["msg_id"] < 20 or store.get(body["key"]) != body["from"]):  # so that a read is the first to be stale
        reply(type="error", code=11)
    elif kind in ("write", "cas"):
        store[body["key"]] = body.get("value", body.get("to"))
        reply()
    else:
        reply(**({"value": store.get(body["key"])} if kind == "read" else {}))
"""
FORGETFUL = "reply(**({'txn': body['txn']} if kind == 'txn' else {}))"


def opened(page, folder, handler, **options):
    node = hosting.program(folder, handler, "store = {}")
    replayed = replay(run_test(hosting.trial(node, nodes=("n0", "n1"), time_limit_s=4, deterministic=True, **options)), with_trace=True)
    (folder / "run.html").write_text(replayed.html(), encoding="utf-8")
    page.goto((folder / "run.html").as_uri())
    return replayed


def expect_cursor_at(page, operation):
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", f"{operation['completed_ns'] / 1e9:.3f}")


def test_why_and_the_counterexample_stay_at_the_stale_read(page, tmp_path):
    replayed = opened(page, tmp_path, UNREPLICATED, workload="lin-kv", actions=(Action(10**9, "partition", params={"groups": "n0|n1"}),))
    read = replayed.history[replayed.results["checks"][0]["decisive"]]
    node, inspector = f"n{(int(read['client'][1:]) - 1) % 2}", page.locator(".inspector")
    assert read["completed_ns"] < 2 * 10**9
    expect(inspector.get_by_role("row", name="nemesis")).to_contain_text("scheduled: partition")
    inspector.get_by_role("button", name="Why?").click()
    expect_cursor_at(page, read)
    expect(inspector.locator("h2")).to_contain_text(node)
    expect(inspector.locator(".explained-check")).to_contain_text(f"Stale read: {node} returned")
    expect(inspector.locator(".why-step").last).to_contain_text(f"{read['client']} received read_ok")

    page.get_by_role("slider", name="Time").press("End")
    inspector.get_by_role("button", name="Show the counterexample").click()
    expect_cursor_at(page, read)
    expect(page.locator(".verdict-part .decisive")).to_contain_text(f"{read['client']}@{node}")
    expect(page.locator(".history-list th").nth(2)).to_have_text("Node")
    expect(page.locator(".history-list tr[aria-current] td").nth(2)).to_have_text(node)
    chart, cursor = (page.locator(f".history .spacetime-{name}").bounding_box() for name in ("canvas", "cursor"))
    assert 0.7 < (cursor["x"] - chart["x"]) / chart["width"] < 0.9  # in the whole run, it would be in the first half


@pytest.mark.soak
def test_a_warning_of_a_valid_test_has_a_counterexample(page, tmp_path):
    replayed = opened(page, tmp_path, FORGETFUL, workload="txn-rw-register", consistency_models=("read-committed",))
    wrong = replayed.history[replayed.results["warnings"][0]["decisive"]]
    page.locator(".inspector .promise", has_text="ever read another").get_by_role("button", name="Show the counterexample").click()
    expect_cursor_at(page, wrong)
    expect(page.locator(".verdict-part .decisive")).to_contain_text(f"T{wrong['id']} [")
