"""The stage from Python: equal to the server's file, for every source of a run, and within its limits."""

import stat
from dataclasses import fields
from html.parser import HTMLParser

import pytest

import distviz
from simulator.python_api import stage
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Run
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from simulator.stage.data import ComparisonData, RunData
from simulator.stage.lanes import play_lane
from simulator.stage.run_json import run_json, summary
from simulator.web.sharing import html_file
from tests.own_folder import opened
from tests.python_api.cells import BUGGY, RING, cell  # noqa: F401  (a fixture)
from tests.web.html_files import content_of, segments_of

pytestmark = pytest.mark.slow

# ruff: noqa: F811

SHORT = {"duration_s": 2, "warm_up_s": 0}


def without_server(page_data: dict) -> dict:
    own = dict.fromkeys(("id", "created", "url", "system_module"))
    reports = {"reports": [*page_data["reports"].values()]}
    return page_data | own | reports | {"runs": [run | own for run in page_data["runs"]], "system": page_data["system"] | own}


def english(page: str) -> dict:
    return content_of(page)["languages"]["en"]


@pytest.mark.proof
@pytest.mark.django_db
def test_file_equals_the_servers_export(monkeypatch):
    monkeypatch.setattr("simulator.runs.runs.worker.announce", lambda *what: None)
    run = distviz.simulate("raft-stale-read")
    stored = create_run(run.scenario.to_dict(), Who(session_key="a" * 32, open_mode=True))
    worker.execute(stored.pk, "here")
    stored.refresh_from_db()
    ours, theirs = run.html(), html_file.page(stored)
    assert repr(segments_of(ours)) == repr(segments_of(theirs))
    for language, expected in content_of(theirs)["languages"].items():
        found = content_of(ours)["languages"][language]
        assert without_server(found["page_data"]) == without_server(expected["page_data"]) and found["page_data"]["beats"]
        assert all(found[part] == expected[part] for part in ("explanations", "verdicts", "texts"))
        assert found["explanations"][0] and found["verdicts"][0]
    assert run.html() == ours


@pytest.mark.django_db
def test_every_interface_warns_of_a_skipped_action(monkeypatch):
    monkeypatch.setattr("simulator.runs.runs.worker.announce", lambda *what: None)
    run = distviz.simulate("paxos-one-proposer", actions=[(0.5, "crash", "proposer-0"), (0.6, "crash", "proposer-0")])
    stored = create_run(run.scenario.to_dict(), Who(session_key="a" * 32, open_mode=True))
    worker.execute(stored.pk, "here")
    stored.refresh_from_db()
    [warning] = run.warnings
    assert warning.startswith("The action crash at 0.6 s was skipped: ")
    assert run.summary["warnings"] == summary(stored)["warnings"] == [warning]
    assert run_json(play_lane(run.scenario.inputs).run)["summary"]["warnings"] == [warning]


@pytest.mark.parametrize(("model", "plain"), [(Run, RunData), (Comparison, ComparisonData)])
def test_the_models_can_be_passed_as_plain_data(model, plain):
    assert [field.name for field in fields(plain) if not hasattr(model, field.name)] == []


@pytest.mark.proof
def test_custom_systems_have_explanations(cell, tmp_path):
    def explained(source: object) -> list[int]:
        run = distviz.simulate(source, BUGGY)
        times = [why["at_ns"] for why in english(run.html())["explanations"][0].values()]
        assert run.violations[0].at_ns in times
        return times

    with opened(tmp_path) as folder:
        folder.save("folder_ring.py", RING)
        in_folder = explained("folder-ring")
    assert explained(cell(RING).cast) == in_folder
    printing = RING.replace("1000 * MS", "1500 * MS").replace("        self.working = True\n", "        self.working = print() is None\n")
    assert explained(cell(printing).cast) != in_folder


@pytest.mark.proof
def test_replayed_log_is_shown_without_its_lines(tmp_path):
    (tmp_path / "shop.csv").write_text("timestamp,service_ms\n" + "".join(f"{1_700_000_000 + n / 50},{5 + n % 7}\n" for n in range(300)))
    run = distviz.simulate(distviz.read_log(tmp_path / "shop.csv"))
    [shown] = english(run.html())["page_data"]["runs"]
    assert (shown["digest"], shown["title"], shown["summary"]["recording"]["rows"]) == (run.digest, run.scenario.title, 300)
    assert "mapping" not in shown["summary"]["recording"]


@pytest.mark.proof
def test_comparison_has_its_labels_and_moment():
    lanes = [distviz.load_scenario("calm", SHORT | {"strategy.name": name}) for name in ("random", "round_robin")]
    page = stage.stage_html(lanes, ["a", "b"], at_ns=1_500_000_000)
    runs = english(page)["page_data"]["runs"]
    assert [(run["lane_title"], run["digest"]) for run in runs] == [
        (label, distviz.simulate(lane).digest) for label, lane in zip("ab", lanes, strict=True)
    ]
    assert content_of(page)["at_ns"] == 1_500_000_000
    with pytest.raises(distviz.DistvizError, match="same system and duration"):
        stage.stage_html([lanes[0], distviz.load_scenario("calm")], ["a", "b"])


@pytest.mark.proof
def test_frame_holds_exactly_the_page():
    page = distviz.simulate("calm", SHORT | {"title": '"></iframe><b>&amp;'}).html()
    tags = []
    parser = HTMLParser()
    parser.handle_starttag = lambda tag, attributes: tags.append((tag, dict(attributes)))
    parser.feed(stage.inline(lambda: page, "traffic", 0))
    assert [tag for tag, _attributes in tags] == ["style", "div", "iframe"]
    assert tags[-1][1]["srcdoc"] == page
    assert "allow-same-origin" not in tags[-1][1]["sandbox"]


@pytest.mark.proof_rows("MAX_INLINE_BYTES-100000-MB, and the limit is 0.1 MB.")
@pytest.mark.parametrize(
    ("limit", "value", "message"),
    [
        ("MAX_INLINE_EVENTS", {"traffic": 100}, "events, and the limit is 100."),
        ("MAX_INLINE_BYTES", 100_000, "MB, and the limit is 0.1 MB."),
        ("MAX_TRACE_BYTES", 1000, "too long for the stage"),
    ],
)
def test_message_replaces_a_stage_past_a_limit(monkeypatch, limit, value, message):
    monkeypatch.setattr(stage, limit, value)
    output = distviz.simulate("calm", SHORT)._repr_html_()
    assert message in output
    assert len(output) < 1000


def test_opened_file_is_private(monkeypatch, tmp_path):
    urls = []
    monkeypatch.setattr("webbrowser.open", urls.append)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    path = stage.open_in_browser("<p>中文</p>", "../a b")
    assert (urls, path.parent, path.read_text(encoding="utf-8")) == ([path.as_uri()], tmp_path, "<p>中文</p>")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
