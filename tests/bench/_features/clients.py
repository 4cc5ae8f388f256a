"""Uses a feature through the API of a server or of an interactive site's engine, or through a server's pages."""

import json
import re
from functools import partial
from pathlib import Path

from playwright.sync_api import Page
from urllib3 import encode_multipart_formdata

from tests.bench._features.catalogue import Feature, Job
from tests.in_browser.pyodide import Worker
from tests.stack import Visitor, wait_until

BUSY = ("queued", "running")
END_WITHIN_S = 120
SHOWS = "(text) => document.body.innerText.replace(/\\s/g, '').includes(text.replace(/\\s/g, ''))"


class Client:
    """What the server and the site have in common."""

    def send(self, method: str, path: str, body: dict | None = None) -> bytes:
        """The body of a successful response. path: below /api/."""
        raise NotImplementedError

    def wait(self, route: str, key: str) -> dict:
        """The job when it has ended."""
        raise NotImplementedError

    def prepare(self, feature: Feature, path: Path) -> Job:
        if not feature.result:
            return lambda: self.finish(feature, self.start(feature, path))
        started = self.start(feature, path)
        self.finish(feature, started)
        return partial(self.send, "GET", f"{feature.route}{started['id']}/{feature.result}")

    def start(self, feature: Feature, path: Path) -> dict:
        content = json.loads(path.read_text())
        request = content if "document" in content else {"document": content}
        return json.loads(self.send("POST", feature.route, request | feature.body))

    def finish(self, feature: Feature, started: dict) -> dict:
        is_comparison = feature.route == "comparisons/"
        ended = [self.wait("runs/", run["id"]) for run in started["runs"]] if is_comparison else [self.wait(feature.route, started["id"])]
        assert all(job["state"] == "done" for job in ended), [(job["state"], job.get("error")) for job in ended]
        return ended[0]


class Rest(Client):
    def __init__(self, visitor: Visitor) -> None:
        self.visitor = visitor

    def send(self, method: str, path: str, body: dict | None = None) -> bytes:
        if method == "GET":
            return self.visitor.get(f"/api/{path}")
        return self.visitor.send(f"/api/{path}", json.dumps(body).encode(), "application/json")

    def wait(self, route: str, key: str) -> dict:
        state_path = f"/api/{route if route == 'runs/' else 'studies/'}{key}/"
        wait_until(lambda: self.visitor.json(state_path)["state"] not in BUSY, END_WITHIN_S, every_s=0.1)
        return self.visitor.json(f"/api/{route}{key}/")

    def prepare(self, feature: Feature, path: Path) -> Job:
        if feature.result == "patch/":
            return self._prepare_patch(feature, path)
        return self._prepare_upload(feature.route, path) if feature.body is None else super().prepare(feature, path)

    def _prepare_upload(self, route: str, path: Path, **fields: str) -> Job:
        return partial(self.visitor.send, f"/api/{route}", *encode_multipart_formdata({"file": (path.name, path.read_bytes()), **fields}))

    def _prepare_patch(self, feature: Feature, path: Path) -> Job:
        scenario = json.loads(self._prepare_upload("recordings/proxy-config/", path)())
        search = self.finish(feature, json.loads(self.send("POST", feature.route, {"scenario": scenario["key"], **feature.body})))
        return self._prepare_upload(f"{feature.route}{search['id']}/patch/", path, key=search["fix"]["fixes"][0]["key"])


class Site(Client):
    """The site's worker script and bundle under Node, without a page."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker

    def send(self, method: str, path: str, body: dict | None = None) -> bytes:
        self._worker.send({"id": 1, "method": method, "path": f"/api/{path}", "body": body or {}})
        head, content = self._receive("response")
        assert head["status"] < 300, content
        return content

    def wait(self, route: str, key: str) -> dict:
        if route == "runs/":
            self._worker.send({"do": "watch", "run": key, "have": -1})
            return self._receive("run")[0]["run"]
        while (job := json.loads(self.send("POST", f"{route}{key}/advance/")))["state"] in BUSY:
            pass
        return job

    def _receive(self, kind: str) -> tuple[dict, bytes]:
        while (message := self._worker.receive())[0]["is"] != kind:
            assert message[0]["is"] != "error", message
        return message


class Pages:
    """A file is chosen on its page. Any other job is started by REST, and its page is open until it shows the result."""

    def __init__(self, page: Page, rest: Rest) -> None:
        self._page, self._rest = page, rest
        cookies = [{"name": cookie.name, "value": cookie.value, "url": rest.visitor.stack.url} for cookie in rest.visitor.cookies]
        page.context.add_cookies(cookies)
        page.set_default_timeout(1000 * END_WITHIN_S)

    def prepare(self, feature: Feature, path: Path) -> Job:
        if feature.body is None:
            self._page.goto("/judge/" if feature.route == "judge/" else "/recordings/")
            return partial(self._upload, feature, path)
        self._page.goto("about:blank")
        return partial(self._watch, feature, path)

    def _upload(self, feature: Feature, path: Path) -> None:
        """Until the verdicts, the preview, or the scenario of an architecture."""
        page = self._page
        with page.expect_response(re.compile("/api/(judge|recordings/preview)/")) as answered:
            page.locator("#file").set_input_files(path)
        assert answered.value.ok, answered.value.text()
        if feature.route == "judge/":
            page.get_by_role("table").first.wait_for()
        elif feature.route == "recordings/architecture/":
            page.wait_for_url(re.compile("/scenarios/"))
        else:
            page.get_by_role("button", name="Import", exact=True).wait_for()

    def _watch(self, feature: Feature, path: Path) -> None:
        page, started = self._page, self._rest.start(feature, path)
        page.goto(started["url"])
        job = self._rest.finish(feature, started)
        if feature.result:
            page.get_by_role("tab", name="Results").click()
            page.locator(".causes-found").first.wait_for()
        elif feature.route in ("runs/", "comparisons/"):
            page.wait_for_function("() => performance.getEntriesByName('first picture').length")
        else:
            page.wait_for_function(SHOWS, arg=job["report"]["headline"], polling=100)
