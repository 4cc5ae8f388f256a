"""The search for a fix as a study, whatever its subject."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, partial
from pkgutil import resolve_name
from typing import Self, cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.reports.language import get_language, gettext
from simulator.scenarios.changed_options import with_options
from simulator.scenarios.content import MAX_TITLE
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pool_documents import has_several_pools
from simulator.scenarios.proxy_names import name_only_pool
from simulator.studies.fix.exports.lanes import compare_runs
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.request import read_request
from simulator.studies.fix.search.conclusion import conclude, read_outcome
from simulator.studies.fix.search.evidence import ORIGINAL, Losses
from simulator.studies.fix.subjects import SUBJECTS, Subject, load_subject
from simulator.studies.fix.tasks import CONCLUSION, SETUP, Results, Setup, StoredTask, Task, get_setup, read_task
from simulator.studies.fix.verdict.model import ALTERNATIVE, SERVERS, SETTINGS, Fix, FixResult
from simulator.studies.fix.verdict.result import describe_search, describe_start, list_rows
from simulator.studies.stress.log_warnings import renew_log_warnings
from simulator.studies.stress.request import index_request, select_shared
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Beat, Cost, Inputs, Limits, Performed, Refusals, Request, Stage, TaskResult, TaskStudy

KERNELS = 6
CHOICES = (SETTINGS, SERVERS, ALTERNATIVE)
PROGRESS_STEPS = 1000
SUFFIX_LENGTH = 20
"""Room in a title for the words that mark a fix, in any language."""
_FOR_POOLS = "simulator.studies.fix.pools.study:PoolsSearch"


class FixStudy(TaskStudy[Plan, Task, FixResult]):
    """The search is a function of the results so far. It runs until it needs measurements that are missing: they are the next stage."""

    key = "fix"
    setup_task = SETUP
    refusals = Refusals(
        N_("The search needs about {count:,} runs, but your limit is {most:,}. Use fewer seeds or tests."),
        N_("The search needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or tests, or less load."),
    )

    def __new__(cls, document: ScenarioDocument | None = None, plan: Plan | None = None, *others: object) -> Self:
        """A plan for several pools gets the subclass for those. A copy is made without arguments."""
        return super().__new__(resolve_name(_FOR_POOLS) if plan and plan["subject"] == "pools" else cls)

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a FixRequest."""
        if document.system not in SUBJECTS:
            sentence = N_("A fix can be found only for a load balancer or an architecture, not for {system}.")
            raise Mistake("system", Phrase(sentence, system=document.system))
        if has_several_pools(document):
            return cast(Plan, resolve_name(_FOR_POOLS).make_plan(document, request, inputs, limits))
        return load_subject(SUBJECTS[document.system]).plan(document, read_request(request), inputs, limits)

    @classmethod
    def name(cls, plan: Plan) -> Phrase:
        """With the load, unless it is the scenario's own."""
        load = plan["request"].get("load", 1)
        return Phrase(N_("Search for a fix")) if load == 1 else Phrase(N_("Search for a fix at {factor}× the load"), factor=f"{load:.3g}")

    def dump_plan(self) -> dict[str, object]:
        """With its conditions, and the plan of the corresponding stress test, which describes the faults that a user can select."""
        request = self.plan["request"]
        stored = super().dump_plan() | index_request(self.document, request)
        with suppress(Mistake):  # a setup can have a fix although it has no stress test
            stored[StressStudy.key] = StressStudy.make_plan(self.document, select_shared(request), self.inputs, Limits())
        return stored

    def estimate(self) -> Cost:
        """As planned."""
        return Cost(self.plan["runs"], self.plan["requests"])

    def list_loads(self) -> Iterable[Load]:
        """With the load factor of its request."""
        return [Load(self.document, self.plan["requests"], cast(float, self.plan["request"].get("load", 1)))]

    def estimate_kernel_runs(self) -> float:
        """Candidates differ in their strategies and rules, so no kernel gets all runs."""
        return self.plan["runs"] / KERNELS

    def list_tasks(self, results: Results) -> Stage[Task]:
        """The progress counts thousandths, because the number of tasks is not known in advance."""
        if SETUP not in results:
            return Stage([SETUP], total=PROGRESS_STEPS, step=0)
        outcome = read_outcome(results, self._losses)
        return Stage(outcome.tasks, int(PROGRESS_STEPS * outcome.progress), PROGRESS_STEPS, step=0)

    def read_task(self, stored: Sequence[JsonValue]) -> Task:
        """With tuples for its lists."""
        return read_task(cast(StoredTask, stored))

    def perform(self, task: Task, setup: TaskResult, beat: Beat) -> Performed:
        """The setup, or a candidate in some tests."""
        if setup is None:
            return self._subject.set_up(self.document, self.plan, self.inputs, beat)
        return self._subject.measure(self.document, self.plan, cast(Setup, setup), task, self.inputs, beat)

    def seal(self, results: Results) -> dict[Task, TaskResult]:
        """The conclusion, because a later release may search differently."""
        return {CONCLUSION: conclude(results)}

    def conclude(self, results: Results) -> FixResult:
        """The fixes and their verdict, or the best so far, from any number of results."""
        start = replace(describe_start(self.document, self.plan), pool=name_only_pool(self.document))
        if SETUP not in results:
            return start
        setup = get_setup(results)
        texts = self._subject.describe_setup(self.document, self.plan, setup)
        describe = partial(self._subject.describe_candidate, self.document, self.plan, setup)
        return describe_search(start, read_outcome(results), texts, describe)

    def load(self, dumped: JsonValue) -> dict[Task, TaskResult]:
        """With the warnings of the log as it was read here."""
        results = super().load(dumped)
        if SETUP in results:
            details = cast(dict[str, object], get_setup(results)["details"])
            renew_log_warnings(details.get("pilot"), self.document, self.inputs)
        return results

    def watch(self, results: Results, row: str, test: str) -> Watched:
        """A run of a row, or of a rejected candidate, beside the user's setup. Raises Mistake if there is none, or none yet."""
        outcome = read_outcome(results) if SETUP in results else None
        rows, keys = (list_rows(outcome), [column["key"] for column in outcome.evidence.setup["tests"]]) if outcome else ({}, [])
        if outcome is None or row not in rows or test not in keys:
            raise Mistake("row", Phrase(N_("The search has no result for {row} in {test}."), row=row[:100], test=test[:100]), status=404)
        evidence, column = outcome.evidence, keys.index(test)
        score = evidence.find("confirm", rows[row], column)
        shares = score.shares if score else [0.0]
        seed = self.plan["seeds"]["confirm"][sorted(range(len(shares)), key=shares.__getitem__)[len(shares) // 2]]
        watch = partial(self._subject.watch, self.document, self.plan, evidence.setup)
        before, after = watch(ORIGINAL, column), watch(rows[row], column)
        watched = compare_runs(before, after, is_fix=row in CHOICES) if rows[row] else before
        return watched._replace(document={**watched.document, "seed": seed})

    def apply(self, results: Results, key: str) -> dict[str, JsonValue]:
        """The scenario with the fix of this key: with its own load and actions, and the SLO that was asked for. Raises Mistake.

        Its record of a proxy's file describes the patched file.
        """
        rows = list_rows(read_outcome(results)) if SETUP in results else {}
        if key not in CHOICES or key not in rows:
            raise Mistake("key", Phrase(N_("The search has found no fix “{key}”."), key=key[:100]), status=404)
        texts = self._subject.describe_candidate(self.document, self.plan, get_setup(results), rows[key])
        fixed, objective = with_options(self.document, texts.config), read_request(self.plan["request"]).objective
        if self.document.proxy and self.document.system == "load_balancer":
            from simulator.importers.proxies.patching.record import record_patch  # only an imported scenario needs the importers

            with suppress(Mistake):  # the fix of an earlier release may have no patch any more
                fixed = fixed.model_copy(update={"proxy": record_patch(self.document, texts.config)})
        return fixed.model_copy(update={"objective": objective or fixed.objective}).document()

    def copy_with_fix(self, results: Results, key: str) -> dict[str, JsonValue]:
        """Like `apply`, with a title in the active language that tells it from the original in a list."""
        title = self.document.told(get_language())["title"][: MAX_TITLE - SUFFIX_LENGTH]
        return self.apply(results, key) | {"title": gettext(N_("{title} (with a fix)")).format(title=title)}

    def find_confirmed(self, results: Results, key: str) -> Fix:
        """The fix of this key, for a patch. Raises Mistake if there is none, or the search has not finished."""
        result = self.conclude(results)
        if result.report is None:
            raise Mistake("key", N_("Only a confirmed fix has a patch, and this search has not finished."), status=409)
        for fix in result.list_choices():
            if fix.key == key:
                return fix
        raise Mistake("key", N_("The search has no fix with this key."), status=404)

    @property
    def _subject(self) -> Subject:
        return load_subject(self.plan["subject"])

    @cached_property
    def _losses(self) -> Losses:
        """The search starts over for each stage, and computes each candidate's loss only once."""
        return {}
