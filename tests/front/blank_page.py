"""An empty page for calls of the product's modules. They stay loaded from one test to the next, which saves most of a short test."""

from playwright.sync_api import Page

IS_REUSABLE = "(sheets) => window.isShared === true && !document.body.firstElementChild && document.styleSheets.length === sheets"


def open_blank(page: Page, site: str, themed: bool = False) -> None:
    """`themed`: with the colours and fonts. A test that patches the product or relies on a module's state loads blank.html itself."""
    if page.evaluate(IS_REUSABLE, int(themed)):
        return
    page.goto(f"{site}/tests/front/charts/blank.html")
    if themed:
        page.add_style_tag(url="/static/distviz/style/tokens.css")
    page.evaluate("() => { window.isShared = true; }")
