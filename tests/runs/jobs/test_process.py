"""A job process under its limits. It is started as a web server starts it; tests/runs/jobs/test_service.py has the forked kind."""

import os
import signal
import subprocess
import sys
from types import SimpleNamespace

import pytest
from django.utils import translation

from simulator.runs import Mistake
from simulator.runs.jobs import child, limits, process, web_jobs
from simulator.runs.jobs.child import Job
from simulator.runs.jobs.limits import Limits
from simulator.runs.jobs.process import Died, JobProcess, OutOfMemory, OutOfTime
from simulator.runs.jobs.web_jobs import Client, ClientGone, serving
from tests.runs.jobs import work
from tests.stack import ROOT, alive, wait_until

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
ROOMY = Limits(memory_mb=600, seconds=60)
WITHOUT_PRELOADING = "from simulator.runs.jobs import start; start.PRELOADED = (); start.main()"


def run(job_process, function, *arguments, within=ROOMY):
    return list(job_process.messages(Job(function, arguments, within), lambda: None))[-1][1]


@pytest.fixture
def no_preloading(monkeypatch):
    """Job processes skip the imports that take most of their start, and that no function of `work` needs."""
    popen = subprocess.Popen

    def start(command, **options):
        module = command.index("-m")
        return popen([*command[:module], "-c", WITHOUT_PRELOADING, *command[module + 2 :]], **options)

    monkeypatch.setattr(process, "subprocess", SimpleNamespace(Popen=start, DEVNULL=subprocess.DEVNULL))


@pytest.fixture
def started(no_preloading):
    started = JobProcess()
    yield started
    started.stop()


@pytest.fixture
def client():
    with serving(Client("somebody")) as served:
        yield served
    web_jobs.places.close()


@pytest.mark.proof
def test_request_jobs_share_process_until_memory_limit(client, settings):
    settings.DISTVIZ_MEMORY_MB = 300
    first = web_jobs.call(os.getpid)
    with translation.override("zh-hans"):
        assert web_jobs.call(translation.get_language) == "zh-hans"
    with pytest.raises(ZeroDivisionError) as error:
        web_jobs.call(divmod, 1, 0)
    assert "Traceback" in error.value.__notes__[0]
    with pytest.raises(RuntimeError, match="cannot be pickled"):
        web_jobs.call(work.unpicklable_error)
    assert web_jobs.call(work.allocate, 100) == first != os.getpid()
    with pytest.raises(Mistake, match="more than 300 MB") as refusal:
        web_jobs.call(work.allocate, 250)
    assert refusal.value.status == 413 and not alive(first)


@pytest.mark.proof
def test_idle_process_exits_and_is_replaced(no_preloading, client, monkeypatch):
    first = web_jobs.call(work.expire_at_once)
    wait_until(lambda: not alive(first), what="the end of the idle process")
    second = web_jobs.call(os.getpid)
    assert web_jobs.call(os.getpid) == second != first
    monkeypatch.setattr(process, "REUSE_S", 0)
    assert web_jobs.call(os.getpid) != second, "a process that is about to exit gets no job"
    assert not alive(second)


def test_outside_a_request_the_function_is_called_directly():
    assert web_jobs.call(os.getpid) == os.getpid()
    assert next(web_jobs.stream(work.numbers)) == 0


@pytest.mark.proof
def test_kernel_enforces_memory_limit_on_small_allocations(started, monkeypatch):
    monkeypatch.setattr(started, "_check", lambda _job, _deadline: None)
    peaks = []
    with pytest.raises(OutOfMemory):
        list(started.messages(Job(work.grow, (), Limits(300, 60)), lambda: peaks.append(limits.usage(started.pid).resident)))
    assert started.stop() == child.OUT_OF_MEMORY and 0 < max(peaks) <= 310 * limits.MB


@pytest.mark.proof
def test_libraries_of_earlier_jobs_count_against_the_memory_limit(started, tmp_path):
    (tmp_path / "library").write_bytes(bytes(150 * limits.MB))
    run(started, work.allocate, 1)
    within = Limits(limits.usage(started.pid).resident // limits.MB + 300, 60)
    run(started, work.map_file, tmp_path / "library", within=within)
    with pytest.raises(OutOfMemory):
        run(started, work.allocate, 200, within=within)


@pytest.mark.proof
def test_the_parent_enforces_the_memory_limit_where_the_kernel_does_not(started):
    with pytest.raises(OutOfMemory):
        run(started, work.grow_without_rlimit, within=Limits(300, 60))
    assert not alive(started.pid)


@pytest.mark.proof
def test_kernel_kills_job_holding_gil_at_time_limit(started):
    run(started, work.allocate, 1)
    with pytest.raises(OutOfTime):
        run(started, work.hold_the_interpreter, within=Limits(600, 0.2))
    assert started.stop() == -signal.SIGALRM


@pytest.mark.proof
def test_process_exits_after_job_if_its_memory_grew_too_much(started):
    assert run(started, work.allocate, 10) == started.pid and started.ready
    assert run(started, work.allocate, process.MAX_GROWTH_BYTES // limits.MB) == started.pid
    assert not started.ready and not alive(started.pid)


@pytest.mark.proof
def test_other_exit_is_not_reported_as_limit(started):
    with pytest.raises(Died, match="exit code 3"):
        run(started, os._exit, 3)


@pytest.mark.proof
def test_job_dies_with_parent_even_while_holding_gil():
    script = (
        "import django, os; django.setup(); from tests.runs.jobs.test_process import *; one = JobProcess()\n"
        "next(jobs := one.messages(Job(work.hold_the_interpreter, (), Limits(600, 600)), lambda: None))\n"
        "print(one.pid, flush=True); os.kill(os.getpid(), 9)"
    )
    with subprocess.Popen([sys.executable, "-c", script], cwd=ROOT, stdout=subprocess.PIPE) as parent:
        pid = int(parent.stdout.readline())
    wait_until(lambda: not alive(pid), what="the end of the job")


@pytest.mark.proof
def test_client_disconnect_ends_download_and_frees_slot(no_preloading, client):
    pid = web_jobs.call(os.getpid)
    numbers = web_jobs.stream(work.numbers)
    assert [next(numbers), next(numbers)] == [0, 1]
    client.leave()
    with pytest.raises(ClientGone):
        next(numbers)
    assert not alive(pid) and not web_jobs.places._holding


@pytest.mark.proof
def test_partly_read_download_ends_with_request(no_preloading):
    with serving(Client("somebody")):
        pid = web_jobs.call(os.getpid)
        numbers = web_jobs.stream(work.numbers)
        next(numbers)
    assert not alive(pid) and not web_jobs.places._holding


def test_single_flight_recomputes_if_first_client_disconnects(monkeypatch):
    outcomes = [ClientGone(), "result"]

    def call(_function, small):
        if isinstance(outcomes[0], Exception):
            raise outcomes.pop(0)
        return outcomes[0]

    monkeypatch.setattr(web_jobs, "call", call)
    with serving(Client("second")):
        assert web_jobs.shared(web_jobs.SingleFlight(1), "key", int) == "result"


def test_memory_is_read_from_ps_where_there_is_no_proc(monkeypatch, tmp_path):
    from_proc = limits.usage(os.getpid()).resident
    monkeypatch.setattr(limits, "PROC", tmp_path / "none")
    try:
        assert limits.usage(os.getpid()).resident == pytest.approx(from_proc, rel=0.1)
    except FileNotFoundError:
        pytest.skip("ps is not installed")
