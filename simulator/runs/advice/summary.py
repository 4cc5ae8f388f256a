"""The advice that is stored with the summary of a run, in every language. told.told_summary picks the reader's."""

from collections.abc import Sequence

from django.conf import settings
from django.utils import translation

from simulator.importers import proxies
from simulator.runs import Phrase
from simulator.runs.models import Run
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.recordings.storage import inputs_of
from simulator.scenarios.document import parse
from simulator.scenarios.recordings.prediction import Prediction, predict
from simulator.standalone.advice.warnings import change_warnings, scenario_warnings
from simulator.standalone.told import ADVICE, said

SYSTEM = "load_balancer"


def predicted(run: Run) -> dict[str, object]:
    """The advice with a prediction, which replays a fitted log several times. Empty if there is none, as after further actions."""
    if run.document["system"] != SYSTEM or run.journal or not recording_keys(run):
        return {}
    document = parse(run.document)
    prediction = predict(document, inputs_of(document, run), seed=run.seed)
    return advice_for(run, prediction) if prediction else {}


def advice_for(run: Run, prediction: Prediction | None = None) -> dict[str, object]:
    """{ADVICE: {language: {"warnings", "changes", "prediction"}}} without the parts that do not apply; empty if none does."""
    if run.document["system"] != SYSTEM:
        return {}
    document = parse(run.document)
    changes = proxies.lines_to_change(document, document.config)
    warnings = [*scenario_warnings(document), *change_warnings(changes)]
    by_language = {}
    for language, _name in settings.LANGUAGES if warnings or changes or prediction else ():
        with translation.override(language):
            parts = {
                "warnings": [said(warning) for warning in warnings],
                "changes": changes and changes.document(said),
                "prediction": prediction and prediction.document(said),
            }
        by_language[language] = {name: part for name, part in parts.items() if part}
    return {ADVICE: by_language} if by_language else {}


def node_advice(warnings: Sequence[Phrase]) -> dict[str, object]:
    """The same for the warnings about a custom system's nodes."""
    by_language = {}
    for language, _name in settings.LANGUAGES if warnings else ():
        with translation.override(language):
            by_language[language] = {"warnings": [said(warning) for warning in warnings]}
    return {ADVICE: by_language} if by_language else {}
