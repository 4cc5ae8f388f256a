"""What the report of a run says about Paxos: whether a value was chosen. That does not depend on any proposer hearing of it."""

from collections.abc import Iterator
from functools import partial
from itertools import pairwise

from simulator.engine.clock import MS
from simulator.engine.findings import Duration, Findings, FinishedRun, Observation, Text
from simulator.engine.words import N_
from simulator.parts.occurrences import find_reached_ns, read_final
from simulator.systems.paxos.config import Config, accept_quorum


def observe_choice(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Nothing if several values were chosen, which violates an invariant."""
    choice, chosen_ms = partial(Observation, "choice", metric="learned", gauge="learned"), run.metric("chosen_ms")
    if not run.metric("values"):
        yield choice("failure", Text(N_("no value was chosen")), label=Text(N_("an undecided value")))
    elif chosen_ms is not None and run.metric("values") == 1:
        yield choice("ok", _describe_choice(run, chosen_ms * MS), evidence={"ms": chosen_ms})


def _describe_choice(run: FinishedRun[Config], chosen_ns: float) -> Text:
    """With what delayed it, or else with how it reached a node that had missed it."""
    describe = partial(Text, time=Duration(chosen_ns))
    if gap_ns := _sum_time_without_quorum(run, chosen_ns):
        return describe(N_("a value was chosen after {time}, including {gap} without a quorum of acceptors"), gap=Duration(gap_ns))
    if adopted_ns := read_final(run, "adopted_ns"):
        return describe(N_("a value was chosen after {time}; a competing proposer adopted it at {later}"), later=Duration(adopted_ns))
    polled_ns = find_reached_ns(run, "a_learner_catches_up")
    if polled_ns and polled_ns > chosen_ns + run.options.ask_ms * MS:  # so it polled after the choice
        return describe(N_("a value was chosen after {time}; a polling learner learned it at {later}"), later=Duration(polled_ns))
    return describe(N_("a value was chosen after {time}"))


def _sum_time_without_quorum(run: FinishedRun[Config], until_ns: float) -> float:
    """For how long before `until_ns` so many acceptors were down that the rest could choose nothing."""
    outages = run.timeline.get("outages", ()) if run.timeline else ()
    downtimes = [
        (min(from_ns, until_ns), until_ns if back_ns is None else min(back_ns, until_ns))
        for node, from_ns, back_ns in outages
        if node.startswith(("acceptor-", "server-"))
    ]
    spare = run.options.acceptors - accept_quorum(run.options)
    periods = pairwise(sorted({at_ns for downtime in downtimes for at_ns in downtime}))
    return sum(stop - start for start, stop in periods if sum(down <= start < up for down, up in downtimes) > spare)


FINDINGS = Findings(observe=observe_choice, gauges={"adopted_ns": lambda world: world.ghost.get("adopted_ns")}, operations="incidental")
