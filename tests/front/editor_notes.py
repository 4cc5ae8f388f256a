"""Notes on an edit, as the editor's server sends them."""

from tests.front.editor_page import MAIN, compute_result
from tests.studies.edit.comparing import SHOP

REMEDIED = {"nginx.conf": MAIN + "# one\n", "sites/shop.conf": SHOP.replace("5s", "1s")}
REMEDY = {"lines": ["proxy_connect_timeout 1s;"], "outcome": "Gives 2 %.", "files": REMEDIED}


def make_note(test="crash", **changes):
    place = {"pool": compute_result()["rows"][0]["key"], "test": test, "file": "sites/shop.conf", "line": 9}
    return place | {"title": "<b>Crash</b>", "text": "It waits.", "remedy": REMEDY} | changes
