"""A fact about one run. It becomes a finding of the run's report, and is compared with those of other lanes."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from simulator.reports.model import ReportFinding, Severity, Value
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.sentences import capitalised

LASTING = 10_000
"""The factor of the amount of a problem that lasts to the end of the run, which is worse than any that has passed."""


@dataclass(frozen=True, slots=True)
class Fact:
    """claim: a clause. label: a noun phrase that completes "The lane has …". title: replaces the claim where it stands alone.

    amount: how bad it is, against facts with the same topic in other lanes. topic: by default its kind.
    quantity(results): what to chart for these lanes. window: (from_ns, until_ns).
    briefs: shorter claims, for a headline into which the claim does not fit. extends_headline: see Observation.
    """

    kind: str
    severity: Severity
    claim: str
    quantity: Callable[[Sequence[Result]], Quantity] | Quantity
    label: str = ""
    amount: float = 1
    detail: str = ""
    evidence: Mapping[str, Value] = field(default_factory=dict)
    window: tuple[int, int] | None = None
    at_ns: int | None = None
    topic: str = ""
    title: str = ""
    briefs: Sequence[str] = ()
    extends_headline: bool | tuple[str, ...] = False

    @property
    def subject(self) -> str:
        """What makes facts of two lanes comparable."""
        return self.topic or self.kind

    @property
    def outcome(self) -> str:
        """What must be equal for another seed to have the same verdict."""
        return f"lasting {self.subject}" if self.evidence.get("ended") is False else self.subject

    def extends(self, worst: "Fact") -> bool:
        """Whether it may follow that fact in the headline."""
        if isinstance(self.extends_headline, bool):
            return self.extends_headline
        is_apart = self.window and worst.window and (self.window[1] < worst.window[0] or worst.window[1] < self.window[0])
        return worst.subject in self.extends_headline and not is_apart

    def measured(self, results: Sequence[Result]) -> Quantity:
        """The quantity, for these lanes."""
        return self.quantity if isinstance(self.quantity, Quantity) else self.quantity(results)

    def finding(self, results: Sequence[Result]) -> ReportFinding:
        """The finding, with a chart of all lanes. Without a window of its own, it is about the measured part of the run."""
        from_ns, until_ns = self.window or (results[0].start_ns, results[0].end_ns)
        at_ns, title = until_ns if self.at_ns is None else self.at_ns, self.title or capitalised(self.claim)
        chart = self.measured(results).chart(results)
        return ReportFinding(self.kind, self.severity, title, self.detail, self.evidence, from_ns, until_ns, at_ns, chart=chart)
