"""On a desktop, the legend of every built-in scenario is one short line, and unfolds to explain every mark.

The load balancer and the architecture are left out: their legends are fixed lists in HTML.
"""

import pytest

from simulator.scenarios.library import builtin
from tests.front.actor_picture import DESK, LONGEST_LEGEND, Probe
from tests.front.fake_cluster import FakeCluster
from tests.front.log_picture import Log, S

LONGEST_UNFOLDED = 15
FAULTS = {"link down", "link down one way", "cut off", "old leader", "no quorum", "≠ logs diverge", "crashed"}
SHARED = [key for key, scenario in builtin().items() if scenario.system not in ("load_balancer", "architecture", "replicated_log")]
LOGS = [key for key, scenario in builtin().items() if scenario.system == "replicated_log"]


def moments(key: str) -> list[int]:
    """The beats of a scenario and four times across its run, in ns."""
    scenario = builtin()[key]
    beats = [min(beat["at_ns"], scenario.duration_ns - 1) for beat in scenario.document().get("beats") or []]
    return beats + [scenario.duration_ns * eighths // 8 - 1 for eighths in (1, 3, 5, 8)]


@pytest.mark.proof
@pytest.mark.parametrize("key", SHARED)
def test_legend_is_one_line_that_keeps_the_faults(page, site, key):
    for legend in Probe(page, site, key).call("legendSurvey", *DESK, moments(key)):
        assert len(legend["shown"]) <= LONGEST_LEGEND and not legend["wrapped"], legend
        assert len(legend["all"]) <= LONGEST_UNFOLDED and not legend["missing"], legend
        assert FAULTS.intersection(legend["all"]) <= set(legend["shown"]), legend


@pytest.mark.proof
@pytest.mark.parametrize("key", LOGS)
def test_legend_of_a_replicated_log_is_one_line(page, site, key):
    log = Log(page, site, FakeCluster(key))
    for at_ns in moments(key):
        legend = log.drawn(at_ns / S, DESK)["legend"]
        assert 0 < len(legend) <= LONGEST_LEGEND and legend[-1]["top"] < legend[0]["bottom"], [item["text"] for item in legend]
