"""The beats of a scenario's story that are true of what is on a stage."""

from collections.abc import Sequence

from simulator.runs import Mistake, service
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Run
from simulator.web import shown

SETUP = ("system", "seed", "duration_s", "config", "actions")


def stage_beats(lanes: Sequence[Run], comparison: Comparison | None, who: Who) -> list[dict[str, object]]:
    """The BEATs (see pages.py) for `lanes`, which an older engine must not have computed.

    A story describes one setup. A comparison has it if one of its lanes runs that setup, and each beat then has that "lane".
    """
    if comparison is None:
        return list(service.redact(shown.story(lanes[0]), lanes[0], who))
    return list(service.redact(_comparison_beats(lanes, comparison), comparison, who))


def _comparison_beats(lanes: Sequence[Run], comparison: Comparison) -> list[dict[str, object]]:
    written = comparison.document
    described = [run for run in lanes if run.seed == written["seed"] and all(run.document.get(name) == written.get(name) for name in SETUP)]
    if not described or not written.get("beats"):
        return []
    try:
        beats = service.parsed(written).story(shown.language())
    except Mistake:  # stored by an older version
        return []
    # An invitation to compare or to open one run's view does not apply here; an action is applied to every lane.
    return [beat | {"lane": described[0].lane} for beat in beats if not beat["turn"] or beat["turn"].get("action")]
