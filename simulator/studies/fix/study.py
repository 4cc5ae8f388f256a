"""The steps of the search for a fix. A server and a local pool differ only in how they schedule the tasks.

plan = plan_fix(document, request, inputs)
while tasks := find_next_stage(results).tasks:
    setup = get_setup(results) if results else None
    results |= {task: perform_task(document, plan, task, setup, inputs).result for task in tasks}
result = describe_fix(document, plan, results)
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.changed_options import with_options
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.fix.exports.lanes import compare_runs
from simulator.studies.fix.request import read_request
from simulator.studies.fix.search.conclusion import read_outcome
from simulator.studies.fix.search.evidence import ORIGINAL, Losses
from simulator.studies.fix.subjects import SUBJECTS, Inputs, load_subject
from simulator.studies.fix.tasks import SETUP, Plan, Results, Setup, Task, get_setup
from simulator.studies.fix.verdict.model import ALTERNATIVE, SERVERS, SETTINGS, FixResult
from simulator.studies.fix.verdict.result import describe_search, describe_start, list_rows
from simulator.studies.stress.tasks import Beat, Limits, Performed, Watched

DEFAULT_LIMITS = Limits()
KERNELS = 6
CHOICES = (SETTINGS, SERVERS, ALTERNATIVE)


class Stage(NamedTuple):
    """tasks: none at the end. progress: so far, from 0 to 1; the number of tasks is not known in advance."""

    tasks: list[Task]
    progress: float


def plan_fix(document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, limits: Limits = DEFAULT_LIMITS) -> Plan:
    """Check a FixRequest and decide what to run. inputs: the scenario's recordings by key. Raises Mistake."""
    if document.system not in SUBJECTS:
        sentence = N_("A fix can be found only for a load balancer or an architecture, not for {system}.")
        raise Mistake("system", Phrase(sentence, system=document.system))
    return load_subject(SUBJECTS[document.system]).plan(document, read_request(request), inputs, limits)


def find_next_stage(results: Results, losses: Losses | None = None) -> Stage:
    """It needs the results of all tasks of the earlier stages. losses: a dict that the caller keeps for one search, to save time."""
    if SETUP not in results:
        return Stage([SETUP], 0.0)
    outcome = read_outcome(results, losses)
    return Stage(outcome.tasks, outcome.progress)


def estimate_kernel_runs(plan: Plan) -> float:
    """The runs that one compiled kernel can expect. Candidates differ in their strategies and rules, so no kernel gets all."""
    return plan["runs"] / KERNELS


def perform_task(
    document: ScenarioDocument, plan: Plan, task: Task, setup: Setup | None, inputs: Inputs, beat: Beat = lambda: None
) -> Performed:
    """Compute a task. setup: the result of SETUP, or None for that task itself."""
    subject = load_subject(plan["subject"])
    if setup is None:
        return subject.set_up(document, plan, inputs, beat)
    return subject.measure(document, plan, setup, task, inputs, beat)


def describe_fix(document: ScenarioDocument, plan: Plan, results: Results) -> FixResult:
    """The fixes and their verdict, or the best so far, from any number of results. It runs nothing."""
    start = describe_start(document, plan)
    if SETUP not in results:
        return start
    subject, setup = load_subject(plan["subject"]), get_setup(results)
    describe = partial(subject.describe_candidate, document, plan, setup)
    return describe_search(start, read_outcome(results), subject.describe_setup(document, plan, setup), describe)


def watch_cell(document: ScenarioDocument, plan: Plan, results: Results, row: str, test: str) -> Watched:
    """A run of a row, or of a rejected candidate, beside the user's setup. Raises Mistake if there is none, or none yet."""
    outcome = read_outcome(results) if SETUP in results else None
    rows, keys = (list_rows(outcome), [column["key"] for column in outcome.evidence.setup["tests"]]) if outcome else ({}, [])
    if outcome is None or row not in rows or test not in keys:
        raise Mistake("row", Phrase(N_("The search has no result for {row} in {test}."), row=row[:100], test=test[:100]), status=404)
    evidence, column = outcome.evidence, keys.index(test)
    score = evidence.find("confirm", rows[row], column)
    shares = score.shares if score else [0.0]
    seed = plan["seeds"]["confirm"][sorted(range(len(shares)), key=shares.__getitem__)[len(shares) // 2]]
    watch = partial(load_subject(plan["subject"]).watch, document, plan, evidence.setup)
    before, after = watch(ORIGINAL, column), watch(rows[row], column)
    watched = compare_runs(before, after, is_fix=row in CHOICES) if rows[row] else before
    return watched._replace(document={**watched.document, "seed": seed})


def apply_fix(document: ScenarioDocument, plan: Plan, results: Results, key: str) -> dict[str, JsonValue]:
    """The scenario with the fix of this key: with its own load and actions, and the SLO that was asked for. Raises Mistake.

    Its record of a proxy's file describes the patched file.
    """
    rows = list_rows(read_outcome(results)) if SETUP in results else {}
    if key not in CHOICES or key not in rows:
        raise Mistake("key", Phrase(N_("The search has found no fix “{key}”."), key=key[:100]), status=404)
    texts = load_subject(plan["subject"]).describe_candidate(document, plan, get_setup(results), rows[key])
    fixed, objective = with_options(document, texts.config), read_request(plan["request"]).objective
    if document.proxy and document.system == "load_balancer":
        from simulator.importers.proxies.patching.record import record_patch  # only an imported scenario needs the importers

        with suppress(Mistake):  # the fix of an earlier release may have no patch any more
            fixed = fixed.model_copy(update={"proxy": record_patch(document, texts.config)})
    return fixed.model_copy(update={"objective": objective or fixed.objective}).document()
