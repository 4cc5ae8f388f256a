"""The request for "Open the stage": the selected cell as it plays in the editor, original beside edited."""

from collections.abc import Mapping

from pydantic import BaseModel, JsonValue
from pydantic_core import to_jsonable_python

from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.server_names import list_names
from simulator.studies.edit.editor.bridge.scenarios import describe_upload, export_scenario
from simulator.studies.edit.editor.playback import plan_playback
from simulator.studies.edit.editor.session import Body, Replies, Session
from simulator.studies.stress.balancer.plan import add_origin


def prepare_lanes(session: Session, body: Body) -> Replies:
    """body: that of a playback, and "is_link". Replies with {"document", "lanes", "at_ns", "upload"}. An unedited pool has no lanes."""
    comparison = session.get_comparison()
    playback = plan_playback(comparison, body)
    original, *edited = (
        export_scenario(pool, add_origin(pool.document, cell.scenario), bool(body.get("is_link")), is_edited=False)
        for pool, cell in zip(playback.pools, playback.cells, strict=True)
    )
    yield {
        "document": original.document() | {"seed": playback.seed},
        "lanes": _list_lanes(original, *edited) if edited else None,
        "at_ns": playback.at_ns,
        "upload": describe_upload(original, comparison.baseline.request),
    }


def _list_lanes(original: ScenarioDocument, edited: ScenarioDocument) -> list[dict[str, object]]:
    """The edited lane has its own actions and names, because an edit can renumber the servers."""
    config = _restate_defaults(original.config, edited.config, edited.options)
    lane: dict[str, object] = {"title": gettext("Edited"), "config": config, "actions": edited.document()["actions"]}
    if edited.proxy:
        lane["server_names"] = list_names(edited)
    return [{"title": gettext("Original")}, lane]


def _restate_defaults(old: Mapping[str, JsonValue], new: Mapping[str, JsonValue], options: BaseModel) -> dict[str, JsonValue]:
    """`new`, the JSON of `options`, omits some defaults. A lane would keep the values that `old` has for them."""
    config = dict(new)
    for name, before in old.items():
        if name not in type(options).model_fields:
            continue
        after, inner = new.get(name), getattr(options, name)
        if isinstance(before, dict) and isinstance(inner, BaseModel):
            config[name] = _restate_defaults(before, after if isinstance(after, dict) else inner.model_dump(mode="json"), inner)
        elif name not in new:
            config[name] = to_jsonable_python(inner)
    return config
