"""The worker's Python needs only the packages that a browser has, and a protocol needs no NumPy."""

import json
import subprocess
import sys

import pytest
from django.utils import translation

from simulator.reports.language import catalogue
from tests.builtin import ROOT
from tests.in_browser.parity import visit_builtin

pytestmark = pytest.mark.slow

REPLAY = """
import json, sys
sys.modules.update(dict.fromkeys(["numpy", "orjson", "numba", "llvmlite", "django", "rich", "yaml"]))
from simulator.browser_engine import entry
entry.connect(lambda text, content: print(json.dumps([json.loads(text), content and content.hex()])))
for message in json.load(sys.stdin):
    entry.receive(json.dumps(message))
    while entry.step():
        pass
"""


@pytest.mark.soak_except("commit-one-transaction")
@pytest.mark.parametrize("key", ["commit-one-transaction", "resize-modulo"])
def test_a_protocol_gives_the_same_replies_without_numpy_and_orjson(key):
    """test_parity.py runs the protocols in a Pyodide that has neither."""
    _names, messages, replies = zip(*visit_builtin(key).exchanges, strict=True)
    done = subprocess.run([sys.executable, "-c", REPLAY], input=json.dumps(messages), capture_output=True, text=True, cwd=ROOT, check=False)
    assert (done.returncode, done.stderr) == (0, "")
    expected = [[head, content and content.hex()] for some in replies for head, content in some]
    assert [*map(json.loads, done.stdout.splitlines())] == expected


def test_texts_are_translated_alike_with_and_without_django():
    own = {text: chinese for text, chinese in catalogue("zh-hans")._catalog.items() if text and isinstance(text, str)}
    with translation.override("zh-hans"):
        assert [text for text, chinese in own.items() if translation.gettext(text) != chinese] == []
    assert "Remove" in own
