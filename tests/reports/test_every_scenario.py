"""Each scenario, with and without random actions: its report is true, the interfaces agree on it, and its beats match the run.

A worker simulates each case once, and all checks share that simulation. In test_interfaces.py, each interface runs its own.
The proofs have a scenario of each system, and the soak has all.
"""

from functools import cache

import pytest

from simulator.reports.run import run_report
from simulator.runs.models import State
from simulator.runs.runs import worker
from simulator.scenarios import library, play
from tests.builtin import builtin
from tests.reports.claims import false_claims
from tests.reports.claims_trace import Trace
from tests.reports.interfaces import check_piped_output, check_python_and_terminal, export_run, store_run
from tests.reports.random_branches import random_journal
from tests.reports.recorded_branch import Branch, Recorder
from tests.scenarios.beats import find_uneventful_beats
from tests.web.conftest import client_of, no_broker, visitor  # noqa: F401

pytestmark = pytest.mark.proof

UNTOUCHED = (
    "commit-heuristic-damage",
    "hdfs-missing-fence",
    "mapreduce-mean-combiner",
    "one-slow-server",
    "paxos-bug",
    "raft-stale-read",
    "store-failover",
)
WITH_ACTIONS = ("architecture-outbox", "edge-qos-2-forgot", "federated-old-answer", "log-high-watermark", "multi-paxos-gap")
"""Together, the proofs have one scenario of each system. test_claims.py has a random branch of each."""


def record_workers(monkeypatch) -> list[Recorder]:
    """A list that gets a recorder for each simulation that a worker starts."""
    recorders = []
    prepare = worker.prepare

    def prepare_and_record(run):
        playing = prepare(run)
        recorders.append(Recorder(playing, run.document["system"]))
        playing.segments = recorders[-1].record_segments
        return playing

    monkeypatch.setattr(worker, "prepare", prepare_and_record)
    return recorders


def reuse_simulation(monkeypatch, finished: play.Playing) -> None:
    """From now on, every interface must set up the same simulation, and gets this finished one."""
    prepare = play.prepare

    def prepare_same(*arguments, **options):
        assert prepare(*arguments, **options)._about == finished._about
        return finished

    finished.segments = lambda **_options: ()
    finished.close = lambda: None
    finished.timeline = cache(finished.timeline)
    monkeypatch.setattr(play, "prepare", prepare_same)


@pytest.fixture
def check_report(visitor, monkeypatch, tmp_path):  # noqa: F811
    """check_report(document, journal, seed) simulates a branch, checks its report and returns the branch."""

    def check(document, journal=(), seed=None) -> Branch:
        recorders = record_workers(monkeypatch)
        run = store_run(visitor, document.document(), journal, seed)
        assert run.state == State.DONE, run.error
        [recorder] = recorders
        report, file = export_run(visitor, run, tmp_path)
        reuse_simulation(monkeypatch, recorder.playing)

        branch = recorder.finish(document, journal)
        errors = false_claims(run_report(branch.result()), [Trace(branch)])
        assert not errors, "\n".join([str(journal), *errors])
        check_python_and_terminal(report, file)
        check_piped_output(report, file)
        return branch

    return check


@pytest.mark.soak_except(*UNTOUCHED)
@pytest.mark.parametrize("key", library.builtin())
def test_report_and_beats_are_true_and_interfaces_agree(check_report, key):
    document = library.builtin()[key]
    branch = check_report(document)
    if key in builtin():  # a custom system needs no story
        assert find_uneventful_beats(document, branch.segments) == []


@pytest.mark.soak_except(*WITH_ACTIONS)
@pytest.mark.parametrize("key", library.builtin())
def test_report_after_random_actions_is_true_and_interfaces_agree(check_report, key):
    document = library.builtin()[key]
    check_report(document, random_journal(document, 1), seed=1)
