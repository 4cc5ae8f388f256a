"""An experiment's charts, saved as images, against the page that shows them."""

import xml.etree.ElementTree as xml
from pathlib import Path

import pytest

from tests.front import experiments as made
from tests.front.saved_images import SVG, texts
from tests.front.test_experiments import result, shown  # noqa: F401 (a fixture)

pytestmark = pytest.mark.slow


def save_svg(page, region: str) -> xml.Element:
    with page.expect_download() as download:
        page.get_by_role("region", name=region).get_by_role("button", name="Save this chart as SVG").click()
    source = Path(download.value.path()).read_text(encoding="utf-8")
    assert "var(" not in source and "class=" not in source
    return xml.fromstring(source)


def test_the_ranking_and_the_lines_are_saved_as_they_are_shown(shown):  # noqa: F811 (a fixture)
    experiment = made.grid()
    page, _asked = result(shown, experiment)
    rows = page.get_by_role("region", name="Ranking").get_by_role("listitem")
    names, values = rows.get_by_role("button").all_inner_texts(), rows.locator(".number").all_inner_texts()
    widths = rows.locator(".experiment-bar").evaluate_all("bars => bars.map((bar) => parseFloat(bar.style.width))")
    ranking = save_svg(page, "Ranking")
    assert [text for text in texts(ranking) if text in names] == names
    title, *labels = [text for text in texts(ranking) if " · " in text]
    assert title.endswith("Rate 800/s") and [label.partition(" · ")[0] for label in labels] == values
    saved = [float(bar.get("width")) for bar in ranking.iter(f"{SVG}rect") if bar.get("x")]
    assert [width / max(saved) for width in saved] == pytest.approx([width / max(widths) for width in widths], abs=0.001)
    assert experiment["report"]["basis"] in " ".join(texts(ranking))

    lines = save_svg(page, "p99 latency vs")
    colours = page.locator(".experiment-line > path:first-child").evaluate_all("all => all.map((line) => getComputedStyle(line).stroke)")
    assert [line.get("stroke") for line in lines.iter(f"{SVG}line") if line.get("stroke-width") == "2.2px"] == colours
    assert set(colours) <= {path.get("stroke") for path in lines.iter(f"{SVG}path")}
    assert set(names) <= set(texts(lines))
