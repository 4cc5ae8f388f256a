"""Starts Chromium for the browser benchmarks, against the full stack or a static file server."""

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import django
from playwright.sync_api import Page, expect, sync_playwright

from tests.front.site import Site, serving
from tests.stack import COMPILE_S, Stack
from tests.tools import chromium

FRAMES = 120
ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]

TIME_FRAMES = """frames => new Promise((done) => {
    const began = performance.now();
    let [left, before, worst] = [frames, began, 0];
    const next = (now) => {
        worst = Math.max(worst, now - before);
        before = now;
        return left-- > 0 ? requestAnimationFrame(next) : done({ rate: 1000 * frames / (performance.now() - began), worst });
    };
    requestAnimationFrame(next);
})"""


@contextmanager
def _page(**options) -> Iterator[Page]:
    """A page in a new Chromium. A page error fails the benchmark, since it invalidates the measurements."""
    path, errors = chromium.find(), []
    if path is None:
        raise SystemExit(chromium.SENTENCE)
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=path, args=ARGUMENTS) as browser:
        page = browser.new_page(viewport={"width": 1440, "height": 900}, **options)
        page.set_default_timeout(1000 * COMPILE_S)
        expect.set_options(timeout=1000 * COMPILE_S)
        page.on("pageerror", lambda error: errors.append(str(error)))
        yield page
    assert errors == [], errors


@contextmanager
def product_page() -> Iterator[Page]:
    """A page whose base URL is a new instance of the product."""
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        stack = Stack(Path(folder) / "var").start()
        try:
            with _page(base_url=stack.url) as page:
                yield page
        finally:
            stack.stop()


@contextmanager
def static_page() -> Iterator[tuple[Page, Site]]:
    """A page and a static file server for the repository, for runs that the benchmark computes itself."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()
    with serving() as site, _page() as page:
        yield page, site


def frame_rate(page: Page, script: str = TIME_FRAMES) -> str:
    """The frame rate over the next FRAMES frames, as text. `script` times them and returns {rate, worst}."""
    found = page.evaluate(script, FRAMES)
    return f"{found['rate']:.0f} frames/s, slowest frame {found['worst']:.0f} ms"
