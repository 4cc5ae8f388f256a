"""A release's diagrams keep their positions and its questions their answers, and its copied components can be pasted."""

import json

import pytest

from simulator.scenarios.document import parse
from tests.released import clipboard
from tests.released.asking import post
from tests.released.compare import differences
from tests.released.conftest import copies

pytestmark = pytest.mark.slow


def exported(server, id: str) -> dict:
    return server.client().get(f"/api/runs/{id}/document.json").json()


@copies(since="6212eb7e", quick=[], proof=["6212eb7e"])
def test_positions_are_kept_and_can_be_changed(server):
    kept, run = server.release.kept, server.release.runs["workbench"]
    assert server.client().get(f"/api/scenarios/{kept['scenarios']['workbench']}/").json()["document"]["positions"] == kept["positions"]
    assert exported(server, run["id"])["scenario"]["positions"] == kept["positions"]
    moved = kept["positions"] | {"db": [8, 16]}
    assert server.client().patch(f"/api/runs/{run['id']}/layout/", {"positions": moved}, "application/json").status_code == 200
    after = exported(server, run["id"])
    assert (after["scenario"]["positions"], after["digest"]) == (moved, run["digest"])


@copies(since="6212eb7e")
def test_questions_keep_their_state(server):
    stored = server.release.owned(server.release.author, "experiments")
    for name, id in server.release.kept["questions"].items():
        assert server.client().get(f"/api/questions/{id}/").json()["state"] == stored[id]["state"], name


@copies(since="6212eb7e", quick=[], proof=["6212eb7e"])
def test_recommendation_of_a_stored_question_can_be_applied(server):
    before = server.release.document("exports/question-size")
    run = server.finished(post(server.client(), f"/api/questions/{before['id']}/apply/", {})["run"]["id"])
    parts = exported(server, run["id"])["scenario"]["config"]["parts"]
    assert differences(before["answer"]["change"]["config"]["parts"], parts, verbatim=True) == []


@copies(since="6212eb7e", large=False)
def test_released_clipboard_text_is_pasted_as_a_valid_diagram(release):
    text, scenario = (release.folder / "components.json").read_text(encoding="utf-8"), release.document("workbench.scenario")["document"]
    assert json.loads(text)["format"] == "distviz-components/1"
    diagram = clipboard.pasted(text)["diagram"]
    config = {"parts": diagram["parts"], "links": diagram["links"]}
    pasted = parse(scenario | {"config": config, "positions": diagram["positions"]}).document()
    assert differences({name: scenario["config"][name] for name in config}, pasted["config"], verbatim=True) == []
    shifts = {(x - scenario["positions"][name][0], y - scenario["positions"][name][1]) for name, (x, y) in pasted["positions"].items()}
    assert len(shifts) == 1 and pasted["positions"].keys() == scenario["positions"].keys()
