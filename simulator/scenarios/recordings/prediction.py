"""Predictions from a fitted recording, with intervals that include the uncertainty of the fit.

The scenario is run again with other seeds, with work exchanged between requests, with less and more work, and under each rival
explanation of the log. The deviations are combined on a logarithmic scale. There is no prediction if the baseline misses the log.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from math import exp, hypot, log, sqrt
from statistics import fmean, median

import numpy as np

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.tail import Tail
from simulator.scenarios.document import MAX_SEED, ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings import fit_notes
from simulator.scenarios.recordings.baseline import COMPARED, LATENCIES, baseline_of, logged_latencies, misses, remedies
from simulator.scenarios.recordings.by_server import MAX_DISTURBED
from simulator.scenarios.recordings.fitted import Explanation, Fitted
from simulator.scenarios.recordings.pool import family, is_hashing
from simulator.scenarios.recordings.recording import REPLAYED, Recording
from simulator.scenarios.recordings.resampling import expected_requests
from simulator.scenarios.recordings.transfer import with_transfer
from simulator.scenarios.recordings.variation import explained, fitted_recording, varied
from simulator.scenarios.recordings.wrong_load import WrongLoad, explain_wrong_load, find_wrong_load
from simulator.scenarios.replication import SAMPLES, latencies, replicated

MODEL_ERROR = {"p50_ms": 0.05, "p99_ms": 0.08, "mean_ms": 0.05}
"""How far the simulator is from real proxies when it is given the true work."""

SHAPE_ERROR = {"p50_ms": 0.12, "p99_ms": 0.25, "mean_ms": 0.12}
"""The error to add where the distribution of service times is estimated from latencies alone."""

VERDICT_ERROR = {"good": 0.0, "rough": 0.2}
OTHER_VERDICT_ERROR = 0.5
"""The error to add for each verdict of the calibration, and for the remaining ones."""

NETWORK_MS = 5.0
"""What a client on the same network may observe in addition to the latency in the proxy's log."""

STANDARD_ERRORS = 2.2
TRUSTED_WITHIN = 0.25
MIN_REQUESTS = 1000
SEEDS, VARIATIONS, REQUEST_BUDGET = 3, 10, 1_500_000
"""Runs of the recording as it is and with exchanged work. There are fewer if they would exceed the budget of simulated requests."""

EXCERPT_BLOCKS, EXCERPT_REQUESTS = 10, 100_000
"""For a longer recording, the width of the interval is measured on evenly spaced blocks of it."""

_TRUSTED = N_(
    "This prediction can be trusted: p50 is {p50} ms ({p50_low} to {p50_high}) and p99 is {p99} ms ({p99_low} to {p99_high}) "
    "for the logged traffic."
)
_UNSURE = N_(
    "This prediction is only an indication: p50 is {p50} ms ({p50_low} to {p50_high}) and p99 is {p99} ms ({p99_low} to "
    "{p99_high}) for the logged traffic."
)
_MISSED = N_(
    "There is no prediction, because a replay on today's setup does not reproduce the log: its p50 is {p50} ms instead of "
    "{logged_p50} ms, and its p99 {p99} ms instead of {logged_p99} ms."
)
_MISSED_ONE = N_(
    "There is no prediction, because a replay on today's setup does not reproduce the log: its {figure} is {replayed} ms instead "
    "of {logged} ms."
)
_MISSED_ALL = N_("There is no prediction, because no request succeeds in a replay on today's setup.")
_UNANSWERED = N_("No request was answered, so there is no latency to predict.")
_WIDE = N_("The interval extends more than 25 % from the prediction.")
_SENSITIVE = N_("The result is sensitive to the fit: {more} % more work would raise p99 by {rise} %.")
_OVERLOADED = N_("The servers are at or beyond their capacity, so latency depends on how long the traffic lasts.")
_NEARLY_OVERLOADED = N_("Within the uncertainty of the fit, the servers may be beyond their capacity.")
_UNCALIBRATED = N_("The model has not been shown to reproduce the log on the current setup.")
_GUESSED_SERVERS = N_("The number of servers was guessed. Enter it or add the proxy configuration.")
_GUESSED_WORKERS = N_("The number of workers per server was guessed. Enter it.")
_GUESSED_STRATEGY = N_("The strategy was guessed. Enter it or add the proxy configuration.")
_DISTRIBUTION_ONLY = N_("Only the distribution of service times could be estimated, not each request's own. {remedy}")
_DISTURBED = N_("The log contains an outage, or requests that failed, were retried or reached no server. Use a period without faults.")
_FAULTS = N_("The scenario has actions. The log says nothing about how the real servers would respond to them.")
_MORE_WORKERS = N_("The scenario has more workers per server than today. They are assumed not to slow each other down.")
_UNFITTED_COOKIE = N_(
    "Sticky sessions queue like random selection, but the log was fitted to another strategy. "
    "If your clients return their cookie, enter random as the strategy."
)
_DRAWN_KEYS = N_("With this strategy, latency depends on which keys share a server. Use the proxy's own hash and the logged keys.")
_SHORT = N_("The log has fewer than {least:,} requests.")
_RIVALS = N_("The log has several explanations, and they lead to different results: p99 is between {low} and {high} ms. {remedy}")
_RIVALS_ON_LOAD = N_("The log has several explanations, and they disagree on whether these servers can handle the load. {remedy}")


@dataclass(frozen=True)
class Figure:
    """A predicted value and its interval."""

    value: float
    low: float
    high: float


@dataclass(frozen=True)
class Prediction:
    """The figures by name, without latencies if no request was answered. `notes` say why it is not trusted and what would help.

    logged: the latencies of the log's successful requests, for comparison.
    missed: those of the baseline, if it misses the log. There are then no figures.
    wrong_load: why the log is not the load of one pool, if so. Then there are none either.
    """

    figures: Mapping[str, Figure]
    trusted: bool
    notes: tuple[Phrase, ...]
    logged: Mapping[str, float] | None = None
    missed: Mapping[str, float] | None = None
    wrong_load: WrongLoad | None = None

    @property
    def sentence(self) -> Phrase:
        """The verdict."""
        if self.wrong_load:
            return explain_wrong_load(self.wrong_load)[0]
        if self.missed is not None:
            return _explain_miss(self.missed, self.logged or {})
        if "p50_ms" not in self.figures:
            return Phrase(_UNANSWERED)
        values: dict[str, str] = {}
        for name in ("p50", "p99"):
            figure = self.figures[f"{name}_ms"]
            values |= {name: _number(figure.value), f"{name}_low": _number(figure.low), f"{name}_high": _number(figure.high)}
        return Phrase(_TRUSTED if self.trusted else _UNSURE, **values)

    def document(self, render: Callable[[str], object] = str) -> dict[str, object]:
        """The prediction as JSON. `render` converts each sentence."""
        figures = {name: {"value": found.value, "low": found.low, "high": found.high} for name, found in self.figures.items()}
        return {
            **dict.fromkeys((*LATENCIES, "failed")),
            **figures,
            "trusted": self.trusted,
            "withheld": self.missed is not None or self.wrong_load is not None,
            **({"wrong_load": self.wrong_load} if self.wrong_load else {}),
            "sentence": render(self.sentence),
            "notes": [render(note) for note in self.notes],
            "logged": self.logged and dict(self.logged),
        }


@dataclass(frozen=True)
class _Outcome:
    """The latencies of one run (none if nothing was answered), its failed requests, and whether its queues were stable."""

    latencies: Mapping[str, float]
    failed: float
    stable: bool


@dataclass(frozen=True)
class _Runs:
    """The runs behind a prediction. `less` and `more` have the work scaled; they and `rivals` share the seed of the first `plain` one."""

    plain: list[_Outcome]
    exchanged: list[_Outcome]
    less: _Outcome
    more: _Outcome
    rivals: list[_Outcome]

    @property
    def all(self) -> list[_Outcome]:
        """Every run."""
        return [*self.plain, *self.exchanged, self.less, self.more, *self.rivals]


def predict(document: ScenarioDocument, inputs: Mapping[str, Recording], seed: int | None = None) -> Prediction | None:
    """The prediction for `document`; None unless it is refused, or replays service times that were estimated from a log."""
    if refusal := check_baseline(document, inputs):
        return refusal
    found = fitted_recording(document, inputs)
    if found is None:
        return None
    (name, recording), seed = found, document.seed if seed is None else seed
    fitted, excerpt = recording.fitted or Fitted(), _excerpt(document, recording)
    runs = _runs(*(excerpt or (document, recording)), name, seed)
    whole = _outcome(document, name, recording, seed) if excerpt else runs.plain[0]
    central = [whole] if excerpt else runs.plain + runs.exchanged if fitted.unsure == 1.0 else runs.plain
    failed = [outcome.failed * (recording.rows / excerpt[1].rows if excerpt else 1) for outcome in runs.all] + [whole.failed]
    figures = {"failed": _failed(median(outcome.failed for outcome in central), failed)}
    if not all(outcome.latencies for outcome in (whole, *runs.all)):
        return Prediction(figures, False, ())
    for figure in LATENCIES:
        figures[figure] = _latency(figure, median(outcome.latencies[figure] for outcome in central), runs, fitted)
    doubts = [
        *_doubts_about_fit(fitted, recording),
        *_doubts_about_scenario(document, fitted, recording),
        *_doubts_about_result(figures, runs, fitted, whole),
    ]
    notes = (*doubts, *[Phrase(fit_notes.CLOCK_FIELD)] * (bool(doubts) and fitted.coarse))
    return Prediction(figures, not doubts, notes, logged_latencies(recording))


def check_baseline(document: ScenarioDocument, inputs: Mapping[str, Recording]) -> Prediction | None:
    """The refusal if the log has the wrong load or the baseline misses it. Fixed seeds give all changes to one setup the same answer."""
    if refusal := _check_load(document, inputs):
        return refusal
    found = fitted_recording(document, inputs)
    if found is None:
        return None
    name, recording = found
    logged = logged_latencies(recording)
    if logged is None:
        return None
    baseline = baseline_of(document, recording)
    outcomes = [_outcome(baseline, name, recording, seed) for seed in range(SEEDS if recording.rows < EXCERPT_REQUESTS else 1)]
    answered = [outcome.latencies for outcome in outcomes if outcome.latencies]
    replayed = {figure: median(found[figure] for found in answered) for figure in LATENCIES if answered}
    if not misses(replayed, logged):
        return None
    short = [Phrase(_SHORT, least=MIN_REQUESTS)] if recording.rows < MIN_REQUESTS else []
    return Prediction({}, False, (*remedies(recording), *short), logged, replayed)


def _check_load(document: ScenarioDocument, inputs: Mapping[str, Recording]) -> Prediction | None:
    arrivals = document.config["arrivals"] if document.system == "load_balancer" else {}
    recording = inputs.get(arrivals.get("recording", ""))
    kind = find_wrong_load(recording, arrivals["growth"]) if recording else None
    return Prediction({}, False, explain_wrong_load(kind)[1:], wrong_load=kind) if kind else None


def _explain_miss(replayed: Mapping[str, float], logged: Mapping[str, float]) -> Phrase:
    if not replayed:
        return Phrase(_MISSED_ALL)
    name, *others = misses(replayed, logged)
    if not others:
        return Phrase(_MISSED_ONE, figure=name.removesuffix("_ms"), replayed=_number(replayed[name]), logged=_number(logged[name]))
    p50, p99, logged_p50, logged_p99 = (_number(side[name]) for side in (replayed, logged) for name in COMPARED)
    return Phrase(_MISSED, p50=p50, p99=p99, logged_p50=logged_p50, logged_p99=logged_p99)


def _outcome(document: ScenarioDocument, name: str, recording: Recording, seed: int) -> _Outcome:
    """Unlike a run's summary, this has latencies even if the servers are overloaded, because a log has a definite length."""
    found = replicated(document, seed % (MAX_SEED + 1), document.warm_up_ns, SAMPLES, {name: recording})
    tail, transfer = Tail(found.latencies, found.shortest, found.longest), recording.fitted and recording.fitted.transfer_ms
    measured = with_transfer(tail, transfer) if transfer and tail.count else latencies(tail)
    known = {figure: max(measured[figure], 1e-6) for figure in LATENCIES if measured[figure] is not None}
    return _Outcome(known, found.scalars["failed"], found.stable)


def _runs(document: ScenarioDocument, recording: Recording, name: str, seed: int) -> _Runs:
    fitted = recording.fitted or Fitted()
    requests = expected_requests(recording, document.replays()[name], document.duration_ns)
    affordable = int(REQUEST_BUDGET / max(requests, 1.0))
    rivals: tuple[Explanation, ...] = fitted.explanations
    if len(rivals) > 2:
        rivals = (min(rivals, key=lambda rival: rival.work), max(rivals, key=lambda rival: rival.work))
    step = exp(STANDARD_ERRORS * fitted.work_error)
    return _Runs(
        [_outcome(document, name, recording, seed + number) for number in range(SEEDS if affordable > 15 else 1)],
        [
            _outcome(document, name, varied(recording, 1.0, seed + number), seed + SEEDS + number)
            for number in range(min(max(affordable - 5, 0), VARIATIONS))
        ],
        _outcome(document, name, varied(recording, 1 / step), seed),
        _outcome(document, name, varied(recording, step), seed),
        [_outcome(explained(document, recording, rival), name, varied(recording, rival.work), seed) for rival in rivals],
    )


def _excerpt(document: ScenarioDocument, recording: Recording) -> tuple[ScenarioDocument, Recording] | None:
    """Blocks of a long recording, joined, and the scenario for them. None if it is short or if the scenario depends on the time."""
    arrivals = document.config["arrivals"]
    if recording.rows < 2 * EXCERPT_REQUESTS or document.actions or arrivals["part"] != "all" or arrivals["repeated"]:
        return None
    replayed = int(np.searchsorted(recording.arrival_ns, document.duration_ns * arrivals["speed_up"]))
    if replayed < 2 * EXCERPT_REQUESTS:
        return None
    each = EXCERPT_REQUESTS // EXCERPT_BLOCKS
    firsts = np.linspace(1, replayed - each, 8 * EXCERPT_BLOCKS).astype(np.int64)
    spans = (recording.arrival_ns[firsts + each - 1] - recording.arrival_ns[firsts]).reshape(EXCERPT_BLOCKS, -1)
    firsts = firsts.reshape(EXCERPT_BLOCKS, -1)[np.arange(EXCERPT_BLOCKS), spans.argmin(axis=1)]  # the busiest, which queue most
    rows = (firsts[:, None] + np.arange(each)).ravel()
    times = np.cumsum(recording.arrival_ns[rows] - recording.arrival_ns[rows - 1])
    columns = {role: column[rows] for role in REPLAYED if (column := getattr(recording, role)) is not None}
    short = replace(recording, **columns | {"arrival_ns": times - times[0], "duration_ns": None, "status": None, "failed": None})
    duration_s = min(short.span_ns / arrivals["speed_up"] // S + 1, document.duration_s)
    return document.model_copy(update={"duration_s": duration_s, "warm_up_s": 0.0}), short


def _latency(figure: str, value: float, runs: _Runs, fitted: Fitted) -> Figure:
    def logarithm(outcome: _Outcome) -> float:
        return log(outcome.latencies[figure])

    middle, base = median(map(logarithm, runs.plain + runs.exchanged * (fitted.unsure == 1.0))), logarithm(runs.plain[0])
    scatter = STANDARD_ERRORS * sqrt(fmean((logarithm(outcome) - middle) ** 2 for outcome in runs.exchanged or runs.plain))
    model = hypot(
        MODEL_ERROR[figure], VERDICT_ERROR.get(fitted.verdict or "", OTHER_VERDICT_ERROR), SHAPE_ERROR[figure] * (fitted.unsure == 1.0)
    )
    rivals = [0.0, *(logarithm(outcome) - base for outcome in runs.rivals)]
    below = hypot(scatter, model, max(base - logarithm(runs.less), 0.0)) - min(rivals)
    above = hypot(scatter, model, max(logarithm(runs.more) - base, 0.0)) + max(rivals)
    return Figure(value, value * exp(-max(below, middle - base)), value * exp(max(above, base - middle)) + NETWORK_MS)


def _failed(value: float, counts: list[float]) -> Figure:
    """The range of all runs, widened by two standard deviations. That of a count of rare events is its square root."""
    fewest, most = min(counts), max(counts)
    low = int(max(fewest - 2 * sqrt(fewest), 0))
    high = round(most + 2 * sqrt(most))
    return Figure(value, float(low), float(high))


def _doubts_about_fit(fitted: Fitted, recording: Recording) -> Iterator[Phrase]:
    rows, failed = recording.rows, recording.failures
    if fitted.foreign:
        yield Phrase(fit_notes.FOREIGN_SERVERS, count=fitted.foreign)
    if fitted.verdict != "good":
        yield Phrase(_UNCALIBRATED)
    if fitted.servers_from == "guessed":
        yield Phrase(_GUESSED_SERVERS)
    if fitted.workers_from == "guessed":
        yield Phrase(_GUESSED_WORKERS)
    if fitted.strategy_from == "guessed" and not fitted.named:
        yield Phrase(_GUESSED_STRATEGY)
    if fitted.unsure == 1.0:
        yield Phrase(_DISTRIBUTION_ONLY, remedy=Phrase(fit_notes.SERVER_FIELD))
    if fitted.disturbed or (failed is not None and np.count_nonzero(failed) > MAX_DISTURBED * rows):
        yield Phrase(_DISTURBED)
    if rows < MIN_REQUESTS:
        yield Phrase(_SHORT, least=MIN_REQUESTS)


def _doubts_about_scenario(document: ScenarioDocument, fitted: Fitted, recording: Recording) -> Iterator[Phrase]:
    config = document.config
    if document.actions:
        yield Phrase(_FAULTS)
    if fitted.servers and max(group["slots"] for group in config["servers"]) > max(group.workers for group in fitted.groups):
        yield Phrase(_MORE_WORKERS)
    strategy = config["strategy"]["name"]
    if strategy == "sticky_cookie" and document.proxy:
        if family(fitted.strategy or "") != "random":
            yield Phrase(_UNFITTED_COOKIE)
    elif is_hashing(strategy) and not (config.get("recorded_sources") and recording.hashed is not None):
        yield Phrase(_DRAWN_KEYS)


def _doubts_about_result(figures: Mapping[str, Figure], runs: _Runs, fitted: Fitted, whole: _Outcome) -> Iterator[Phrase]:
    base, p99 = runs.plain[0], figures["p99_ms"].value
    if not (whole.stable and runs.more.stable):
        yield Phrase(_NEARLY_OVERLOADED if whole.stable else _OVERLOADED)
    ratios = [1.0, *(rival.latencies["p99_ms"] / base.latencies["p99_ms"] for rival in runs.rivals)]
    if any(rival.stable != base.stable for rival in runs.rivals):
        yield Phrase(_RIVALS_ON_LOAD, remedy=fit_notes.remedy(fitted))
    elif max(ratios) > (1 + TRUSTED_WITHIN) * min(ratios):
        yield Phrase(_RIVALS, low=_number(p99 * min(ratios)), high=_number(p99 * max(ratios)), remedy=fit_notes.remedy(fitted))
    bounds = [(figures[name].low / figures[name].value, figures[name].high / figures[name].value) for name in LATENCIES]
    if any(low < 1 / (1 + TRUSTED_WITHIN) or high > 1 + TRUSTED_WITHIN for low, high in bounds):
        yield Phrase(_WIDE)
        rise = runs.more.latencies["p99_ms"] / base.latencies["p99_ms"] - 1
        if rise > TRUSTED_WITHIN / 2:
            yield Phrase(_SENSITIVE, more=f"{100 * (exp(STANDARD_ERRORS * fitted.work_error) - 1):.2g}", rise=f"{100 * rise:.0f}")


def _number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"
