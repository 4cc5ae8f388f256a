"""The running stack, with a custom system whose server exhausts memory or hangs after issuing 100 numbers."""

import json
import os
import signal
import sqlite3
from contextlib import closing
from itertools import count
from pathlib import Path

import pytest
from django.core.management import call_command

import distviz
from simulator.runs.runs import long_runs
from tests.own_folder import example, opened
from tests.python_api.experiment_cases import RING as MEASURED_RING
from tests.runs.jobs.watching import WEB_MB, Peaks, ended, impatient, response, small_run_finishes
from tests.stack import Stack, Visitor, alive, children, wait_until

pytestmark = [pytest.mark.proof, pytest.mark.stack]

MEMORY_MB, TASK_S, LEASE_S = 700, 20, 3
LOGS, HEALTHY, GROWS, HANGS, HANGS_LATE = 3, 4, 5, 10, 20
"""The number of clients selects the fault. Each client requests 20 numbers per second."""

FAULTS = f"""        self.last += 1
        if self.last == 100 and self.options.clients in ({GROWS}, {HANGS}, {HANGS_LATE}):
            from tests.runs.jobs import work
            if self.options.clients == {HANGS_LATE}:
                work.use_up_time({TASK_S - LEASE_S}, least_s={2 * LEASE_S})
            work.grow() if self.options.clients == {GROWS} else work.block()
        if self.last == 1 and self.options.clients == {LOGS}:
            import logging
            logging.getLogger("simulator.test").error("a line from the job")
"""
RING = example("add-a-system.md")
seeds = count(1)


@pytest.fixture(scope="module")
def systems(tmp_path_factory):
    return tmp_path_factory.mktemp("systems")


@pytest.fixture(scope="module")
def own(systems, tmp_path_factory):
    call_command("new-system", "faulty", systems=systems)
    source = systems / "faulty.py"
    source.write_text(source.read_text().replace("        self.last += 1\n", FAULTS))
    stack = Stack(
        tmp_path_factory.mktemp("var"),
        DISTVIZ_SYSTEMS=str(systems),
        DISTVIZ_WORKERS="1",
        DISTVIZ_MEMORY_MB=str(MEMORY_MB),
        DISTVIZ_TASK_S=str(TASK_S),
        DISTVIZ_LEASE_S=str(LEASE_S),
    ).start()
    assert small_run_finishes(Visitor(stack))
    yield stack
    stack.stop()


def document(clients):
    return {"format": "distviz-scenario/1", "system": "faulty", "title": "Faulty", "duration_s": 10, "config": {"clients": clients}}


def start(visitor, clients):
    return f"/api/runs/{visitor.post('/api/runs/', {'document': document(clients), 'seed': next(seeds)})['id']}/"


def blocked(pids):
    """The pids that are inside `work.block`."""
    return [pid for pid in pids if alive(pid) and name_of(pid) == "blocked"]


def name_of(pid):
    try:
        return Path(f"/proc/{pid}/comm").read_text().strip()
    except OSError:
        return ""


def waiting_for_a_slot(stack):
    """How many runs do. REST does not tell them from those that gave way to a new run."""
    with closing(sqlite3.connect(f"file:{stack.var}/db.sqlite3?mode=ro", uri=True)) as database:
        return database.execute("SELECT COUNT(*) FROM runs_run WHERE state = 'queued' AND runner = ?", [long_runs.MARK]).fetchone()[0]


def segments_before_the_fault(run, clients):
    """The 100th number is issued one network delay after this time."""
    return (100 // clients - 1) * 50_000_000 // run["window_ns"]


def test_out_of_memory_run_reports_error_and_keeps_segments(own):
    visitor = Visitor(own)
    with Peaks(own) as peaks:
        run = ended(visitor, path := start(visitor, GROWS))
        assert (run["state"], run["segments"]) == ("budget", segments_before_the_fault(run, GROWS))
        assert run["error"].startswith(f"Memory limit reached: this needs more than {MEMORY_MB} MB")
        assert visitor.json(f"{path}why/?event=20")["event"] == 20
        assert response(visitor.json, f"{path}why/?event=100000")[0] == 404, "what was never stored is not computed"
        assert visitor.get(f"{path}file.html").startswith(b"<!doctype html>")
    assert MEMORY_MB / 2 < peaks.jobs_mb <= MEMORY_MB * 1.02 and peaks.web_mb < WEB_MB
    assert small_run_finishes(visitor)


def test_hung_run_keeps_lease_and_one_process_until_time_limit(own):
    visitor, holders = Visitor(own), set()
    path = start(visitor, HANGS_LATE)
    wait_until(lambda: holders.update(blocked(own.jobs())) or visitor.json(path)["state"] == "budget", every_s=0.2)
    run = visitor.json(path)
    assert run["error"].startswith(f"Time limit reached after {TASK_S} s.")
    assert run["segments"] == segments_before_the_fault(run, HANGS_LATE)
    assert len(holders) == 1 and not alive(holders.pop()) and not own.said(f"run {run['id']} was running with an expired lease")


def test_long_runs_queue_without_blocking_short_run(own):
    greedy, other = Visitor(own), Visitor(own)
    first = start(greedy, HANGS)
    [holder] = wait_until(lambda: blocked(own.jobs()))
    paths = [start(greedy, HANGS) for _ in range(2)]
    assert small_run_finishes(other)
    assert greedy.json(first)["state"] == "running" and alive(holder)
    wait_until(lambda: waiting_for_a_slot(own) == len(paths) or not small_run_finishes(other))  # a queued task ends a long turn sooner
    assert all((run := greedy.json(path))["state"] == "queued" and run["segments"] for path in paths)
    greedy.post(f"{first}cancel/", {})
    wait_until(lambda: not alive(holder))
    wait_until(lambda: greedy.json(paths[0])["state"] == "running", what="the oldest waiting run to get the slot")
    assert greedy.json(paths[1])["state"] == "queued"
    for path in paths:
        greedy.post(f"{path}cancel/", {})
    wait_until(lambda: not blocked(own.jobs()))


@pytest.mark.soak_except("hangs")
@pytest.mark.parametrize(("clients", "message"), [(GROWS, "Memory limit reached"), (HANGS, None)], ids=["grows", "hangs"])
def test_a_hunt_is_bounded_and_can_be_cancelled(own, clients, message):
    visitor = Visitor(own)
    path = f"/api/hunts/{visitor.post('/api/hunts/', {'document': document(clients), 'seeds': 8})['id']}/"
    if message is None:
        wait_until(lambda: len(blocked(own.jobs())) == 2)
        assert small_run_finishes(Visitor(own)) and visitor.json(path)["state"] not in ("budget", "failed")
        visitor.post(f"{path}cancel/", {})
        wait_until(lambda: not blocked(own.jobs()), TASK_S / 2)
    else:
        hunt = ended(visitor, path)
        assert hunt["state"] == "budget" and hunt["error"].startswith(message)


def test_job_logs_appear_in_server_output(own):
    visitor = Visitor(own)
    run = ended(visitor, start(visitor, LOGS))
    assert run["state"] == "done"
    wait_until(lambda: own.said("a line from the job"))


def test_externally_killed_job_is_restarted(own):
    visitor = Visitor(own)
    path = start(visitor, HANGS)
    [first] = wait_until(lambda: blocked(own.jobs()))
    os.kill(first, signal.SIGKILL)
    wait_until(lambda: set(blocked(own.jobs())) - {first})
    visitor.post(f"{path}cancel/", {})
    wait_until(lambda: not blocked(own.jobs()), TASK_S / 2)


def test_request_job_ends_on_disconnect_and_does_not_block_others(own):
    visitor, web = Visitor(own), own.pids()["web"]
    path = start(visitor, HANGS)
    with impatient(visitor, f"{path}why/?event=100000"), impatient(visitor, f"{path}why/?event=100001"):
        wait_until(lambda: len(blocked(children(web))) == 2)
        history = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}"
        assert Visitor(own).post("/api/judge/", {"history": history})["histories"]
    wait_until(lambda: not blocked(children(web)), TASK_S / 2, "the end of both jobs")
    visitor.post(f"{path}cancel/", {})
    wait_until(lambda: not blocked(own.jobs()))


def test_challenge_with_out_of_memory_solution_is_rejected(own):
    challenge = {
        "format": "distviz-challenge/1",
        "title": "More clients",
        "scenario": document(HEALTHY),
        "rules": {"options": [{"path": "clients", "title": "Clients", "least": 1, "most": 50}]},
        "goals": [{"kind": "promise", "broken": True}],
        "solution": {"options": {"clients": GROWS}},
    }
    status, body = response(Visitor(own).post, "/api/challenges/", {"document": challenge})
    assert status == 413 and body["error"].startswith("Memory limit reached"), body


def test_exports_work_through_jobs_and_document_reimports(own):
    visitor = Visitor(own)
    run = ended(visitor, path := start(visitor, HEALTHY))
    for name in ("messages.csv", "messages.json", "series.csv", "series.json", "history.edn", "shiviz.log", "chrome-trace.json"):
        assert response(visitor.get, path + name)[0] == 200, name
    assert len(visitor.json(f"{path}messages.json")) == len(visitor.get(f"{path}messages.csv").splitlines()) - 1 > 1000
    assert response(visitor.get, f"{path}requests.csv")[0] == 409
    again = json.loads(visitor.send("/api/runs/import/", visitor.get(f"{path}document.json"), "application/json"))
    assert ended(visitor, f"/api/runs/{again['id']}/")["digest"] == run["digest"]


def test_saved_code_is_hot_reloaded(own, systems):
    visitor, before = Visitor(own), own.pids()

    def run_ring(source):
        (systems / "token_ring.py").write_text(source)
        ring = {"format": "distviz-scenario/1", "system": "token_ring", "title": "Ring", "duration_s": 1}
        return ended(visitor, f"/api/runs/{visitor.post('/api/runs/', {'document': ring})['id']}/")

    first = run_ring(RING)
    second = run_ring(RING.replace("quantity(5,", "quantity(3,"))
    assert (first["state"], second["state"], len(first["nodes"]), len(second["nodes"])) == ("done", "done", 5, 3)
    assert first["digest"] != second["digest"] and first["engine_version"] != second["engine_version"]
    third = run_ring(RING.replace("ring = self.roster", "ring = self.rooster"))
    assert third["state"] == "failed" and third["error"].startswith("token_ring.py, line 52: AttributeError")
    assert run_ring(RING)["digest"] == first["digest"]
    assert {name: own.pids()[name] for name in ("web", "worker")} == {name: before[name] for name in ("web", "worker")}


@pytest.fixture
def local_systems(systems, tmp_path):
    """This process's folder of custom systems. It has a ring that the server has too."""
    (systems / "measured_ring.py").write_text(MEASURED_RING)
    with opened(tmp_path) as folder:
        folder.save("measured_ring.py", MEASURED_RING)
        yield folder


def test_python_gets_the_local_results_of_a_custom_system_or_the_reason_of_its_failure(own, local_systems):
    given = {"scenario": "measured_ring", "seeds": 2, "duration_s": 2}
    local = distviz.experiment(**given, axes={"nodes": [3, 5]}, jobs=1)
    assert distviz.experiment(**given, axes={"nodes": [3, 5]}, server=own.url).summary == local.summary
    with pytest.raises(distviz.DistvizError, match=r"did not finish: measured_ring\.py, line \d+: ZeroDivisionError"):
        distviz.experiment("measured_ring", {"work_ms": [20, 0]}, seeds=2, duration_s=0.1, server=own.url)


def test_python_refuses_custom_code_that_the_server_lacks_or_has_in_another_version(own, local_systems):
    local_systems.save("other_ring.py", MEASURED_RING)
    with pytest.raises(distviz.DistvizError, match="does not have the system other_ring"):
        distviz.hunt("other_ring", server=own.url)
    local_systems.save("measured_ring.py", MEASURED_RING.replace("1000 * MS", "900 * MS"))
    with pytest.raises(distviz.DistvizError, match="another version of the custom code for measured_ring"):
        distviz.hunt("measured_ring", seeds=2, server=own.url)
