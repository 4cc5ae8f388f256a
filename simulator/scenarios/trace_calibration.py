"""The calibration of a diagram that was imported from traces: measured and simulated latencies. It does not affect a run."""

import json
from collections.abc import Callable, Mapping
from hashlib import sha256
from math import ceil
from typing import Annotated, Generic, Literal, TypedDict, TypeVar

from pydantic import Field

from simulator.engine.words import N_
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Phrase

GOOD, ROUGH = 0.15, 0.4
"""The largest relative error of p50 and p99 for these verdicts."""

MAX_ALLOWANCE = 0.5
REQUESTS_FOR_P99 = 100
MAX_ENTRIES = 100
_RESOLUTION_MS = 0.001
_MIN_CHECKED_SHARE = 0.9

Verdict = Literal["good", "few", "rough", "poor"]
TextT = TypeVar("TextT", bound=str)
Milliseconds = Annotated[float, Field(ge=0, le=1e13)]

_SENTENCES: dict[Verdict, str] = {
    "good": N_(
        "The imported diagram reproduces the traced latencies: p50 and p99 are off by at most {error} %. It replays samples of the "
        "same traces, so this checks the diagram at the traced load, not its capacity."
    ),
    "few": N_(
        "Too few traces to measure p99: that takes {needed} requests to an endpoint, and the file has {requests} in total. p50 of "
        "the imported diagram is off by at most {error} %. Do not rely on its tail latencies."
    ),
    "rough": N_(
        "The imported diagram only roughly matches the traces: {figure} of {name} is off by {error} %. Use it to compare "
        "alternatives, not to predict latencies."
    ),
    "poor": N_("The imported diagram does not match the traces: {figure} of {name} is off by {error} %. Its latencies are unreliable."),
}
_WITHIN_NOISE = N_(
    "The imported diagram reproduces the traced latencies: {figure} of {name} is off by {error} %, of which sampling error can explain "
    "{allowed} %. It replays samples of the same traces, so this checks the diagram at the traced load, not its capacity."
)
_UNCHECKED = N_(
    "The imported diagram could not be checked against the traces, because too few of its requests finished in the calibration "
    "run. Its latencies are unreliable."
)


class Latencies(Part):
    """p99 is missing if there are too few traces to measure it. Both are missing if no simulated request finished."""

    p50_ms: Milliseconds | None = None
    p99_ms: Milliseconds | None = None


class Entry(Part):
    """An endpoint at which traces begin, and their number.

    allowance: the relative sampling error of each figure, where requests queue. Otherwise a run only replays the traced latencies.
    """

    name: str = Field(max_length=201)
    requests: int = Field(ge=1, le=1_000_000_000)
    measured: Latencies
    simulated: Latencies
    allowance: dict[Literal["p50", "p99"], Annotated[float, Field(ge=0, le=MAX_ALLOWANCE)]] | None = None

    @property
    def errors(self) -> dict[str, float]:
        """The relative error of each figure that both sides have. A difference of a microsecond is none."""
        pairs = {"p50": (self.measured.p50_ms, self.simulated.p50_ms), "p99": (self.measured.p99_ms, self.simulated.p99_ms)}
        return {
            figure: abs(simulated - measured) / max(measured, _RESOLUTION_MS) * (abs(simulated - measured) > _RESOLUTION_MS)
            for figure, (measured, simulated) in pairs.items()
            if measured is not None and simulated is not None
        }

    @property
    def excesses(self) -> dict[str, float]:
        """The part of each error that sampling error cannot explain."""
        allowed: Mapping[str, float] = {str(figure): share for figure, share in (self.allowance or {}).items()}
        return {figure: max(0.0, error - allowed.get(figure, 0.0)) for figure, error in self.errors.items()}

    @property
    def deviates(self) -> bool:
        """Whether a figure is off by more than GOOD, beyond its allowance."""
        return any(excess > GOOD for excess in self.excesses.values())

    @property
    def verdict(self) -> Verdict:
        """The verdict on this endpoint alone."""
        if self.deviates:
            return "poor" if max(self.excesses.values()) > ROUGH else "rough"
        return "good" if "p99" in self.errors else "few"


class TraceCalibration(Part):
    """`diagram` is the fingerprint of the options as they were imported, and `requests` the number of traced root requests.

    `limits_examined` is true if the import looked for threads and connection pools, which release 0.3.0 did not.
    """

    diagram: str = Field(max_length=16)
    requests: int = Field(ge=1, le=1_000_000_000)
    entries: list[Entry] = Field(min_length=1, max_length=MAX_ENTRIES)
    limits_examined: bool | None = None

    def judged(self) -> tuple[Verdict, Phrase]:
        """The worst verdict on any endpoint. It is good only if nine in ten requests go to endpoints whose p99 was checked."""
        figures = [
            (excess, entry.errors[figure], figure, entry.name) for entry in self.entries for figure, excess in entry.excesses.items()
        ]
        excess, error, figure, name = max(figures, default=(0.0, 0.0, "", ""))
        verdict: Verdict = "poor" if excess > ROUGH else "rough" if excess > GOOD else "good"
        if verdict == "good":
            excess, error, figure, name = max(figures, key=lambda found: found[1], default=(0.0, 0.0, "", ""))
        if verdict == "good" and sum(entry.requests for entry in self.entries if not entry.errors) > self.requests / 2:
            return "poor", Phrase(_UNCHECKED)
        checked = sum(entry.requests for entry in self.entries if "p99" in entry.errors)
        if verdict == "good" and checked < _MIN_CHECKED_SHARE * self.requests:
            verdict = "few"
        return verdict, Phrase(
            _WITHIN_NOISE if verdict == "good" and error > GOOD else _SENTENCES[verdict],
            error=f"{max(1, ceil(100 * error)):,}",
            allowed=ceil(100 * (error - excess)),
            figure=figure,
            name=name,
            needed=REQUESTS_FOR_P99,
            requests=f"{self.requests:,}",
        )


def fingerprint(config: object) -> str:
    """A short hash of a scenario's canonical options. A whole number counts the same with and without a decimal point."""
    text = json.dumps(json.loads(json.dumps(config), parse_int=float), sort_keys=True)
    return sha256(text.encode()).hexdigest()[:16]


class EntryJson(TypedDict):
    """An Entry as it is shown. Its latencies are in ms, by `p50_ms` and `p99_ms`."""

    name: str
    requests: int
    measured: dict[str, float | None]
    simulated: dict[str, float | None]
    verdict: Verdict


class CalibrationJson(TypedDict, Generic[TextT]):
    """A TraceCalibration as it is shown."""

    verdict: Verdict
    trusted: bool
    sentence: TextT
    tolerance: float  # the largest relative error that is still good
    changed: bool  # the diagram has been edited since
    requests: int
    entries: list[EntryJson]


def calibration_report(document: Mapping[str, object], render: Callable[[Phrase], TextT]) -> CalibrationJson[TextT] | None:
    """The calibration in a parsed scenario's JSON, with its verdicts; None if it has none."""
    if not document.get("calibration"):
        return None
    calibration = TraceCalibration.model_validate(document["calibration"])
    verdict, sentence = calibration.judged()
    return {
        "verdict": verdict,
        "trusted": verdict == "good",
        "sentence": render(sentence),
        "tolerance": GOOD,
        "changed": calibration.diagram != fingerprint(document["config"]),
        "requests": calibration.requests,
        "entries": [_show_entry(entry) for entry in calibration.entries],
    }


def _show_entry(entry: Entry) -> EntryJson:
    measured, simulated = entry.measured.model_dump(), entry.simulated.model_dump()
    return EntryJson(name=entry.name, requests=entry.requests, measured=measured, simulated=simulated, verdict=entry.verdict)
