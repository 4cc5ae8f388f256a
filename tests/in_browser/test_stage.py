"""Faults, branches, undo, Results and "Why?" on an interactive site."""

import re

import pytest
from playwright.sync_api import expect

from tests.in_browser.native import Worker
from tests.in_browser.stage import act, choose, linked_id

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("either_engine")]

RAFT = "scenario-raft-first-election.html"


def assert_results(page, path):
    page.get_by_role("tab", name="Results").click()
    expect(page.locator("#view-results")).to_contain_text(Worker().ask("GET", f"{path}/report/")["headline"])


def test_playback_and_its_results_need_nothing_of_the_engine(reader):
    reader.goto(f"{RAFT}?t=2")
    assert_results(reader, "runs/" + Worker().ask("POST", "runs/", {"scenario": "raft-first-election"})["id"])
    assert [url for url in reader.requests if "/engine/" in url] == []


def test_a_first_fault_without_a_connection_says_why_it_fails(reader):
    reader.route("**/engine/client.js", lambda route: route.abort())
    reader.goto(f"{RAFT}?t=2")
    choose(reader, "crash server-0")
    expect(reader.get_by_text("The simulator could not be loaded").first).to_be_visible()
    reader.errors.clear()


def test_a_fault_makes_a_branch_that_undo_and_back_leave_again(reader):
    reader.goto(f"{RAFT}?t=2")
    act(reader, "crash server-0")
    first = linked_id(reader)
    reader.get_by_role("button", name="Go to the parent run").click()
    expect(reader).to_have_url(re.compile(re.escape(RAFT)))
    expect(reader.locator(".branch-chip")).to_have_count(0)
    reader.go_back()
    expect(reader.locator(".branch-chip")).to_contain_text("server-0")
    assert_results(reader, f"runs/{first}")


def test_a_link_opens_at_its_explanation_and_keeps_its_run_in_the_other_language(reader):
    worker = Worker()
    journal = [{"at_ns": 1_000_000_000, "kind": "crash", "target": "server-2"}]
    run = worker.ask("POST", "runs/", {"scenario": "raft-first-election", "seed": 5, "journal": journal})["id"]
    reader.goto(f"run.html?t=2&why=40#run={run}")
    expect(reader.locator("#stage")).to_contain_text(worker.ask("GET", f"runs/{run}/why/?event=40")["slice"][-1]["sentence"])
    reader.get_by_role("link", name="Skip to content").press("Enter")
    reader.get_by_role("link", name="中文").click()
    expect(reader.locator("#stage")).to_contain_text(Worker("zh-hans").ask("GET", f"runs/{run}/why/?event=40")["slice"][-1]["sentence"])
    assert linked_id(reader) == run


@pytest.mark.parametrize("fragment", ["", "#run=raft.eNqrVkrL"])
def test_a_damaged_link_says_so(reader, fragment):
    reader.goto(f"run.html{fragment}")
    expect(reader.get_by_role("alert")).to_contain_text("incomplete or damaged")
