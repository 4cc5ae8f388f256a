"""Which lanes a new Comparison is offered with."""

from simulator.runs.access import Who, can_see
from simulator.runs.challenges.secret import hides_bug
from simulator.runs.models import Run
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.program_runs.storage import is_recorded
from simulator.runs.shelf import parsed
from simulator.stage.data import JsonObject
from simulator.stage.proposed_lanes import trial_lanes


def proposed(document: JsonObject, system: JsonObject) -> list[JsonObject]:
    """The "lanes" of `trial_lanes`."""
    return trial_lanes(parsed(document), system)["lanes"]


def trial(run: Run, system: JsonObject, who: Who) -> JsonObject | None:
    """What a run's stage begins a comparison with. None if that would reveal a challenge's bug to `who`, and for a recorded program.

    scenario: the key of the one that it ran as it is, else None; document: what it ran; lanes: as `proposed` gives them;
    suggested: whether the scenario itself names them, its best choice last.
    """
    if hides_bug(run, who) or is_recorded(run):
        return None
    document = run.document
    scenario = run.scenario
    key = scenario.key if scenario and can_see(who, scenario) and _but_seed(scenario.document) == _but_seed(document) else None
    return {
        "scenario": key,
        "document": redacted_document(run, who),
        **redact(trial_lanes(parsed(document), system), run, who),
    }


def _but_seed(document: JsonObject) -> JsonObject:
    return {name: value for name, value in document.items() if name != "seed"}
