"""REST and the hunt page for hunts that check nothing, have no faults or raise an exception."""

import pytest

from simulator.runs.hunts.creation import create_hunt, hunt_json, proposed_hunt
from simulator.runs.models import Hunt
from tests.own_folder import example, opened
from tests.runs.conftest import PROTOCOL
from tests.web.conftest import who_of
from tests.web.test_hunts import finish, steps  # noqa: F401 (an autouse fixture)

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
COMMIT = {"format": "distviz-scenario/1", "system": "two_phase_commit", "duration_s": 1}


@pytest.mark.proof
def test_unchecked_seeds_are_shown_and_are_no_pass(visitor):
    def shown():
        return visitor.get(f"/api/hunts/{hunt.pk}/").json()["unchecked"], visitor.get(f"/hunts/{hunt.pk}/").content.decode()

    hunt = finish(create_hunt(COMMIT, who_of(visitor), 3, model="linearizable"))
    count, page = shown()
    assert count == 3 and "Nothing was checked in 3 seeds: the history is empty, or undecided" in page and "tag ok" not in page
    assert "hunt-answer unknown" in page and "nothing checked" in visitor.get("/hunts/").content.decode()
    Hunt.objects.update(tally=hunt.tally | {"unchecked": 1})
    assert "not violated in 2 seeds, and 1 more could not be checked." in shown()[1]
    Hunt.objects.update(tally={key: value for key, value in hunt.tally.items() if key != "unchecked"})  # from an earlier release
    count, page = shown()
    assert count == 0 and "hunt-answer ok" in page


def test_the_next_seeds_keep_a_fault_rate_of_zero(visitor):
    hunt = create_hunt(PROTOCOL, who_of(visitor), 1, config={"nemesis": {"rate_per_s": 0}})
    assert proposed_hunt(hunt.document, hunt)["config"]["nemesis"]["rate_per_s"] == 0


def test_an_exception_in_a_custom_system_names_its_seed(visitor, tmp_path):
    with opened(tmp_path) as folder:
        folder.save("token_ring.py", example("add-a-system.md").replace("self.working = True", "self.working = 1 // 0"))
        hunt = finish(create_hunt({"format": "distviz-scenario/1", "system": "token_ring"}, who_of(visitor), 2, first_seed=7))
        error = hunt_json(hunt, who_of(visitor))["error"]
    assert error.startswith("token_ring.py, line") and error.endswith("(seed 7)")
