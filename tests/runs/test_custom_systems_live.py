"""The custom systems folder on the full stack: the web server and the workers pick up saved files without a restart."""

import pytest

from tests.own_folder import example
from tests.stack import Stack, Visitor, wait_until

pytestmark = [pytest.mark.proof, pytest.mark.stack]
RING = example("add-a-system.md")
SCENARIO = {"format": "distviz-scenario/1", "system": "token_ring", "title": "Ring", "duration_s": 1}


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    """The full stack, with a folder that contains the token ring example from the manual."""
    folder = tmp_path_factory.mktemp("systems")
    (folder / "token_ring.py").write_text(RING)
    stack = Stack(tmp_path_factory.mktemp("own"), DISTVIZ_SYSTEMS=str(folder))
    stack.folder_of_systems = folder
    yield stack.start()
    stack.stop()


def ended(person: Visitor) -> dict:
    """Start a token ring run and return it once it has ended."""
    made = person.post("/api/runs/", {"document": SCENARIO})

    def over():
        run = person.json(f"/api/runs/{made['id']}/")
        return run if run["state"] in ("done", "failed") else None

    return wait_until(over, what="the run to end")


def test_saved_code_is_hot_reloaded(own):
    person, file, before = Visitor(own), own.folder_of_systems / "token_ring.py", own.pids()
    first = ended(person)
    file.write_text(RING.replace("quantity(5,", "quantity(3,"))
    second = ended(person)
    assert (first["state"], second["state"], len(first["nodes"]), len(second["nodes"])) == ("done", "done", 5, 3)
    assert first["digest"] != second["digest"] and first["engine_version"] != second["engine_version"]
    file.write_text(RING.replace("ring = self.roster", "ring = self.rooster"))
    third = ended(person)
    assert third["state"] == "failed" and third["error"].startswith("token_ring.py, line 52: AttributeError")
    file.write_text(RING)
    assert ended(person)["digest"] == first["digest"]
    assert {name: own.pids()[name] for name in ("web", "worker")} == {name: before[name] for name in ("web", "worker")}
