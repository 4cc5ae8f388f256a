"""The charts in a real browser: drawing, reading and seeking."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.proof


@pytest.fixture
def charts(page, site):
    """Opens the page of charts; every console error and Content-Security-Policy breach fails the test."""

    def open_page(query="", width=1440, height=900):
        page.set_viewport_size({"width": width, "height": height})
        page.goto(f"{site}/tests/front/charts/index.html{query}")
        expect(page.locator("body[data-ready]")).to_be_attached()
        return page

    return open_page


def legend(page, number):
    return page.locator(".chart").nth(number).locator(".chart-legend")


def test_four_charts_show_their_values_and_a_line_at_the_cursor(charts):
    page = charts()
    expect(legend(page, 0)).to_contain_text("succeeded 100/s")
    expect(legend(page, 1)).to_contain_text("p99")
    page.evaluate("cursor.value = 25e9")
    expect(legend(page, 0)).to_contain_text("24.00 s – 26.00 s")
    expect(legend(page, 0)).to_contain_text("succeeded 80/s")
    expect(legend(page, 0)).to_contain_text("failed 20/s")
    expect(page.get_by_role("slider", name="Requests", exact=True)).to_have_attribute("aria-valuetext", "Requests at 24.00 s – 26.00 s: succeeded 80/s, sent 100/s, failed 20/s")

    page.evaluate("cursor.value = 15e9")
    for i in range(4):
        chart = page.locator(".chart").nth(i)
        over, head = chart.locator(".u-over").bounding_box(), chart.locator(".chart-head").bounding_box()
        assert head["x"] + 1 - over["x"] == pytest.approx(over["width"] / 4, abs=1.5)


def test_a_click_a_drag_and_the_keys_seek(charts):
    page = charts()
    area = page.locator(".chart .u-over").first
    box = area.bounding_box()
    area.click(position={"x": box["width"] / 2, "y": 40})
    assert page.evaluate("cursor.value") == pytest.approx(30e9, abs=0.2e9)
    page.mouse.move(box["x"] + box["width"] / 2, box["y"] + 40)
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"] * 0.75, box["y"] + 40, steps=3)
    page.mouse.up()
    assert page.evaluate("cursor.value") == pytest.approx(45e9, abs=0.2e9)
    slider = page.get_by_role("slider", name="Requests", exact=True)
    page.evaluate("cursor.value = 10e9")
    slider.press("ArrowRight")
    assert page.evaluate("cursor.value") == 10.05e9
    slider.press("PageUp")
    assert page.evaluate("cursor.value") == 10.55e9
    slider.press("End")
    assert page.evaluate("cursor.value") == 60e9
    slider.press("ArrowRight")
    assert page.evaluate("cursor.value") == 60e9


def test_lanes_share_a_chart_and_choose_their_line(charts):
    page = charts("?lanes=4")
    expect(legend(page, 1).locator("li")).to_have_count(5)
    page.get_by_label("Latency: choose a series").select_option("p50")
    page.get_by_role("checkbox", name="log scale", exact=True).check()
    dashes = {line.get_attribute("stroke-dasharray") for line in legend(page, 1).locator("line").all()}
    assert len(dashes) == 4, "lanes are told apart by colour alone"


def test_a_growing_run_keeps_its_plots(charts):
    page = charts("?live&lanes=2")
    page.evaluate("document.querySelector('.u-over').dataset.kept = 'yes'")
    page.evaluate("(async () => { for (const lane of lanes.value) await lane.store.put(33, new Uint8Array([33])); })()")
    page.evaluate("lanes.value = lanes.value.map((lane) => ({ ...lane, run: { ...lane.run, progress_ns: 34e9 } }))")
    page.evaluate("cursor.value = 33.9e9")
    expect(legend(page, 0)).to_contain_text("power of two 100/s")
    expect(page.locator(".u-over[data-kept=yes]")).to_have_count(1)
    expect(page.get_by_text("Simulated 34 s of 60 s")).to_be_visible()
    expect(page.get_by_role("button", name="Cancel")).to_be_visible()


def test_dark_turns_the_plots_dark(charts, page):
    page.emulate_media(color_scheme="light")
    charts()
    picture = "document.querySelector('.chart-canvas canvas').toDataURL()"
    light = page.evaluate(picture)
    page.emulate_media(color_scheme="dark")
    expect(page.locator(".chart-canvas canvas")).to_have_count(4)
    page.wait_for_function(f"light => document.querySelector('.chart-canvas canvas') && {picture} !== light", arg=light)
