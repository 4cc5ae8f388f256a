"""Details shown beside the stage for a branch, and for a run computed by an older engine."""

import re
import zlib

import msgpack
import pytest
from playwright.sync_api import expect

from tests.front.branch_samples import CHANGE, PLAIN, SLOWER
from tests.front.fake_cluster import FakeCluster
from tests.front.fake_stage import FakeStage
from tests.front.synthetic import S

pytestmark = pytest.mark.proof


def with_stride(payload, stride):
    segment = msgpack.unpackb(zlib.decompress(payload))
    segment.get("meta", segment["tables"].get("meta"))["requests"]["stride"] = stride
    return zlib.compress(msgpack.packb(segment))


@pytest.fixture
def shown(page, site):
    """Open the stage of a run with the given fields."""
    page.set_viewport_size({"width": 1440, "height": 900})

    def open_stage(t_ns=S, **run):
        FakeStage([("", PLAIN)], **run).open(page, site, t_ns=t_ns)
        return page.get_by_role("complementary", name="Inspector")

    return open_stage


def test_branch_shows_impact_of_its_action(shown):
    inspector = shown(parent="1", branch_at_ns=S, change=CHANGE)
    table = inspector.get_by_role("table", name="Impact of the action")
    expect(table.get_by_role("row")).to_have_text(["from 1.000 s onwardswithout actionwith action", "p99322 ms667 ms", "Failed013"])
    expect(inspector.get_by_text("Time to recovery: 700 ms.")).to_contain_text("peak at 31, against 28 in the baseline")
    assert table.evaluate("({ parentElement: box }) => box.scrollWidth <= box.clientWidth")


def test_recovery_time_of_an_earlier_release_is_not_shown(shown):
    inspector = shown(parent="1", branch_at_ns=S, change=CHANGE | {"peaks": None})
    expect(inspector.get_by_role("table", name="Impact of the action")).to_be_visible()
    expect(inspector.get_by_text("recovery")).to_have_count(0)


def test_impact_is_also_shown_for_the_target_node(shown):
    crash = {"at_ns": S, "kind": "crash", "target": "server-2", "params": {}}
    inspector = shown(parent="1", branch_at_ns=S, change=CHANGE, journal=[crash])
    for server, times in (("server-2", 1), ("server-1", 0)):
        inspector.get_by_role("button", name=server).click()
        expect(inspector.get_by_role("heading", name=server)).to_be_visible()
        expect(inspector.get_by_role("heading", name="Impact of the action")).to_have_count(times)
        inspector.get_by_role("button", name="Overview").click()


def test_unstable_queue_reports_no_latency(shown):
    stable = {"key": "stable", "title": "No queue grows without bound", "unit": "yes", "better": 1, "before": True, "after": False}
    change = {"recovered_ns": None, "growing": {"before": False, "after": True}, "measures": [stable, SLOWER | {"after": None}]}
    inspector = shown(parent="1", branch_at_ns=S, change=CHANGE | change)
    expect(inspector.get_by_role("row", name="p99")).to_have_text("p99322 msunstable")
    expect(inspector.get_by_text("No recovery: a queue keeps growing to the end of the run.")).to_be_visible()


@pytest.mark.soak_except("2-1.52-about ")
@pytest.mark.parametrize(("stride", "t_s", "words"), [(1, 1.52, ""), (2, 1.52, "about "), (2, 2, "")])
def test_interpolated_counts_are_marked_approximate(page, site, stride, t_s, words):
    """A window that keeps only every second request has no exact counts, so its samples are interpolated."""
    page.set_viewport_size({"width": 1440, "height": 900})
    fake = FakeStage([("", PLAIN)])
    fake.payloads = {id: [with_stride(payload, stride) for payload in payloads] for id, payloads in fake.payloads.items()}
    fake.open(page, site, t_ns=round(t_s * S))
    inspector = page.get_by_role("complementary", name="Inspector")
    expect(inspector.get_by_role("row", name="queued")).to_have_text(re.compile(rf"^queued{words}\d+$"))
    if not words:
        expect(inspector.get_by_role("row", name="sent")).not_to_contain_text("about")
    page.keyboard.press("ArrowRight")
    expect(inspector.get_by_role("row", name="queued")).not_to_contain_text("about")


@pytest.mark.soak_except("recomputed")
@pytest.mark.parametrize(
    ("run", "short", "words"),
    [
        ({"outdated": True, "engine_version": "4", "older": None}, "engine 4", "This run was computed with engine version 4."),
        (
            {
                "outdated": False,
                "engine_version": "5",
                "older": {"engine_version": "4", "digest": "ab" * 32, "same": False, "measures": [SLOWER]},
            },
            "differs from engine 4",
            "The traces differ.",
        ),
    ],
    ids=["outdated", "recomputed"],
)
def test_header_of_older_run_opens_engine_version_details(page, site, run, short, words):
    FakeCluster("paxos-duel", **run).open(page, site, t_ns=S)
    page.get_by_role("button", name=short, exact=True).click()
    expect(page.get_by_text(words)).to_be_visible()
