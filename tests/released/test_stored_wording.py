"""Messages stored by a release are shown in both languages, even where the product's wording has changed."""

import json
import re
import zlib
from collections.abc import Iterator

import msgpack
import polib
import pytest
from django.utils import translation

from simulator.scenarios import library
from simulator.scenarios.document import parse
from simulator.stage.reworded import reworded_sentences
from tests.released.conftest import FULLEST, copies
from tests.released.release import HERE
from tests.test_texts import SAME_IN_CHINESE
from tests.tools.messages import CATALOGUES
from tests.vocabulary import dialect_in

pytestmark = pytest.mark.slow

CHINESE = re.compile(r"[\u4e00-\u9fff]|^\{\w+\}\uff1b\{\w+\}$")  # a template that joins two texts has only Chinese punctuation
COLUMNS = {"runs_run": "summary", "runs_hunt": "*", "runs_experiment": "*"}


def templates(value: object, key: str = "") -> Iterator[str]:
    """The translatable texts in stored JSON: templates, and the titles of metrics."""
    if isinstance(value, dict):
        for name, inner in value.items():
            if isinstance(inner, str) and (name.endswith("template") or (key == "metrics" and name == "title")):
                yield inner
            yield from templates(inner, name)
    elif isinstance(value, list):
        for inner in value:
            yield from templates(inner, key)


def own_texts(release) -> str:
    """The source of the copy's custom systems, which have no translations."""
    return "".join(file.read_text(encoding="utf-8") for file in (release.folder / "extensions").glob("*.py"))


@copies()
def test_stored_results_are_translated(release):
    cells = [cell for table, columns in COLUMNS.items() for row in release.rows(f"SELECT {columns} FROM {table}") for cell in row.values()]
    stored = {text for cell in cells if isinstance(cell, str) and cell.startswith(("{", "[")) for text in templates(json.loads(cell))}
    stored = {text for text in stored - SAME_IN_CHINESE if text not in own_texts(release)}
    assert stored
    with translation.override("zh-hans"):
        assert sorted(text for text in stored if not CHINESE.search(translation.gettext(text))) == []
    with translation.override("en"):
        assert sorted(text for text in map(translation.gettext, stored) if dialect_in(text)) == []


@copies(since="fccde2f", quick=[], proof=["fccde2f", FULLEST])
def test_stage_translates_all_stored_trace_messages(release):
    browser = {entry.msgid: entry.msgstr for entry in polib.pofile(str(CATALOGUES / "djangojs.po"))}
    rows = release.rows(
        "SELECT json_extract(document, '$.system') AS system, payload FROM runs_segment JOIN runs_run ON runs_run.id = run_id"
    )
    stored = {(row["system"], text) for row in rows for text in templates(msgpack.unpackb(zlib.decompress(row["payload"])))}
    stored = {(system, text) for system, text in stored if text not in own_texts(release)}
    with translation.override("zh-hans"):
        assert any(text in reworded_sentences(system) for system, text in stored) if "fccde2f" in release.name else stored
        assert sorted(text for system, text in stored if not CHINESE.search((browser | reworded_sentences(system)).get(text, ""))) == []


@pytest.mark.parametrize("release", [HERE / "fccde2f"], ids=["fccde2f"], indirect=True)  # the beats were reworded after it
def test_beats_copied_from_a_release_are_dropped_where_the_setup_differs(release):
    documents = [
        json.loads(row["document"]) for row in release.rows("SELECT document FROM runs_scenario WHERE key = 'raft-first-election'")
    ]
    assert documents[0]["beats"] != library.builtin()["raft-first-election"].document()["beats"]
    assert parse(documents[0]).beats and not parse(documents[0] | {"seed": 77}).beats
