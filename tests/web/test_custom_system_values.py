"""A custom system with unusual values or a risky pattern runs in the worker, and every view of the run works."""

import pytest

from simulator.runs.runs.worker import execute
from tests.own_folder import opened
from tests.released.custom_systems.corpus import CASES
from tests.released.custom_systems.results import scenario

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::simulator.engine.custom.node_warnings.NodeWarning")]

VIEWS = ("summary/", "segments/50/", "segments/50/?v=2", "messages.csv", "messages.json", "history.edn", "history.json", "shiviz.log")
MORE_VIEWS = ("chrome-trace.json", "series.csv", "document.json", "why/?event=20")


def computed(visitor, url: str, body: dict) -> dict:
    made = visitor.post(url, body, content_type="application/json")
    assert made.status_code == 201, made.content
    execute(made.json()["id"], "a task")
    run = visitor.get(f"/api/runs/{made.json()['id']}/").json()
    assert run["state"] == "done", run["error"]
    return run


@pytest.fixture
def run_of(visitor, tmp_path):
    with opened(tmp_path) as folder:

        def run(name: str) -> dict:
            folder.save("ring.py", CASES[name].source())
            return computed(visitor, "/api/runs/", {"document": scenario("ring", "faults")})

        yield run


def test_warning_is_in_the_summary_in_the_language_of_the_reader(visitor, run_of):
    url = f"/api/runs/{run_of('append')['id']}/"
    assert visitor.get(url).json()["summary"]["warnings"] == ["Peer.x was mutated in place: assign a new value to the field instead."]
    (chinese,) = visitor.get(url, headers={"Accept-Language": "zh-hans"}).json()["summary"]["warnings"]
    assert "Peer.x" in chinese and not chinese.isascii()


@pytest.mark.proof
@pytest.mark.soak_except("bytes_stored", "huge_int_stored", "infinity_stored")
@pytest.mark.parametrize(
    "name", ["bytes_stored", "huge_int_stored", "infinity_stored", "nested", "dataclass_message", "cluster_counter", "role_changes"]
)
def test_every_view_and_a_branch_work(visitor, run_of, name):
    url = f"/api/runs/{run_of(name)['id']}/"
    for view in (*VIEWS, *MORE_VIEWS):
        response = visitor.get(url + view)
        assert response.status_code == 200, (view, response.content)
        assert response.getvalue() or view == "history.edn"  # not every case has clients
    branch = computed(visitor, url + "branch/", {"at_ns": 80_000_000, "action": {"kind": "crash", "target": "peer-2"}})
    assert branch["summary"]["messages"]["down"] > 0
