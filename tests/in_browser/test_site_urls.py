"""Every URL in the pages and data files of an interactive site is relative, and leads to a file of a full export."""

import json
import re
from html.parser import HTMLParser
from urllib.parse import urlsplit

import pytest

from simulator.course.library import lesson_keys
from simulator.runs.course import content
from simulator.scenarios.library import builtin

pytestmark = pytest.mark.proof


class Page(HTMLParser):
    """Collects URLs. Only a hyperlink, such as to a paper, may name another host."""

    def __init__(self, text):
        super().__init__()
        self.urls, self.posts, self.has_policy = [], False, False
        self.feed(text)
        for data in re.findall(r'<script [^>]*type="application/json">(.*?)</script>', text, re.DOTALL):
            self.urls += urls_in(json.loads(data))

    def handle_starttag(self, tag, attrs):
        self.posts |= ("method", "post") in attrs
        self.has_policy |= ("http-equiv", "Content-Security-Policy") in attrs
        for name, url in attrs:
            if name in ("href", "src", "action", "formaction", "data-index", "data-playback") and not (tag == "a" and urlsplit(url).scheme):
                self.urls.append(url)


def urls_in(value, key=""):
    if isinstance(value, dict):
        return [url for name, item in value.items() for url in urls_in(item, name)]
    if isinstance(value, list):
        return [url for item in value for url in urls_in(item, key)]
    is_url = isinstance(value, str) and (key.endswith(("url", "module", "files", "styles")) or value.startswith(("./", "../")))
    return [value] if is_url and not value.startswith("/api/") else []  # the worker answers those


def left_out():
    """What only a full export writes."""
    keys = {"concept": content.concept_keys(), "lesson": lesson_keys()} | dict.fromkeys(("scenario", "setup", "compare"), builtin())
    return {f"{kind}-{key}.html" for kind in keys for key in keys[kind]}


def test_no_url_is_absolute_or_dangling(site_folder):
    found = {}
    for file in (site_folder / "index.html", *site_folder.glob("en/*"), *site_folder.glob("zh-hans/*")):
        if file.suffix == ".html":
            page = Page(file.read_text(encoding="utf-8"))
            assert not page.posts or file.name.startswith("challenge-"), file  # whose script handles the form
            assert page.has_policy or file.parent == site_folder, file
            found |= {(file.parent, url): file.name for url in page.urls}
        elif file.suffix == ".json":
            found |= {(file.parent, url): file.name for url in urls_in(json.loads(file.read_bytes()))}
    assert len(found) > 6 * len(builtin())
    elsewhere, wrong = left_out(), {}
    for (folder, url), name in found.items():
        scheme, host, path, *_ = urlsplit(url)
        if scheme or host or path.startswith("/") or not (path.removeprefix("./") in elsewhere or (folder / path).exists()):
            wrong[url] = name
    assert wrong == {}
    # The forms refer to their system's schema instead of repeating it.
    assert [file.name for file in site_folder.glob("en/s[ey]*raft*") if b'"$defs"' in file.read_bytes()] == ["system-raft.json"]
