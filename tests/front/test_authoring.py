"""The admin's form gives back all that it was given, and warns of a story that was written for another setup."""

import json

import pytest

from simulator.runs import service
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin


@pytest.fixture
def run(page, site):
    """Runs the body of a JavaScript function of `given`, with the form's modules at hand."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda body, given: page.evaluate(f"""async (text) => {{
        const {{ toForm, toDocument }} = await import("/static/distviz/authoring/scenario.js");
        const {{ StoryWarning, withNewBeat }} = await import("/static/distviz/authoring/beats.js");
        const given = JSON.parse(text);
        {body}
    }}""", json.dumps(given))


def schema_of(document):
    return {"schema": next(system["schema"] for system in service.systems() if system["key"] == document.system)}


@pytest.mark.proof
def test_every_built_in_scenario_comes_out_of_the_form_as_it_went_in(run):
    for key, document in builtin().items():
        given = [document.document(), schema_of(document)]
        back = parse(run("return JSON.stringify(toDocument(toForm(...given)));", given))
        in_order = sorted(given[0]["actions"], key=lambda action: action["at_ns"])
        assert back.document() | {"watch_for": ""} == given[0] | {"watch_for": "", "actions": in_order}, key
        assert all(back.told(language) == document.told(language) for language in ("en", "zh-hans")), key


def test_a_new_moment_takes_over_the_button_and_a_changed_setup_names_the_moments_to_check(run):
    document = builtin()["raft-isolated-leader"]
    turns, unchanged, changed = run("""
        const base = toForm(...given);
        const warning = (now) => StoryWarning({ form: { document: { value: now }, base: { value: base } } })?.props.children ?? null;
        const beats = base.beats.map((beat, index) => (index === 1 ? { ...beat, text: { en: "Mine", "zh-hans": "" } } : beat));
        return [withNewBeat(base.beats.slice(-2), 60).map(({ turn }) => Boolean(turn)), warning({ ...base, title: "Mine" }),
                warning({ ...base, beats, config: { ...base.config, servers: 7 } })];""", [document.document(), schema_of(document)])
    assert turns == [False, False, True] and unchanged is None
    assert changed.endswith("may no longer be accurate: 1, 3, 4, 5.")
