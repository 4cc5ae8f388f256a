"""Pages for a folder of custom systems: each reflects the current files and reports their errors."""

import os
import subprocess
import sys

import pytest
from django.test import Client

from simulator.custom_systems import folder
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.models import Scenario, State
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.worker import execute
from tests.own_folder import example, opened
from tests.web.conftest import DOCUMENT, who_of

pytestmark = [pytest.mark.proof, pytest.mark.django_db]
RING = example("add-a-system.md")
SCENARIO = {"format": "distviz-scenario/1", "system": "token_ring", "title": "Ring", "duration_s": 1}


@pytest.fixture
def own(tmp_path, settings):
    """A folder with the manual's token ring, set as DISTVIZ_SYSTEMS."""
    settings.DISTVIZ_SYSTEMS = str(tmp_path)
    with opened(tmp_path) as systems:
        (tmp_path / "token_ring.py").write_text(RING)
        yield systems


@pytest.fixture
def reader(own):
    """A client that opens pages while the folder is in use."""
    client = Client()
    client.get("/recordings/")
    return client


def test_home_page_lists_custom_systems(reader, own):
    text = reader.get("/").content.decode()
    assert "Custom systems" in text and str(own.path) in text and ">Token ring</button>" in text
    answer = reader.post("/scenarios/token-ring/")
    assert answer.status_code == 302 and answer["Location"].startswith("/runs/")


def test_system_page_shows_its_file_path(reader, own):
    assert f"{own.path}/token_ring.py" in reader.get("/systems/token_ring/").content.decode()
    assert str(own.path) not in reader.get("/systems/raft/").content.decode()


def test_syntax_error_is_shown_with_its_line_until_fixed(reader, own):
    (own.path / "token_ring.py").write_text(RING.replace("def begin(self) -> None:", "def begin(self) -> None"))
    for page in ("/", "/runs/", "/systems/raft/", "/systems/token_ring/", "/scenarios/token-ring/"):
        answer = reader.get(page)
        text = answer.content.decode()
        assert answer.status_code == 200 and "token_ring.py, line 30:" in text and "<code>def begin(self) -&gt; None</code>" in text, page
    refused = reader.post("/api/runs/", {"document": SCENARIO}, "application/json")
    assert refused.status_code == 409 and refused.json()["error"].startswith("token_ring.py, line 30: SyntaxError")
    assert reader.post("/api/runs/", {"document": DOCUMENT}, "application/json").status_code == 201
    (own.path / "token_ring.py").write_text(RING)
    assert "token_ring.py, line" not in reader.get("/").content.decode()


def test_error_is_shown_in_chinese(reader, own):
    (own.path / "token_ring.py").write_text("while\n")
    assert "token_ring.py 第 1 行" in reader.get("/", headers={"accept-language": "zh-hans"}).content.decode()


def test_exception_in_custom_code_is_reported_with_its_line(reader, own):
    picky = RING.replace("return {f", "if config.nodes == 7:\n        raise KeyError(config.nodes)\n    return {f")
    (own.path / "token_ring.py").write_text(picky)
    refused = reader.post("/api/runs/", {"document": SCENARIO | {"config": {"nodes": 7}}}, "application/json")
    assert refused.status_code == 409 and "token_ring.py, line 77: KeyError: 7" in refused.json()["error"]


def test_pages_still_open_after_custom_system_is_removed(reader, own):
    reader.get("/")
    run = create_run(SCENARIO, who_of(reader))
    create_hunt(SCENARIO, who_of(reader), seeds=1)
    execute(run.pk, "a task")
    own.remove("token_ring.py")
    folder._current.clear()
    visitor = Client(headers={"cookie": reader.cookies.output(header="", sep=";").strip()})
    for page in ("/", "/runs/", f"/api/runs/{run.pk}/", "/hunts/"):
        assert visitor.get(page).status_code == 200, page
    stage = visitor.get(f"/runs/{run.pk}/")
    assert stage.status_code == 409 and "The system token_ring is not available." in stage.content.decode()
    run.refresh_from_db()
    assert run.state == State.DONE


def test_removing_a_file_removes_only_its_scenarios(reader, own):
    reader.get("/")
    before = set(Scenario.objects.values_list("key", flat=True))
    own.remove("token_ring.py")
    reader.get("/")
    assert before - set(Scenario.objects.values_list("key", flat=True)) == {"token-ring"}


def test_deployed_mode_ignores_folder(tmp_path):
    environment = os.environ | {"DISTVIZ_OPEN": "0", "DISTVIZ_SYSTEMS": str(tmp_path), "SECRET_KEY": "x" * 50}
    command = [sys.executable, "-c", "from distviz import settings; print(repr(settings.DISTVIZ_SYSTEMS))"]
    said = subprocess.run(command, capture_output=True, text=True, check=True, env=environment)
    assert said.stdout == "''\n"
