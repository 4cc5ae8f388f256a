"""The search for a diagram's fix: the functions of subjects.Subject."""

from collections.abc import Iterator

from pydantic import BaseModel

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.reports.sentences import counted, listed
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.fix.diagram.candidates import Changed, apply_candidate, with_all_links
from simulator.studies.fix.diagram.plan import plan_diagram
from simulator.studies.fix.diagram.records import DiagramPlan, DiagramSetup, get_details
from simulator.studies.fix.diagram.runs import Tester, find_setup
from simulator.studies.fix.diagram.trials import Trials
from simulator.studies.fix.request import read_request
from simulator.studies.fix.tasks import Candidate, Task
from simulator.studies.fix.verdict.diagram import changes
from simulator.studies.fix.verdict.diagram.columns import describe_search_test, list_omissions
from simulator.studies.fix.verdict.model import Change, Choice
from simulator.studies.fix.verdict.subject_texts import CandidateTexts, SetupTexts
from simulator.studies.question.trials import Lab, get_diagram, trial_document
from simulator.studies.question.verdict.limits import inferred_assumption
from simulator.studies.stress.diagram.subject import collect_doubts
from simulator.studies.stress.verdict.measures import describe_slo
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Beat, Inputs, Performed
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.calls import name_link
from simulator.systems.architecture.remedies.menu import KINDS, list_remedies

PERMISSIONS = {"unsafe_retries": N_("Retry calls that are not safe to repeat"), "no_affinity": N_("Remove client affinity")}
INSTANCES = (N_("{count} instance"), N_("{count} instances"))
ENVIRONMENTS = (N_("{count} provisioned environment"), N_("{count} provisioned environments"))
MORE_INSTANCES = (N_("{count} more instance"), N_("{count} more instances"))
MORE_ENVIRONMENTS = (N_("{count} more provisioned environment"), N_("{count} more provisioned environments"))


plan = plan_diagram


def set_up(document: ScenarioDocument, plan: DiagramPlan, inputs: Inputs, beat: Beat) -> Performed:
    """See subjects.Subject."""
    lab = Lab(document, inputs, beat)
    setup = find_setup(lab, plan)
    return Performed(setup, lab.events, lab.requests)


def measure(document: ScenarioDocument, plan: DiagramPlan, setup: DiagramSetup, task: Task, inputs: Inputs, beat: Beat) -> Performed:
    """See subjects.Subject."""
    findings, lab = setup["details"], Lab(document, inputs, beat)
    changed = apply_candidate(document, read_request(plan["request"]), findings["observed"], task.candidate)
    if changed is None:
        return Performed(None, 0, 0)
    tester = Tester(lab, changed.document, plan, findings["stress"], task.phase)
    measured = [tester.measure(findings["columns"][test]) for test in task.tests]
    return Performed(measured, lab.events, lab.requests)


def describe_setup(document: ScenarioDocument, plan: DiagramPlan, setup: DiagramSetup) -> SetupTexts:
    """See subjects.Subject."""
    config, request = get_diagram(document), read_request(plan["request"])
    layout, findings, doubts = plan["details"], setup["details"], collect_doubts(document)
    remedies = list(list_remedies(config, findings["observed"]))
    kinds, needs = {*request.locks, *(remedy.kind for remedy in remedies)}, {remedy.needs for remedy in remedies}
    assumed = (
        inferred_assumption(config),
        findings["stress"]["rates"] and Phrase(N_("a varying load replaced by its mean, except in your scenario")),
        get_details(layout, "confirm")["is_reduced"] and Phrase(N_("fewer or shorter runs than usual, to save time")),
    )
    return SetupTexts(
        tests=tuple(describe_search_test(layout, column) for column in findings["columns"]),
        slo=describe_slo(Objective.model_validate(setup["objective"]), not (request.objective or document.objective)),
        kinds={kind: Phrase(title) for kind, title in KINDS.items() if kind in kinds},
        permissions=tuple(Choice(key, Phrase(title), key in request.allow) for key, title in PERMISSIONS.items() if key in needs),
        marks=tuple(doubts.marks),
        assumptions=tuple(text for text in assumed if isinstance(text, str)),
        warnings=tuple(text for text in (doubts.reservation, *list_omissions(layout, findings)) if text),
    )


def describe_candidate(document: ScenarioDocument, plan: DiagramPlan, setup: DiagramSetup, candidate: Candidate) -> CandidateTexts:
    """See subjects.Subject."""
    changed = _apply(document, plan, setup, candidate)
    before, after = get_diagram(document), get_diagram(changed.document)
    added = [now - earlier for earlier, now in zip(_count_capacity(before), _count_capacity(after), strict=True)]
    return CandidateTexts(
        config=after.model_dump(mode="json"),
        changes=tuple(Change(remedy.key, remedy.kind, Phrase(remedy.title, **remedy.values)) for remedy in changed.remedies),
        lines=tuple(changes.list_lines(_list_places(before), _list_places(after))),
        size=_name_counts(_count_capacity(after), INSTANCES, ENVIRONMENTS) or Phrase(N_("on demand")),
        added=_name_counts(added, MORE_INSTANCES, MORE_ENVIRONMENTS),
        warnings=changes.list_warnings(changed.remedies),
        costs=tuple(_list_costs(before, after)),
        assumptions=changes.list_assumptions(changed.remedies),
    )


def watch(document: ScenarioDocument, plan: DiagramPlan, setup: DiagramSetup, candidate: Candidate, test: int) -> Watched:
    """See subjects.Subject."""
    details, findings = get_details(plan["details"], "confirm"), setup["details"]
    column, request = findings["columns"][test], read_request(plan["request"]).as_stress()
    trial = Trials(_apply(document, plan, setup, candidate).document, request, details, findings["stress"]).build(column)
    overrides = {name: value for name, value in trial.overrides().items() if name != "seed"}
    return Watched(trial_document(document.document(), overrides), [], round(details["tests"][column["test"]]["timing"]["from_s"] * S))


def _apply(document: ScenarioDocument, plan: DiagramPlan, setup: DiagramSetup, candidate: Candidate) -> Changed:
    changed = apply_candidate(document, read_request(plan["request"]), setup["details"]["observed"], candidate)
    if changed is None:
        raise Mistake("key", N_("These changes cannot be combined."))
    return changed


def _list_places(config: Config) -> dict[str, BaseModel]:
    """By the name that the lines of a fix give them."""
    parts: dict[str, BaseModel] = {f"component {part.name}": part for part in config.parts}
    links = {f"link {name_link(link)}": link for link in with_all_links(config).links}
    return {"": config.model_copy(update={"parts": [], "links": []}), **parts, **links}


def _count_capacity(config: Config) -> list[int]:
    """[the instances that it starts with, the provisioned concurrency of its functions]."""
    return [sum(getattr(part, "instances", 0) for part in config.parts), sum(function.provisioned for function in config.functions)]


def _name_counts(counts: list[int], *forms: tuple[str, str]) -> str:
    texts = [counted(count, form) for count, form in zip(counts, forms, strict=True) if count]
    return listed(texts) if texts else ""


def _list_costs(before: Config, after: Config) -> Iterator[str]:
    """At the prices of the diagram."""
    earlier, now = (
        sum(getattr(part, "instances", 0) * getattr(part, "price", 0.0) for part in config.parts)
        + sum(3600 * function.provisioned * function.memory_gb * function.price_ready_gb_s for function in config.functions)
        for config in (before, after)
    )
    if now > earlier:
        yield Phrase(N_("The added capacity costs {price} per hour."), price=number(now - earlier))
