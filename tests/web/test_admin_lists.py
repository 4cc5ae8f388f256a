"""Admin usability: objects are searchable by title, and all text is translated."""

import re
from html.parser import HTMLParser

import pytest

from simulator.runs.access import Who
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.models import Run, Scenario, State
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.shelf import save_scenario
from tests.runs.conftest import PROTOCOL
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
BOTH = {"en": "Nine lives", "zh-hans": "九条命"}
IDENTITY = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
NAMES = {"distviz", "boss", "API", "EN", "English", "JSON", "ID", "Paxos", "Multi", "Raft", "LINE", "MapReduce", "Kafka", "SLO"}
"""Words that are the same in both languages, and the title of the test's objects."""


class Words(HTMLParser):
    """The Latin-script words on a page, except in scripts and content marked as English."""

    def __init__(self, page: str):
        super().__init__()
        self.hidden, self.found = 0, set()
        self.feed(page)

    def handle_starttag(self, tag, attrs):
        self.hidden += tag in ("script", "style", "textarea")

    def handle_endtag(self, tag):
        self.hidden -= tag in ("script", "style", "textarea")

    def handle_data(self, data):
        if not self.hidden:
            self.found |= set(re.findall(r"[A-Za-z]{2,}", IDENTITY.sub("", data)))


@pytest.fixture
def things(boss):
    """{model name: an object with a title in both languages}."""
    who, document = Who(boss.user), {**DOCUMENT, "title": BOTH}
    return {
        "scenario": save_scenario(document, who, "k1"),
        "run": create_run(document, who),
        "hunt": create_hunt({**PROTOCOL, "title": BOTH}, who, 10),
        "comparison": create_comparison(document, [{"title": BOTH, "config": {}}, {"title": BOTH, "config": {}}], who),
    }


@pytest.mark.proof
def test_search_matches_title_in_either_language(boss, things):
    for noun, thing in things.items():
        for words, there in (("lives", True), ("九条", True), ("nine dogs", False)):
            page = boss.get(f"/admin/runs/{noun}/", {"q": words}).content.decode()
            assert (f"/admin/runs/{noun}/{thing.pk}/change/" in page) is there, (noun, words)


@pytest.mark.proof
def test_admin_is_translated_to_chinese(boss, things):
    asked = ["/admin/", "/admin/password_change/", "/admin/runs/scenario/import/", "/admin/runs/scenario/add/", "/admin/auth/user/"]
    for noun, thing in things.items():
        asked += [f"/admin/runs/{noun}/", f"/admin/runs/{noun}/{thing.pk}/change/", f"/admin/runs/{noun}/{thing.pk}/delete/"]
    left = {}
    for url in asked:
        page = boss.get(url, headers={"accept-language": "zh-hans"}).content.decode()
        left[url] = Words(page).found - NAMES
    assert {url: words for url, words in left.items() if words} == {}


def test_filter_separates_precomputed_runs_from_user_runs(boss, run_of):
    run = run_of(Who(boss.user), 1, State.DONE)
    ahead = run_of(Who(boss.user), 1, State.DONE)
    Run.objects.filter(pk=ahead.pk).update(owner=None)
    for by, shown in (("", {run, ahead}), ("people", {run}), ("distviz", {ahead}), ("nobody", {run, ahead})):
        page = boss.get("/admin/runs/run/", {"by": by} if by else {}, follow=True).content.decode()
        assert {row for row in (run, ahead) if str(row.pk) in page} == shown, by


def test_scenarios_are_listed_by_system(boss):
    here, there = (save_scenario(document, Who(boss.user)) for document in (DOCUMENT, PROTOCOL))
    page = boss.get("/admin/runs/scenario/", {"system": here.document["system"]}).content.decode()
    assert f"/scenario/{here.pk}/change/" in page and f"/scenario/{there.pk}/change/" not in page


def test_delete_confirmation_omits_builtin_scenarios(boss):
    own, builtin = (save_scenario({**DOCUMENT, "title": title}, Who(boss.user)) for title in ("Mine <b>", "Not mine"))
    Scenario.objects.filter(pk=builtin.pk).update(builtin=True)
    chosen = {"action": "delete_selected", "_selected_action": [own.pk, builtin.pk]}
    page = boss.post("/admin/runs/scenario/", chosen).content.decode()
    assert "Mine &lt;b&gt;" in page and "Not mine" not in page


def test_password_change_uses_site_template(boss):
    wrong = boss.post("/admin/password_change/", {"old_password": "wrong", "new_password1": "a", "new_password2": "b"})
    assert wrong.content.decode().count('role="alert"') >= 2 and "forms.css" not in wrong.content.decode()
    new = {"old_password": "secret", "new_password1": "correct horse", "new_password2": "correct horse"}
    assert "Your password has been changed." in boss.post("/admin/password_change/", new, follow=True).content.decode()
    boss.user.refresh_from_db()
    assert boss.user.check_password("correct horse")
