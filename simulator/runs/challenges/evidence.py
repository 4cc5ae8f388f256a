"""Evidence for the checkers of a challenge. It only contains results computed by the server's own workers."""

from simulator.engine.action import Action
from simulator.judges.consistency.history import of_rows
from simulator.runs import Mistake
from simulator.runs.models import Run, State
from simulator.runs.runs.presentation import operations, stored_payloads
from simulator.scenarios.challenges.evidence import Evidence, Sample, sampled
from simulator.scenarios.challenges.grading import UNFINISHED
from simulator.scenarios.document import parse
from simulator.stage import codec


def evidence_of(run: Run, answer: str = "") -> Evidence:
    """The evidence of a finished run. Raises Mistake (409) if it has not finished."""
    if run.state != State.DONE:
        raise Mistake("run", UNFINISHED, status=409)

    def samples(gauge: str) -> list[Sample]:
        return [sample for payload in stored_payloads(run) for sample in sampled(codec.table(payload, "samples"), gauge)]

    document = parse(run.document).model_copy(update={"seed": run.seed})
    journal = tuple(Action(**action) for action in run.journal)
    return Evidence(document, journal, run.summary or {}, samples, lambda: of_rows(operations(run)), answer)
