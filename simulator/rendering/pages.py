"""Renders the Jinja templates of reports, exported runs and notebook outputs, in the active language.

A template lies beside the code that uses it and is named by its path below `simulator`. A report extends templates/report.html.jinja.
Every value is escaped. A Phrase is translated when it is written, and `_("...")` translates a template's own texts.
"""

import json
from base64 import b64encode
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING

from markupsafe import Markup

from simulator.rendering import static_files
from simulator.rendering.series_colours import printed_colour
from simulator.rendering.told import said
from simulator.reports.language import get_language, gettext

if TYPE_CHECKING:
    from jinja2 import Environment


def render(template: str, **values: object) -> str:
    """The text of `template` with `values`."""
    return _create_environment().get_template(template).render(values)


@cache
def _create_environment() -> "Environment":
    import jinja2  # takes 50 ms, and most commands write no page

    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(Path(__file__).parents[1]),
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        finalize=said,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.globals |= {"_": gettext, "language": get_language, "static_text": static_files.read, "inline": _inline, "zip": zip}
    environment.filters |= {"said": said, "printed_colour": printed_colour, "json": partial(json.dumps, ensure_ascii=False, indent=1)}
    environment.filters["base64"] = lambda content: b64encode(content).decode()
    return environment


def _inline(name: str) -> Markup:
    """A static style sheet or script as the content of its element."""
    text = static_files.read(name)
    assert "</s" not in text.lower(), f"{name} would end its element"
    return Markup(text)
