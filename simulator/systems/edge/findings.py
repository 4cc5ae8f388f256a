"""What the report of a run says about edge computing: readings that were lost or not delivered, and stale data."""

from collections.abc import Iterator

from simulator.engine.clock import S
from simulator.engine.findings import Count, Duration, Findings, FinishedRun, Noun, Observation, Text, find_episode, plural
from simulator.engine.words import N_
from simulator.systems.edge.config import Config

UNDELIVERED = 0.1
"""The share of all readings from which those that are still queued at the end are a warning. Twice as many are a failure."""
STALE_FACTOR, MIN_STALE_S = 6, 10
"""Data is stale at this multiple of its usual greatest age, or after a third of the run, but never before this age."""
COUNTS = (
    Count("ever_broken", "failure", (N_("{count} device broken by an update"), N_("{count} devices broken by an update")), "broken"),
    Count("dropped", "failure", (N_("{count} dropped reading"), N_("{count} dropped readings")), "dropped"),
    Count("changes_lost", "failure", (N_("{count} lost write"), N_("{count} lost writes"))),
    Count("lost", "warning", (N_("{count} reading lost in transit"), N_("{count} readings lost in transit")), "lost"),
    Count("twice", "warning", (N_("{count} duplicate reading"), N_("{count} duplicate readings")), "twice"),
    Count("false_wills", "warning", (N_("{count} will message for a live device"), N_("{count} will messages for live devices"))),
)
TASK = Noun(N_("task"), (N_("{count} task"), N_("{count} tasks")))


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Undelivered readings, stale data, and the mechanisms that were at work."""
    yield from _observe_undelivered(run)
    yield from _observe_stale_data(run)
    yield from _observe_buffering(run)
    yield from _observe_wills(run)
    yield from _observe_placement(run)


def _observe_undelivered(run: FinishedRun[Config]) -> Iterator[Observation]:
    share, readings = (run.metric("queued") or 0) / (run.metric("made") or 1), run.gauge("readings_queued")
    if share < UNDELIVERED or not readings:
        return
    count = readings[-1][1]
    label = plural(count, (N_("{count} undelivered reading"), N_("{count} undelivered readings")))
    since_ns = max((at_ns for at_ns, queued in readings if not queued), default=0)
    yield Observation(
        "final_state",
        "failure" if share >= 2 * UNDELIVERED else "warning",
        Text(N_("the run ended with {what}"), what=label),
        [Text(N_("There were none at {time}."), time=Duration(since_ns))] if since_ns else [],
        label,
        amount=count,
        lasts=True,
        metric="queued",
        gauge="readings_queued",
        evidence={"gauge": "readings_queued", "count": count},
        window=(since_ns, run.end_ns),
    )


def _observe_stale_data(run: FinishedRun[Config]) -> Iterator[Observation]:
    ages = run.gauge("oldest")
    usual_s = sorted(age_s for _at_ns, age_s in ages)[len(ages) // 10] if ages else 0
    limit_s = min(STALE_FACTOR * usual_s, run.end_ns / S / 3)
    episode = find_episode(ages, max(MIN_STALE_S, 1.5 * run.options.readings.every_s, limit_s))
    if episode is None:
        return
    has_ended, age = episode.last_ns < run.end_ns, Duration(episode.peak * S)
    has_fallen = any(at_ns > episode.last_ns and age_s < episode.peak / 2 for at_ns, age_s in ages)
    fresh = [Text(N_("Fresh readings arrived again afterwards."))] if has_fallen else []
    yield Observation(
        "stale_data",
        "warning" if has_ended else "failure",
        Text(N_("the region's data was up to {age} old at {time}"), age=age, time=Duration(episode.peak_ns)),
        fresh if has_ended else [Text(N_("Data was still stale when the run ended."))],
        Text(N_("data up to {age} old"), age=age),
        amount=episode.peak,
        metric="age_s",
        gauge="oldest",
        evidence={"age_s": episode.peak, "ended": has_ended},
        window=(episode.first_ns, episode.last_ns),
        at_ns=episode.peak_ns,
    )


def _observe_buffering(run: FinishedRun[Config]) -> Iterator[Observation]:
    """An uplink was cut, and yet every reading was delivered."""
    peak = run.metric("spool_most")
    if not (peak and run.metric("delivered_share") == 1 and any(action.kind == "cut_uplink" for action in run.actions)):
        return
    forms = N_("a site buffered {count} message, losing no reading"), N_("a site buffered {count} messages, losing no reading")
    yield Observation("buffering", "note", plural(peak, forms), evidence={"peak": peak}, extends_headline=("stale_data", "no_violation"))


def _observe_wills(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Will messages were published, all for devices that were down."""
    count = run.metric("wills")
    if count and run.metric("false_wills") == 0:
        forms = N_("{count} will message reported a failed device"), N_("{count} will messages reported failed devices")
        yield Observation("wills", "note", plural(count, forms), evidence={"count": count}, extends_headline=("stale_data", "no_violation"))


def _observe_placement(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Tasks ran in more than one kind of place."""
    counts = {place: run.metric(f"tasks_{place}") or 0 for place in ("cloud", "edge", "device")}
    if run.totals.ok and sum(map(bool, counts.values())) > 1:
        claim = Text(N_("tasks ran in the cloud ({cloud}), at the edge ({edge}) and on devices ({device})"), **counts)
        yield Observation("placement", "ok", claim, metric="task_ms", evidence=counts)


FINDINGS = Findings(counts=COUNTS, observe=observe, noun=TASK, operations="long")
