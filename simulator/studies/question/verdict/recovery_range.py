"""The verdict of a recovery map, from the row of the diagram's own load and its variants: certain, a range, or cannot tell."""

from collections.abc import Iterator
from functools import cached_property

from simulator.engine.words import N_
from simulator.reports.assumptions import AMPLE_LIMITS, headline, with_doubts
from simulator.reports.model import Report, ReportFinding, Severity
from simulator.reports.sentences import Statement, capitalised, joined, listed
from simulator.reports.units import percent
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import plan
from simulator.studies.question.answers import Result
from simulator.studies.question.guesses import AS_DRAWN, WORSE
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery import GOODPUT, Cell
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.request import Question
from simulator.studies.question.results import Results, find_row, get_lifted_row, get_setup
from simulator.studies.question.trials import get_diagram
from simulator.studies.question.verdict import doubts as doubt
from simulator.studies.question.verdict import recovery
from simulator.studies.question.verdict.limits import inferred_assumption
from simulator.studies.question.verdict.recovery import Cells, Rows, Verdict
from simulator.systems.architecture.config import Config

WORST_LAST = ("recovers", "slow", "never", "unstable")
MAY_NOT_RECOVER = N_(
    "The clients propagate their deadline, so services drop abandoned requests. Services that finish them, as ordinary HTTP services "
    "do, may not recover."
)


def rows(setup: Setup, found: Results, is_mitigated: bool) -> Rows:
    """One of the two maps."""
    return [find_row(found, Task(row=row, is_mitigated=is_mitigated)) for row in range(len(setup["loads"]))]


class RecoveryMap:
    """The finished tasks of a map whose setup is known."""

    def __init__(self, document: ScenarioDocument, question: Question, found: Results) -> None:
        self._document, self._found, self._config = document, found, get_diagram(document)
        self.setup, self.doubts = get_setup(found), doubt.doubts_of(document, question)
        self._own = self.setup["loads"].index(self.setup["load"])
        checks = plan.checks(document, question, self.setup)
        self.is_pending = any(task not in found for task in checks)
        self._bounded = [task.variant for task in checks if task.is_mitigated]  # the variants with lower bounds
        self._others = sorted({*self.doubts.variants, *self._bounded})

    def _row(self, variant: int, is_mitigated: bool = False) -> Cells | None:
        return find_row(self._found, Task(variant, self._own, is_mitigated))

    def _result(self, row: Cells) -> Result:
        return recovery.deciding_result(self.setup, row)

    def _rank(self, row: Cells) -> tuple[int, float]:
        """Higher is worse."""
        result = self._result(row)
        return WORST_LAST.index(result["kind"]), -result["value"] if result["kind"] == "never" else result["value"]

    @cached_property
    def _variants(self) -> dict[int, Cells]:
        return {variant: row for variant in (AS_DRAWN, *self._others) if (row := self._row(variant))}

    @cached_property
    def results(self) -> dict[int, Result]:
        """By variant, as far as they are known."""
        return {variant: self._result(row) for variant, row in self._variants.items()}

    @cached_property
    def report(self) -> Report | None:
        """None until the row of the diagram's own load is known."""
        if AS_DRAWN not in self._variants:
            return None
        outcome, severity, text = self._conclusion()
        faults = recovery.verdict(self._document, self.setup, self._variants[AS_DRAWN]).assumed
        assumed = (*with_doubts(faults, self.doubts.assumed), _deadline_assumption(self._config), inferred_assumption(self._config))
        basis, findings = Phrase(recovery.RECOVERED, share=percent(GOODPUT, 0)), () if self.is_pending else self._list_findings(outcome)
        return Report("question", severity, text, basis, tuple(map(capitalised, filter(None, assumed))), findings, outcome=outcome)

    def _list_findings(self, outcome: str) -> tuple[ReportFinding, ...]:
        drawn, mitigated = rows(self.setup, self._found, False), rows(self.setup, self._found, True)
        mitigated[self._own] = self._worst_mitigated()
        ample = [Phrase(AMPLE_LIMITS)] if self.doubts.limits or self.doubts.is_unrecorded else []
        own = recovery.list_findings(self._document, self.setup, drawn, mitigated, ample)
        return (*self._settling(outcome), *own[:-1], *self._caveats(), *own[-1:])

    def _worst_mitigated(self) -> Cells | None:
        """What may be said about the mitigation: nothing without lower bounds, and otherwise what holds at them too."""
        variants = (AS_DRAWN, *self._bounded)
        done = [row for variant in variants if (row := self._row(variant, True)) is not None]
        if self.doubts.is_unrecorded or len(done) < len(variants):
            return None
        return max(done, key=self._rank)

    def _conclusion(self) -> tuple[str, Severity, str]:
        """(outcome, severity, headline). Unless no variant recovers, the headline is about the worst."""
        judged = {variant: recovery.verdict(self._document, self.setup, row) for variant, row in self._variants.items()}
        drawn, kinds = judged[AS_DRAWN], {result["kind"] for result in self.results.values()}
        if self.is_pending:
            text = headline(with_doubts(drawn.assumed, self.doubts.as_drawn), drawn.claim)
            return doubt.PENDING, Severity.UNDECIDED, joined(Phrase(doubt.CANNOT_TELL), text, Phrase(doubt.UNCHECKED))
        if self.doubts.is_unrecorded and drawn.severity is not Severity.FAILURE:
            text = headline(with_doubts(drawn.assumed, [Phrase(doubt.IF_UNLIMITED)]), drawn.claim)
            return doubt.UNKNOWN, Severity.UNDECIDED, joined(Phrase(doubt.CANNOT_TELL), text)
        if kinds <= {"never", "unstable"}:
            return self._certain(drawn)
        variant = max(judged, key=lambda variant: (-judged[variant].severity.rank, self._rank(self._variants[variant])))
        worst = judged[variant]
        if len({verdict.state for verdict in judged.values()}) > 1:
            claim = Phrase(N_("with {assumptions}, {claim}"), assumptions=listed(worst.assumed), claim=worst.claim)
            text = Phrase(N_("In the worst case tried, {claim}."), claim=claim if worst.assumed else worst.claim)
            return doubt.UNKNOWN, Severity.UNDECIDED, joined(Phrase(doubt.CANNOT_TELL), text, self._if_slower(worst))
        if doubt.all_agree(self.results):
            return self._certain(worst)
        low, *_others, high = (recovery.seconds(value) for value in sorted(result["value"] for result in self.results.values()))
        between = Phrase(N_("the variants tried take between {low} and {high} to recover"), low=low, high=high)
        worst = recovery.verdict(self._document, self.setup, self._variants[variant], between)
        severity = worst.severity if worst.severity.is_problem else Severity.UNDECIDED
        return self._unless_marginal(worst, doubt.RANGE, severity, headline(worst.assumed, worst.claim))

    def _certain(self, verdict: Verdict) -> tuple[str, Severity, str]:
        text = headline(with_doubts(verdict.assumed, self.doubts.assumed), verdict.claim)
        return self._unless_marginal(verdict, verdict.state, verdict.severity, text)

    def _unless_marginal(self, verdict: Verdict, outcome: str, severity: Severity, text: Phrase) -> tuple[str, Severity, str]:
        if self.doubts.unconfirmed:
            text = doubt.if_confirmed(text, self.doubts.unconfirmed)
            return doubt.UNKNOWN, Severity.UNDECIDED, joined(Phrase(doubt.CANNOT_TELL), text, self._if_slower(verdict))
        if self.doubts.may_be_sampled and severity is not Severity.FAILURE:
            return doubt.UNKNOWN, Severity.UNDECIDED, joined(Phrase(doubt.CANNOT_TELL), doubt.if_unsampled(text), self._if_slower(verdict))
        if closing := self._if_slower(verdict):
            return doubt.MARGINAL, Severity.WARNING, joined(Phrase(doubt.TOO_CLOSE), text, closing)
        return outcome, severity, text

    def _if_slower(self, verdict: Verdict) -> str:
        """The result with 5 % more service time, if `verdict` is a recovery and that result is of a worse kind. Otherwise empty."""
        slower = self._row(plan.SLOWER)
        if verdict.state in ("recovers", "slow") and slower and self._rank(slower)[0] > WORST_LAST.index(verdict.state):
            return Phrase(doubt.WITH_MORE, result=self._result(slower)["text"])
        return ""

    def _settling(self, outcome: str) -> Iterator[ReportFinding]:
        is_range = outcome == doubt.MARGINAL and not doubt.all_agree(self.results)
        if self.doubts.unconfirmed:
            yield _finding("settle", Severity.UNDECIDED, doubt.ask_to_confirm(self.doubts.unconfirmed))
        elif self.doubts.may_be_sampled and outcome == doubt.UNKNOWN:
            yield _finding("settle", Severity.UNDECIDED, Phrase(doubt.SETTLE_LOAD))
        elif self._bounded and (is_range or outcome in (doubt.RANGE, doubt.UNKNOWN)):
            row = get_lifted_row(self._found, Task(plan.LIFTED, self._own))
            limit = None if doubt.agree(self.results[AS_DRAWN], self.results[WORSE]) else doubt.limit_from(row["limit"])
            is_alone = doubt.agree(self.results[WORSE], self.results.get(plan.UNTHROTTLED, self.results[WORSE]))
            lifted, traces = self._result(row["cells"]) if limit and is_alone else None, Phrase(N_("traces recorded during an overload"))
            yield _finding("settle", Severity.UNDECIDED, doubt.what_settles(self.results, limit, lifted, traces))

    def _caveats(self) -> Iterator[ReportFinding]:
        slower, faster = self._row(plan.SLOWER), self._row(plan.FASTER)
        if slower and faster:
            more, less = (self._result(row)["text"] for row in (slower, faster))
            yield _finding("margins", Severity.NOTE, joined(Phrase(doubt.WITH_MORE, result=more), Phrase(doubt.WITH_LESS, result=less)))
        if _propagates(self._config) and self.results[AS_DRAWN]["kind"] in ("recovers", "slow"):
            yield _finding("deadline", Severity.NOTE, Phrase(MAY_NOT_RECOVER))

    @property
    def helps(self) -> bool:
        """Whether to recommend the mitigation: it turns a failure into a recovery, and unknown limits do not put that in doubt."""
        mitigated = self._worst_mitigated()
        if self.is_pending or self.doubts.is_unrecorded or (self._bounded and not (mitigated and self._rank(mitigated)[0] == 0)):
            return False
        return recovery.helps(rows(self.setup, self._found, False), rows(self.setup, self._found, True))

    def marked_rows(self, is_mitigated: bool) -> Rows:
        """One of the two maps. If anything is guessed or unknown, a cell is `uncertain` unless variants of it were run and agree."""
        found, doubts = rows(self.setup, self._found, is_mitigated), self.doubts
        if not (doubts.guesses or doubts.limits or doubts.is_unrecorded):
            return found
        others = [self._row(variant, is_mitigated) for variant in (self._bounded if is_mitigated else self._others)]

        def marked(row: int, column: int, cell: Cell) -> Cell:
            is_checked = row == self._own and bool(others) and not doubts.is_unrecorded
            return {**cell, "uncertain": not (is_checked and all(other and self._same(cell, other[column]) for other in others))}

        return [cells and [marked(row, column, cell) for column, cell in enumerate(cells)] for row, cells in enumerate(found)]

    def _same(self, first: Cell, second: Cell) -> bool:
        return doubt.agree(recovery.row_result(self.setup, [first]), recovery.row_result(self.setup, [second]))


def _finding(kind: str, severity: Severity, text: str) -> ReportFinding:
    return ReportFinding(kind, severity, Statement("{note}", note=text))


def _propagates(config: Config) -> bool:
    has_deadline = any(clients.patience_ms and clients.propagates_deadline for clients in config.clients if not clients.hostile)
    return has_deadline and config.faulty != "fresh_timeouts"


def _deadline_assumption(config: Config) -> Phrase:
    if not _propagates(config):
        return Phrase(N_("no deadline propagation: services finish abandoned requests"))
    if config.finishes_late_work:
        return Phrase(N_("deadline propagation: services drop abandoned requests, but finish work in progress"))
    return Phrase(N_("deadline propagation: services drop abandoned requests, and cancel work in progress"))
