"""Critical paths add up exactly, and take bounded memory however long they are."""

import pytest

from simulator.engine.clock import MS
from simulator.systems.architecture.kernel.enums import TIME_USES, TimeUse
from simulator.systems.architecture.translation.state import INITIAL_ENTRIES
from tests.systems.architecture.diagrams import built, clients, constant, go, service

pytestmark = pytest.mark.slow


def test_path_of_many_repetitions_is_merged_without_loss():
    steps = [{"do": "work", "time": constant(3)}, {"do": "call", "part": "other", "times": 500}]
    app = {"kind": "service", "name": "app", "cores": 100, "endpoints": [{"steps": steps}]}
    run = go(built({"parts": [clients(100), app, service("other", constant(1), cores=100)]}, keep=False), 2)
    state, served = run.state, int(run.state.clients["succeeded"][0])
    assert served > 100
    assert state.critical_path.reshape(-1, TIME_USES)[:, TimeUse.WORK].tolist() == [0, served * 3 * MS, served * 500 * MS]
    assert state.tasks["path_length"].max() <= 2 * len(state.critical_path)


def test_no_entry_is_lost_when_their_table_grows():
    run = go(built({"parts": [clients(10_000), service("app", constant(500), cores=1000)]}, keep=False), 1)
    assert len(run.state.path_entries) > INITIAL_ENTRIES
    assert run.cells.free_entries + run.state.tasks["path_length"].sum() == len(run.state.path_entries)
    assert run.cells.unaccounted == 0 < run.state.clients["succeeded"][0]
