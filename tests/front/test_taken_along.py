"""Export from the stage: a snapshot as SVG and a time range as an animated GIF, both checked with independent parsers."""

import base64
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.fake_stage import FakeStage
from tests.front.saved_images import SVG, asked, saved_svg, texts

pytestmark = pytest.mark.proof

SERVERS = {"servers": 4, "rate": 60, "service_s": 0.06, "seconds": 4, "crashes": [(1, 1, 3)]}
LANES = [("Round robin & <b>co</b>", SERVERS), ("Random", SERVERS | {"strategy": "random"})]
RAFT, STORE, FILES = "raft-first-election", "store-sequential", "hdfs-lost-rack"
FRAMES = """async (text) => {
  const data = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  const decoder = new ImageDecoder({ data, type: "image/gif" });
  await decoder.tracks.ready;
  await decoder.completed;
  const track = decoder.tracks.selectedTrack;
  const canvas = new OffscreenCanvas(1, 1);
  const pictures = [];
  for (let frameIndex = 0; frameIndex < track.frameCount; frameIndex += 1) {
    const { image } = await decoder.decode({ frameIndex });
    Object.assign(canvas, { width: image.displayWidth, height: image.displayHeight });
    const context = canvas.getContext("2d", { willReadFrequently: true });
    context.drawImage(image, 0, 0);
    const { data: pixels } = context.getImageData(0, 0, canvas.width, canvas.height);
    const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", pixels));
    const size = [canvas.width, canvas.height];
    pictures.push({ size, ms: image.duration / 1000, digest: digest.join(), corner: [...pixels.slice(0, 3)] });
  }
  return pictures;
}"""


@pytest.fixture
def stage(page, site):
    """Open a stage at the given time."""

    def opened(fake, t_ns=1_200_000_000):
        page.set_viewport_size({"width": 1440, "height": 900})
        fake.open(page, site, t_ns=t_ns)
        expect(page.locator(".timeline-head")).to_be_attached()
        expect(page.locator(".lane-hint")).to_have_count(0)
        return page

    return opened


def test_svg_export_keeps_text_as_text_elements(stage):
    page = stage(FakeStage(LANES))
    root = saved_svg(page)
    found = texts(root)
    assert {"Two strategies", "1.200 s", "Round robin & <b>co</b>", "Random"} <= set(found)
    assert all(found.count(f"server-{number}") == 2 for number in range(4)), "in both lanes"
    assert len(list(root.iter(f"{SVG}circle"))) > 20, "queues and requests are drawn"


@pytest.mark.soak_except("raft-first-election")
@pytest.mark.parametrize("key", [RAFT, STORE, FILES, "paxos-duel", "commit-crash-all-voted-yes"])
def test_the_svg_of_a_protocol_names_its_nodes_and_that_of_the_space_time_tab_is_its_diagram(stage, key):
    fake = FakeCluster(key)
    page = stage(fake)
    named = " ".join(texts(saved_svg(page)))
    nodes = [node["id"] for node in fake.first[0]["nodes"]]
    assert all(node in named or node.rpartition("-")[2] in named for node in nodes)

    page.get_by_role("tab", name="Space-time").click()
    expect(page.locator(".spacetime-canvas")).to_be_visible()
    assert "Space-time diagram" in saved_svg(page).findtext(f"{SVG}desc")


def test_gif_export_refuses_a_long_clip_and_has_requested_length_and_distinct_frames(stage):
    page = stage(FakeStage([("", SERVERS)]))
    asked(page, "clip (GIF)")
    dialog = page.get_by_role("dialog", name="Export a clip")
    dialog.get_by_label("Speed").select_option("0.02")
    dialog.get_by_label("From (s)").fill("0")
    dialog.get_by_label("To (s)").fill("4")
    dialog.get_by_role("button", name="Save as GIF").click()
    expect(dialog.get_by_role("alert")).to_contain_text("The clip would last 200 s, but")

    for label, value in (("From (s)", "1"), ("To (s)", "3")):
        dialog.get_by_label(label).fill(value)
    dialog.get_by_label("Speed").select_option("1")
    dialog.get_by_label("Width").select_option("480")
    expect(dialog).to_contain_text(": 2 s, 25 frames.")
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Save as GIF").click()
    expect(dialog).to_have_count(0)
    content = Path(download.value.path()).read_bytes()
    frames = page.evaluate(FRAMES, base64.b64encode(content).decode())
    assert [frame["size"] for frame in frames] == [[480, 270]] * 25
    assert {frame["ms"] for frame in frames[:-1]} == {80} and len({frame["digest"] for frame in frames}) == 25
    assert frames[0]["corner"] == [0xF5, 0xF6, 0xF8], "the colours are those of the page"
    assert len(content) < 1_000_000
