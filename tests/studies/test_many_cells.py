"""Planning a large experiment is fast because it does not revalidate what cannot have changed."""

import pytest

from simulator.scenarios import action_validation
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.studies.experiment.plan import documents, planned

DOCUMENT = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Crashes",
    "duration_s": 100,
    "config": {"servers": [{"count": 4}]},
    "actions": [{"at_ns": second * 10**9, "kind": kind, "target": "server-3"} for second, kind in enumerate(["crash", "restart"] * 5)],
}


@pytest.fixture
def checked(monkeypatch):
    """The Actions that were checked."""
    seen, check = [], action_validation.check_action

    def counted(facts, options, raw, *more):
        seen.append(raw)
        return check(facts, options, raw, *more)

    monkeypatch.setattr(action_validation, "check_action", counted)
    return seen


def test_actions_are_checked_once_for_all_cells_with_the_same_servers(checked):
    document = parse(DOCUMENT)
    plan = planned(document, {"axes": [{"path": "arrivals.rate_per_s", "values": list(range(10, 60))}]})
    cells = list(documents(document, plan))
    assert len(cells) == 50 and all(cell.actions == document.actions for cell in cells)
    assert len(checked) == len(DOCUMENT["actions"])


def test_action_on_server_missing_from_a_cell_is_rejected(checked):
    with pytest.raises(Mistake) as mistake:
        planned(parse(DOCUMENT), {"axes": [{"path": "servers.0.count", "values": [4, 3]}]})
    assert mistake.value.field == "axes.0.values.1" and "server-3" not in str(mistake.value)
