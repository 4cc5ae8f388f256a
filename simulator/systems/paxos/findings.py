"""What the report of a run says about Paxos: whether a value was chosen. That does not depend on any proposer hearing of it."""

from collections.abc import Iterator
from functools import partial

from simulator.engine.clock import MS
from simulator.engine.findings import Duration, Findings, FinishedRun, Observation, Text
from simulator.engine.words import N_
from simulator.systems.paxos.config import Config


def observe_choice(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Nothing if several values were chosen, which violates an invariant."""
    choice, chosen_ms = partial(Observation, "choice", metric="learned", gauge="learned"), run.metric("chosen_ms")
    if not run.metric("values"):
        yield choice("failure", Text(N_("no value was chosen")), label=Text(N_("an undecided value")))
    elif chosen_ms is not None and run.metric("values") == 1:
        yield choice("ok", Text(N_("a value was chosen after {time}"), time=Duration(chosen_ms * MS)), evidence={"ms": chosen_ms})


FINDINGS = Findings(observe=observe_choice, operations="incidental")
