"""Events per CPU-second of `manage.py simulate`, for every protocol, at the default duration and at ten times that.

One scenario per system (or per design, if it has several) is simulated as the command does it: every property is checked and the
full trace is hashed into the digest. "No trace" is the same run without recording or hashing, as in a hunt: only the protocol, its
properties and the kernel. "No checks" also skips the properties, which leaves the handlers, their kernel calls and the detection of
changed fields. Results at the default duration are the best of several runs. The last line is the bare kernel's throughput.
"""

import time

from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.library import builtin
from tests.bench.actors import kernel

SCENARIOS = (
    "paxos-duel",
    "multi-paxos-steady",
    "raft-first-election",
    "commit-deadlocks",
    "store-pacelc",
    "store-causal",
    "store-eventual",
    "resize-modulo",
    "hdfs-fencing",
    "record-append",
)
LONG_LOG = {"snapshot_after": 1_000_000, "think_ms": 5.0, "write_share": 1.0}
TARGET = 100_000
TIMES = 3


def documents(times: int) -> dict[str, ScenarioDocument]:
    """The scenarios by name, with their durations multiplied by `times`."""
    found = {name: builtin()[name].document() for name in SCENARIOS}
    found["raft without snapshots"] = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 5, "config": LONG_LOG}
    return {name: parse({**document, "duration_s": document["duration_s"] * times}) for name, document in found.items()}


def rate(document: ScenarioDocument, traced: bool, checked: bool = True) -> tuple[float, int]:
    """(events per CPU-second, events) of one run. `checked` applies only to untraced runs: whether properties are checked."""
    began = time.process_time()
    if traced:
        events = play.simulate(document)["events"]
    else:
        run = play.prepare(document, keep=False)
        if not checked:
            run._simulation.cluster.telling._look = lambda *_changed: None
        run.rush()
        events = run.events
    return events / (time.process_time() - began), events


def main() -> None:
    """Measure and print a table."""
    usual, long = documents(1), documents(10)
    print(
        f"{'events per CPU-second':26} {'simulate':>10} {'10 x as long':>13} {'no trace':>10} {'no checks':>10}   "
        f"events (target: {TARGET:,}/s)"
    )
    for name in usual:
        (traced, events), (untraced, _events), (unchecked, _events) = (
            max(rate(usual[name], *mode) for _ in range(TIMES)) for mode in ((True, True), (False, True), (False, False))
        )
        long_rate, long_events = rate(long[name], traced=True)
        print(
            f"{name:26} {traced:10,.0f} {long_rate:13,.0f} {untraced:10,.0f} {unchecked:10,.0f}   {events:,} and {long_events:,}",
            flush=True,
        )
    took, deliveries = min(kernel(200_000) for _ in range(TIMES))
    print(f"bare kernel: {deliveries / took:,.0f} deliveries per CPU-second")


if __name__ == "__main__":
    main()
