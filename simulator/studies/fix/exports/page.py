"""The search for a fix as one HTML page."""

from simulator.rendering.pages import render
from simulator.rendering.told import said
from simulator.studies.fix.verdict.model import DiffLine, FixResult

_SIGNS = {"context": "  ", "add": "+ ", "remove": "- ", "place": "# ", "gap": "  …"}


def as_html(result: FixResult) -> str:
    """The page in the active language. The result may be incomplete."""
    return render("studies/fix/exports/page.html.jinja", result=result, format_line=format_line)


def format_line(line: DiffLine) -> str:
    """A line of a change after its sign."""
    return _SIGNS[line.kind] + ("" if line.kind == "gap" else said(line.text))
