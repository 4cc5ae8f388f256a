"""The admin form round-trips scenarios and warns when a story was written for a different setup."""

import json

import pytest

from simulator.runs import service
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin

pytestmark = pytest.mark.slow


@pytest.fixture
def run(page, site):
    """Run a JavaScript function body with `given` and the form's modules in scope."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda body, given: page.evaluate(
        f"""async (text) => {{
        const {{ toForm, toDocument }} = await import("/static/distviz/authoring/scenario.js");
        const {{ StoryWarning, withNewBeat }} = await import("/static/distviz/authoring/beats.js");
        const given = JSON.parse(text);
        {body}
    }}""",
        json.dumps(given),
    )


def schema_of(document):
    return {"schema": next(system["schema"] for system in service.systems() if system["key"] == document.system)}


@pytest.mark.proof
def test_builtin_scenarios_round_trip_through_the_form(run):
    for key, document in builtin().items():
        given = [document.document(), schema_of(document)]
        back = parse(run("return JSON.stringify(toDocument(toForm(...given)));", given))
        in_order = sorted(given[0]["actions"], key=lambda action: action["at_ns"])
        assert back.document() | {"watch_for": ""} == given[0] | {"watch_for": "", "actions": in_order}, key
        assert all(back.told(language) == document.told(language) for language in ("en", "zh-hans")), key


def test_new_beat_takes_over_button_and_setup_change_lists_stale_beats(run):
    document = builtin()["raft-isolated-leader"]
    turns, unchanged, changed = run(
        """
        const base = toForm(...given);
        const warning = (now) => StoryWarning({ form: { document: { value: now }, base: { value: base } } })?.props.children ?? null;
        const beats = base.beats.map((beat, index) => (index === 1 ? { ...beat, text: { en: "Mine", "zh-hans": "" } } : beat));
        return [withNewBeat(base.beats.slice(-2), 60).map(({ turn }) => Boolean(turn)), warning({ ...base, title: "Mine" }),
                warning({ ...base, beats, config: { ...base.config, servers: 7 } })];""",
        [document.document(), schema_of(document)],
    )
    assert turns == [False, False, True] and unchanged is None
    assert changed.endswith("may no longer be accurate: 1, 3, 4, 5.")


def test_a_copy_with_another_setup_keeps_only_the_texts_that_were_edited(run):
    document = builtin()["raft-isolated-leader"]
    body = """const { withoutOutdated } = await import("/static/distviz/authoring/copied_texts.js");
        const original = toForm(given.document, given.system);
        const edited = { ...original, text: { ...original.text, en: "Mine" } };
        return [edited, { ...edited, seed: 77 }].map((copy) => toDocument(withoutOutdated(copy, original)));"""
    unchanged, changed = run(body, {"document": document.document(), "system": schema_of(document)})
    assert unchanged["watch_for"] and unchanged["text"]["zh-hans"]
    assert (changed["text"], changed["watch_for"], changed.get("summary")) == ("Mine", "", None)
