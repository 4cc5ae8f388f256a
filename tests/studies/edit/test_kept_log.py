"""An editor receives and parses its log once, with the results of a fresh reading, and a stale reading stops."""

from base64 import b64encode

import pytest

from simulator.importers.logs import pools
from simulator.importers.proxies.log_routing import LogRouting
from simulator.studies.edit.editor.scheduler import Scheduler
from tests.studies.edit.comparing import SHOP, compare, write_log
from tests.studies.edit.scheduling import HASTY, LOG, SMALL, ask, drain, files, list_results, open_shop

pytestmark = pytest.mark.slow

NAME_ONLY = {"name": LOG["name"]}


@pytest.fixture
def passes(monkeypatch):
    """It gets an item for each pass over a log."""
    calls, parse = [], pools.parse_log
    monkeypatch.setattr(pools, "parse_log", lambda *arguments: calls.append(1) or parse(*arguments))
    return calls


@pytest.mark.parametrize("conditions", [{"objective": {"percentile": 0.9, "below_ms": 700}}, {"traffic": {"workers": 2}}])
def test_other_conditions_reuse_the_parsed_log_and_get_the_result_of_a_fresh_reading(passes, conditions):
    scheduler = Scheduler()
    open_shop(scheduler, log=LOG, traffic={"workers": 5})
    open_shop(scheduler, log=LOG)
    open_shop(scheduler, log=NAME_ONLY, **conditions)
    result = list_results(ask(scheduler, "edit", files(HASTY)))[-1]
    assert len(passes) == 1
    assert result == compare(SHOP, HASTY, write_log(), **SMALL | conditions).document()


def test_another_base_routes_the_kept_bytes_itself_even_after_a_failed_open():
    routed = SHOP.replace("    location / {", "    location /search { return 404; }\n    location / {")
    scheduler = Scheduler()
    open_shop(scheduler, log=LOG)
    first, last = ask(scheduler, "open", files("}") | {"log": LOG})
    assert (first["reply"], last["error"]["field"]) == ({"has_log": True}, "file")
    open_shop(scheduler, routed, NAME_ONLY)
    assert list_results(ask(scheduler, "edit", files(routed)))[-1] == compare(routed, routed, write_log(), **SMALL).document()


def test_a_log_is_forgotten_when_it_is_removed_or_replaced(passes):
    scheduler = Scheduler()
    open_shop(scheduler, log=LOG)
    open_shop(scheduler, log=LOG | {"content": b64encode(write_log(2000)).decode()})
    assert [len(recording.arrival_ns) for recording in scheduler.session.baseline.inputs.values()] == [2000]
    open_shop(scheduler)
    assert open_shop(scheduler, log=NAME_ONLY)["error"]["field"] == "log"


def test_a_newer_open_stops_a_reading_at_the_next_request_that_it_routes(monkeypatch):
    def replace_open():
        if len(routed) == 100 and scheduler.list_unfinished() == [1]:
            scheduler.ask(2, "open", files(SHOP) | {"conditions": SMALL})

    routed, route = [], LogRouting.number_choice
    monkeypatch.setattr(LogRouting, "number_choice", lambda *arguments: routed.append(1) or route(*arguments))
    rows = [row.replace(b"/cart", b"/cart/%d" % number) for number, row in enumerate(write_log().split(b"\n"))]
    scheduler = Scheduler(replace_open)
    scheduler.ask(1, "open", files(SHOP) | {"log": LOG | {"content": b64encode(b"\n".join(rows)).decode()}})
    assert drain(scheduler)[-1] == {"id": 2, "done": True}
    assert len(routed) == 100
