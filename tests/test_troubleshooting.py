"""The messages that the troubleshooting page quotes are the product's own."""

import re

import pytest

from tests.manual_pages import ROOT, page

pytestmark = pytest.mark.lint

SOURCES = ("distviz/*.py", "simulator/**/*.py", "static/distviz/**/*.js", "tests/tools/chromium.py")


def test_every_quoted_message_is_in_the_source():
    source = "\n".join(file.read_text(encoding="utf-8") for pattern in SOURCES for file in ROOT.glob(pattern))
    messages = re.findall(r"“([^”]+)”", page("troubleshooting.md"))
    fixed_parts = [part.strip() for message in messages for part in message.split("…")]
    assert messages and [part for part in fixed_parts if part not in source] == []
