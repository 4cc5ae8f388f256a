"""The highest load of a web application without a client span, against a SimPy model whose cores and CPU time are known."""

import pytest

import distviz
from simulator.importers.traces import calibrated_scenario, call_graph
from simulator.importers.traces.queueing import slowdowns
from simulator.scenarios.trace_calibration import TraceCalibration
from simulator.terminal.import_report import report
from tests.importers.traces.documents import parts, rate
from tests.importers.traces.traced_application import Application, Run, find_highest_load
from tests.importers.traces.traced_system import Setup, System
from tests.importers.traces.uncalibrated import scenario_of_traces

pytestmark = pytest.mark.slow

SLO_MS, OBJECTIVE = 500, "p99 <= 500 ms, at most 1 % errors"
RATINGS = ("good", "few", "rough", "poor")
WORKERS = Application(processes=3)
APPLICATIONS = {
    "one worker": Application(),
    "nearly half of the time outside the spans": Application(work_ms=4, outside_ms=3),
    "workers on one core": Application(processes=4),
    "workers on two cores": Application(processes=4, cores=2),
    "a core for each worker": Application(processes=4, cores=4),
    "SQLite": Application(processes=4, work_ms=12, query_ms=8, is_local=True, database="sqlite"),
    "a database on the same core": Application(processes=4, work_ms=10, query_ms=10, is_local=True),
    "workers that wait for a database": Application(processes=4, work_ms=6, outside_ms=2, query_ms=60),
    "workers that make a call after the response": Application(processes=3, work_ms=4, outside_ms=1, query_ms=25, after_ms=30),
    "threads under a global lock": Application(threads=8, cores=4, query_ms=10),
    "two processes with threads on one core": Application(processes=2, threads=4, query_ms=10),
    "threads on two cores": Application(threads=50, cores=2, is_single_core=False, query_ms=10),
}


def imported(application, rate_per_s, requests=1200, **options):
    return calibrated_scenario(call_graph(Run(application, rate_per_s, requests).spans), "web", **({"sampling_rate": 1} | options))


def measure_error(answer):
    entries = answer.calibration["entries"]
    return max(abs(entry["simulated"][key] / entry["measured"][key] - 1) for entry in entries for key in ("p50_ms", "p99_ms"))


def ask_capacity(document):
    return distviz.ask(document, "capacity", objective=OBJECTIVE, jobs=1)


@pytest.mark.proof
@pytest.mark.soak_except("workers on one core")
@pytest.mark.parametrize("name", APPLICATIONS)
def test_the_range_contains_the_highest_load_and_true_limits_come_close(name):
    application = APPLICATIONS[name]
    real = find_highest_load(application, SLO_MS)
    limits = {"threads": application.threads if application.threads > 1 else application.processes, "cores": application.cores}
    plain, informed = (ask_capacity(imported(application, 0.55 * real, **options)) for options in ({}, limits))
    light = ask_capacity(imported(application, 0.15 * real, 400))
    for answer in (plain, informed, light):
        assert answer.pessimistic.value <= real <= answer.optimistic.value
        assert not answer.certain or answer.as_drawn.value <= 1.05 * real
    assert informed.as_drawn.value == pytest.approx(real, rel=0.2)
    is_rated_worse = RATINGS.index(informed.calibration["verdict"]) > RATINGS.index(plain.calibration["verdict"])
    assert not is_rated_worse or measure_error(informed) <= measure_error(plain) + 0.05  # they may lie on both sides of a rating's limit


def test_workers_whose_spans_lengthen_when_they_overlap_share_a_core():
    document = imported(WORKERS, 24, 600)
    web = parts(document)["web"]
    assert (web["instances"], web["cores"], "cores" in web["inferred"]) == (1, 1, True)
    assert TraceCalibration.model_validate(document["calibration"]).judged()[0] == "good"


def test_instances_without_a_host_may_share_a_core_and_those_of_other_hosts_do_not():
    spans = Run(Application(processes=3, cores=3), 2, 150).spans
    apart = [span._replace(origin=span.origin._replace(host=span.origin.process)) for span in spans]
    shared, separate = (parts(scenario_of_traces(call_graph(found), "web", sampling_rate=1))["web"] for found in (spans, apart))
    assert (shared["instances"], shared["min_total_cores"]) == (3, 1)
    assert separate["instances"] == 3 and "min_total_cores" not in separate


@pytest.mark.parametrize("options", [{}, {"threads": 1}, {"threads": 1, "cores": 1}])
def test_the_time_outside_the_spans_is_measured_but_not_calibrated(options):
    document = imported(Application(work_ms=20, outside_ms=5), 20, 600, **options)
    web, (entry,) = parts(document)["web"], document["calibration"]["entries"]
    assert web["threads"] == 1 and web["endpoints"][0]["steps"][0]["time"]["mean_ms"] == pytest.approx(5, rel=0.15)
    assert entry["simulated"]["p50_ms"] == pytest.approx(entry["measured"]["p50_ms"], rel=0.05)


@pytest.mark.parametrize(("threads", "shown"), [(3, "Given threads: web (3). Any"), (1, "Given threads: web (1). That is taken")])
def test_given_threads_are_shown_as_given(threads, shown):
    document = imported(WORKERS, 24, 300, threads=threads, cores=1)
    assert parts(document)["web"]["threads"] == 3 and shown in document["text"]["en"]
    assert parts(document)["web"]["guessed"] == ["speed"]
    assert ("3, given" if threads == 3 else "1, given, in each of 3 processes") in report(document, None)


@pytest.mark.proof
@pytest.mark.soak_except("1-2")
@pytest.mark.parametrize(("real", "given"), [(1, 2), (2, 2)])
def test_more_given_cores_than_the_spans_show_get_a_warning_and_a_range_that_holds(real, given):
    application = Application(processes=4, cores=real)
    answer = ask_capacity(imported(application, 23 * real, threads=4, cores=given))
    assert any("Check the given cores" in warning for warning in answer.warnings) == (real < given)
    if real < given:  # the range with true cores is tested above
        assert answer.pessimistic.value <= find_highest_load(application, SLO_MS) <= answer.optimistic.value


@pytest.mark.proof
def test_a_range_gives_its_middle_and_its_bottleneck_and_does_not_claim_that_a_limit_would_settle_it():
    notes = " ".join(finding.title for finding in ask_capacity(imported(WORKERS, 24, 600)).report.findings)
    assert all(text in notes for text in ("only a load test", "as drawn takes", "first to saturate is web")) and "To settle" not in notes


def test_the_one_worker_of_an_event_loop_does_not_limit_its_requests():
    document = imported(Application(threads=100, query_ms=40), 20, 200, threads=1, cores=1)
    assert "threads" not in parts(document)["web"] and "Given workers: web (1)" in document["text"]["en"]


@pytest.mark.parametrize(("is_single_core", "cores"), [(True, 1), (False, 4)])
def test_a_process_with_a_global_lock_uses_one_of_its_given_cores(is_single_core, cores):
    document = imported(Application(threads=8, cores=4, is_single_core=is_single_core), 10, 200, threads=8, cores=4)
    text = document["text"]["en"]
    assert parts(document)["web"]["cores"] == cores and "Given cores: web (4)" in text and ("one core at a time" in text) == is_single_core


def test_sqlite_is_work_of_its_caller_unless_it_is_given_a_limit():
    application = Application(query_ms=10, database="sqlite")
    folded, kept = (imported(application, 5, 50, **options) for options in ({}, {"cores": "sqlite=1"}))
    assert [*parts(folded)] == ["clients", "web"] and "count as the callers' work: sqlite" in folded["text"]["en"]
    assert parts(kept)["sqlite"]["cores"] == 1


@pytest.mark.parametrize("kind", ["client", "internal"])
def test_queries_that_lost_their_trace_context_are_no_requests(kind):
    spans = Run(Application(query_ms=10), 5, 100).spans
    lost = [span._replace(trace=f"lost {span.id}", parent="", kind=kind) if span.peer else span for span in spans]
    whole, broken = (scenario_of_traces(call_graph(found), "web", sampling_rate=1) for found in (spans, lost))
    assert rate(broken) == rate(whole) and [endpoint["name"] for endpoint in parts(broken)["web"]["endpoints"]] == ["GET /"]


def test_a_pool_that_is_given_for_each_process_is_shown_as_given():
    document = imported(Application(processes=3, query_ms=10), 10, 100, cores=1, pools=2)
    assert "postgresql: 2, given, in each of 3 processes" in report(document, None)


def test_a_background_job_stays():
    spans = Run(Application(), 5, 100).spans
    jobs = [span._replace(trace=f"job {span.id}", operation="job", kind="internal", start_ns=span.start_ns - 10**7) for span in spans]
    assert ("web", "job") in call_graph([*spans, *jobs]).endpoints


@pytest.mark.proof
def test_a_limit_that_the_calibration_rejects_is_named(monkeypatch):
    def invent_a_core(durations, _limits):
        return slowdowns.Slowdown(1, 0.7 * (durations.spans.ends - durations.spans.starts), True)

    monkeypatch.setattr(slowdowns, "sharing", invent_a_core)
    document = calibrated_scenario(call_graph(System(Setup(rate=10, requests=400)).spans), "shop", sampling_rate=1)
    assert "cores" in parts(document)["db"]["guessed"]
    assert "db (1)" in document["text"]["en"].partition("as if the cores were limited to")[2].partition("That model did not")[0]
    assert [entry["reason"] for entry in document["import_report"]] == ["trace_rejected_limit"]


@pytest.mark.proof
def test_a_run_near_the_limit_says_that_the_cpu_time_is_guessed():
    document = imported(WORKERS, 24, 600, threads=3, cores=1)
    runs = [distviz.simulate(document, {"parts.0.arrivals.rate_per_s": load}, objective=OBJECTIVE) for load in (10, 32)]
    assert all(run.summary["objective"]["met"] for run in runs)
    assert ["objective" in run.summary["guess_note_on"] for run in runs] == [False, True]
