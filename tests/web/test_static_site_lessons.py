"""Lessons on the static site."""

import json
import re

import pytest
from django.core.management import CommandError, call_command

from simulator.course import library
from simulator.runs.course import lesson_cache
from simulator.web.course.site import Site
from tests.lessons.fixture import CHAPTER, CHINESE, TEXT, write_lesson

pytestmark = pytest.mark.slow


@pytest.mark.proof
def test_a_lesson_has_its_runs_and_stages_in_both_languages(custom_lesson, tmp_path):
    write_lesson(custom_lesson.parent, CHINESE, language="zh-hans")
    Site(tmp_path, lessons=[CHAPTER]).write([], [], lambda done, total: None)
    for language, title in (("en", "A small lesson"), ("zh-hans", "一节小课")):
        folder = tmp_path / language
        text = (folder / f"lesson-{CHAPTER}.html").read_text(encoding="utf-8")
        assert title in text and not re.search(r'"/\w', text)
        assert "Safari" in text
        runs, stages = (sorted(set(re.findall(pattern, text))) for pattern in (r'\.\./traces/[^"]+', r"playground-[\w-]+\.html"))
        assert [len(json.loads((folder / name).read_bytes())) for name in runs] == [2, 2, 4]
        for name, run in zip(stages, lesson_cache.built(library.lesson(CHAPTER, language))["playground"]["runs"], strict=True):
            stage = (folder / name).read_text(encoding="utf-8")
            assert title in stage and run["digest"] in stage
            assert [link for link in re.findall(r'"(\.\./[^"#?]+)', text + stage) if not (folder / link).is_file()] == []
    assert len(list(tmp_path.glob("traces/*.bin"))) == 4


def test_the_command_exports_every_lesson_with_the_custom_ones(tmp_path, monkeypatch):
    titles = {}
    monkeypatch.setattr(Site, "write", lambda site, *_: titles.update({key: library.lesson(key, "en").title for key in site.lessons}) or [])
    call_command("export-site", str(tmp_path / "site"), "--lessons", str(write_lesson(tmp_path).parent))
    assert list(titles) == library.lesson_keys() and titles[CHAPTER] == "A small lesson"


@pytest.mark.parametrize(
    ("chapter", "text", "message"),
    [(CHAPTER, "", "front matter"), (CHAPTER, TEXT.replace("== rate", "> rate"), r"en\.md:\d+: "), ("odd\x1b", TEXT, r"odd\\x1b")],
    ids=["parse", "claim", "name"],
)
def test_an_invalid_lesson_fails_the_export_before_it_writes(tmp_path, chapter, text, message):
    write_lesson(tmp_path, text, chapter)
    with pytest.raises(CommandError, match=message):
        call_command("export-site", str(tmp_path / "site"), "--lessons", str(tmp_path))
    assert not (tmp_path / "site").exists()
