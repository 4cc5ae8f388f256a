"""The terminal and Python give the report that the web application gives for the same question."""

import json

import pytest

import distviz
from simulator.studies.question import recovery_setup
from tests.studies.questions import single, storm
from tests.terminal.screens import flat, piped
from tests.web.stress import post, take_step

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

GUESSED = single(70, options={"guessed": ["cores"]})


@pytest.mark.parametrize(
    ("document", "question", "component", "mitigation"),
    [
        (GUESSED, "slower", "api", None),
        (single(150), "size", "api", None),
        ("architecture-cold-starts", "warm", "thumbnails", None),
        (storm(), "recovery", "api", "load_shedding"),
    ],
)
def test_every_interface_gives_the_same_answer(visitor, tmp_path, monkeypatch, document, question, component, mitigation):
    monkeypatch.setattr(recovery_setup, "GRIDS", ((2, 4, 1), (2, 4, 1)))
    scenario = distviz.load_scenario(document)
    body = {"document": scenario.to_dict(), "question": question, "component": component, "mitigation": mitigation}
    started = post(visitor, "/api/questions/", body).json()
    assert not all(take_step(started) for _step in range(500)), "the question is never answered"
    key = started["id"]
    served = visitor.get(f"/api/questions/{key}/").json()

    answer = distviz.ask(scenario, question, component, mitigation=mitigation, jobs=1)
    assert answer.summary == {name: served[name] for name in answer.summary.keys() - {"calibration"}} | {"calibration": None}
    assert answer.report.document() == served["report"]
    assert answer.csv() == visitor.get(f"/api/questions/{key}/results.csv").content.decode()

    (path := tmp_path / "diagram.json").write_text(json.dumps(scenario.to_dict()))
    words = ["ask", path, question, *filter(None, [component]), *["--mitigation", mitigation] * bool(mitigation), "--jobs", "1"]
    report, text = served["report"], flat(piped(*words, "-o", tmp_path / "answer.json"))
    sentences = [
        report["headline"],
        report["conditions"],
        report["basis"],
        *report["warnings"],
        *(item["title"] for item in report["findings"]),
    ]
    assert [sentence for sentence in sentences if flat(sentence) not in text] == []
    assert json.loads((tmp_path / "answer.json").read_text()) == answer.summary
