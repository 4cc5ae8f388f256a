"""Starts and checks attempts at the built-in challenges."""

from simulator.browser_engine.attempts import attempt_link
from simulator.browser_engine.calls import Call
from simulator.browser_engine.computation import LinkedRun
from simulator.browser_engine.failures import refuse_server_feature
from simulator.browser_engine.run_routes import RunOrComparison, shown
from simulator.challenges.presentation import verdict_json
from simulator.challenges.types import VerdictJson
from simulator.judges.consistency.history import of_rows
from simulator.routes.challenges import Begin, Judging
from simulator.scenarios.challenges.evidence import Evidence, Sample, sampled
from simulator.scenarios.challenges.grading import OTHER_CHALLENGE, UNFINISHED, grade_run, require_listed_answer
from simulator.scenarios.challenges.library import builtin_challenge
from simulator.scenarios.mistake import Mistake


def start(call: Call) -> RunOrComparison:
    """A run of the challenge's setup with the player's options."""
    wanted = call.read(Begin)
    if wanted.assignment:
        raise refuse_server_feature(404)
    return shown(call.laboratory, attempt_link(call.key, wanted.options or {}).encoded())


def judge(call: Call) -> VerdictJson:
    """Whether the run solves the challenge. Finishes it first."""
    challenge, wanted = builtin_challenge(call.key), call.read(Judging)
    require_listed_answer(challenge, wanted.answer)
    link = call.laboratory.run(wanted.run).link
    if link.hides_bug() and link.challenge != call.key:
        raise Mistake("run", OTHER_CHALLENGE, status=409)
    return verdict_json(grade_run(challenge, _evidence(call.laboratory.finished(wanted.run), wanted.answer)), challenge)


def _evidence(run: LinkedRun, answer: str) -> Evidence:
    if run.data.state != "done":
        raise Mistake("run", UNFINISHED, status=409)

    def samples(gauge: str) -> list[Sample]:
        return [sample for segment in run.prepare().segments() for sample in sampled(segment.tables["samples"], gauge)]

    document = run.inputs.document.model_copy(update={"seed": run.data.seed})
    return Evidence(document, tuple(run.inputs.journal), run.data.summary or {}, samples, lambda: of_rows(run.history or ()), answer)
