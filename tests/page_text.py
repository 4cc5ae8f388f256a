"""Reduces an HTML page or an SVG chart to its text, for `assert_as_recorded`."""

import re
from html.parser import HTMLParser

from tests.readable import checksum

BLOCKS = {"p", "div", "li", "tr", "dt", "h1", "h2", "h3", "h4", "section", "summary", "figure", "svg", "pre", "form", "table", "label"}
CELLS = {"td", "th", "dd", "text", "option"}
HIDDEN = {"script", "style"}


def page_text(html: str) -> str:
    """The text of the main element, or else of the whole page: a line per block, then a checksum of the attributes."""
    main = re.search(r"<main\b.*</main>", html, re.DOTALL)
    parser = _Parser()
    parser.feed(main[0] if main else html)
    lines = (" ".join(line.split()).strip("| ") for line in "".join(parser.pieces).split("\n"))
    return "\n".join([*filter(None, lines), f"(checksum of the attributes: {checksum(parser.attributes)})"])


class _Parser(HTMLParser):
    def __init__(self):
        super().__init__()
        self.pieces, self.attributes, self.is_hidden = [], [], False

    def handle_starttag(self, tag, attrs):
        self.is_hidden = tag in HIDDEN or tag == "time"  # usually the day of the test
        self.pieces.append("\n" if tag in BLOCKS else " | " if tag in CELLS else " ")
        if tag not in HIDDEN and tag != "meta" and ("name", "csrfmiddlewaretoken") not in attrs:
            self.attributes += [f"{name}={value}" for name, value in attrs if name != "datetime"]

    def handle_endtag(self, tag):
        self.is_hidden = False
        self.pieces.append("\n" if tag in BLOCKS else "")

    def handle_data(self, data):
        self.pieces.append("" if self.is_hidden else data.replace("\n", " "))
