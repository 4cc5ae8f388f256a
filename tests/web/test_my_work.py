"""My work: what shares a row, what the row says, its search, and changes to a whole row."""

import io
import uuid
from copy import deepcopy
from html import unescape
from unittest import mock

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from simulator.rendering.series_colours import series_colours
from simulator.runs.challenges import repository
from simulator.runs.models import Challenge, Comparison, Recording, Run, Scenario, WorkItem
from simulator.runs.my_work import changes
from simulator.runs.owners.ownership import adopt
from simulator.runs.recordings.storage import described
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.worker import execute
from simulator.runs.shelf import parsed, save_scenario
from simulator.studies.stress.watched import Watched
from simulator.web.my_work import entries
from tests.runs.challenge_actions import SOLVES
from tests.runs.files import store_recording
from tests.web.conftest import DOCUMENT, who_of
from tests.web.making_work import JSON, alone, crash, diagram, listed, post  # noqa: F401  `alone` is a fixture
from tests.web.my_work import expanded, rows
from tests.web.work_samples import LANES, PAXOS

pytestmark = pytest.mark.slow


def computed(made: dict) -> dict:
    Run.objects.filter(pk=made["id"]).update(state="queued")
    execute(made["id"], "a task")
    return made


def verdict_of(report: dict) -> str:
    return f"{report['headline']} {report['conditions']}".strip()


def test_a_scenario_has_one_row_for_everything_made_from_it(visitor, scenario_of):
    key = scenario_of(who_of(visitor)).key
    run = post(visitor, "runs", {"scenario": key})
    crash(visitor, crash(visitor, run), "server-2")
    post(visitor, "runs", {"document": DOCUMENT | {"seed": 8, "title": "Edited"}}, f"/scenarios/{key}/")
    comparison = post(visitor, "comparisons", {"scenario": key, "lanes": LANES})
    crash(visitor, comparison)
    crash(visitor, comparison["runs"][1])
    post(visitor, f"comparisons/{comparison['id']}/lanes", {"lanes": [{"lane": 0}, {"lane": 1}, {"lane": 1}]})
    post(visitor, "runs", {"document": PAXOS})
    assert listed(visitor) == [
        ("Three acceptors", "scenario", "1 run"),
        ("Ten servers", "scenario", "2 runs, 2 comparisons, 4 branches, 1 saved scenario"),
    ]


@pytest.mark.parametrize("document", [DOCUMENT, diagram("api")], ids=["scenario", "diagram"])
def test_work_that_only_shares_a_title_is_shared_and_deleted_separately(visitor, document):
    whole = parsed(document).document()
    Scenario.objects.create(key="built-in", builtin=True, document=whole)
    saved = [save_scenario(whole, who_of(visitor)) for _ in range(2)]
    sources = [{"scenario": "built-in"}, {"scenario": saved[0].key}, {"document": document}, {"document": document}]
    runs = [post(visitor, "runs", source)["id"] for source in sources]
    assert [contents for *_, contents in listed(visitor)] == ["1 run", "1 run", "1 run, 1 saved scenario", "1 run", "1 saved scenario"]
    first, second = (f"/runs/rows/{row.key}/" for row in rows(visitor)[:2])
    visitor.patch(first, {"visibility": "public"}, content_type=JSON)
    visitor.delete(second)
    remaining = {str(key): visibility for key, visibility in Run.objects.values_list("pk", "visibility")}
    assert remaining == {runs[0]: "private", runs[1]: "private", runs[3]: "public"} and Scenario.objects.count() == 3


def test_each_edit_of_a_built_in_scenario_begins_a_row(visitor):
    Scenario.objects.create(key="ten", builtin=True, document=parsed(DOCUMENT).document())
    first, _second = (post(visitor, "runs", {"document": DOCUMENT | {"seed": seed}}, "/scenarios/ten/") for seed in (1, 2))
    post(visitor, "runs", {"document": DOCUMENT | {"seed": 3}}, f"/new/load_balancer/?run={first['id']}")
    assert [contents for *_, contents in listed(visitor)] == ["2 runs", "1 run"]


def test_a_row_opens_the_diagram_and_not_a_cell_of_its_stress_test(visitor):
    drawn = post(visitor, "runs", {"document": diagram("api")}, "/draw/")
    stress = post(visitor, "stress-tests", {"run": drawn["id"], "seeds": 2}, drawn["url"])
    visitor.get(stress["url"])
    cell = create_run(diagram("api") | {"duration_s": 9}, who_of(visitor))
    created = mock.patch("simulator.web.experiments.tables_api.create_run", return_value=cell)
    with created, mock.patch("simulator.studies.stress.study.StressStudy.watch", return_value=Watched({}, [], 0)):
        watched = post(visitor, f"stress-tests/{stress['id']}/watch", {"row": "api", "test": "crash"})
    visitor.get(watched["url"])
    crash(visitor, {"id": cell.pk}, "api-0", 1)
    assert [(row.lead.url, row.contents) for row in rows(visitor)] == [(drawn["url"], ["2 runs", "1 branch", "1 stress test"])]


def test_a_drawing_keeps_its_row_through_any_edit_and_a_new_one_gets_its_own(visitor):
    first = post(visitor, "runs", {"document": diagram("api")}, "/draw/")
    post(visitor, "runs", {"document": diagram("api")}, "/draw/")
    edited = post(visitor, "runs", {"document": diagram("shop", title="Shop")}, f"{first['url']}?t=1")
    assert visitor.delete(f"/api/runs/{first['id']}/").status_code == 204
    post(visitor, "questions", {"document": diagram("api"), "question": "capacity"}, edited["url"])
    assert listed(visitor) == [("Shop", "diagram", "1 run, 1 question"), ("My system", "diagram", "1 run")]


@pytest.mark.parametrize("page", ["/", "/nowhere/", "/experiments/new/?run=x", f"/runs/{uuid.UUID(int=1)}/", "//[", "/classes/"])
def test_any_other_referrer_is_ignored(visitor, page):
    post(visitor, "runs", {"document": DOCUMENT}, page)
    assert visitor.get("/runs/", headers={"referer": page}).context["rows"][0].contents == ["1 run"]


def test_a_log_and_its_replays_share_a_row(visitor, recording_of):
    log = recording_of(who_of(visitor))
    assert listed(visitor) == [("A log", "imported log", "1 saved scenario, 1 imported log")]
    post(visitor, "runs", {"document": described(log)["document"] | {"title": "Friday"}})
    post(visitor, "runs", {"document": PAXOS})
    assert listed(visitor, only="log") == [("Friday", "imported log", "1 run, 1 saved scenario, 1 imported log")]
    row = f"/runs/rows/{rows(visitor, only='log')[0].key}/"
    refused = visitor.patch(row, {"visibility": "public"}, content_type=JSON)
    assert refused.status_code == 409 and "A log" in refused.json()["error"] and not Run.objects.filter(visibility="public")
    assert visitor.patch(f"{row}?confirm=true", {"visibility": "public"}, content_type=JSON).status_code == 200
    assert (Run.objects.filter(visibility="public").count(), Recording.objects.get().visibility) == (1, "private")


def test_the_row_has_the_verdict_of_the_branch_last_opened(visitor):
    run = computed(post(visitor, "runs", {"document": PAXOS}))
    branch = computed(crash(visitor, run, "acceptor-1", 0.001))
    reports = {made["url"]: visitor.get(f"/api/runs/{made['id']}/report/").json() for made in (run, branch)}
    assert len({report["headline"] for report in reports.values()}) == 2

    def lead(**headers) -> str:
        entry = visitor.get("/runs/", headers=headers).context["rows"][0].lead
        assert (entry.verdict, entry.severity) == (verdict_of(reports[entry.url]), reports[entry.url]["severity"])
        return entry.url

    assert lead() == branch["url"]
    visitor.get(run["url"])
    assert lead() == run["url"]
    assert lead(referer=f"http://testserver{branch['url']}?t=0.5") == branch["url"]
    page = unescape(expanded(visitor))
    assert page.index("Run with seed 1") < page.index("Crash acceptor-1 at 1 ms") and Run.objects.first().digest[:10] not in page
    chinese = visitor.get("/runs/", headers={"accept-language": "zh-hans"}).context["rows"][0].lead.verdict
    assert chinese == verdict_of(visitor.get(f"/api/runs/{branch['id']}/report/", headers={"accept-language": "zh-hans"}).json())


def test_a_branch_is_named_with_the_unit_of_its_action(visitor):
    run = post(visitor, "runs", {"document": DOCUMENT})
    post(visitor, f"runs/{run['id']}/branch", {"at_ns": 10**9, "action": {"kind": "slow", "target": "server-1", "params": {"factor": 5}}})
    assert rows(visitor)[0].lead.name == "Slow down server-1 (5×) at 1 s"


def test_a_strategy_has_its_colour_in_the_verdict(visitor):
    post(visitor, "comparisons", {"document": DOCUMENT, "lanes": LANES[::-1]})
    rows(visitor)
    WorkItem.objects.update(verdict="Round robin keeps up for 5 s, and Randomised or Random does not.")
    coloured = [(text, colour) for text, colour in rows(visitor)[0].lead.phrases if colour]
    assert [text for text, _colour in coloured] == ["Round robin", "Random"] and coloured[0][1] == series_colours(["round_robin"])[0][2:]


def test_search_covers_names_actions_and_answers(visitor, monkeypatch):
    run = computed(post(visitor, "runs", {"document": PAXOS | {"title": "Über <b>100%</b>"}}))
    crash(visitor, crash(visitor, run, "acceptor-2", 0.5), "acceptor-1", 0.6)
    post(visitor, "runs", {"document": DOCUMENT})
    word = max(visitor.get(f"/api/runs/{run['id']}/report/").json()["headline"].split(), key=len)
    with monkeypatch.context() as patch:
        patch.setattr(entries, "REPORTS_S", 0)
        page = visitor.get("/runs/", {"q": "acceptor-2"}).content.decode()
        assert "4 to go" in page and "data-pending" in page and "Nothing in your work" not in page
        assert len(rows(visitor, q="ten")) == 1
    for words, count in (("üBER", 1), ("crash ACCEPTOR-2", 1), (f"{word} über", 1), ("%", 1), ("_", 0), ("über ten", 0), ("\0", 2)):
        assert len(rows(visitor, q=words)) == count, words
    assert "<b>100" not in expanded(visitor, 1)


def test_rename_share_and_keep_apply_to_the_whole_row(visitor, scenario_of, client_of, person):
    key = scenario_of(who_of(visitor)).key
    crash(visitor, post(visitor, "comparisons", {"scenario": key, "lanes": LANES}))
    run, other = post(visitor, "runs", {"scenario": key}), post(visitor, "runs", {"document": PAXOS})
    row = f"/runs/rows/{rows(visitor)[1].key}/"
    stranger = client_of(person())
    assert stranger.patch(row, {"title": "Mine"}, content_type=JSON).status_code == 404
    assert stranger.delete(row).json() == {"remaining": 0} and Run.objects.count() == 6
    assert visitor.patch(row, {"title": " "}, content_type=JSON).status_code == 400
    assert visitor.patch(row, {"title": "Checkout", "visibility": "unlisted", "kept": True}, content_type=JSON).status_code == 200
    changed = Run.objects.exclude(pk=other["id"])
    assert {(each.document["title"], each.visibility) for each in [*changed, *Comparison.objects.all()]} == {("Checkout", "unlisted")}
    assert stranger.get(f"/api/runs/{run['id']}/").json()["kept"] and stranger.get(other["url"]).status_code == 404
    assert Scenario.objects.get(key=key).visibility == "private" and "Others can see 3 of its 4 entries." in expanded(visitor, 1)
    post(visitor, "runs", {"scenario": key})
    assert [title for title, *_ in listed(visitor)] == ["Checkout", "Three acceptors"]
    assert len(rows(visitor, q="checkout")) == 1


def test_deleting_a_row_says_what_goes_and_spares_the_rest(visitor, client_of, person, monkeypatch):
    run = computed(post(visitor, "runs", {"document": PAXOS}))
    visitor.patch(f"/api/runs/{run['id']}/", {"visibility": "unlisted"}, content_type=JSON)
    stranger = client_of(person())
    theirs = computed(crash(stranger, run, "acceptor-1", 0.5))
    other = post(visitor, "runs", {"document": DOCUMENT})
    Run.objects.filter(pk=crash(visitor, run, "acceptor-2", 0.5)["id"]).update(state="queued")
    assert listed(stranger) == [("Three acceptors", "scenario", "1 branch")]
    page = expanded(visitor)
    assert "<li>1 run</li><li>1 branch</li>" in page and "Branches created by other users: 1. They will be kept." in page
    monkeypatch.setattr(changes, "DELETE_S", -1)
    row = f"/runs/rows/{rows(visitor)[0].key}/"
    assert [visitor.delete(row).json()["remaining"] for _ in range(3)] == [1, 0, 0]
    assert {str(key) for key in Run.objects.values_list("pk", flat=True)} == {theirs["id"], other["id"]}
    assert stranger.get(f"/api/runs/{theirs['id']}/segments/0/").status_code == 200 and len(rows(stranger)) == 1


def test_sharing_names_every_private_log_in_the_row(visitor, recording_of):
    who = who_of(visitor)
    other = store_recording(io.BytesIO(b"time,work\n0,1\n1,5\n2,3\n"), "b.csv", None, "Other log", who)
    first = post(visitor, "runs", {"document": described(recording_of(who, "public"))["document"]})
    assert "Others can see" in expanded(visitor) and "Only you" not in expanded(visitor)
    Recording.objects.update(visibility="private")
    post(visitor, "runs", {"document": described(other)["document"]}, first["url"])
    error = visitor.patch(f"/runs/rows/{rows(visitor)[0].key}/", {"visibility": "public"}, content_type=JSON).json()["error"]
    assert "A log" in error and "Other log" in error


def test_a_built_in_diagram_that_is_given_a_name_gets_its_own_row(visitor):
    Scenario.objects.create(key="shop", builtin=True, document=parsed(diagram("api", title="Shop")).document())
    edited = post(visitor, "runs", {"document": diagram("api", "cart", title="Shop")}, post(visitor, "runs", {"scenario": "shop"})["url"])
    assert listed(visitor) == [("Shop", "scenario", "2 runs")]
    visitor.patch(f"/api/runs/{edited['id']}/layout/", {"title": "Mine"}, content_type=JSON)
    assert listed(visitor) == [("Mine", "diagram", "1 run"), ("Shop", "scenario", "1 run")]


def test_an_error_is_not_kept_as_the_verdict(visitor, monkeypatch):
    run = computed(post(visitor, "runs", {"document": PAXOS}))
    with monkeypatch.context() as patch:
        patch.setattr(entries.shown.Visitor, "stored_report", lambda *_: None)
        page = visitor.get("/runs/", {"q": "three"}).content.decode()
    assert "cannot be read" in page and "data-pending" not in page
    assert rows(visitor)[0].lead.verdict == verdict_of(visitor.get(f"/api/runs/{run['id']}/report/").json())


def test_a_renamed_row_leaves_the_built_in_scenario_to_later_runs(visitor):
    Scenario.objects.create(key="ten", builtin=True, document=parsed(DOCUMENT).document())
    post(visitor, "runs", {"scenario": "ten"})
    visitor.patch(f"/runs/rows/{rows(visitor)[0].key}/", {"title": "Checkout"}, content_type=JSON)
    post(visitor, "runs", {"scenario": "ten"})
    assert listed(visitor) == [("Ten servers", "scenario", "1 run"), ("Checkout", "scenario", "1 run")]


def test_a_solved_challenge_is_marked_on_its_row_and_its_solution(visitor):
    key = "commit-in-doubt"
    Challenge.objects.create(key=key, document=repository.challenges()[key].document(), builtin=True, visibility="public")
    start = computed({"id": visitor.post(f"/challenges/{key}/").url.split("/")[2]})
    solution = computed(post(visitor, f"runs/{start['id']}/branch", {"at_ns": 2 * 10**9, "action": SOLVES}))
    post(visitor, "runs", {"document": DOCUMENT})

    def marks_after_checking(run: dict) -> int:
        visitor.post(f"/api/challenges/{key}/judge/", {"run": run["id"]}, content_type=JSON)
        return visitor.get("/runs/", {"open": rows(visitor)[1].key}).content.count(b">solved</span>")

    assert marks_after_checking(start) == 0
    assert marks_after_checking(solution) == 2
    assert [row.solutions for row in rows(visitor)] == [set(), {WorkItem.objects.get(run=solution["id"]).pk}]


def test_work_follows_its_owner(visitor, person, client_of):
    post(visitor, "runs", {"document": DOCUMENT})
    assert rows(visitor)
    adopt(visitor.session.session_key, user := person())
    assert not rows(visitor) and len(rows(client_of(user))) == 1


def test_the_number_of_queries_does_not_grow_with_the_runs(visitor):
    Scenario.objects.create(key="ten", builtin=True, document=parsed(DOCUMENT).document())
    original = Run.objects.get(pk=post(visitor, "runs", {"scenario": "ten"})["id"])

    def queries_with(count: int) -> int:
        copies = [deepcopy(original) for _ in range(count)]
        for copy in copies:
            copy.pk = uuid.uuid4()
        Run.objects.bulk_create(copies)
        expanded(visitor)
        key = rows(visitor)[0].key
        with CaptureQueriesContext(connection) as queries:
            assert visitor.get("/runs/", {"open": key}).content.count(b'<li class="work-entry') == 12
        return len(queries)

    assert queries_with(20) == queries_with(200) and WorkItem.objects.count() == 221


@pytest.mark.parametrize("is_from_page", [True, False], ids=["edited in the form", "run by a script"])
def test_a_row_opens_its_scenario_if_that_was_saved_last_and_differs(visitor, is_from_page):
    def save(seed: int) -> None:
        assert visitor.patch(f"/api/scenarios/{saved['key']}/", {"document": DOCUMENT | {"seed": seed}}, content_type=JSON).json()["key"]

    def run() -> dict:
        body = {"document": DOCUMENT | {"seed": 11}} if is_from_page else {"scenario": saved["key"]}
        return post(visitor, "runs", body, saved["url"] if is_from_page else "")

    saved = post(visitor, "scenarios", {"document": DOCUMENT | {"seed": 11}})
    first = run()
    save(6)
    assert [row.lead.url for row in rows(visitor)] == [saved["url"]]
    save(11)
    assert [row.lead.url for row in rows(visitor)] == [first["url"]]
    save(7)
    later = run()
    assert [row.lead.url for row in rows(visitor)] == [later["url"]]
