"""The requests with which the editor opens a stress test and the stage, as an interactive site answers them."""

import json

import pytest

from simulator.browser_engine.links import decoded
from simulator.scenarios.mistake import Mistake
from tests.in_browser.native import Worker, finish
from tests.studies.edit.comparing import SHOP, write_log
from tests.studies.edit.leaving import HASHED, IMPATIENT, SPLIT, Editor

pytestmark = pytest.mark.slow


def compute_table(reply):
    worker = Worker()
    return finish(worker, worker.ask("POST", "stress-tests/", reply["request"] | {"document": reply["document"]}))["stress"]


def test_a_link_with_example_traffic_has_the_editors_row():
    editor = Editor(SHOP, IMPATIENT, is_link=True)
    table = compute_table(editor.compare_strategies())
    assert [cell["values"]["failed_or_late"]["value"] for cell in table["rows"][0]["cells"]] == editor.list_shares()


def test_a_link_has_traffic_fitted_to_the_log_and_nothing_else_of_it():
    editor = Editor(SHOP, SPLIT, write_log(), is_link=True, tests=["crash"], traffic={"workers": 50})
    reply = editor.compare_strategies()
    config = reply["document"]["config"]

    assert reply["upload"] is None and "fitted" in reply["document"]["title"]["en"]
    assert not any(word in json.dumps(reply) for word in ("secret", "/search", "10.0.1", "recording"))
    assert config["arrivals"] == {"law": "poisson", "rate_per_s": pytest.approx(20, rel=0.01)}
    classes = [(each["share"], each["demand"] * config["service"]["mean_ms"]) for each in config["classes"]]
    assert classes == [(0.9, pytest.approx(50, rel=0.05)), (0.1, pytest.approx(600, rel=0.05))]
    assert compute_table(reply)["slo"]["text"] == editor.result["rows"][0]["slo"]["text"]


def test_a_link_cannot_hash_the_logs_addresses():
    with pytest.raises(Mistake) as refusal:
        Editor(SHOP, HASHED, write_log(), is_link=True, tests=["crash"]).compare_strategies()
    assert refusal.value.status == 409


@pytest.mark.parametrize("log", [None, write_log(1000)], ids=["example", "log"])
def test_the_lanes_of_a_link_have_their_own_servers_and_faults(log):
    editor = Editor(SHOP, SHOP.replace("    server 10.0.1.1:80 max_fails=0;\n", ""), log, is_link=True)
    reply = editor.open_stage("hang", actions=[{"at_ns": 10**9, "server": 2, "fault": "slow"}], load=2)
    link = decoded(Worker().ask("POST", "comparisons/", {"document": reply["document"], "lanes": reply["lanes"]})["id"])

    lanes = [link.document(lane) for lane in (0, 1)]
    assert [[action.target for action in lane.actions if action.at_ns == 10**9] for lane in lanes] == [["server-2"], ["server-1"]]
    assert lanes[0].config["arrivals"] == lanes[1].config["arrivals"]
    assert not log or lanes[0].config["arrivals"]["rate_per_s"] == pytest.approx(40, rel=0.01)
