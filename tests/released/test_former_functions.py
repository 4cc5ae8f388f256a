"""The adapters in simulator/former work when they are called through the modules that had them."""

from importlib import import_module
from io import StringIO
from types import SimpleNamespace

import pytest
from django.core.management import CommandError

import distviz
from simulator.engine.action import Action
from simulator.python_api.scenarios import load_scenario
from simulator.rendering.told import ADVICE
from simulator.runs.access import Who
from simulator.runs.runs.creation import create_run
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.scenarios.questions.answers import Result
from simulator.stage import systems
from simulator.terminal.progress import Progress
from simulator.terminal.screen import Screen
from tests.runs.conftest import who  # noqa: F401 (a fixture)
from tests.scenarios.questions import shop, storm

pytestmark = pytest.mark.slow

SHORT = {"seeds": 2, "duration_s": 20, "warm_up_s": 1, "jobs": 1}


def former(path: str):
    return import_module(f"simulator.{path}")


def test_latency_grid():
    found = distviz.experiment("calm", {"strategy.name": ["random", "least_connections"]}, **SHORT)
    row, document, results = found._data, found.scenario.document, former("runs.experiments.results")
    answer, sentences = conclusion = former("runs.experiments.kinds").kind_of(document).conclusion(row, document)
    assert results.grid_conclusion(row) == conclusion and results.grid_answer(None) is None
    assert results.grid_answer(conclusion)["sentences"] == found.summary["answer"]["sentences"]
    cells, headlines = [{"facts": cell.facts} for cell in row.cells], former("scenarios.experiments.headlines")
    assert former("scenarios.experiments.findings").sentence(document, row.plan, answer, cells).say(str) == sentences["p99_ms"]
    assert headlines.headline(document, row.plan, answer, cells, "mean_ms") == sentences["mean_ms"] != sentences["p99_ms"]
    assert (headlines.joined(["a", "b"], headlines.AND), headlines.listed([*"abcde"])) == ("a, b", "a, b, c and 2 more")
    tables = former("python_api.experiment_tables")
    assert list(tables.overview(found.summary, found.cells, [[0], [1]])) == list(found.overview)
    assert [tables.outcome(found.summary, cell) for cell in found.cells] == found.overview["Result"]


def test_metric_grid():
    found = distviz.experiment("federated_learning", {"clients": [10, 12]}, duration_s=20, seeds=2, jobs=1)
    row, document, kind = found._data, found.scenario.document, former("runs.experiments.metrics").MetricExperiment()
    cells = ({"facts": cell.facts, "records": cell.records} for cell in row.cells)
    conclusion = former("scenarios.experiments.ranking").conclusion(document, row.plan, cells)
    assert conclusion == kind.conclusion(row, document) and conclusion[1] == found.summary["answer"]["sentences"] and kind.pace() is None
    assert former("python_api.experiment_tables").outcome(found.summary, found.cells[0]) == 0


def test_sizing():
    found = distviz.experiment("calm", sizing={"low": 30, "high": 30, "percentile": 0.5, "below_ms": 5000}, **SHORT)
    row, document, sizing = found._data, found.scenario.document, former("scenarios.experiments.sizing")
    assert former("runs.experiments.results").sizing_answer(row, document) == found.summary["answer"]
    sizes, pool = found.summary["answer"]["sizes"], {"group": 1, "total": 32, "today": 10}
    assert sizing.sentence(document, row.plan, sizes) == found.verdict
    note = former("scenarios.experiments.server_groups").total_note(pool)
    assert "32" in note and sizing.said(row.plan, sizes[0], pool) == f"{sizes[0]['said']} {note}"


def test_hunts_and_programs():
    found, verdicts = distviz.hunt("paxos-one-proposer", seeds=2, jobs=1), former("scenarios.hunts.verdict")
    assert verdicts.hunt_verdict(found.scenario.document, found.summary) == ("passed", found.report.headline, "")
    outcomes = [verdicts.hunt_verdict(found.scenario.document, found.summary | {"unchecked": count}) for count in (1, 2)]
    assert [(verdict.outcome, verdict.caveat[:12]) for verdict in outcomes] == [("passed", "1 of 2 seeds"), ("unchecked", "")]
    assert verdicts.hunt_verdict(found.scenario.document, found.summary | {"violations": 1}).outcome == "violated"
    assert "7 attempts" in verdicts.schedule_advice({"state": "exhausted", "tried": 7}, "--stop-at-first")
    assert "causal" in former("scenarios.hunts.unchecked").unchecked_reason("causal")
    assert former("runs.program_runs.verdicts").undecided_reason(None) == "The recording ends before the test does."


def test_questions():
    document, recovery = parse(storm()), former("scenarios.questions.recovery_verdict")
    setup = {"load": 70, "loads": [70], "unit": "requests", "lengths_s": [5], "capacity": 100, "horizon_s": 60, "seeds": 1, "rates": {}}
    setup |= {"component": "api", "disturbance": "pause", "slowdown": 1, "mitigation": "retry_budget"}
    never, recovers = {"state": "never", "retrying": True, "amplified": ("api", 3)}, {"state": "recovers", "recovery_s": 2}
    verdict = recovery.verdict(document.options, setup, [[never]], [[recovers]])
    assert (verdict["word"], verdict["tone"], verdict["helps"]) == ("No.", "bad", True) and "retry storm" in verdict["sentence"]
    assert "With a retry budget it recovers within 2 s." in verdict["details"]
    assert recovery.verdict(document.options, setup, [None], [None]) is None and recovery.row_result(setup, [never])["value"] == 5
    assert "3 attempts" in recovery.titles(document.options, setup)[0] and recovery.definitions(setup)[0][1] == "api stalls."
    crash = Action(0, "crash", "cache-0")
    assert "cache-0" in recovery.definitions(setup | {"fault": [crash.document()]})[0][1]
    assert former("scenarios.questions.faults").describe([crash, Action(0, "restart", "db-0")]) == ["cache-0 down"]
    assert former("scenarios.questions.plan").healthy(parse(shop())).actions == []
    results = {variant: Result(text=f"{value} cores", kind="count", value=value) for variant, value in enumerate((2, 4))}
    assert former("scenarios.questions.guesses").range_sentence([("db", "work")], results).endswith("twice the service time: 4 cores.")
    wording = former("scenarios.questions.wording")
    assert (wording.seconds(2.5), wording.listed([*"abc"], 1)) == ("2.5 s", "a and 2 more")


@pytest.mark.django_db
def test_stored_runs_and_questions(who: Who):  # noqa: F811
    document = load_scenario("store-cut-consistent").document
    run, worker = create_run(document.document(), who), former("runs.runs.worker")
    playing = play.prepare(document)
    digest = play.finish(playing)["digest"]
    summary = worker.final_summary(run, playing)
    assert summary["digest"] == digest and worker.flagged(run, playing)["flags"] == summary["flags"]
    shown, advice = former("web.shown"), former("runs.advice.summary")
    assert shown.story(run) == former("web.runs.beats").stage_beats([run], None, who) == document.story("en") != []
    assert shown.told_by(run, who)["text"] == document.told("en")["text"] and advice.advice_for(run) == advice.predicted(run) == {}
    balanced, prediction = create_run(load_scenario("calm").document.document(), who), SimpleNamespace(document=lambda _: {"a": 1})
    assert advice.advice_for(balanced, prediction)[ADVICE]["zh-hans"]["prediction"] == {"a": 1}
    question = former("runs.experiments.creation").create_question(storm(), who, "capacity")
    question.cells.all().delete()
    questions = former("runs.experiments.questions")
    assert questions.is_question(question) and (questions.add_tasks(question), questions.add_tasks(question)) == ([0], [])
    assert former("runs.experiments.latency").LatencyExperiment().pace() == former("runs.experiments.speed").expected()


def test_stage_and_terminal():
    scenario, terminal = load_scenario("paxos-one-proposer"), former("terminal.simulate_report")
    lane, finished = former("python_api.stage").play_lane(scenario, "A"), terminal.run(scenario.inputs, Progress(StringIO()))
    assert (lane.label, len(lane.payloads), lane.summary["digest"]) == ("A", lane.plan.count, finished.summary["digest"])
    with pytest.raises(distviz.DistvizError, match="too long"):
        former("python_api.stage").play_lane(scenario, max_bytes=1)
    text = terminal.report(Screen(), {"scenario": "paxos"}, *finished[:3], terminal.Details([], []))
    assert finished.report.headline in text and lane.summary["digest"] in text
    check = scenario.document.facts.properties[0]
    assert former("terminal.run_verdict").invariant_sentence(scenario.document, check.key) == check.sentence


def test_formatting_and_settings(settings):
    axis = {"unit": "1/s", "values": [{"value": 80, "label": "80"}]}
    assert former("python_api.experiment_summary").value_label(axis, 0) == "80/s"
    assert former("python_api.experiment_tables").formatted((12.34, 0.5)) == "12.3 ± 0.5"
    page = former("web.experiments.page_data")
    assert (page.shown_in({"unit": "share"}), page.servers_title({"servers": 2})) == (("%", 100), "2 servers")
    assert former("web.hunts.page_data").percent(0.125) == "12.5 %"
    crash = {"kind": "crash", "target": "server-3", "params": {}}
    assert former("web.hunts.presentation").words(systems.system("load_balancer"), crash) == "Crash server-3"
    assert {"servers", "holds", "percentile_ms"} <= former("web.experiments.shapes").ProbeShape().fields.keys()
    assert former("scenarios.action_effect").Aftermath({}, [], []).growing is False
    django = former("runs.optional_django")
    assert django.is_set_up() and django.setting("STATIC_URL") == settings.STATIC_URL and django.gettext("") == ""
    assert isinstance(former("runs.management.errors").command_error("no"), CommandError)
