"""The name of an item within its row, in the active language. The row already has the title."""

from collections.abc import Mapping, Sequence

from simulator.engine.clock import S
from simulator.engine.system import find_system
from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.reports.server_names import rename_servers
from simulator.reports.units import number, time
from simulator.runs import Phrase
from simulator.runs.models import Comparison, Experiment, Hunt, Run, Scenario
from simulator.runs.my_work.models import Category, Role, WorkItem
from simulator.runs.my_work.setups import Path, get_setup, list_differences
from simulator.runs.studies.stores.opening import name_task_study
from simulator.scenarios.document import parse
from simulator.stage.lane_titles import lane_title
from simulator.stage.run_names import read_named
from simulator.stage.systems import chosen_of
from simulator.studies.experiment.axes import label_of, title_of
from simulator.studies.experiment.exports.presentation import axes_json
from simulator.studies.hunt.verdict import action_words
from simulator.studies.stress.verdict.measures import describe_slo

NAMES = {Role.SCENARIO: N_("Saved scenario"), Role.RECORDING: N_("Imported log"), Role.DIAGRAM: N_("Diagram")}
FIELD_TITLES = {
    "seed": N_("Seed"),
    "duration_s": N_("Duration"),
    "warm_up_s": N_("Warm-up"),
    "actions": N_("Actions"),
    "objective": N_("SLO"),
}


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
    if isinstance(subject, Scenario) and _lags(subject):
        return said(Phrase(N_("Saved scenario, which differs from the diagram")))
    return said(Phrase(NAMES[Role(item.role)]))


def distinguish(run: Run, namesakes: Sequence[Run]) -> str:
    """Settings of `run`, as few as tell it from each of `namesakes` that has another setup. Empty if none has."""
    setup, chosen = get_setup(run), dict[Path, object]()
    for other in namesakes:
        differences = dict(list_differences(setup, get_setup(other)))
        if differences and not differences.keys() & chosen.keys():
            path = next(iter(differences))
            chosen[path] = differences[path]
    return said(Phrase(N_(", "))).join(said(_describe_setting(run, path, value)) for path, value in chosen.items())


def action_name(system: str, action: Mapping[str, object]) -> Phrase:
    """The action and its time."""
    words = action_words(find_system(system), action)  # type: ignore[arg-type]
    return Phrase(N_("{action} at {time}"), action=words, time=time(action["at_ns"]))  # type: ignore[arg-type]


def _lags(scenario: Scenario) -> bool:
    """Whether the diagram that was saved as `scenario` has other options by now."""
    diagram = scenario.diagrams.select_related("run").order_by("-work_item__touched").first()
    return bool(diagram and diagram.run and diagram.run.document["config"] != scenario.document["config"])


def _describe_setting(run: Run, path: Path, value: object) -> str:
    field, *inner = path
    if field == "actions" and inner:
        actions = [*run.document["actions"], *run.journal]
        return action_name(run.document["system"], actions[int(inner[0])])
    document, option = parse(run.document), ".".join(inner)
    if field == "objective" and document.objective:
        return describe_slo(document.objective, False).text
    label: str
    if isinstance(value, list):
        label = number(len(value))
    elif field.endswith("_s"):
        label = time(round(run.document[field] * S))
    else:
        label = label_of(document, option or field, value)
    title = title_of(document, option) if field == "config" else Phrase(FIELD_TITLES[field])
    return Phrase("{title} = {value}", title=title, value=label)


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
