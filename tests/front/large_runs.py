"""The largest runs that the stage is built for, opened without a server. Shared by tests and benchmarks."""

import re
from functools import cache
from itertools import pairwise

from playwright.sync_api import Page, expect

from tests.browser.page_api import entry
from tests.front.fake_cluster import FakeCluster
from tests.front.synthetic_files import FakeFiles, Files

BRANCHES, LONG, RATE_PER_S, DELAY_MS = 9, 11, 580, 20
BUSY_PAXOS = {
    "servers": 5,
    "clients": 6,
    "think_ms": 12,
    "log_kept": 3,
    "network": {"delay": {"law": "exponential", "minimum_ms": 0.5, "mean_ms": 2}},
}


def play(page: Page, speed: str) -> None:
    page.get_by_role("combobox", name="Speed").select_option(speed)
    page.get_by_role("button", name="Play", exact=True).click()
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()


@cache
def _files() -> Files:
    """12,000 blocks with three replicas each, a heartbeat every 3 s, and a rack that is lost at 4 s."""
    return Files(racks=100, each=10, clients=10, blocks=12_000, told=False, seconds=12, write_ms=30, lost=(1, 4.0), stale_s=1, dead_s=2)


def open_racks(page: Page, site) -> None:
    """1,000 data nodes in 100 racks."""
    FakeFiles(_files()).open(page, site, t_ns=5_500_000_000)
    entry(page, "whole run")


def open_messages(page: Page, site) -> None:
    """Open a fully loaded Multi-Paxos run with about 100,000 messages."""
    FakeCluster("multi-paxos-steady", [("", BUSY_PAXOS)]).open(page, site, t_ns=10_000_000_000)
    entry(page, "whole run")


def show_all_messages(page: Page) -> None:
    """Zoom the open space-time diagram out to the whole run."""
    page.get_by_role("button", name="Whole run").click()
    page.wait_for_function("() => Number(document.querySelector('.spacetime-canvas').dataset.messages) > 90000")


def zoom_in(page: Page) -> None:
    """Zoom in one step and wait for the diagram to be redrawn."""
    before = drawn(page)["messages"]
    page.get_by_role("button", name="Zoom in", exact=True).click()
    expect(page.locator(".spacetime-canvas")).not_to_have_attribute("data-messages", str(before))


def drawn(page: Page) -> dict[str, int]:
    """The {arrows, messages} counts of the last render of the space-time diagram."""
    counts = page.locator(".spacetime-canvas").evaluate("canvas => ({ ...canvas.dataset })")
    return {name: int(count) for name, count in counts.items()}


def open_architecture(page: Page, site) -> int:
    """Open an architecture of 100 components and return the number of messages in flight."""
    document = hundred_parts()
    assert len(document["config"]["parts"]) == 100
    FakeCluster(document).open(page, site, t_ns=600_000_000)  # the first responses are back, and most of the run is still to play
    row = page.locator(".facts").get_by_role("row", name="messages in flight").first
    expect(row).to_contain_text(re.compile(r"\d"))
    return int(row.inner_text().split()[-1].replace(",", ""))


def hundred_parts():
    """Clients and a service that calls nine others in parallel, each followed by a chain of up to ten more."""

    def service(name, steps):
        work = {"do": "work", "time": {"law": "exponential", "mean_ms": 0.5}}
        return {"kind": "service", "name": name, "cores": 4, "endpoints": [{"steps": [work, *steps]}]}

    names = [[f"part_{branch}_{place}" for place in range(LONG)] for branch in range(BRANCHES - 1)]
    names.append([f"last_{place}" for place in range(LONG - 1)])
    rows = [
        service(name, [{"do": "call", "part": behind}] if behind else [])
        for row in names
        for name, behind in zip(row, [*row[1:], None], strict=True)
    ]
    front = service("front", [{"do": "together", "branches": [[{"do": "call", "part": row[0]}] for row in names]}])
    parts = [{"kind": "clients", "arrivals": {"law": "poisson", "rate_per_s": RATE_PER_S}}, front, *rows]
    delay = {"law": "constant", "delay_ms": DELAY_MS}
    pairs = [("clients", "front"), *[("front", row[0]) for row in names], *[pair for row in names for pair in pairwise(row)]]
    return {
        "format": "distviz-scenario/1",
        "system": "architecture",
        "title": "A hundred parts",
        "seed": 1,
        "duration_s": 4,
        "config": {
            "parts": parts,
            "links": [{"source": source, "target": target, "timeout_ms": None, "delay": delay} for source, target in pairs],
        },
    }
