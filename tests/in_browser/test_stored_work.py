"""Share and My work on an interactive site, and the way of that work to another browser and to a server."""

import json
import re

import pytest
from playwright.sync_api import expect

from simulator.browser_engine.links import decoded
from tests.browser.conftest import run_id, wait_until_done
from tests.conftest import PATIENCE_MS
from tests.in_browser.conftest import SERVER
from tests.in_browser.example_links import DOCUMENT, LANES, link_with
from tests.in_browser.native import Worker
from tests.in_browser.stage import act, linked_id
from tests.in_browser.work_files import FILL_STORAGE, downloaded, upload

pytestmark = pytest.mark.proof

RAFT = "scenario-raft-first-election.html"
MARKUP = "<img src=x onerror=alert(1)>"
DRAFT = {"exercise": "build-lin-kv", "title": "Key-value store", "source": "print(1)\n", "test": 0, "seed": None, "flags": ""}
PROGRESS = {"answers": {}, "scenarios": ["raft-first-election"], "challenges": ["raft-bug"]}


@pytest.fixture
def visitor(browser, stack):
    """A page of a running server."""
    with browser.new_context(base_url=stack.url, reduced_motion="reduce") as context:
        context.set_default_timeout(PATIENCE_MS)
        yield context.new_page()


def work(*titles, **more):
    runs = [{"link": link_with(seed=seed), "title": title, "touched": seed} for seed, title in enumerate(titles, 1)]
    return {"format": "distviz-work/1", "runs": runs} | more


def share_dialog(page):
    page.get_by_role("group", name="Tools").get_by_role("button", name="Share").click()
    expect(page.get_by_role("menu")).not_to_contain_text(re.compile("Follow me|Embed"))
    page.get_by_role("menuitem", name="Link and files").click()
    return page.get_by_role("dialog")


def test_a_recording_is_shared_without_the_engine_and_is_no_work(reader):
    reader.goto(f"{RAFT}?t=2")
    dialog = share_dialog(reader)
    address, link = dialog.get_by_role("textbox").input_value().split("#run=")
    assert address.endswith("/lab/en/run.html?t=2") and decoded(link).scenario == "raft-first-election"
    expect(dialog.get_by_role("button", name=re.compile("single HTML|private"))).to_have_count(0)
    expect(dialog.get_by_role("link", name="Open on the server")).to_have_attribute("href", f"{SERVER}open/?t=2#run={link}")
    assert b"<svg" in downloaded(reader, "(SVG)")
    assert [url for url in reader.requests if "/engine/" in url or "work_" in url] == []
    reader.goto("work.html")
    expect(reader.get_by_text("No runs yet")).to_be_visible()


@pytest.mark.usefixtures("either_engine")
def test_work_goes_from_the_site_through_a_file_to_a_server_with_its_digests(reader, visitor):
    listing = reader.context.new_page()
    listing.goto("work.html")
    reader.goto(f"{RAFT}?t=2")
    digests = set()
    for command in ("crash server-0", "crash server-1"):
        act(reader, command)
        headline = Worker().ask("GET", f"runs/{linked_id(reader)}/report/")["headline"]
        expect(listing.locator(".work-verdict")).to_contain_text(headline)
        fetch = "async (id) => (await (await import('../static/distviz/lib/rest.js')).ask('GET', `/api/runs/${id}/document.json`)).digest"
        digests.add(reader.evaluate(fetch, linked_id(reader)))
    reader.get_by_role("button", name="Go to the parent run").click()
    listing.get_by_role("button", name="2 branches").click()
    listing.get_by_role("button", name="Rename…").click()
    listing.get_by_label("Title").fill("作业 1")
    listing.keyboard.press("Enter")
    more = work(programs=[DRAFT], progress=PROGRESS)
    more["runs"] = [{"link": link_with(10)}, {"link": link_with(1, lanes=LANES)}, {"link": "raft.AAAA", "title": "Cut off"}]
    expect(upload(listing, more)).to_contain_text("5 of 5")
    exported = downloaded(listing, "Export all").decode()

    for encoding in ("utf-16", "utf-8-sig"):  # the second import adds nothing
        visitor.goto("/runs/")
        report = upload(visitor, exported, encoding)
        expect(report).to_contain_text(re.compile("4 of 5.*“Cut off” was not imported.*“Key-value store” was not imported.*raft-bug"))
        runs = visitor.request.get("/api/runs/").json()["results"]
        assert len(runs) == 3 + 11 + 4
    expect(visitor.get_by_role("article", name="作业 1")).to_contain_text("1 run, 2 branches")
    branches = [run for run in runs if run["title"] == "作业 1" and run["parent"]]
    assert {wait_until_done(visitor, f"/api/runs/{run['id']}/")["digest"] for run in branches} == digests
    progress = visitor.request.get("/api/course/progress/").json()
    assert (progress["scenarios"], progress["challenges"]) == (PROGRESS["scenarios"], [])


def test_a_link_survives_signing_in_and_opens_at_its_moment(visitor, stack):
    link = link_with(2, document=DOCUMENT | {"title": MARKUP})
    visitor.goto("/runs/")
    visitor.get_by_role("link", name="Open a link").click()
    visitor.get_by_label("Link to the run").fill(f"run.html#run={link[:-9]}")
    expect(visitor.get_by_role("alert")).to_contain_text("incomplete or damaged")
    visitor.get_by_label("Link to the run").fill("concept-echo.html#code=eJw")
    expect(visitor.get_by_role("alert")).to_contain_text("link is to a program")
    visitor.goto(f"/en/run.html?t=0.5#run={link}")
    expect(visitor.get_by_role("heading", name=MARKUP)).to_be_visible()
    assert visitor.request.get("/api/runs/").json()["count"] == 0
    visitor.get_by_role("link", name="Sign in").click()
    visitor.get_by_label("Username").fill("admin")
    visitor.get_by_label("Password", exact=True).fill(re.search(r"with the password (\S+)", "\n".join([*stack.past, *stack.lines]))[1])
    visitor.keyboard.press("Enter")
    visitor.get_by_role("button", name="Open on this server").click()
    visitor.wait_for_url(re.compile(r"/runs/[0-9a-f-]{36}/\?t=0.5"))
    assert wait_until_done(visitor, f"/api/runs/{run_id(visitor)}/")["digest"] == Worker().watch(link)[0]["digest"]
    visitor.get_by_role("button", name="Go to the parent run").click()
    expect(visitor.locator(".branch-chip")).to_contain_text(re.compile("crash", re.IGNORECASE))


def test_an_imported_program_keeps_its_date(reader):
    reader.goto("work.html")
    upload(reader, work(programs=[DRAFT | {"saved_at": 10**12}]))
    expect(reader.get_by_role("article").locator("time")).to_have_attribute("datetime", "2001-09-09T01:46:40.000Z")


def test_an_import_overwrites_nothing_and_names_what_it_leaves_out(reader):
    reader.goto("work.html")
    expect(upload(reader, work(MARKUP, "Second", programs=[DRAFT]), "utf-16-be")).to_have_text("Imported entries: 3 of 3.")
    other = work("Replaced", programs=[DRAFT | {"source": "pass"}, 7])
    other["runs"] += [None, {"link": "javascript:alert(1)"}]
    expect(upload(reader, other)).to_contain_text(re.compile("1 of 2.*“Key-value store” was not imported.*not imported: 3"))
    expect(upload(reader, json.dumps(other)[:-9])).to_contain_text("incomplete or damaged")
    expect(upload(reader, other | {"format": "distviz-work/2"})).to_contain_text("newer version")
    expect(upload(reader, DOCUMENT)).to_contain_text("was not exported from My work")
    reader.evaluate(FILL_STORAGE)
    expect(upload(reader, work("", "", "Third"))).to_contain_text("“Third” was not imported. This browser's storage is full")
    expect(reader.locator(".work-title h2")).to_have_text(["Key-value store", "Second", MARKUP])
    reader.get_by_role("button", name="build-lin-kv.py").click()
    assert downloaded(reader, "Download").decode() == DRAFT["source"]
    reader.get_by_role("searchbox").fill("second")
    expect(reader.get_by_role("article")).to_have_count(1)
    for button in ("1 run", "Delete…", "Delete all of it"):
        reader.get_by_role("button", name=button).click()
    reader.reload()
    expect(reader.locator(".work-title h2")).to_have_text(["Key-value store", MARKUP])
    assert [url for url in reader.requests if "/engine/" in url] == []


def test_damaged_entries_another_sites_work_and_blocked_storage_are_reported(reader):
    unreadable = {"distviz.work.raft.A": "{", "distviz.draft.build-echo": "[", "distviz.work.raft.B": '{"format": "distviz-work/2"}'}
    foreign = {"format": "distviz-work/1", "site": "/other/", "touched": 1e99, "card": {"system": "edge", "config": {}}}
    reader.goto("work.html")
    reader.evaluate("items => void Object.assign(localStorage, items)", unreadable | {"distviz.work.edge.C": json.dumps(foreign)})
    reader.reload()
    reader.get_by_role("button", name="1 run").click()
    expect(reader.get_by_role("main")).to_contain_text(re.compile("newer version of distviz: 3.*from the site at /other/"))
    assert json.loads(downloaded(reader, "Export all"))["unreadable"] == unreadable
    reader.add_init_script("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('', 'SecurityError'); } })")
    reader.reload()
    expect(reader.get_by_text("blocks the site's storage")).to_be_visible()


@pytest.mark.usefixtures("either_engine")
def test_the_stage_reports_a_link_of_another_version_and_full_storage(reader):
    reader.goto("work.html")
    reader.evaluate(FILL_STORAGE)
    reader.goto("run.html#run=" + decoded(link_with(1, document=DOCUMENT | {"title": MARKUP})).but(engine="1").encoded())
    expect(reader.get_by_text("Your work is not being saved")).to_be_visible()
    notice = reader.get_by_text("made with engine version 1,")
    notice.get_by_role("button", name="Close").click()
    expect(notice).to_have_count(0)
    expect(reader.get_by_role("heading", name=MARKUP, level=1)).to_be_visible()


@pytest.mark.usefixtures("either_engine")
def test_runs_that_only_share_a_title_have_their_own_rows(reader):
    def entry(seed: int, count: int) -> tuple[str, str]:
        card = {"system": "load_balancer", "config": {"servers": [{"count": count}]}, "duration_s": 1}
        stored = {"format": "distviz-work/1", "row": "scenario:load_balancer:Pool", "title": "Pool", "touched": seed, "card": card}
        return f"distviz.work.{link_with(seed=seed)}", json.dumps(stored)

    listing = reader.context.new_page()
    listing.goto("work.html")
    listing.evaluate("items => void Object.assign(localStorage, items)", dict([entry(1, 2), entry(2, 2), entry(3, 5)]))
    listing.reload()
    expect(listing.locator(".work-toggle")).to_have_text(["1 run", "2 runs"])
    for rows in (3, 4):
        reader.goto("new-load_balancer.html")
        reader.locator("#field-duration_s").fill(str(rows))
        reader.locator("#form").get_by_role("button", name="Run", exact=True).click()
        expect(listing.get_by_role("article")).to_have_count(rows)
    reader.get_by_role("link", name="Configure").click()
    reader.locator("#field-duration_s").fill("1")
    reader.locator("#form").get_by_role("button", name="Run", exact=True).click()
    expect(listing.locator(".work-toggle")).to_have_text(["2 runs", "1 run", "1 run", "2 runs"])
