"""What the seeds of a program's hunt exercised and left out, and what they noticed without failing."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import UNKNOWN, YES, Verdict
from simulator.maelstrom.config import FAULTS, Config
from simulator.maelstrom.coverage import NO_LOAD, faults_begun, nodes_without_clients
from simulator.maelstrom.result_types import Figures
from simulator.maelstrom.results import Check, Results
from simulator.reports.model import Report, ReportFinding, Severity
from simulator.reports.program_faults import fault_counts, fault_effects
from simulator.reports.sentences import counted, joined
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase, restored
from simulator.studies.hunt.verdict import SEEDS

TOTALS: Final = ("requested", "invoked", "ok", "ok_under_faults", "restarts", "restarts_served", "peer_messages")
LOW_SHARE = 0.25
UNDECIDED = "undecided"


class HuntCoverage:
    """Sums over the seeds with a verdict, and the first seed with each kind of warning."""

    def __init__(self) -> None:
        self._totals: Counter[str] = Counter()
        self._faults: Counter[str] = Counter()
        self._succeeded: Counter[str] = Counter()
        self._ranges: dict[str, list[float]] = {}
        self._warned: Counter[str] = Counter()
        self._first: dict[str, tuple[int, Verdict]] = {}
        self._last_config: Config | None = None

    def add(self, seed: int, config: Config, results: Results, deciding: Check | None) -> None:
        """Count a seed."""
        self._last_config = config
        noticed = {warning.model: warning for warning in results.anomalies if results.valid == YES}
        self._faults.update(faults_begun(results.faults if results.valid != UNKNOWN else (), config))
        if deciding and results.valid == UNKNOWN:
            noticed[UNDECIDED] = deciding.verdict
        elif "exercised" in results.figures:
            self._add_figures(config, results.figures)
        for kind, verdict in noticed.items():
            self._warned[kind] += 1
            self._first.setdefault(kind, (seed, verdict))

    @property
    def faults(self) -> dict[str, int]:
        """How often each kind of fault began, if it did."""
        return {kind: self._faults[kind] for kind in FAULTS if self._faults[kind]}

    @property
    def has_wrong_replies(self) -> bool:
        """Whether a seed passed with a warning that has a counterexample."""
        return any(verdict.conflict for kind, (_seed, verdict) in self._first.items() if kind != UNDECIDED)

    def document(self) -> dict[str, object]:
        """For --json."""
        return {**self._totals, **self._ranges, "faults": self.faults, "not_tried": self._not_tried()}

    def extended(self, report: Report) -> Report:
        """The report of the hunt with its warnings and, if it passed, its coverage."""
        passed = report.outcome == YES
        warnings = (*self._warnings(), *(self._gaps() if passed else ()))
        return replace(report, findings=(*report.findings, *(self._findings() if passed else ())), warnings=warnings)

    def _add_figures(self, config: Config, figures: Figures) -> None:
        self._totals.update({name: figures["exercised"][name] for name in TOTALS})
        self._succeeded.update({f: counts["ok"] for f, counts in figures["operations"]["by_f"].items()})
        for name, value in options_of(config).items():
            low, high = self._ranges.get(name, (value, value))
            self._ranges[name] = [min(low, value), max(high, value)]

    def _not_tried(self) -> list[str]:
        return [kind for kind in FAULTS if not self._faults[kind]]

    def _findings(self) -> Iterator[ReportFinding]:
        totals = self._totals
        title = Phrase(
            N_("Exercised: {ok} successful operations, {count} of them during a fault"),
            ok=number(totals["ok"]),
            count=number(totals["ok_under_faults"]),
        )
        template = N_("Seeds had {time_limit_s} s of load at {rate} requests/s, concurrency {clients} and {latency_ms} ms of mean latency.")
        detail = joined(
            Phrase(template, **{name: _range(*bounds) for name, bounds in self._ranges.items()}),
            Phrase(N_("Faults: {kinds}."), kinds=fault_counts(self.faults)) if self.faults else "",
            fault_effects(self.faults, totals["restarts"], totals["restarts_served"], totals["peer_messages"]),
        )
        yield ReportFinding("exercised", Severity.NOTE, title, detail)
        never = Phrase(N_("No hunt tries clock skew, the loss of unsynced writes, or failures of services."))
        if missing := self._not_tried():
            title = Phrase(N_("Not tried: {kinds}"), kinds=", ".join(missing))
            advice = Phrase(
                N_(
                    "Name the faults that your nodes should tolerate with --nemesis, or run more seeds; "
                    "network faults need at least two nodes."
                )
            )
            yield ReportFinding("not_tried", Severity.NOTE, title, joined(advice, never))
        else:
            yield ReportFinding("not_tried", Severity.NOTE, Phrase(N_("Every fault of --nemesis was tried")), never)

    def _warnings(self) -> Iterator[Phrase]:
        for kind, (seed, verdict) in self._first.items():
            template = (
                N_("{seeds} had no verdict. Seed {seed}: {sentence}")
                if kind == UNDECIDED
                else N_("{seeds} passed with a warning. Seed {seed}: {sentence}")
            )
            yield Phrase(template, seeds=counted(self._warned[kind], SEEDS), seed=seed, sentence=restored(verdict.row()))

    def _gaps(self) -> Iterator[Phrase]:
        yield from (Phrase(N_("No {f} succeeded in any seed."), f=f) for f, count in self._succeeded.items() if not count)
        if not self._totals["invoked"]:
            yield Phrase(NO_LOAD)
        if self._last_config:  # every seed leaves out the same nodes
            yield from (Phrase(gap.template, **gap.values) for gap in nodes_without_clients(self._last_config))
        for part, whole, warning in (
            ("ok", "invoked", N_("Only {count} operations succeeded, although the load had {all}.")),
            ("restarts_served", "restarts", N_("A node served an operation after only {count} of {all} restarts.")),
        ):
            if self._totals[part] < LOW_SHARE * self._totals[whole]:
                yield Phrase(warning, count=number(self._totals[part]), all=number(self._totals[whole]))
        if 2 * self._totals["invoked"] < self._totals["requested"]:
            template = N_("Only {count} of about {wanted} requested operations ran, because each client waits for its reply.")
            yield Phrase(template, count=number(self._totals["invoked"]), wanted=number(self._totals["requested"]))


def options_of(config: Config) -> dict[str, float]:
    """The numbers that a hunt varies."""
    return {
        "time_limit_s": config.time_limit_s,
        "rate": config.rate_per_s,
        "clients": config.clients,
        "latency_ms": config.network.latency_ms,
    }


def _range(low: float, high: float) -> str:
    return number(low) if low == high else Phrase(N_("{low} to {high}"), low=number(low), high=number(high))
