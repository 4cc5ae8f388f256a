"""Helpers that run a MapReduce scenario document and return its summary, as `manage.py simulate` does."""

from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare, simulate

S = 10**9
AT_ONCE = {"network": {"delay": {"law": "constant", "delay_ms": 0}}, "stagger_ms": 0}
"""No network delay, so a job's duration depends only on its tasks."""


def document(config: dict | None = None, duration_s: float = 60, actions: tuple = (), seed: int = 1):
    """A Scenario. actions: (at_s, kind, target, params)."""
    told = [
        {"at_ns": round(at_s * S), "kind": kind, "target": target, "params": params[0] if params else {}}
        for at_s, kind, target, *params in actions
    ]
    return parse(
        {
            "format": "distviz-scenario/1",
            "system": "map_reduce",
            "duration_s": duration_s,
            "seed": seed,
            "config": config or {},
            "actions": told,
        }
    )


def summary(config: dict | None = None, duration_s: float = 60, actions: tuple = (), seed: int = 1) -> dict:
    """The run's summary, with the system-specific metrics by key."""
    found = simulate(document(config, duration_s, actions, seed))
    return found | {metric["key"]: metric["value"] for metric in found["metrics"]}


def played(config: dict | None = None, duration_s: float = 60, actions: tuple = (), seed: int = 1):
    """The cluster at the end of a run, for inspection."""
    playing = prepare(document(config, duration_s, actions, seed), keep=False)
    playing.rush()
    assert not playing.breaches
    return playing._simulation.cluster


def output(cluster) -> dict:
    """All output partitions, merged."""
    return {key: value for part in cluster.of("file_system")[0].store.output.values() for key, value in part}


def equal_tasks(tasks: int, workers: int, unit_s: float, **more) -> dict:
    """Config for map tasks that take `unit_s` each, with no other costs."""
    return {
        **AT_ONCE,
        "input": {"name": "sizes"},
        "splits": tasks,
        "workers": workers,
        "reducers": 1,
        "split_mb": 0,
        "output_share": 0,
        "map_work": {"law": "constant", "delay_ms": unit_s * 1000},
        **more,
    }


QUICK = {
    "map_work": {"law": "exponential", "minimum_ms": 300, "mean_ms": 800},
    "reduce_work": {"law": "exponential", "minimum_ms": 100, "mean_ms": 300},
    "split_mb": 4,
    "backups": {"report_s": 0.3, "every_s": 0.3, "pause_s": 0.5},
    "failures": {
        "lost_worker_s": 2,
        "silent_task_s": 3,
        "answer_s": 1,
        "lost_master_s": 3,
        "masters": 5,
        "heartbeat_s": 0.5,
        "attempts": 100,
    },
}
"""A job of a few seconds with fast failure detection."""


def rough(twin: str = "none", faults: tuple = ("crash", "pause", "cut", "isolate"), rate_per_s: float = 2) -> dict:
    """QUICK with a nemesis in the first half of the run."""
    nemesis = {"rate_per_s": rate_per_s, "mean_duration_ms": 3000, "faults": list(faults), "spare": "nobody", "until_share": 0.5}
    return {**QUICK, "nemesis": nemesis, "faulty": twin, **({"job": "mean", "key": "mean"} if twin == "averages_averages" else {})}
