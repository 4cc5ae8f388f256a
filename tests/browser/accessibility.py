"""Audits a page with axe: light and dark themes, desktop and mobile."""

from collections.abc import Iterator

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

VIEWS = [(1440, 900, "light"), (1440, 900, "dark"), (390, 844, "dark")]
SETTLED = """async () => {
  for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame); // until it has the colours of the theme
}"""
AUDIT = """async ([within, options]) => {
  const { violations } = await axe.run(within ?? document, { resultTypes: ["violations"], reporter: "no-passes", ...options });
  const relevant = violations.filter(({ impact }) => impact !== "minor");
  return relevant.flatMap(({ help, nodes }) => nodes.map(({ target }) => `${help}: ${target}`));
}"""
"""Returns only lines of text, because Playwright is slow to transfer axe's whole result."""


def barriers(page: Page, within: dict | None = None, **options) -> Iterator[str]:
    """Yield one line per axe violation on the page, or on a part of it. `options` are passed to axe."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    for width, height, theme in VIEWS:
        page.set_viewport_size({"width": width, "height": height})
        page.emulate_media(color_scheme=theme, reduced_motion="reduce")
        page.evaluate(SETTLED)
        for violation in page.evaluate(AUDIT, [within, options]):
            yield f"{page.url} {width} {theme}: {violation}"
