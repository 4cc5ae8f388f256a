"""Small pieces of text and HTML that the result objects share."""

import os
from collections.abc import Callable, Iterable
from html import escape
from pathlib import Path

from simulator.python_api.arguments import file_name
from simulator.python_api.errors import DistvizError
from simulator.python_api.tables import Table, printable


def seconds(at_ns: int) -> str:
    """A simulated time."""
    return f"{at_ns / 1e9:,.6f}".rstrip("0").rstrip(".") + " s"


def milliseconds(value: float) -> str:
    """A latency with three significant digits."""
    number, unit = (value / 1000, "s") if value >= 999.5 else (value, "ms")
    return f"{number:,.0f} {unit}" if number >= 99.95 else f"{number:.3g} {unit}"


def as_text(verdict: str, parts: Iterable[str | Table]) -> str:
    """The verdict, followed by sentences and tables."""
    return "\n".join([printable(verdict), *(repr(part) if isinstance(part, Table) else printable(part) for part in parts)])


def as_html(verdict: str, parts: Iterable[str | Table]) -> str:
    """The same for a notebook. The classes keep MathJax away from dollar signs in users' text."""
    rest = "".join(part._repr_html_() if isinstance(part, Table) else f"<p>{escape(part)}</p>" for part in parts)
    return f'<div class="tex2jax_ignore mathjax_ignore"><p><strong>{escape(verdict)}</strong></p>{rest}</div>'


def inline_stage(page: Callable[[], str], kernel: str, events: int) -> str:
    """The stage for a notebook, or the reason why it cannot be shown."""
    from simulator.python_api.stage import inline, too_long_inline

    try:
        return too_long_inline(kernel, events) or inline(page())
    except DistvizError as error:
        return f"<p>{escape(str(error))}</p>"


def save_page(page: Callable[[], str], path: str | os.PathLike[str]) -> None:
    """Write an HTML page. Another suffix would suggest another format, so it is refused."""
    file = Path(file_name(path))
    if file.suffix.lower() not in (".html", ".htm"):
        raise DistvizError("save() writes the stage, so the name must end in .html. For the scenario file, use .scenario.save().", "path")
    file.write_text(page(), encoding="utf-8")
