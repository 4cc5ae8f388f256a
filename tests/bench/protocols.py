"""Events per CPU-second of `manage.py simulate`, for every protocol, and for runs ten times as long.

A scenario of each system (of those with several designs, one of each) is simulated as the command does it: every
property is looked at, and the whole trace goes into the digest. "Untold" is the same run with nothing told or hashed,
as a hunt runs it: what the protocol, its properties and the kernel need. "Unasked" asks no property either: what is left
are the handlers, what they ask of the kernel, and the look at which fields changed. Figures of the usual length are the best
of several; the speed of the bare kernel at that time stands below.
"""

import time

from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.library import builtin
from tests.bench.actors import kernel

SCENARIOS = ("paxos-duel", "multi-paxos-steady", "raft-first-election", "commit-deadlocks", "store-pacelc", "store-causal",
             "store-eventual", "resize-modulo", "hdfs-fencing", "record-append")
LONG_LOG = {"snapshot_after": 1_000_000, "think_ms": 5.0, "write_share": 1.0}
AIM = 100_000
TIMES = 3


def documents(times: int) -> dict[str, ScenarioDocument]:
    """What is simulated, `times` as long as it usually is, by name."""
    found = {name: builtin()[name].document() for name in SCENARIOS}
    found["raft without snapshots"] = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 5, "config": LONG_LOG}
    return {name: parse({**document, "duration_s": document["duration_s"] * times}) for name, document in found.items()}


def rate(document: ScenarioDocument, told: bool, asked: bool = True) -> tuple[float, int]:
    """(events per CPU-second, events) of one run. asked: whether properties are, of one that is not told."""
    began = time.process_time()
    if told:
        events = play.simulate(document)["events"]
    else:
        playing = play.prepare(document, keep=False)
        if not asked:
            playing._simulation.cluster.telling._look = lambda *_changed: None
        playing.rush()
        events = playing.events
    return events / (time.process_time() - began), events


def main() -> None:
    """Measure and print a table."""
    usual, long = documents(1), documents(10)
    print(f"{'events per CPU-second':26} {'simulate':>10} {'10 x as long':>13} {'untold':>10} {'unasked':>10}   events (aim: {AIM:,})")
    for name in usual:
        (told, events), (untold, _events), (unasked, _events) = (
            max(rate(usual[name], *how) for _ in range(TIMES)) for how in ((True, True), (False, True), (False, False)))
        later, many = rate(long[name], told=True)
        print(f"{name:26} {told:10,.0f} {later:13,.0f} {untold:10,.0f} {unasked:10,.0f}   {events:,} and {many:,}", flush=True)
    took, deliveries = min(kernel(200_000) for _ in range(TIMES))
    print(f"the bare kernel: {deliveries / took:,.0f} deliveries per CPU-second")


if __name__ == "__main__":
    main()
