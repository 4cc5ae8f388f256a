"""Dots batched by Spray look the same as when drawn directly."""

import pytest

pytestmark = pytest.mark.slow

SPRAYED = """async (ratio) => {
    const { Spray } = await import("/static/distviz/pictures/spray.js");
    const { disc } = await import("/static/distviz/marks/letter.js");
    const [sprayed, painted] = [0, 1].map(() => new OffscreenCanvas(40 * ratio, 40 * ratio).getContext("2d"));
    for (const context of [sprayed, painted]) context.scale(ratio, ratio);
    const spray = new Spray();
    spray.begin(sprayed, "red");
    spray.dot(30, 30, 2.6, 1);
    spray.begin(sprayed, "teal");
    painted.globalAlpha = 0.5;
    for (const [x, y] of [[10.3, 10.7], [12, 11], [0, 20], [40, 30], [20, -9]]) {
        spray.dot(x, y, 2.6, 0.5);
        disc(painted, x, y, 2.6, "teal", "");
    }
    spray.end(sprayed);
    const [one, other] = [sprayed, painted].map((context) => {
        Object.assign(context, { globalAlpha: 1, globalCompositeOperation: "destination-over", fillStyle: "white" }).fillRect(0, 0, 40, 40);
        return context.getImageData(0, 0, 40 * ratio, 40 * ratio).data;
    });
    return Math.max(...one.map((value, at) => Math.abs(value - other[at])));
}"""


def test_batched_dots_match_direct_drawing_and_clear_previous_frame(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    for ratio in (1, 2):
        assert page.evaluate(SPRAYED, ratio) < 48  # out of 255: the antialiasing differs
