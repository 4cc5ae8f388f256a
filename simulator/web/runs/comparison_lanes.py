"""Which lanes a new Comparison is offered with."""

from simulator.moved import forward
from simulator.runs import service
from simulator.runs.access import Who, can_see
from simulator.runs.models import Run
from simulator.runs.program_runs.storage import is_recorded
from simulator.standalone.stage.proposed_lanes import trial_lanes

forward(__name__, "simulator.standalone.stage.proposed_lanes")


def proposed(document: dict, system: dict) -> list[dict]:
    """The "lanes" of `trial_lanes`."""
    return trial_lanes(service.parsed(document), system)["lanes"]


def trial(run: Run, system: dict, who: Who) -> dict | None:
    """What the stage of a Run begins a Comparison with, for `who`; None where that would reveal the bug of a challenge, and for a recorded program.

    scenario: the key of the one that it ran as it is, else None; document: what it ran; lanes: as `proposed` gives them;
    suggested: whether the scenario itself names them, its best choice last.
    """
    if service.hides_bug(run, who) or is_recorded(run):
        return None
    document = run.document
    known = run.scenario is not None and can_see(who, run.scenario)
    unchanged = known and _but_seed(run.scenario.document) == _but_seed(document)
    return {"scenario": run.scenario.key if unchanged else None, "document": service.redacted_document(run, who),
            **service.redact(trial_lanes(service.parsed(document), system), run, who)}


def _but_seed(document: dict) -> dict:
    return {name: value for name, value in document.items() if name != "seed"}
