"""What a stored Run shows to the judges of a Challenge: only what the server's own workers have computed."""

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.judges.consistency.history import of_rows
from simulator.runs import Mistake, codec
from simulator.runs.models import Run, State
from simulator.runs.runs.presentation import operations, segment_payload
from simulator.scenarios.challenges.evidence import Evidence, Sample, sampled
from simulator.scenarios.document import parse


def evidence_of(run: Run, answer: str = "") -> Evidence:
    """A Run that is done, as evidence; Mistake (409) where it is not."""
    if run.state != State.DONE:
        raise Mistake("run", N_("A run can only be checked after it has finished."), status=409)

    def samples(gauge: str) -> list[Sample]:
        payloads = (segment_payload(run, number) for number in range(run.segment_count))
        return [sample for payload in payloads if payload is not None for sample in sampled(codec.table(payload, "samples"), gauge)]

    document = parse(run.document).model_copy(update={"seed": run.seed})
    journal = tuple(Action(**action) for action in run.journal)
    return Evidence(document, journal, run.summary or {}, samples, lambda: of_rows(operations(run)), answer)
