"""Frame rate of the stage with an architecture of 100 components, and the time that its picture takes per frame."""

from tests.bench._browser import frame_rate, static_page
from tests.front.large_runs import hundred_parts, open_architecture, play
from tests.front.status_line import load, recorded

TIME_DRAWS = """async () => {
  const { recording } = await import("/tests/front/picture_probe.js");
  const [lane] = window.desk.lanes;
  const picture = recording(1076, 660);
  delete picture.contexts[2].fillText;
  const timed = (change) => {
    const began = performance.now();
    for (let frame = 0; frame < 120; frame += 1) picture.draw({ ...lane, t_ns: 1e9, linger_ns: 4.5e8, ...change(frame) });
    return (performance.now() - began) / 120;
  };
  timed(() => ({}));
  const [positions, parts] = [picture.positions, lane.run.config.parts];
  return {
    "dots only": timed((frame) => ({ t_ns: 1e9 + frame * 1e9 / 60, state_ns: 1e9 })),
    "new readings": timed((frame) => ({ t_ns: 1e9 + (frame % 20) * 1e8 })),
    "dragging a card": timed((frame) => {
      picture.viewport = picture.transform;
      picture.draft = { parts, positions: { ...positions, front: [positions.front[0], positions.front[1] + frame] } };
    }),
  };
}"""


def main() -> None:
    for speed in ("0.1", "1"):
        with static_page() as (page, site):
            in_flight = open_architecture(page, site)
            play(page, speed)
            print(f"{in_flight:,} messages in flight, at {speed}x: {frame_rate(page)}")
    with static_page() as (page, site):
        page.goto(f"{site}/tests/front/charts/blank.html")
        page.add_style_tag(url="/static/distviz/style/tokens.css")
        load(page, site, recorded(hundred_parts()))
        for name, ms in page.evaluate(TIME_DRAWS).items():
            print(f"One draw of the picture, {name}: {ms:.1f} ms")
