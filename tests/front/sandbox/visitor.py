"""A visitor of the product's pages in the sandbox, and the fixtures that provide one."""

import json
import mimetypes
import re
import shutil
from functools import cache, partial
from pathlib import Path

import pytest
from django.conf import settings
from django.utils import timezone
from playwright.sync_api import Error, Page

from simulator.scenarios import library
from simulator.scenarios.document import parse
from tests.front.sandbox.server import Server, fill_database, running
from tests.front.site import ROOT, Answer, Site
from tests.recorded_text import assert_as_recorded

TRANSCRIPTS = ROOT / "tests/front/transcripts"
PAGE = """<!doctype html><html lang="en" hidden data-modules="{0}"><head><meta charset="utf-8"><title>Sandbox</title>
<link rel="icon" href="{0}favicon.svg"><link rel="stylesheet" href="{0}style/tokens.css">
<link rel="stylesheet" href="{0}style/tokens_dark.css" id="dark-colours" media="not all"><script src="{0}lib/theme.js"></script>
</head><body></body></html>"""
TAKE = """async (text) => {
  const [name, ...values] = JSON.parse(text);
  return (await import("/tests/front/sandbox/main.js")).steps[name](...values);
}"""


class Visitor:
    """`visitor.press_each(...)` takes the step `pressEach(...)` of user.js or stage.js."""

    def __init__(self, page: Page, server: Server, request: pytest.FixtureRequest):
        self.page, self.server, self.request = page, server, request

    def __getattr__(self, name: str):
        step = re.sub(r"_(\w)", lambda match: match[1].upper(), name)
        return partial(self._take, step)

    def _take(self, *step):
        try:
            return self.page.evaluate(TAKE, json.dumps(step))
        except Error as error:
            failure = error.message
        before = self.page.evaluate(TAKE, '["transcript"]')[-1000:]
        pytest.fail(f"...{before}\n{step} failed: {failure}\n{self.page.troubles}", pytrace=False)

    def open_run(self, scenario: str | dict, at_s: float, lanes: list[dict] | None = None, **changes) -> str:
        """Open the paused stage of a built-in scenario, or of a comparison of these lanes. Returns its path. `changes`: see `shortened`."""
        body = {"document": shortened(scenario, **changes)} if changes else {"scenario": scenario}
        made = self.server.post("/api/comparisons/", body | {"lanes": lanes}) if lanes else self.server.post("/api/runs/", body)
        self.server.work()
        self.open(f"{made['url']}?t={at_s}", f"{scenario if isinstance(scenario, str) else made['title']} at {at_s} s")
        return made["url"]

    def assert_as_recorded(self) -> None:
        """Compare the transcript with the file that is named after the test."""
        name = re.sub(r"^test_|chromium-?|\]", "", self.request.node.name).strip("[-").replace("[", "-")
        assert_as_recorded(self.request.config, TRANSCRIPTS / f"{name}.txt", self.transcript())


def shortened(scenario: str | dict, duration_s: float, **changes) -> dict:
    """A document, or that of a built-in scenario, without its story or warm-up, with its actions compressed into this duration."""
    document = (library.builtin()[scenario] if isinstance(scenario, str) else parse(scenario)).document()
    share = duration_s / document["duration_s"]
    actions = [action | {"at_ns": round(action["at_ns"] * share)} for action in document["actions"]]
    document.pop("beats", None)
    config = document["config"] | changes.pop("config", {})
    return document | {"duration_s": duration_s, "warm_up_s": 0, "actions": actions, "config": config, **changes}


@pytest.fixture(scope="session")
def sandbox_database(tmp_path_factory, django_db_blocker) -> Path:
    """The database of which each test gets a copy."""
    file = tmp_path_factory.mktemp("sandbox") / "db.sqlite3"
    with django_db_blocker.unblock(), running(file, timezone.now) as server:  # other tests get the same rows, so with real dates
        server.call(fill_database)
    return file


@pytest.fixture
def visitor(request, page: Page, site: Site, sandbox_database: Path, tmp_path: Path, django_db_blocker):
    """A Visitor with freshly loaded modules and a database of their own."""
    with django_db_blocker.unblock(), running(Path(shutil.copy(sandbox_database, tmp_path))) as server:
        site.answer("/relay/", server.relay)
        site.answer(settings.STATIC_URL, lambda asked: static_file(asked.path.removeprefix(settings.STATIC_URL)))
        site.answer("/sandbox/", lambda _asked: Answer(PAGE.format(f"{settings.STATIC_URL}distviz/")))
        page.goto(f"{site}/sandbox/")
        yield Visitor(page, server, request)


@cache
def static_file(name: str) -> Answer:
    """A file of the product. In its modules, the sandbox replaces `location` and `import()`, which no script can patch."""
    content = (ROOT / "static" / name).read_bytes()
    if name.endswith(".js") and name.startswith("distviz/"):
        content = re.sub(rb"(?<![\w.])(window\.)?location(?=\.\w)", b"sandbox.address", content)
        content = re.sub(rb"(?<![\w.])import\(", b"sandbox.importModule((url) => import(url), ", content)
    return Answer(content, mimetypes.guess_type(name)[0], cached=True)
