"""Runs a diagram and collects what it exports: its calls, its sampled levels and its health rows."""

from math import sqrt
from types import SimpleNamespace

import numpy as np

from simulator.engine.clock import S
from simulator.systems.architecture.kernel.layout import LogColumn
from tests.systems.architecture.diagrams import built, go


def watch_calls(run):
    """A list that receives every block of the run's call log from now on."""
    blocks = []
    run.trace.watch("calls", lambda rows: blocks.append(rows.copy()))
    return blocks


def observed(config, seconds, *actions, seed=1, warm_up_s=0):
    """calls: in the order in which they finished. levels(name): [sample, instance or link]. times: of the samples, in seconds."""
    run = built(config, seed, seconds, warm_up_s=warm_up_s)
    blocks = watch_calls(run)
    tables = go(run, seconds, *actions).tables()
    columns = run.columns("calls", np.concatenate([np.zeros((0, len(LogColumn)), np.int64), *blocks]))
    times = tables["samples"]["t_ns"] / S
    return SimpleNamespace(
        run=run,
        summary=(summary := run.summary()),
        metrics={row["key"]: row["value"] for row in summary["metrics"]},
        times=times,
        calls=[SimpleNamespace(**dict(zip(columns, row, strict=True))) for row in zip(*columns.values(), strict=True)],
        levels=lambda name: tables["levels"][name].reshape(len(times), -1),
        tables=tables,
    )


def is_binomial(count, total, share):
    return abs(count - total * share) <= 4 * sqrt(total * share * (1 - share))
