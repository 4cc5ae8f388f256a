"""What only the workbench needs: a run with another layout, and its share of the budget."""

from simulator.browser_engine.calls import Call
from simulator.browser_engine.laboratory import linked_run
from simulator.browser_engine.links import link_to, parsed
from simulator.browser_engine.stage_page import HOLDER
from simulator.routes.request import Request
from simulator.routes.workbench import LayoutChange
from simulator.scenarios.layout import checked_layout
from simulator.scenarios.size import expected_work
from simulator.stage.data import JsonObject
from simulator.stage.json_types import RunJson


class _Renaming(Request):
    to: str


def layout(call: Call) -> RunJson:
    """The RUN with another title or other positions. They are part of its link, so it has another id; see `rename`."""
    run = linked_run(call.key, {})
    changes = checked_layout(call.read(LayoutChange).model_dump(exclude_unset=True, exclude={"replaces"}))
    link = link_to(parsed({**run.data.document, **changes}), run.link.seed, run.link.scenario)
    return HOLDER.run(linked_run(link.but(actions=run.link.actions).encoded(), {}).data)


def rename(call: Call) -> None:
    """Continue the run under an id that `layout` gave. It is a second request, because the page must know that id before its segments."""
    call.laboratory.rename(call.key, call.read(_Renaming).to)


def budget(call: Call) -> JsonObject:
    """The estimate by which a run is accepted or refused."""
    inputs = linked_run(call.key, {}).inputs
    return {"events": round(expected_work(inputs.document, [*inputs.document.deeds(), *inputs.journal], {}))}
