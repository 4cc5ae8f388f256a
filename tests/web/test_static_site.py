"""`distviz export-site`. These tests have no database, which the command must not need."""

import errno
import json
import re
import shutil
from html import unescape
from urllib.parse import urlsplit

import pytest
from django.core.management import CommandError, call_command

from simulator.course.library import lesson_keys
from simulator.runs.course import content, live
from simulator.scenarios.concepts import concepts
from simulator.scenarios.course import library
from simulator.scenarios.library import builtin
from simulator.web.course.site import DRAFT, Site

pytestmark = pytest.mark.slow

CONCEPT, SCENARIO = "leader-election", "paxos-one-proposer"


def export(folder):
    site = Site(folder, server="https://lab.example.org/?a=1&b=2", source="https://example.org/distviz.zip")
    site.write([CONCEPT], [SCENARIO], lambda done, total: None)


def files(folder):
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """An export that no test changes."""
    folder = tmp_path_factory.mktemp("site")
    export(folder)
    return folder


@pytest.mark.proof
def test_every_link_is_relative_and_leads_to_a_file_of_the_full_export(site):
    left_out = {*(f"concept-{key}.html" for key in content.concept_keys()), *(f"scenario-{key}.html" for key in builtin())}
    left_out |= {f"lesson-{key}.html" for key in lesson_keys()}
    pages = list(site.rglob("*.html"))
    assert len(pages) == 1 + 2 * (6 + len(content.exercise_keys()))
    for page in pages:
        text = page.read_text(encoding="utf-8")
        assert "<form" not in text.replace("<form data-question>", ""), page
        assert ("storage-note" in text) == any(name in text for name in ("course-overview", "concept-turn")), page
        links = re.findall(r'(?:href|src)="([^"#]+)"|"(\.\./[^"]+)"', text)
        for address in (urlsplit(unescape(attribute or in_data)) for attribute, in_data in links):
            if not address.scheme:
                assert not address.path.startswith("/"), (page, address)
                assert address.path in left_out or (page.parent / address.path).is_file(), (page, address)


@pytest.mark.proof
def test_exporting_again_gives_the_same_files_and_keeps_the_users_own(site, tmp_path):
    shutil.copytree(site, tmp_path, dirs_exist_ok=True)
    first = files(tmp_path)
    (tmp_path / "CNAME").write_text("course.example.org")
    for stale in (tmp_path / "en", tmp_path / DRAFT / "en"):  # of an earlier version, and of an export that was killed
        stale.mkdir(parents=True, exist_ok=True)
        (stale / "concept-removed.html").write_text("stale")
    export(tmp_path)
    assert files(tmp_path) == first | {"CNAME": b"course.example.org"}


@pytest.mark.proof
@pytest.mark.parametrize(
    ("failure", "message"),
    [(KeyboardInterrupt(), "was interrupted"), (OSError(errno.ENOSPC, "No space left"), r"Cannot export to /.+: No space left\.")],
)
def test_a_failed_export_keeps_the_earlier_one(site, tmp_path, monkeypatch, failure, message):
    def fail(_run):
        raise failure

    shutil.copytree(site, tmp_path, dirs_exist_ok=True)
    first = files(tmp_path)
    monkeypatch.setattr(live, "question_trace", fail)
    with pytest.raises((CommandError, KeyboardInterrupt), match=message):
        call_command("export-site", str(tmp_path))
    assert files(tmp_path) == first


@pytest.mark.proof
def test_a_scenario_leads_back_to_the_concept_that_opened_it(tmp_path):
    scenario = library.page(CONCEPT).scenarios[0]
    Site(tmp_path).write([CONCEPT], [scenario], lambda done, total: None)
    for language, title in (("en", concepts()[CONCEPT].terms.en[0]), ("zh-hans", concepts()[CONCEPT].terms.zh_hans[0])):
        concept, stage = (
            (tmp_path / language / f"{name}.html").read_text(encoding="utf-8") for name in (f"concept-{CONCEPT}", f"scenario-{scenario}")
        )
        assert f'href="scenario-{scenario}.html?concept={CONCEPT}"' in concept
        offers = json.loads(re.search(r'<script id="page-data"[^>]*>(.*?)</script>', stage, re.DOTALL)[1])["offers"]
        assert offers[CONCEPT]["concept"] == {"key": CONCEPT, "title": title, "url": f"concept-{CONCEPT}.html"}
        assert offers[""]["concept"] is None


@pytest.mark.proof
def test_the_server_page_links_to_the_given_server_and_source(site):
    text = (site / "zh-hans" / "server.html").read_text(encoding="utf-8")
    assert 'href="https://lab.example.org/?a=1&amp;b=2"' in text
    assert 'href="https://example.org/distviz.zip"' in text
    assert "make run" in text


@pytest.mark.parametrize("target", ["", "static/notes.txt"])
def test_other_peoples_files_are_never_replaced(tmp_path, target):
    (tmp_path / "static").mkdir()
    (tmp_path / "static" / "notes.txt").write_text("mine")
    with pytest.raises(CommandError, match="neither an empty folder nor an earlier export"):
        call_command("export-site", str(tmp_path / target))
    assert files(tmp_path) == {"static/notes.txt": b"mine"}


def test_a_folder_that_cannot_be_created_is_reported(tmp_path):
    (tmp_path / "file").touch()
    with pytest.raises(CommandError, match=r"Cannot export to .+/file/site: Not a directory\."):
        call_command("export-site", str(tmp_path / "file" / "site"))


@pytest.mark.parametrize(
    ("url", "message"),
    [
        ("javascript:alert(1)", "must begin with https://"),
        ("https://ada:secret@example.org/", "password"),
        *((url, "valid URL") for url in ("https://:80", "http://[", "http://lab:port", "https://a b", "https://a/\n", "https://a/\udcff")),
    ],
)
@pytest.mark.parametrize("option", ["--server", "--source"])
def test_a_link_must_be_a_web_address(tmp_path, monkeypatch, option, url, message):
    monkeypatch.setattr(Site, "write", lambda *_arguments: [])
    call_command("export-site", str(tmp_path), option, "http://lab:8000")
    with pytest.raises(CommandError, match=message):
        call_command("export-site", str(tmp_path), option, url)


def test_the_command_exports_every_concept_and_scenario(tmp_path, monkeypatch):
    asked = []
    monkeypatch.setattr(Site, "write", lambda _site, pages, scenarios, _report: asked.extend([set(pages), set(scenarios)]) or [])
    call_command("export-site", str(tmp_path))
    assert asked == [set(content.concept_keys()), set(builtin())]
