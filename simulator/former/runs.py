"""Former names of runs: `advice.summary`, `runs.worker` and `experiments.questions`."""

from dataclasses import replace

from simulator.answers.advice import simulation_advice
from simulator.answers.advice.warnings import as_phrase
from simulator.engine.action import Action
from simulator.inputs.simulation_inputs import LOAD_BALANCER, Inputs
from simulator.runs.experiments.questions import KIND, next_tasks
from simulator.runs.models import Experiment, ExperimentCell, Run
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.runs.sharing import summary_for
from simulator.scenarios.document import parse
from simulator.scenarios.play import Playing
from simulator.scenarios.recordings.prediction import Prediction, predict
from simulator.stage.data import JsonObject
from simulator.stage.summary import stage_summary

SYSTEM = LOAD_BALANCER


def advice_for(run: Run, prediction: Prediction | None = None) -> JsonObject:
    """The advice to store with the summary of a load balancer's run, in every language; empty if there is none."""
    advice = replace(simulation_advice.advice_for(_inputs(run)), prediction=prediction.document(as_phrase) if prediction else None)
    return advice.stored() if run.document["system"] == SYSTEM else {}


def predicted(run: Run) -> JsonObject:
    """The advice with a prediction. Empty if there is none, as after further actions."""
    if run.document["system"] != SYSTEM or run.journal or not recording_keys(run):
        return {}
    document = parse(run.document)
    prediction = predict(document, inputs_of(document, run), seed=run.seed)
    return advice_for(run, prediction) if prediction else {}


def final_summary(run: Run, playing: Playing) -> JsonObject:
    """The summary of a finished run that is not a branch."""
    return summary_for(run, dict(stage_summary(_inputs(run), playing, playing.summary()))) | predicted(run)


def flagged(run: Run, playing: Playing, summary: JsonObject | None = None) -> JsonObject:
    """{"flags", and "staleness" if theory predicts it}, or nothing for a run without a history."""
    whole = stage_summary(_inputs(run), playing, summary or playing.summary())
    return {name: value for name, value in whole.items() if name in ("flags", "staleness")}


def is_question(row: Experiment) -> bool:
    """Whether the experiment answers a question."""
    return bool(row.plan["kind"] == KIND)


def add_tasks(row: Experiment) -> list[int]:
    """Create the cells of a question's next stage and return their numbers."""
    count = row.cells.count()
    tasks = dict(enumerate(next_tasks(row, count), count))
    ExperimentCell.objects.bulk_create(
        ExperimentCell(experiment=row, number=n, at=list(task), stamp=row.stamp) for n, task in tasks.items()
    )
    return list(tasks)


def _inputs(run: Run) -> Inputs:
    return Inputs(parse(run.document), {}, [Action(**action) for action in run.journal], run.seed)
