"""In every system, a deep link to a time renders the same picture as seeking to that time."""

import pytest
from playwright.sync_api import expect

from simulator.scenarios.library import builtin
from tests.front.fake_cluster import FakeCluster

SCENARIOS = (
    "architecture-three-layers",
    "commit-crash-all-voted-yes",
    "edge-qos-2-forgot",
    "federated-masked-sum",
    "hdfs-lost-rack",
    "log-high-watermark",
    "mapreduce-slow-disk",
    "multi-paxos-gap",
    "one-slow-server",
    "paxos-learner",
    "raft-log-repair",
    "record-append",
    "resize-modulo",
    "store-failover",
)
SIZE = {"width": 1280, "height": 800}
SHARE = 5 / 16
"""The position on the timeline. It is an exact binary fraction, so the pointer hits it to the nanosecond."""

LAYERS = """() => [...document.querySelectorAll(".lane-canvas canvas")].map((canvas) => canvas.toDataURL())"""
DIFFERING = """async (wanted) => {
  const pixels = (image) => {
    const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
    context.fillStyle = "white";
    context.fillRect(0, 0, image.width, image.height);
    context.drawImage(image, 0, 0);
    return context.getImageData(0, 0, image.width, image.height).data;
  };
  let count = 0;
  for (const [nth, canvas] of document.querySelectorAll(".lane-canvas canvas").entries()) {
    const image = Object.assign(new Image(), { src: wanted[nth] });
    await image.decode();
    if (image.width !== canvas.width || image.height !== canvas.height) return "another size";
    const [ours, theirs] = [pixels(canvas), pixels(image)];
    for (let at = 0; at < ours.length; at += 1) count += Math.abs(ours[at] - theirs[at]) > 32;
  }
  return count;
}"""
"""Counts the colour values that differ visibly."""
LOOKS = 40
NEXT_FRAMES = "async () => { for (let left = 3; left > 0; left -= 1) await new Promise(requestAnimationFrame); }"
CLICK = """(track, share) => {
  const { left, width } = track.getBoundingClientRect();
  const pointer = { clientX: left + share * width, pointerId: 1 };
  for (const type of ["pointerdown", "pointerup"]) track.dispatchEvent(new PointerEvent(type, pointer));
}"""


def seek_back_from_the_end(page, duration_s):
    """Show the end of the run, then click on the timeline."""
    track = page.get_by_role("slider", name="Time")
    expect(track).to_have_attribute("aria-valuenow", "0.000")
    expect(page.locator(".lane-hint")).to_have_count(0)
    while float(track.get_attribute("aria-valuenow")) < duration_s - 0.001:
        page.keyboard.press("End")
        page.evaluate(NEXT_FRAMES)
    track.evaluate(CLICK, SHARE)
    page.wait_for_url(f"**/?t={SHARE * duration_s:g}")


def expect_same_picture(page, other):
    """Both pages may still be making room for the status line."""
    for _look in range(LOOKS):
        page.evaluate(NEXT_FRAMES)
        differing = page.evaluate(DIFFERING, other.evaluate(LAYERS))
        if differing == 0:
            return
    pytest.fail(f"the pictures differ: {differing}")


def test_every_built_in_system_is_covered():
    assert {builtin()[key].system for key in SCENARIOS} == {scenario.system for scenario in builtin().values()}


@pytest.mark.proof
@pytest.mark.soak_except("log-high-watermark")
@pytest.mark.parametrize("key", SCENARIOS)
def test_deep_link_renders_the_same_as_seeking(page, site, key):
    stage, linked = FakeCluster(key), page.context.new_page()
    for each in (page, linked):
        each.set_viewport_size(SIZE)
        each.emulate_media(reduced_motion="reduce")  # no trails: their length follows the speed of playback
    duration_ns = stage.first[0]["duration_ns"]
    stage.open(page, site, t_ns=0)
    stage.wait_until_loaded(page)
    seek_back_from_the_end(page, duration_ns / 1e9)
    stage.open(linked, site, t_ns=round(SHARE * duration_ns))
    stage.wait_until_loaded(linked)
    expect(linked.locator(".lane-canvas")).to_be_visible()
    expect(linked.locator(".lane-hint")).to_have_count(0)
    expect_same_picture(linked, page)

    # A resize lays the picture out again while the moment stays the same.
    linked.set_viewport_size({"width": 1000, "height": 700})
    linked.evaluate(NEXT_FRAMES)
    assert linked.evaluate(DIFFERING, page.evaluate(LAYERS)) == "another size"
    linked.set_viewport_size(SIZE)
    expect_same_picture(linked, page)
