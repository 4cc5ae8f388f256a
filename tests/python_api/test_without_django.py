"""The stage, the Python API and the terminal in a process in which importing Django raises an error."""

import pytest

from tests.fresh_process import python

pytestmark = pytest.mark.proof

WITHOUT_DJANGO = """
import sys

class Refusing:
    def find_spec(self, name, path=None, target=None):
        if name.partition(".")[0] == "django" or name.startswith(("simulator.runs", "simulator.web")):
            raise RuntimeError(f"{name} was imported")

sys.meta_path.insert(0, Refusing())
"""
STAGE = """
from simulator.reports.language import override
from simulator.scenarios.document import bare, parse
from simulator.stage import codec
from simulator.inputs.documents import checked_journal
from simulator.inputs.simulation_inputs import Inputs, named_inputs
from simulator.stage.explanation import in_words
from simulator.stage.lanes import play_lane, stage_file
from simulator.stage.page_data import read_only_data

def in_both(make):
    with override("zh-hans"):
        chinese = make()
    return make(), chinese

def check(key, target):
    document = parse(bare(named_inputs(key).document.document()) | {"warm_up_s": 0, "actions": [], "duration_s": 2})
    journal = checked_journal(document, [{"at_ns": 10**9, "kind": "crash", "target": target}])
    lane = play_lane(Inputs(document, journal=journal, seed=7))
    assert lane.run.digest != play_lane(Inputs(document, seed=7)).run.digest
    assert [codec.unpack(payload)["number"] for payload in lane.payloads] == list(range(lane.run.segment_count))

    english, chinese = in_both(lambda: read_only_data([lane.run]))
    assert english["runs"][0]["seed"] == 7 and english["runs"][0]["journal"][0]["target"] == target
    assert english["system"]["summary"].isascii() and not chinese["system"]["summary"].isascii()
    if document.facts.kernel == "actors":
        crash = next(why for why in lane.explanations([]) if why["at_ns"] == 10**9)
        english, chinese = in_both(lambda: in_words(crash)["slice"][-1]["sentence"])
        assert target in english and not chinese.isascii()
    assert stage_file([lane]).startswith("<!doctype html>")

check("raft-first-election", "server-0")
check("calm", "server-1")
check("architecture-account-limit", "orders-0")
"""
API = """
import distviz
from distviz.__main__ import main
from simulator.reports.language import override

assert "<iframe" in distviz.simulate("paxos-one-proposer")._repr_html_()
assert len(distviz.compare("paxos-duel", {"a": {}, "b": {"network.loss": 0.1}}).runs) == 2
assert not distviz.hunt("paxos-bug", seeds=40, jobs=1).ok
assert not distviz.check(distviz.simulate("raft-stale-read")).ok
short = {"duration_s": 2, "warm_up_s": 0}
result = distviz.experiment("calm", {"arrivals.rate_per_s": [20, 40]}, options=short | {"title": "<b>"}, seeds=2, jobs=1)
assert '<html lang="en">' in result.html() and "<h1>&lt;b&gt;</h1>" in result.html() and "<svg" in result.chart()
with override("zh-hans"):
    assert "How to reproduce" not in result.html()
try:
    main(["simulate", "paxos-duel", "--preset", "nginx"])
except SystemExit as exit:
    print(exit.code)
"""


def test_the_stage_the_python_api_and_a_failing_command_need_no_django():
    assert python(WITHOUT_DJANGO + STAGE + API) == "1\n"
