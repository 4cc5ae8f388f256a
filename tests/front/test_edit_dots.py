"""The dots of an edit's playback."""

import pytest

pytestmark = pytest.mark.slow

COUNT = """async (lane) => {
  const { listDots } = await import("/static/distviz/editor/results/frame.js");
  const [dots] = listDots({ lanes: [lane] }, 1);
  return dots.filter(({ row, outcome }) => row === 0 && outcome !== "ok").length / dots.filter(({ row }) => row === 0).length;
}"""
STEPS = 60


def make_row(fault=""):
    return {"attempts": [10] * STEPS, "succeeded": [0 if fault else 10] * STEPS, "failed": [0] * STEPS, "faults": [fault] * STEPS}


@pytest.mark.parametrize(("harmed", "fault", "share"), [(0, "", 0), (15, "", 0.75), (10, "hang", 0)])
def test_a_healthy_server_shows_the_harm_that_nothing_else_explains(page, site, harmed, fault, share):
    page.goto(f"{site}/tests/front/charts/blank.html")
    lane = {"timely": [20 - harmed] * STEPS, "harmed": [harmed] * STEPS, "rows": [make_row(), make_row(fault)]}
    assert page.evaluate(COUNT, lane) == pytest.approx(share, abs=0.03)
