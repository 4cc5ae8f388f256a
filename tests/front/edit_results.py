"""The results of an edit on the test server, without their page. A real session answers their requests."""

from playwright.sync_api import Page

from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.session import Session
from tests.front.site import Answer, Asked, Site, told

STYLES = "".join(
    f'<link rel="stylesheet" href="/static/distviz/style/{name}.css">' for name in ("tokens", "base", "stress", "editor_results")
)
PAGE = f"""<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Results</title>
<link rel="icon" href="/static/distviz/favicon.svg">{STYLES}</head>
<body><main></main><script type="module" src="/tests/front/edit_results_probe.js"></script></body></html>"""


def open_results(page: Page, site: Site, session: Session) -> None:
    """Nothing is shown until `show` is called."""

    def play(asked: Asked) -> Answer:
        try:
            return told({"replies": [reply for reply in session.answer("play", asked.json()) if reply]})
        except Mistake as error:
            return told({"error": {"message": str(error)}})

    site.answer("/results", lambda _: Answer(PAGE))
    site.answer("/play", play)
    page.goto(f"{site}/results")


def show(page: Page, **props: object) -> None:
    """Change these props of `Results`."""
    page.evaluate("(props) => show(props)", props)


def list_calls(page: Page, name: str) -> list[list[object]]:
    """The arguments of each call of a callback, or of each request of a kind."""
    return [values for called, *values in page.evaluate("calls") if called == name]
