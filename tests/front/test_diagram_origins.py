"""Measured, inferred and unknown values of an imported diagram: their marks on the canvas, and their fields in the editor."""

import pytest
from playwright.sync_api import expect

from simulator.scenarios import library
from simulator.scenarios.document import parse
from tests.front.architecture_picture import PICTURE, SIZES, call, evaluate
from tests.front.canvas import part
from tests.front.diagram_editor import more, sent

pytestmark = pytest.mark.slow

MEASURED = {"law": "empirical", "mean_ms": 2.0, "samples": "1 2 3"}
UNKNOWN_CORES = {"cores": 4, "guessed": ["cores"], "min_cores": 2}


def traced(name, *calls, **options):
    return {"kind": "service", "name": name, "endpoints": [{"steps": [{"do": "work", "time": MEASURED}, *calls]}], **options}


IMPORTED = {
    "parts": [
        {"kind": "clients", "name": "clients", "asks": [{"part": "web"}]},
        traced("web", call("orders"), min_threads=13, **UNKNOWN_CORES),
        traced("orders", call("db"), instances=2, threads=8, inferred=["threads"]),
        {"kind": "store", "name": "db", "read": MEASURED, **UNKNOWN_CORES},
    ],
    "links": [
        {"source": "web", "target": "orders", "min_pool_size": 9},
        {"source": "orders", "target": "db", "pool_size": 5, "inferred": ["pool_size"]},
    ],
}
DOCUMENT = {"format": "distviz-scenario/1", "system": "architecture", "config": IMPORTED, "duration_s": 5}
ORIGINS = """
  const { originTexts, originsOf } = await import("/static/distviz/systems/architecture/origins.js");
  return argument.map(([item, imported]) => originTexts(originsOf(item, imported)));"""


@pytest.fixture
def imported(sheet, monkeypatch):
    """The setup form of IMPORTED: the page and the bodies that it posts."""
    monkeypatch.setattr(library, "builtin", lambda: {"imported": parse(DOCUMENT)})
    return sheet("imported")


def test_origin_follows_from_the_options(page, site):
    rescaled = {"read": MEASURED | {"mean_ms": 5.0}, "instances": 2}
    cases = [
        ({"threads": None, "min_threads": 13}, None, ["threads: unknown, at least 13"]),
        ({"threads": 20, "min_threads": 13}, None, []),
        (UNKNOWN_CORES, None, ["cores: unknown, at least 2"]),
        (UNKNOWN_CORES | {"guessed": ["instances"]}, None, []),
        ({"pool_size": 5, "inferred": ["pool_size"]}, None, ["pool size: 5, inferred"]),
        ({"pool_size": None, "inferred": ["pool_size"]}, None, []),
        ({"read": MEASURED, "instances": 2}, None, ["times: measured"]),
        (rescaled, None, []),
        (rescaled, rescaled, ["times, instances: measured"]),
        (rescaled | {"instances": 3}, rescaled, ["times: measured"]),
        (rescaled | {"guessed": ["instances"]}, rescaled, ["times: measured"]),
    ]
    assert evaluate(page, site, None, ORIGINS, [case[:2] for case in cases]) == [case[2] for case in cases]


def test_service_without_work_shows_no_cores(page, site):
    body = f"""
      const {{ cardOf, guessedText }} = await import("{PICTURE}/card_model.js");
      return argument.map((part) => [cardOf(part).subtitles[0], guessedText(part)]);"""
    steps = [{"do": "pause"}, {"do": "together", "branches": [[{"do": "pause"}], [{"do": "work"}]]}]
    parts = [{"kind": "service", "name": "pay", "cores": 1, "guessed": ["cores"], "endpoints": [{"steps": [step]}]} for step in steps]
    assert evaluate(page, site, None, body, parts) == [["Service × 1", ""], ["Service · 1 core", "cores guessed"]]


@pytest.mark.proof
def test_canvas_marks_origins_and_explains_them_at_every_size(page, site):
    body = """
      return argument.map(([width, height]) => {
        const picture = recording(width, height);
        picture.draw(view(3e9));
        const tips = [{ component: "web" }, { arrow: ["web", "orders"] }].map((hit) => picture.tip(hit, picture.shown));
        return { faults: faults(picture), texts: picture.texts.map(({ text }) => text), tips };
      });"""
    drawings = evaluate(page, site, DOCUMENT, body, SIZES)
    assert {"✓  ? threads · cores", "✓  ≈ threads", "≈ pool", "measured", "inferred", "unknown"} <= set(drawings[0]["texts"])
    for drawing in drawings:
        assert drawing["faults"] == [] and "?" in drawing["texts"] and not any("guessed" in text for text in drawing["texts"])
        assert "threads: unknown, at least 13" in drawing["tips"][0] and "pool size: unknown, at least 9" in drawing["tips"][1]


@pytest.mark.proof
def test_unknown_limit_shows_its_bound_until_it_is_set_and_undo_brings_it_back(imported):
    page, posted = imported
    part(page, "web").click()
    threads, bound = page.get_by_label("Threads each", exact=True), page.get_by_text("Unknown, at least 13")
    expect(threads).to_have_attribute("placeholder", "unknown")
    expect(page.get_by_text("Measured in the traces: times")).to_be_visible()
    more(page, "Steps, autoscaling and more")
    expect(page.get_by_label("Speed", exact=True)).to_be_visible()
    expect(page.locator(".diagram-panel")).not_to_contain_text("Guessed")
    expect(page.get_by_text("Lower bound").or_(page.get_by_text("Inferred values"))).to_have_count(0)
    threads.fill("16")
    expect(bound).to_have_count(0)
    threads.press("Control+z")
    expect(bound).to_be_visible()
    page.get_by_role("button", name="Threads each: confirm that there is no limit").click()
    expect(threads).to_have_attribute("placeholder", "no limit")
    web = sent(page, posted)["parts"][1]
    assert web["threads"] is None and "min_threads" not in web and (web["min_cores"], web["guessed"]) == (2, ["cores"])


@pytest.mark.proof
def test_setting_or_confirming_a_value_removes_only_its_own_mark(imported):
    page, posted = imported
    part(page, "db").click()
    page.get_by_role("button", name="Cores each: confirm 4").click()
    part(page, "web").click()
    page.get_by_role("button", name="web calls orders").click()
    page.get_by_label("Timeout", exact=True).fill("300")
    expect(page.get_by_text("Unknown, at least 9")).to_be_visible()
    page.get_by_role("button", name="Connection pool size: confirm that there is no limit").click()
    part(page, "orders").click()
    page.get_by_role("button", name="orders calls db").click()
    expect(page.get_by_text("Inferred from queueing")).to_be_visible()
    page.get_by_label("Connection pool size", exact=True).fill("6")
    config = sent(page, posted)
    _clients, _web, orders, database = config["parts"]
    assert orders["inferred"] == ["threads"] and database["cores"] == 4 and not {"guessed", "min_cores"} & set(database)
    assert [{key: link[key] for key in link if "pool" in key or key == "inferred"} for link in config["links"]] == [{}, {"pool_size": 6}]
