"""The admin form round-trips scenarios and leaves out texts that were written for a different setup."""

import json

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from simulator.stage.systems import systems
from tests.front.blank_page import open_blank

pytestmark = pytest.mark.slow


@pytest.fixture
def run(page, site):
    """Run a JavaScript function body with `given` and the form's modules in scope."""
    open_blank(page, site)
    return lambda body, given: page.evaluate(
        f"""async (text) => {{
        const {{ toForm, toDocument }} = await import("/static/distviz/authoring/scenario.js");
        const {{ withNewBeat }} = await import("/static/distviz/authoring/beats.js");
        const given = JSON.parse(text);
        {body}
    }}""",
        json.dumps(given),
    )


def schema_of(document):
    return {"schema": next(system["schema"] for system in systems() if system["key"] == document.system)}


@pytest.mark.proof
@pytest.mark.parametrize("every", [8, pytest.param(1, marks=pytest.mark.soak)])
def test_builtin_scenarios_round_trip_through_the_form(run, every):
    for key, document in list(builtin().items())[::every]:
        given = [document.document(), schema_of(document)]
        back = parse(run("return JSON.stringify(toDocument(toForm(...given)));", given))
        in_order = sorted(given[0]["actions"], key=lambda action: action["at_ns"])
        assert back.document() | {"watch_for": ""} == given[0] | {"watch_for": "", "actions": in_order}, key
        assert all(back.told(language) == document.told(language) for language in ("en", "zh-hans")), key


def test_new_beat_takes_over_button(run):
    document = builtin()["raft-isolated-leader"]
    body = "return withNewBeat(toForm(...given).beats.slice(-2), 60).map(({ turn }) => Boolean(turn));"
    assert run(body, [document.document(), schema_of(document)]) == [False, False, True]


def test_a_copy_with_another_setup_has_only_its_edited_beats_unless_the_rest_is_kept(run):
    document = builtin()["raft-isolated-leader"]
    body = """const { toSaved } = await import("/static/distviz/authoring/copied_texts.js");
        const original = toForm(...given);
        const copy = { ...original, seed: 77 };
        const beats = copy.beats.with(1, { ...copy.beats[1], text: { ...copy.beats[1].text, en: "Mine" } });
        const save = (each, value) => JSON.stringify(toDocument(toSaved(each, { original, isKept: { value } })));
        return [save(original, false), save(copy, true), save(copy, false), save({ ...copy, beats }, false)];"""
    unchanged, kept, dropped, edited = (parse(text).document() for text in run(body, [document.document(), schema_of(document)]))
    assert unchanged["beats"] == kept["beats"] == document.document()["beats"]
    assert not dropped.get("beats")
    assert [beat["text"] for beat in edited["beats"]] == ["Mine"]


def test_a_copy_with_another_setup_keeps_only_the_texts_that_were_edited(run):
    document = builtin()["raft-isolated-leader"]
    body = """const { withoutOutdated } = await import("/static/distviz/authoring/copied_texts.js");
        const original = toForm(given.document, given.system);
        const edited = { ...original, text: { ...original.text, en: "Mine" } };
        return [edited, { ...edited, seed: 77 }].map((copy) => toDocument(withoutOutdated(copy, original)));"""
    unchanged, changed = run(body, {"document": document.document(), "system": schema_of(document)})
    assert unchanged["watch_for"] and unchanged["text"]["zh-hans"]
    assert (changed["text"], changed["watch_for"], changed.get("summary")) == ("Mine", "", None)
