"""Page data for a read-only stage: a run or a comparison as an anonymous viewer sees it."""

from collections.abc import Sequence
from typing import Any

from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Run
from simulator.standalone.stage.concept_links import with_concepts
from simulator.standalone.stage.reworded import reworded_sentences
from simulator.standalone.words import in_language
from simulator.web import shown
from simulator.web.context import STRANGER
from simulator.web.runs.beats import stage_beats
from simulator.web.system_modules import system_module

ANONYMOUS = Who()
"""A viewer without an account, a session or the right to create objects."""

UNSEEN = ("schema", "sources", "modelled", "left_out")
"""Fields of a SYSTEM that only its own page needs."""


def lanes_of(item: Run | Comparison) -> list[Run]:
    """The runs on the stage, in lane order."""
    return list(item.runs.select_related("scenario").order_by("lane")) if isinstance(item, Comparison) else [item]


def data(item: Run | Comparison, lanes: Sequence[Run]) -> dict[str, Any]:
    """`page_data` (see pages.py) of a read-only stage with `lanes` of `item`, in the active language."""
    runs = [shown.run(lane, ANONYMOUS) for lane in lanes]
    system = shown.system(runs[0]["system"])
    compared = item if isinstance(item, Comparison) else None
    comparison = shown.brief_comparison(compared, ANONYMOUS) if compared else None
    return with_concepts(
        lanes[0],
        {
            "who": STRANGER,
            "read_only": True,
            "runs": runs,
            "comparison": comparison,
            "trial": None,
            "t_ns": None,
            "system": system and {name: value for name, value in system.items() if name not in UNSEEN},
            "reworded": reworded_sentences(runs[0]["system"]),
            "system_module": system_module(runs[0]["system"]),
            "scenario": shown.told_by(lanes[0], ANONYMOUS),
            "beats": [] if any(run["outdated"] for run in runs) else stage_beats(lanes, compared, ANONYMOUS),
        },
    )


def title_of(item: Run | Comparison) -> str:
    """The stage's title in the active language."""
    whole = item.title if isinstance(item, Comparison) else item.document["title"]
    return str(service.redact(in_language(whole), item, ANONYMOUS))
