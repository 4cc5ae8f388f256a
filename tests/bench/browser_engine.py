"""The engine of an interactive site: its download, start and memory, and the time from a click or an edit to the new picture.

Times are scaled to the reference CPU by SimPy's documented pattern, which runs before and after each part. Each part in Chromium is a
first visit, and clicks once the engine is ready. The machine must be idle, because they measure elapsed time.
"""

import gc
import os
import statistics
import tempfile
from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import django
from playwright.sync_api import Page, expect

from tests.bench._browser import _page
from tests.bench._click_sweep import protocol_scenarios, sweep, thread_cpu_s
from tests.bench._peers import simpy_pattern
from tests.in_browser.stage import act

SIMPY_PER_S, REQUESTS, VISITS = 30_000, 15_000, 5
PROTOCOL, COMPARED = "raft-first-election", "one-slow-server"
START = """async (system) => {
    const fetched = (pattern) => performance.getEntriesByType("resource").filter(({ name }) => pattern.test(name));
    const { backend } = await import(fetched(/lib.rest/)[0].name);
    await (await backend.local.engine()).start(system);
    await backend.local.fetch("/api/"); // answered once the system is imported
    const files = fetched(/[/]engine[/]/);
    const downloaded = Math.max(...files.map((file) => file.responseEnd));
    return [files.reduce((sum, file) => sum + file.encodedBodySize, 0), performance.now() - downloaded];
}"""
OBSERVE = """
performance.setResourceTimingBufferSize(10000);
addEventListener("click", () => (window.clicked = performance.now()), true);
window.Worker = class extends Worker {
    constructor(...values) {
        super(...values);
        this.addEventListener("message", ({ data }) => data.text?.startsWith('{"is": "run"') && performance.mark("run ended"));
    }
};"""
SINCE_CLICK = "name => performance.getEntriesByName(name).map((mark) => mark.startTime - clicked).find((ms) => ms > 0)"


class Row(NamedTuple):
    title: str
    value: float
    target: float
    unit: str = "s"
    note: str = ""


def _renderers(page: Page) -> list[Path]:
    processes = page.context.browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"]
    return [Path(f"/proc/{process['id']}") for process in processes if process["type"] == "renderer"]


def _memory_mb(page: Page) -> float:
    """The proportional set size of the tab's process."""
    return max(int((folder / "smaps_rollup").read_text().partition("Pss:")[2].split()[0]) for folder in _renderers(page)) * 1024 / 1e6


def _worker_cpu_s(page: Page) -> float:
    threads = [thread for folder in _renderers(page) for thread in (folder / "task").iterdir()]
    return sum(thread_cpu_s(thread) for thread in threads if (thread / "comm").read_text().startswith("DedicatedWorker"))


def _since_click(page: Page, mark: str) -> float:
    return page.wait_for_function(SINCE_CLICK, arg=mark, polling=100).json_value() / 1000


def _timed(page: Page, title: str, target: float, click: Callable[[], None], mark: str) -> Row:
    before = _worker_cpu_s(page)
    click()
    return Row(title, _since_click(page, mark), target, note=f"worker {_worker_cpu_s(page) - before:.2f} CPU-s")


def _start(page: Page, system: str, download_mb: float) -> Iterator[Row]:
    size, ready_ms = page.evaluate(START, system)
    yield Row(f"{system}: download", size / 1e6, download_mb, "MB")
    yield Row(f"{system}: ready after the download", ready_ms / 1000, 5)
    yield Row(f"{system}: the tab's memory when ready", _memory_mb(page), 400, "MB")


def protocol(page: Page) -> Iterator[Row]:
    page.goto(f"scenario-{PROTOCOL}.html?t=6")
    page.get_by_role("slider", name="Time").wait_for()
    yield from _start(page, "raft", 9)
    for number, which in enumerate(("first", "second"), 2):
        yield _timed(page, f"{PROTOCOL}: {which} click at mid-run to frame", 1, partial(act, page, f"crash server-{number}"), "frame")
        _since_click(page, "run ended")


def home(page: Page) -> Iterator[Row]:
    page.goto("home.html")
    crash = page.get_by_role("region", name="Round robin").get_by_role("button", name="Crash server-4")
    crash.wait_for()
    yield from _start(page, "load_balancer", 14)
    yield _timed(page, "home page: click to the comparison's first picture", 3, crash.click, "first picture")
    page.wait_for_function("() => performance.getEntriesByName('run ended').length > 1", polling=100)
    _seek_middle(page)
    yield _timed(page, "that comparison: click at mid-run to frame", 3, partial(act, page, "crash server-0"), "frame")


def workbench(page: Page) -> Iterator[Row]:
    page.goto("draw.html")
    templates, seed = page.locator(".workbench-start li strong"), page.get_by_role("complementary", name="Inspector").get_by_label("Seed")
    templates.first.wait_for()
    yield from _start(page, "architecture", 14)
    for number, title in enumerate(templates.all_inner_texts()):
        yield _timed(page, f"{title}: chosen to frame", 3, templates.nth(number).click, "edited frame")
        _since_click(page, "run ended")
        _seek_middle(page)
        edit = partial(seed.and_(page.locator("input")).first.fill, str(2 + number))
        page.evaluate("clicked = performance.now()")
        row = _timed(page, f"{title}: edit at 30 s to frame", 3, edit, "edited frame")
        shown_s = float(page.get_by_role("slider", name="Time").get_attribute("aria-valuenow"))
        yield row._replace(note=f"{row.note}, shows {shown_s:.0f} s")
        while not templates.count():
            page.get_by_role("button", name="Undo").first.click()
    yield Row("workbench: the tab's memory after all templates", _memory_mb(page), 400, "MB")


def _seek_middle(page: Page) -> None:
    slider = page.get_by_role("slider", name="Time")
    slider.click()
    expect(page.locator(".transport-waiting")).to_be_empty()
    assert 25 < float(slider.get_attribute("aria-valuenow")) < 40


def all_protocols() -> Iterator[Row]:
    timings = dict(sweep(protocol_scenarios()))
    ordered, slowest = sorted(timings.values()), max(timings, key=timings.get)
    title = f"{len(ordered)} protocol scenarios under Node: CPU time from a click at mid-run to the first segment, p80"
    note = f"median {statistics.median(ordered):.2f} s, slowest {slowest} {ordered[-1]:.1f} s"
    yield Row(title, ordered[-(len(ordered) // 5) - 1], 1, note=note)


def visit(url: str, part: Callable[[Page], Iterator[Row]]) -> Iterator[Row]:
    with _page(base_url=url, reduced_motion="reduce") as page:
        page.add_init_script(OBSERVE)
        yield from part(page)


def playback(url: str) -> Iterator[Row]:
    def first_picture_ms(site: str) -> float:
        with _page(reduced_motion="reduce") as page:
            page.goto(f"{url}{site}/en/scenario-{PROTOCOL}.html")
            return page.wait_for_function("() => performance.getEntriesByName('first picture')[0]?.startTime", polling=100).json_value()

    interactive, plain = first_picture_ms("lab"), first_picture_ms("plain")
    yield Row("playback: time to the first picture against a plain site", interactive / plain, 1.1, "times", f"plain {plain:.0f} ms")


def _simpy_s() -> float:
    gc.collect()  # otherwise SimPy pays for the garbage of the part before
    return simpy_pattern(16, REQUESTS)[0]


def report(part: Callable[[], Iterator[Row]], repeats: int) -> None:
    """One visit says little, because the browser compiles on other threads and the machine's speed drifts."""
    measured, baselines = [], [_simpy_s()]
    for _ in range(repeats):
        measured.append(list(part()))
        baselines.append(_simpy_s())
    rates = [2 * REQUESTS / sum(around) for around in pairwise(baselines)]
    print(f"SimPy baseline {min(rates):,.0f} to {max(rates):,.0f} requests/CPU-s; medians of {repeats}")
    for rows in zip(*measured, strict=True):
        ordered = sorted((row.value * (rate / SIMPY_PER_S if row.unit == "s" else 1), row) for row, rate in zip(rows, rates, strict=True))
        median, (title, value, target, unit, note) = ordered[repeats // 2]
        verdict = f"target {target} {unit}: {'met' if median <= target else 'MISSED'}"
        details = [f"{ordered[0][0]:.2f} to {ordered[-1][0]:.2f}", f"on this machine {value:.2f} s" if unit == "s" else "", note]
        print(f"  {title}: {median:.2f} {unit} ({verdict}); {', '.join(filter(None, details))}", flush=True)


def main() -> None:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()
    from simulator.web.course.site import Site
    from tests.lessons.exported import served

    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        Site(Path(folder) / "lab", interactive=True).write([], [PROTOCOL, COMPARED], lambda _done, _total: None)
        Site(Path(folder) / "plain").write([], [PROTOCOL], lambda _done, _total: None)
        with served(Path(folder)) as url:
            report(partial(playback, url), 3 * VISITS)
            for part in (protocol, home, workbench):
                report(partial(visit, f"{url}lab/en/", part), VISITS)
    report(all_protocols, 1)
