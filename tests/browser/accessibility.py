"""Audits a page with axe: light and dark themes, desktop and mobile."""

from collections.abc import Iterator

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

VIEWS = [(1440, 900, "light"), (1440, 900, "dark"), (390, 844, "dark")]
COLOUR_RULES = ["color-contrast", "link-in-text-block"]
"""A theme changes only colours, so only these rules are repeated for a second theme at the same size."""
SETTLED = """async () => {
  for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame); // until it has the colours of the theme
}"""
AUDIT = """async ([within, options]) => {
  const { violations } = await axe.run(within ?? document, { resultTypes: ["violations"], reporter: "no-passes", ...options });
  const relevant = violations.filter(({ impact }) => impact !== "minor");
  return relevant.flatMap(({ help, nodes }) => nodes.map(({ target }) => `${help}: ${target}`));
}"""
"""Returns only lines of text, because Playwright is slow to transfer axe's whole result."""


def barriers(page: Page, within: dict | None = None, views: list[tuple] = VIEWS, **options) -> Iterator[str]:
    """Yield one line per axe violation on the page, or on a part of it. `options` are passed to axe."""
    if views and not page.evaluate("'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    only_colours = options | {"runOnly": [rule for rule in COLOUR_RULES if rule not in options.get("rules", {})]}
    audited_widths = set()
    for width, height, theme in views:
        page.set_viewport_size({"width": width, "height": height})
        page.emulate_media(color_scheme=theme, reduced_motion="reduce")
        page.evaluate(SETTLED)
        for violation in page.evaluate(AUDIT, [within, only_colours if width in audited_widths else options]):
            yield f"{page.url} {width} {theme}: {violation}"
        audited_widths.add(width)
