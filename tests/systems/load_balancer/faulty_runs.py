"""Random load balancer setups under random faults, with every exported row. The load balancer has no nemesis, so this module substitutes
for one.
"""

import random
from dataclasses import dataclass
from functools import cache

from simulator.engine.clock import MS, S
from simulator.systems.load_balancer import export
from tests.proof import seeds, soak_seeds
from tests.systems.load_balancer.twins import STRATEGIES, balancer, do, drawn_actions, drawn_options

DURATION_NS = 1500 * MS
SEEDS = [*seeds(8, 0), *soak_seeds(200, pieces=2)]


@dataclass(frozen=True)
class Finished:
    """attempts: a dict for each exported row. samples: a dict for each sample, with a list per server under "servers"."""

    options: dict
    actions: list[dict]
    warm_up_ns: int
    attempts: list[dict]
    samples: list[dict]
    keyframe: dict
    summary: dict

    @property
    def requests(self):
        return [row for row in self.attempts if row["attempt"] == 0]


def by_row(columns):
    return [dict(zip(columns, values, strict=True)) for values in zip(*columns.values(), strict=True)]


def finish(options, actions=(), seed=1, warm_up_ns=0, duration_ns=DURATION_NS, inputs=None):
    run, blocks, samples, done = balancer(options, duration_ns, seed, inputs, warm_up_ns), [], [], []
    run.trace.watch("requests", lambda rows: blocks.append(rows.copy()))
    waiting = list(actions)
    for _from_ns, until_ns in run.cut.windows():
        while waiting and waiting[0].at_ns < until_ns:
            action = waiting.pop(0)
            do(run, action.at_ns, action.kind, action.target, **action.params)
        run.advance(until_ns)
        tables = run.tables()
        done += tables["actions"]
        window = by_row({name: column.tolist() for name, column in tables["samples"].items()})
        queues = tables["servers"]["queue"].reshape(len(window), -1).tolist()
        samples += [sample | {"servers": queue} for sample, queue in zip(window, queues, strict=True)]
    attempts = [row for block in (*blocks, run.unfinished("requests")) for row in by_row(export.columns(block))]
    return Finished(options, done, warm_up_ns, attempts, samples, run.keyframe(), run.summary())


@cache
def faulty_run(seed):
    """Some runs have a warm-up, and some a graceful stop."""
    draw = random.Random(seed)
    options = drawn_options(draw, draw.choice(STRATEGIES[:8])) | {"graceful_stop_s": draw.choice([None, None, 0.02, 5])}
    options["timeout_ms"] = draw.choice([options["timeout_ms"], None, 400])
    return finish(options, drawn_actions(draw, DURATION_NS, 14), seed, draw.choice([0, 0, S // 4 + 1]))
