"""A sizing of a pool with several groups of servers says how many servers there are in total."""

import pytest

from simulator.scenarios.document import FORMAT, parse
from simulator.studies.experiment.server_groups import main_group, pool_size
from simulator.studies.experiment.verdict.sizing_claims import size_sentence
from tests.studies.experiments import report_of

PLAN = {"axes": [], "sizing": {"servers": "servers.1.count", "low": 1, "high": 9, "percentile": 0.99, "below_ms": 100, "lost": 0}}


def pool(*groups):
    return parse({"format": FORMAT, "system": "load_balancer", "config": {"servers": list(groups)}})


def test_the_largest_active_group_is_sized_and_the_total_is_reported():
    document = pool({"count": 2}, {"count": 3}, {"count": 5, "backup": True}, {"count": 1, "speed": 0.5})
    assert main_group(document) == "servers.1.count"
    size = {"at": [], "servers": 4, "over": True, "probes": [], "pool": pool_size(document, PLAN, [], 4)}
    assert report_of(document, PLAN, {"sizes": [size]}).headline.endswith("is 4 in group 2, or 7 in total (now: 6).")


def test_a_single_active_group_needs_no_total():
    document = pool({"count": 2, "backup": True}, {"count": 3})
    assert pool_size(document, PLAN, [], 4) is None


def test_the_total_follows_an_axis_that_varies_another_group():
    plan = PLAN | {"axes": [{"path": "servers.0.count", "values": [1, 5]}]}
    assert pool_size(pool({"count": 2}, {"count": 3}), plan, [1], 4) == {"group": 2, "total": 9, "today": 5}


@pytest.mark.parametrize(
    ("servers", "probed", "undecided", "text"),
    [
        (4, 3, False, "4 is enough, and 3 is not."),
        (4, 3, True, "4 is enough, and the result for 3 is inconclusive."),
        (None, 9, False, "Even 9 is not enough."),
        (None, 9, True, "No tested value was shown to meet the SLO: the result for 9 is inconclusive."),
    ],
)
def test_an_inconclusive_count_is_not_called_insufficient(servers, probed, undecided, text):
    size = {"at": [], "servers": servers, "over": True, "probes": [{"servers": probed, "holds": False, "undecided": undecided}]}
    assert size_sentence(PLAN["sizing"], size) == text
    report = report_of(pool({"count": 2}, {"count": 3}), PLAN, {"sizes": [size]})
    assert report.severity == ("ok" if servers else "undecided" if undecided else "failure")
