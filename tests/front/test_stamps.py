"""Instances copied from the sprite cache and dots batched by Spray look the same as when drawn directly."""

COMPARED = """async (ratio) => {
    const { SpriteCache } = await import("/static/distviz/systems/architecture/sprite_cache.js");
    const { drawInstance, spriteKey } = await import("/static/distviz/systems/architecture/instance.js");
    const theme = { surface: "white", sunken: "silver", accent: "teal", line2: "gray", ink3: "black", focus: "blue", unknown: "orange",
        stopped: "red", stoppedSoft: "pink" };
    const views = [{}, { busy: 2 }, { cores: 2 }, { slower: 2 }, { state: "down" }, { selected: true }, { hovered: true }]
        .map(({ state = "up", cores = 4, slower = 1, ...more }) => ({ node: { state, fields: { cores, slower } }, busy: 1, ...more }));
    const [copied, painted] = [0, 1].map(() => new OffscreenCanvas(800, 200).getContext("2d"));
    for (const context of [copied, painted]) {
        context.fillRect(0, 0, 800, 200);
        context.scale(ratio, ratio);
    }
    const stamps = new SpriteCache(ratio);
    for (const y of [4, 44]) views.forEach((view, place) => {
        const box = { x: 4 + 51 * place, y, width: 44, height: 30 };
        drawInstance(painted, box, view, theme);
        stamps.draw(copied, box, spriteKey(view), (context) => drawInstance(context, box, view, theme));
    });
    const [one, other] = [copied, painted].map((context) => context.getImageData(0, 0, 800, 200).data);
    return { stamps: stamps.sprites.size, unlike: one.filter((value, at) => Math.abs(value - other[at]) > 16).length };
}"""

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


def test_cached_sprites_match_direct_drawing_at_any_pixel_ratio(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    for ratio in (1, 1.25, 2):
        assert page.evaluate(COMPARED, ratio) == {"stamps": 7, "unlike": 0}


def test_batched_dots_match_direct_drawing_and_clear_previous_frame(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    for ratio in (1, 2):
        assert page.evaluate(SPRAYED, ratio) < 48  # out of 255: the antialiasing differs
