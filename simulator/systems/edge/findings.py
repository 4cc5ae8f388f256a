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
    """Undelivered readings, then stale data."""
    yield from _observe_undelivered(run)
    yield from _observe_stale_data(run)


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


FINDINGS = Findings(counts=COUNTS, observe=observe, noun=TASK, operations="long")
