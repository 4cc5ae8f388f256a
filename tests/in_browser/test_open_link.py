"""A server opens a link from an interactive site as the same run, under its usual rules."""

from dataclasses import replace

import pytest
from django.core.cache import cache
from django.test import Client

from simulator.browser_engine import links
from simulator.runs import access
from simulator.runs.challenges import repository
from simulator.runs.models import Comparison, Run
from simulator.runs.runs import worker
from tests.builtin_rows import load_builtin
from tests.in_browser.example_links import LANES, link_with
from tests.in_browser.native import Worker
from tests.in_browser.server import after_actions, server_fixture  # noqa: F401

pytestmark = pytest.mark.slow

HIDDEN_BUG = "raft-bug"


def post(client, link, status=200, path="runs", **more):
    response = client.post(f"/open/{path}/", {"link": link, **more}, "application/json")
    assert response.status_code == status, response.content
    return response.json()


def compute():
    for run in Run.objects.filter(state="queued"):
        worker.execute(run.pk, "task")


def test_a_branch_has_its_digest_its_effect_and_a_parent_for_each_action(server):
    link = link_with(2)
    made = post(server.client, link)
    compute()
    shown, (expected, _segments) = server.ask("GET", f"runs/{made['id']}/"), Worker().watch(link)
    assert shown["change"] and all(shown[name] == expected[name] for name in ("digest", "change", "title", "branch_at_ns"))
    run = Run.objects.get(pk=made["id"])
    assert (made["url"], run.visibility) == (f"/runs/{run.pk}/", "private")
    assert (run.parent.journal, run.parent.parent.journal) == (run.journal[:1], [])


def test_a_comparison_and_a_single_lane_of_it_open(server):
    link = link_with(1, lanes=LANES)
    comparison = Comparison.objects.get(pk=post(server.client, link)["id"])
    compute()
    lanes = list(comparison.runs.order_by("lane"))
    assert [run.digest for run in lanes] == [Worker().watch(f"{link}.{number}")[0]["digest"] for number in (0, 1)]
    assert comparison.parent and post(server.client, f"{link}.1")["url"] == f"/runs/{lanes[1].pk}/"


def test_only_the_users_own_private_and_usable_runs_are_reused(server):
    first = post(server.client, link_with(1))
    assert post(server.client, link_with(1)) == first
    assert str(Run.objects.get(pk=post(server.client, link_with(2))["id"]).parent_id) == first["id"]
    assert post(Client(), link_with(1)) != first
    post(Client(), link_with(2), 404, after=first["id"])
    Run.objects.update(state="cancelled")
    assert post(server.client, link_with(1)) != first
    Run.objects.update(visibility="public")
    assert Run.objects.get(pk=post(server.client, link_with(2))["id"]).visibility == "private"


def test_more_branches_than_may_run_at_once_are_created_in_turns(server):
    link = link_with(10)
    first = post(server.client, link)
    second = post(server.client, link, after=first["id"])
    assert (first["remaining"], second["remaining"], Run.objects.count()) == (6, 3, 8)
    post(server.client, link, 429, after=second["id"])
    Run.objects.update(state="failed")  # even that must not make the page start over
    last = post(server.client, link, after=second["id"])
    assert (last["remaining"], len(Run.objects.get(pk=last["id"]).journal), Run.objects.count()) == (0, 10, 11)


def test_a_builtin_scenario_is_recognised_unless_it_was_renamed(server):
    load_builtin()
    link = link_with(scenario="raft-first-election")
    plain, again, renamed = (Run.objects.get(pk=post(server.client, link, title=title)["id"]) for title in ("", "", "Homework"))
    assert (plain.scenario.key, again, renamed.scenario, renamed.document["title"]) == ("raft-first-election", plain, None, "Homework")


def test_a_challenges_bug_stays_hidden(server):
    repository.load_builtin()
    site = Worker()
    root = site.ask("POST", f"challenges/{HIDDEN_BUG}/runs/")
    link = after_actions(site, root, [{"at_ns": 1000, "kind": "crash", "target": root["nodes"][0]["id"]}])
    document = links.decoded(link).document()
    run = Run.objects.get(pk=post(server.client, link, title="Renamed")["id"])
    assert run.attempt.challenge.key == HIDDEN_BUG
    assert document.config["faulty"] not in str([post(server.client, link, path="preview"), server.ask("GET", f"runs/{run.pk}/")])
    assert post(server.client, links.link_to(document).encoded())["id"] != str(run.parent_id)


def test_a_preview_and_an_invalid_link_create_nothing(server):
    link = links.decoded(link_with(2))
    preview = post(server.client, link.but(engine="1").encoded(), path="preview")
    assert "engine version 1" in preview["notice"] and "server-1" in preview["actions"][1]
    post(server.client, link.encoded()[:-5], 400)
    post(server.client, link.but(actions=[*link.actions, link.actions[0].model_copy(update={"target": "server-9"})]).encoded(), 400)
    assert not Run.objects.exists()


def test_csrf_budgets_throttles_and_permissions_apply(server, settings, monkeypatch):
    link = link_with()
    post(Client(enforce_csrf_checks=True), link, 403)
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], events=1))
    settings.DISTVIZ_THROTTLES = {"heavy-visitor": (1, 3600)}
    cache.clear()
    post(server.client, link, 413)
    post(server.client, link, 429)
    settings.DISTVIZ_THROTTLES, settings.DISTVIZ_OPEN = {}, False
    for path in ("runs", "preview"):
        post(server.client, link, 403, path)
    assert "Sign in to open the link" in server.client.get("/open/").text
    assert not Run.objects.exists()


@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_the_sites_address_can_be_replaced_with_the_servers(server, language):
    assert server.client.get(f"/{language}/run.html?t=4.2")["Location"] == "/open/?t=4.2"
