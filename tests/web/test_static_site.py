"""`distviz export-site`. These tests have no database, which the command must not need."""

import re
from html import unescape
from urllib.parse import urlsplit

import pytest
from django.core.management import CommandError, call_command

from simulator.runs.course import content
from simulator.scenarios.library import builtin
from simulator.web.course.site import Site

pytestmark = pytest.mark.proof

CONCEPT, SCENARIO = "leader-election", "paxos-one-proposer"


def export(folder, **options):
    Site(folder, **options).write([CONCEPT], [SCENARIO], lambda done, total: None)


def files(folder):
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_every_link_is_relative_and_leads_to_a_file_of_the_full_export(tmp_path):
    export(tmp_path)
    left_out = {*(f"concept-{key}.html" for key in content.concept_keys()), *(f"scenario-{key}.html" for key in builtin())}
    pages = list(tmp_path.rglob("*.html"))
    assert len(pages) == 1 + 2 * 6
    for page in pages:
        text = page.read_text(encoding="utf-8")
        assert "<form" not in text, page
        links = re.findall(r'(?:href|src)="([^"#]+)"|"(\.\./[^"]+)"', text)
        for address in (urlsplit(unescape(attribute or in_data)) for attribute, in_data in links):
            if not address.scheme:
                assert not address.path.startswith("/"), (page, address)
                assert address.path in left_out or (page.parent / address.path).is_file(), (page, address)


def test_exporting_again_gives_the_same_files_and_keeps_the_users_own(tmp_path):
    export(tmp_path)
    first = files(tmp_path)
    (tmp_path / "CNAME").write_text("course.example.org")
    (tmp_path / "en" / "concept-removed.html").write_text("stale")
    export(tmp_path)
    assert files(tmp_path) == first | {"CNAME": b"course.example.org"}


def test_the_server_page_links_to_the_given_server_and_source(tmp_path):
    export(tmp_path, server="https://lab.example.org/?a=1&b=2", source="https://example.org/distviz.zip")
    text = (tmp_path / "zh-hans" / "server.html").read_text(encoding="utf-8")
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


def test_a_server_must_be_a_web_address(tmp_path):
    with pytest.raises(CommandError, match="must begin with https://"):
        call_command("export-site", str(tmp_path), "--server", "javascript:alert(1)")


def test_the_command_exports_every_concept_and_scenario(tmp_path, monkeypatch):
    asked = []
    monkeypatch.setattr(Site, "write", lambda _site, concepts, scenarios, _report: asked.extend([set(concepts), set(scenarios)]))
    call_command("export-site", str(tmp_path))
    assert asked == [set(content.concept_keys()), set(builtin())]
