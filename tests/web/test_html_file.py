"""A Run or Comparison exported as one HTML file: it is self-contained and small, and user text is escaped."""

import re
import zlib

import msgpack
import pytest

from simulator.runs.models import Run, State
from simulator.runs.runs import worker
from simulator.runs.runs.bundle import bundle_of
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.runs.presentation import segment_payload
from simulator.scenarios.library import builtin
from simulator.stage import bundle, codec
from simulator.stage.html_file import STYLES
from simulator.web.sharing import html_file
from tests.builtin import builtin as built_in
from tests.scenarios.tiers import mark_rows
from tests.web.conftest import who_of
from tests.web.html_files import BLOCK, content_of, segments_of

pytestmark = pytest.mark.django_db
MOST = 3_000_000
END = "</script><script>alert(1)</script>"


@pytest.fixture
def played(visitor, monkeypatch):
    """played(document) -> a finished Run of it."""
    monkeypatch.setattr("simulator.runs.runs.worker.announce", lambda *what: None)
    monkeypatch.setattr("simulator.runs.scheduling.leased_work.announce", lambda *what: None)

    def play(document: dict) -> Run:
        run = create_run(document, who_of(visitor))
        worker.execute(run.pk, "here")
        run.refresh_from_db()
        assert run.state == State.DONE, run.error
        return run

    return play


def file_of(client, run, **more) -> str:
    """The downloaded HTML file."""
    answer = client.get(f"/api/runs/{run.pk}/file.html", **more)
    assert answer.status_code == 200, answer.content
    return answer.content.decode()


@pytest.mark.proof
def test_file_is_self_contained_and_bilingual(visitor, played):
    run = played(builtin()["paxos-bug"].document())
    page = file_of(visitor, run)
    content = content_of(page)
    assert not re.search(r"""(src|href)=["'](?!data:)""", page.replace(content["made_in"], "")), "it must ask for nothing"
    assert [segment["number"] for segment in segments_of(page)] == list(range(run.segment_count))
    stored = msgpack.unpackb(zlib.decompress(segment_payload(run, 3)))
    seen = {name: table for name, table in stored["tables"].items() if name not in codec.UNSEEN}
    assert segments_of(page)[3] == stored | {"tables": seen}
    english, chinese = content["languages"]["en"], content["languages"]["zh-hans"]
    assert chinese["texts"]["Why?"] != "Why?" and english["page_data"]["beats"] != chinese["page_data"]["beats"]
    for breach in run.summary["breaches"]:
        asked = visitor.get(f"/api/runs/{run.pk}/why/?event={breach['event']}").json()
        assert english["explanations"][0][str(breach["event"])] == asked
        assert chinese["explanations"][0][str(breach["event"])]["slice"] != asked["slice"]
    assert english["verdicts"][0] is None or english["verdicts"][0]["verdicts"]


@pytest.mark.proof
def test_every_action_of_a_run_is_explained(visitor, played):
    page = file_of(visitor, played(builtin()["raft-first-election"].document()))
    events = [row["event"] for segment in segments_of(page) for row in segment["tables"]["actions"] if not row.get("refused")]
    assert events and {str(event) for event in events} <= set(content_of(page)["languages"]["en"]["explanations"][0])


@pytest.mark.proof
def test_bundled_module_imports_resolve(visitor, played):
    modules = content_of(file_of(visitor, played(builtin()["paxos-one-proposer"].document())))["modules"]
    asked = {name for text in modules.values() for name in re.findall(r'^(?:import|export)\b[^"\n]*from "([^"]+)";', text, re.MULTILINE)}
    assert len(asked) > 100 and asked <= set(modules)


def test_styles_match_stage_except_classroom_styles(visitor, run_of):
    page = visitor.get(f"/runs/{run_of(who_of(visitor), 1, State.DONE).pk}/").content.decode()
    linked = [re.sub(r"^/static/\w+/", "", href) for href in re.findall(r'<link rel="stylesheet" href="([^"]+)"', page)]
    colours = ["distviz/style/tokens.css", "distviz/style/tokens_dark.css"]
    of_classes = ["distviz/style/challenge.css", "distviz/style/lesson.css"]
    assert sorted(linked) == sorted([*colours, *STYLES, *of_classes, "distviz/systems/load_balancer/stage.css"])


@pytest.mark.proof
def test_title_is_escaped(visitor, run_of):
    run = run_of(who_of(visitor), 3, State.DONE, title=END)
    page = file_of(visitor, run)
    assert "alert(1)</script>" not in page and "&lt;/script&gt;" in page
    assert content_of(page)["languages"]["en"]["page_data"]["runs"][0]["title"] == END
    signs = set(re.findall(r'<script nonce="(\w+)"', page))
    assert len(signs) == 1 and f"script-src 'nonce-{signs.pop()}' blob:;".replace("'", "&#39;") in page


def test_unfinished_run_cannot_be_exported(visitor, run_of):
    answer = visitor.get(f"/api/runs/{run_of(who_of(visitor), 3, State.RUNNING).pk}/file.html")
    assert answer.status_code == 409 and answer.json() == {"error": "The file can be created after the run has finished.", "field": "run"}


@pytest.mark.proof
def test_long_run_is_downsampled_and_reports_stride(visitor, played, monkeypatch):
    run = played(builtin()["raft-lease-and-clock"].document())
    whole = bundle_of(run, 10**9)
    thinner = bundle_of(run, len(whole.block) - 1)
    assert (whole.stride, thinner.stride) == (1, 2) and len(thinner.block) < len(whole.block)
    monkeypatch.setattr(html_file, "MAX_BLOCKS", len(whole.block) - 1)
    for segment in segments_of(file_of(visitor, run)):
        messages, told = codec._unpacked(segment["tables"]["messages"]), segment["meta"]["messages"]
        assert all(number % 2 == 0 for number in messages["id"]) and told["stride"] == 2
        assert told["kept"] == len(messages["id"]) == len(segment["tables"]["bodies"]) <= told["seen"]


@pytest.mark.proof
def test_oversized_run_is_rejected_with_a_message(visitor, played, monkeypatch):
    monkeypatch.setattr(bundle, "LONGEST", 1000)
    monkeypatch.setattr(html_file, "MAX_BLOCKS", 1000)
    answer = visitor.get(f"/api/runs/{played(builtin()['paxos-one-proposer'].document()).pk}/file.html")
    assert answer.status_code == 413 and "too long to export as a single file" in answer.json()["error"]


@pytest.mark.proof
def test_a_comparison_is_one_file_with_a_trace_for_each_lane(visitor, played):
    document = builtin()["paxos-bug"].document()
    lanes = [{"title": "Sound", "config": {"faulty": "none"}}, {"title": "Faulty", "config": {}}]
    made = create_comparison(document, lanes, who_of(visitor))
    for lane in made.runs.all():
        worker.execute(lane.pk, "here")
    page = visitor.get(f"/api/comparisons/{made.pk}/file.html").content.decode()
    assert [lane["lane_title"] for lane in content_of(page)["languages"]["en"]["page_data"]["runs"]] == ["Sound", "Faulty"]
    assert len(BLOCK.findall(page)) == 3 and segments_of(page, 0) != segments_of(page, 1)


@pytest.mark.proof
@pytest.mark.parametrize("address", ["testserver", "localhost", "127.0.0.1:8000", "[::1]:8000"])
def test_file_links_to_original_only_if_reachable(visitor, run_of, address, settings):
    settings.ALLOWED_HOSTS = ["*"]
    run = run_of(who_of(visitor), 2, State.DONE, visibility="unlisted")
    original = content_of(file_of(visitor, run, headers={"host": address}))["languages"]["en"]["page_data"]["original"]
    assert original == (f"http://testserver/runs/{run.pk}/" if address == "testserver" else None)
    run.visibility = "private"
    run.save()
    assert content_of(file_of(visitor, run, headers={"host": address}))["languages"]["en"]["page_data"]["original"] is None


@pytest.mark.parametrize("key", mark_rows(built_in(), proofs=["store-sequential"]))
def test_every_built_in_scenario_stays_below_3_mb(visitor, played, key):
    page = file_of(visitor, played(built_in()[key].document()))
    assert len(page.encode()) < MOST, f"{len(page.encode()):,}"
