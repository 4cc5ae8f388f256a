"""The former classes for the live figures of an architecture give the same results from the call log as the kernel's totals."""

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.systems.architecture.tracing import call_totals, figures
from tests.systems.architecture.diagrams import ROUGH, built, fortress, go, shop
from tests.systems.architecture.observed import watch_calls

pytestmark = pytest.mark.proof


@pytest.mark.parametrize("diagram", [shop, fortress])
def test_figures_from_the_call_log_match_those_from_the_kernel(monkeypatch, diagram):
    run, batches, tables = built(diagram() | {"nemesis": ROUGH}, 3, 5), [], figures.LiveFigures.tables
    blocks, former, recount = watch_calls(run), figures.Figures(run, 5 * S), call_totals.CallTotals(run)
    monkeypatch.setattr(figures.LiveFigures, "tables", lambda self, *batch: batches.append(batch) or tables(self, *batch))
    expected = go(run, 5).tables()["figures"]
    (samples, _extract, sample_of_call, diagnoses, _windows), calls = batches[0], np.concatenate(blocks)
    assert len(calls) > 100
    np.testing.assert_equal(former.add(samples, calls, sample_of_call, diagnoses).figures, expected)
    totals, counted = recount.add(calls, sample_of_call, len(samples.t_ns))[0], call_totals.KernelTotals(run.state).totals(samples.state)
    assert totals.keys() == counted.keys()
    for name, total in totals.items():
        np.testing.assert_allclose(total, counted[name], err_msg=name)
