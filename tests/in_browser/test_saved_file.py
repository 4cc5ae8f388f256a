"""An interactive HTML file, opened from a disk: it branches with the native digests and requests nothing."""

import re
from base64 import b64decode
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import expect

import distviz
from simulator.browser_engine.links import decoded
from tests.conftest import PATIENCE_MS
from tests.in_browser import firefox
from tests.in_browser.native import Worker
from tests.in_browser.pyodide import require_runtime
from tests.in_browser.stage import act, linked_id
from tests.in_browser.worker_messages import WATCH_WORKER, digest

pytestmark = pytest.mark.proof


@pytest.fixture(scope="module")
def raft_file(tmp_path_factory):
    require_runtime()
    path = tmp_path_factory.mktemp("files") / "选举 1.html"
    distviz.simulate("raft", {"duration_s": 5.1}).save(path, interactive=True)
    return path


@contextmanager
def opened(browser, path):
    with browser.new_context(viewport={"width": 1440, "height": 900}, offline=True, reduced_motion="reduce") as context:
        page, requests, errors = context.new_page(), [], []
        page.set_default_timeout(PATIENCE_MS)
        page.on("request", lambda request: requests.append(request.url))
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.goto(f"{path.as_uri()}?t=1")
        page.evaluate(f"() => {{{WATCH_WORKER}}}")
        yield page
    assert errors == []
    assert [url for url in requests if not url.startswith((path.as_uri(), "blob:", "data:"))] == []


def assert_branches(page, command):
    act(page, command)
    worker, run = Worker(), linked_id(page)
    assert digest(page) == worker.watch(run)[0]["digest"]
    page.get_by_role("tab", name="Results").click()
    expect(page.locator("#view-results")).to_contain_text(worker.ask("GET", f"runs/{run}/report/")["headline"])
    return run


def test_a_branch_has_results_explanations_and_an_address_in_both_languages(browser, raft_file):
    with opened(browser, raft_file) as page:
        page.get_by_role("application").wait_for()
        assert page.workers == []
        run = assert_branches(page, "crash server-0")
        for export in page.locator(".results-files").get_by_role("button", name=re.compile(r"\(|ShiViz")).all():
            with page.expect_download():
                export.click()
        page.get_by_role("button", name="More", exact=True).click()
        assert page.evaluate("[...document.links].filter((link) => link.pathname !== location.pathname).map((link) => link.href)") == []
        with page.expect_download() as download:
            page.get_by_role("menuitem", name="Save the licences").click()
        assert "Mozilla Public License" in download.value.path().read_text()
        page.goto(f"{raft_file.as_uri()}?t=2&why=40#run={run}&lang=zh-hans")
        expect(page.locator("#stage")).to_contain_text(Worker("zh-hans").ask("GET", f"runs/{run}/why/?event=40")["slice"][-1]["sentence"])
        page.keyboard.press("u")
        expect(page).to_have_url(re.compile("#lang=zh-hans$"))
        page.get_by_role("button", name="English").click()
        expect(page.get_by_role("tab", name="Results")).to_be_visible()
        expect(page.locator(".branch-chip")).to_have_count(0)


@pytest.mark.soak
def test_firefox_branches_and_undoes(raft_file):
    with firefox.opened() as page:
        page.goto(f"{raft_file.as_uri()}?t=1")
        page.evaluate(f"() => {{{WATCH_WORKER}}}")
        run = firefox.act(page, "crash server-0")
        ended = "() => heard.findLast((message) => message.is === 'run')?.run"
        page.wait_for_function(ended)
        assert page.evaluate(ended)["digest"] == Worker().watch(run)[0]["digest"]
        page.press("u")
        page.wait_for_function("() => !location.hash && !document.querySelector('.branch-chip')")


@pytest.mark.soak
def test_a_system_that_needs_numpy_branches(browser, tmp_path):
    require_runtime()
    distviz.simulate("load_balancer", {"duration_s": 3}).save(tmp_path / "run.html", interactive=True)
    with opened(browser, tmp_path / "run.html") as page:
        assert_branches(page, "crash server-1")


def test_the_fragment_sets_the_time_as_in_a_plain_file(browser, raft_file):
    with opened(browser, raft_file) as page:
        page.goto("about:blank")
        page.goto(f"{raft_file.as_uri()}#t=2")
        expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", "2.000")
        page.evaluate("location.hash = 't=3'")
        expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", "3.000")


def test_a_file_that_was_cut_off_plays_and_says_why_it_cannot_branch(browser, raft_file, tmp_path):
    (tmp_path / "cut.html").write_bytes(raft_file.read_bytes()[:-3_000_000])
    with opened(browser, tmp_path / "cut.html") as page:
        page.get_by_role("application").press("b")
        expect(page.get_by_role("alert").filter(has_text="The simulator in this file is incomplete")).to_be_visible()


def save_branch(reader, path):
    reader.goto("scenario-raft-first-election.html?t=0.5")
    act(reader, "crash server-2")
    reader.get_by_role("button", name="Share", exact=True).click()
    reader.get_by_role("menuitem", name="file").first.click()
    with reader.expect_download() as download:
        reader.get_by_role("button", name="Save as an interactive HTML file").click()
    download.value.save_as(path)
    reader.close()


def read_engine(path):
    """The engine's files in a saved file, by name."""
    return {name: b64decode(content) for name, content in re.findall(r'data-engine="(.+?)">([^<]*)</script>', path.read_text())}


def test_a_site_saves_a_branch_with_the_files_that_the_python_api_saves(browser, reader, host, raft_file, tmp_path):
    with host.native_engine():
        save_branch(reader, tmp_path / "run.html")
        served = {Path(url).name: content for url, content in host.replaced.items() if url.endswith(".bin")}
    saved = read_engine(tmp_path / "run.html")
    assert saved.keys() == read_engine(raft_file).keys()
    assert [name for name in saved if saved[name] != served.get(name)] == ["manifest.json"]
    with opened(browser, tmp_path / "run.html") as page:
        expect(page.get_by_role("group", name="Current status")).to_contain_text("server-2")
        page.goto(f"{(tmp_path / 'run.html').as_uri()}#lang=zh-hans")
        expect(page.get_by_role("tab", name="结果")).to_be_visible()


@pytest.mark.soak
def test_a_file_that_a_site_has_saved_branches(browser, reader, tmp_path):
    save_branch(reader, tmp_path / "run.html")
    with opened(browser, tmp_path / "run.html") as page:
        assert [action.target for action in decoded(assert_branches(page, "crash server-0")).actions] == ["server-2", "server-0"]
