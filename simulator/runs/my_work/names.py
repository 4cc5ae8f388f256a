"""The name of an item within its row, in the active language. The row already has the title."""

from collections.abc import Mapping, Sequence

from simulator.engine.system import find_system
from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.reports.server_names import rename_servers
from simulator.reports.units import number, time
from simulator.runs import Phrase
from simulator.runs.models import Comparison, Experiment, Hunt, Run
from simulator.runs.my_work.models import Category, Role, WorkItem
from simulator.runs.studies.stores.opening import name_task_study
from simulator.scenarios.document import parse
from simulator.stage.lane_titles import lane_title
from simulator.stage.run_names import read_named
from simulator.stage.systems import chosen_of
from simulator.studies.experiment.exports.presentation import axes_json
from simulator.studies.hunt.verdict import action_words

NAMES = {Role.SCENARIO: N_("Saved scenario"), Role.RECORDING: N_("Imported log")}


def name_of(item: WorkItem, lanes: Sequence[Run]) -> str:
    """lanes: the runs on its stage, if it has one. Raises Mistake if an experiment's system is gone."""
    subject, named = item.subject, [document for lane in lanes if (document := read_named(lane.document))]
    if item.role == Role.BRANCH and lanes[0].journal:
        return said(rename_servers(action_name(lanes[0].document["system"], lanes[0].journal[-1]), *named))
    if isinstance(subject, Comparison):
        titles = (rename_servers(lane_title(lane.lane_title, lane.document["config"]), *named) for lane in lanes)
        return said(Phrase(N_("Comparison: {lanes}"), lanes=said(Phrase(N_(", "))).join(titles)))
    if isinstance(subject, Run):
        return said(_run(subject, item.category))
    if isinstance(subject, Experiment):
        return said(_experiment(subject))
    if isinstance(subject, Hunt):
        return said(Phrase(N_("Hunt through {count} seeds"), count=number(subject.seeds)))
    return said(Phrase(NAMES[Role(item.role)]))


def action_name(system: str, action: Mapping[str, object]) -> Phrase:
    """The action and its time."""
    words = action_words(find_system(system), action)  # type: ignore[arg-type]
    return Phrase(N_("{action} at {time}"), action=words, time=time(action["at_ns"]))  # type: ignore[arg-type]


def _run(run: Run, category: str) -> Phrase:
    if category == Category.DIAGRAM:
        return Phrase(N_("Diagram with {count} components"), count=len(run.document["config"]["parts"]))
    if strategy := chosen_of(run.document).get("strategy"):
        return Phrase(N_("{strategy}, seed {seed}"), strategy=Phrase(strategy), seed=run.seed)
    return Phrase(N_("Run with seed {seed}"), seed=run.seed)


def _experiment(row: Experiment) -> Phrase:
    if name := name_task_study(row):
        return name
    if row.plan["kind"] == "sizing":
        return Phrase(N_("Sizing"))
    axes = " × ".join(str(axis["title"]) for axis in axes_json(parse(row.document), row.plan))
    return Phrase(N_("Experiment: {options}"), options=axes) if axes else Phrase(N_("Experiment"))
