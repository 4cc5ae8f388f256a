"""Home page configuration by staff: the six featured scenarios, ordering, fallbacks and reverting."""

import json

import pytest

from simulator.runs.access import Who
from simulator.runs.gallery import home_choice
from simulator.runs.models import Version
from simulator.scenarios.home import home
from tests.builtin_rows import load_builtin

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
URL = "/admin/runs/scenario/home/"
USUAL = [entry.scenario for entry in home().featured]
WORDS = {"en": "Why?", "zh-hans": "为什么？"}


@pytest.fixture
def boss(person, client_of):
    """A superuser's client; .user is the user."""
    load_builtin()
    user = person("boss", is_staff=True, is_superuser=True)
    client = client_of(user)
    client.user = user
    return client


def choice(*keys: str, order: tuple[str, ...] = ()) -> dict:
    """A choice that features these Scenarios."""
    return {"featured": [{"scenario": key, "picture": "overload", "question": WORDS, "text": WORDS} for key in keys], "order": list(order)}


def choose(client, chosen: dict):
    """Submit a choice and return the response."""
    return client.post(URL, {"choice": json.dumps(chosen)}, follow=True)


def shown(client) -> list[str]:
    """The keys of the featured Scenarios."""
    return [card["url"].split("/")[2] for card in client.get("/").context["home"]["featured"]]


@pytest.mark.proof
def test_featured_scenarios_are_configurable(boss, visitor):
    wanted = ["overload", "calm", *USUAL[:4]]
    choose(boss, choice(*wanted))
    assert shown(visitor) == wanted and "Why?" in visitor.get("/").content.decode()


@pytest.mark.proof
def test_deleted_or_private_featured_scenario_is_replaced(boss, visitor, scenario_of):
    own = scenario_of(Who(boss.user), visibility="public")
    choose(boss, choice("calm", own.key, *USUAL[:4]))
    assert shown(visitor) == ["calm", own.key, *USUAL[:4]]
    own.visibility = "private"
    own.save()
    assert shown(visitor) == shown(boss) == ["calm", USUAL[4], *USUAL[:4]]
    own.delete()
    assert shown(visitor) == ["calm", USUAL[4], *USUAL[:4]]


@pytest.mark.proof
def test_short_featured_list_is_padded_with_defaults(boss, visitor):
    choose(boss, choice("calm"))
    assert shown(visitor) == ["calm", *USUAL[:5]]


def test_other_scenarios_follow_configured_order(boss, visitor):
    choose(boss, choice(*USUAL, order=("raft-stale-read", "raft-bridge")))
    groups = {group["key"]: [line.key for line in group["lines"]] for group in visitor.get("/").context["home"]["groups"]}
    assert groups["raft"][:2] == ["raft-stale-read", "raft-bridge"] and len(groups["raft"]) == 13


def test_editor_starts_from_the_order_of_the_home_page(boss, visitor):
    listed = [[line.key for line in group["lines"]] for group in visitor.get("/").context["home"]["groups"]]
    assert [[line["key"] for line in group["lines"]] for group in boss.get(URL).context["page_data"]["groups"]] == listed


def test_each_version_records_author_and_can_be_reverted(boss, visitor):
    choose(boss, choice("calm"))
    first = Version.objects.get()
    choose(boss, choice("overload"))
    page = boss.get(URL)
    assert [version["author"] for version in page.context["versions"]] == ["boss", "boss", None]
    boss.post(URL, {"version": first.pk})
    assert shown(visitor)[0] == "calm"
    boss.post(URL, {"version": ""})
    assert shown(visitor) == USUAL


@pytest.mark.parametrize(
    "wrong",
    [
        "",
        "{",
        "3",
        "{}",
        "[" * 100_000,
        json.dumps(choice()),
        json.dumps(choice("calm", "calm")),
        json.dumps(choice(*"1234567")),
        json.dumps({**choice("calm"), "more": 1}),
    ],
)
def test_invalid_choice_shows_one_error_and_is_not_saved(boss, visitor, wrong):
    answer = boss.post(URL, {"choice": wrong}, follow=True)
    assert len(list(answer.context["messages"])) == 1 and not Version.objects.exists()


@pytest.mark.parametrize("version", ["0", "x", "9" * 30])
def test_restoring_unknown_version_returns_404(boss, version):
    assert boss.post(URL, {"version": version}).status_code == 404 and not Version.objects.exists()


def test_unreadable_stored_choice_falls_back_to_default(boss, visitor):
    Version.objects.create(document={"featured": "all"})
    assert shown(visitor) == USUAL and boss.get(URL).status_code == 200


def test_editing_needs_scenario_change_permission(person, client_of):
    assert client_of(person("member")).get(URL).status_code == 302
    assert client_of(person("watcher", is_staff=True)).get(URL).status_code == 403


def test_oldest_versions_are_pruned(boss):
    for number in range(home_choice.versions.MAX_VERSIONS + 5):
        home_choice.choose(choice("calm", order=(str(number),)), Who(boss.user))
    assert Version.objects.count() == home_choice.versions.MAX_VERSIONS
    assert home_choice.choice().order == [str(home_choice.versions.MAX_VERSIONS + 4)]
