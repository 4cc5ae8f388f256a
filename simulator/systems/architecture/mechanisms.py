"""The findings that say which of an architecture's mechanisms was at work. All are notes: what clients got decides the verdict."""

from collections.abc import Iterator

from simulator.engine.clock import S
from simulator.engine.findings import LOAD_PROBLEMS, WHILE_SERVING, Duration, FinishedRun, Observation, Share, Text, plural
from simulator.engine.metrics.timeline import Effect, list_effects
from simulator.engine.words import N_
from simulator.judges.cold_cache import observe_cold_cache
from simulator.judges.thresholds import SERIOUS_REQUESTS
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.results.result_types import read_summary

SHORT_CIRCUITS = (
    N_("an open circuit breaker made {count} call to {name} fail fast"),
    N_("an open circuit breaker made {count} calls to {name} fail fast"),
)
RETRIED = (
    N_("an instance of {name} crashed, and its callers made {count} retry"),
    N_("an instance of {name} crashed, and its callers made {count} retries"),
)
RESTARTED = (
    N_("a failed liveness probe restarted an instance of {name}"),
    N_("failed liveness probes restarted instances of {name} {count} times"),
)
LOOP = N_("liveness probes restarted {name} {count} times (restart loop)")
QUEUES = N_("Probes queue with the calls, so an overloaded instance fails them too.")
REMOVED = (
    N_("a failed readiness probe took an instance of {name} out of rotation"),
    N_("readiness probes took instances of {name} out of rotation {count} times"),
)


def observe_mechanisms(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The most telling first."""
    stores_keys = any(part.kind == "cache" and part.hit_share is None for part in run.options.parts)
    flushes_ns = [action.at_ns for action in run.actions if action.kind == "flush" and stores_keys]
    yield from _observe_failed_probes(run)
    yield from map(_describe_failover, list_effects(run.timeline, "failover"))
    yield from map(_describe_short_circuits, list_effects(run.timeline, "short_circuits")[:1])
    yield from map(_describe_retries, list_effects(run.timeline, "retries"))
    yield from _observe_masked_crash(run)
    yield from observe_cold_cache(run, flushes_ns, N_("cache hits fell from {before} to {after} after the flush"))
    yield from _observe_slow_instance(run)
    yield from _observe_attackers(run)
    yield from _observe_cold_starts(run)


def _observe_failed_probes(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Their effect outlasts the last failed probe, so they have no window."""
    looping = {effect["name"] for effect in list_effects(run.timeline, "restart_loop")}
    for kind, forms in (("liveness_restarts", RESTARTED), ("readiness_removals", REMOVED)):
        for effect in list_effects(run.timeline, kind):
            name, count = effect["name"], effect["value"]
            claim = plural(count, forms, name=name)
            if kind == "liveness_restarts" and name in looping:
                claim = plural(count, (LOOP, LOOP), name=name)
            details = [Text(N_("The probe first reached its failure threshold at {time}."), time=Duration(effect["from_ns"])), Text(QUEUES)]
            evidence: dict[str, float | str] = {"component": name, "count": count}
            yield Observation(
                kind, "note", claim, details, evidence=evidence, at_ns=effect["from_ns"], extends_headline=(*LOAD_PROBLEMS, "keeps_up")
            )


def _describe_failover(effect: Effect) -> Observation:
    claim = Text(N_("the primary {old} failed over to {new}"), old=effect["name"], new=effect["other"])
    evidence, window = {"old": effect["name"], "new": effect["other"]}, (effect["from_ns"], effect["until_ns"])
    return Observation("new_primary", "note", claim, evidence=evidence, window=window, extends_headline=(*LOAD_PROBLEMS, "keeps_up"))


def _describe_short_circuits(effect: Effect) -> Observation:
    claim = plural(effect["value"], SHORT_CIRCUITS, name=effect["name"])
    evidence: dict[str, float | str] = {"component": effect["name"], "count": effect["value"]}
    return Observation("short_circuits", "note", claim, evidence=evidence, extends_headline=WHILE_SERVING)


def _describe_retries(effect: Effect) -> Observation:
    claim = N_("with retries, there were {calls} calls to {name} per request")
    return Observation(
        "retry_amplification",
        "note",
        Text(claim, calls=round(effect["value"], 1), name=effect["name"]),
        [Text(N_("That is the ratio from {start} to {end}."), start=Duration(effect["from_ns"]), end=Duration(effect["until_ns"]))],
        evidence={"component": effect["name"], "calls_per_request": effect["value"]},
        window=(effect["from_ns"], effect["until_ns"]),
        extends_headline=(*LOAD_PROBLEMS, "keeps_up"),
    )


def _observe_masked_crash(run: FinishedRun[Config]) -> Iterator[Observation]:
    """An instance of a component crashed, calls to the component were retried, and no request failed."""
    crashed = {action.target.rpartition("-")[0] for action in run.actions if action.kind == "crash"}
    for effect in list_effects(run.timeline, "retried"):
        if effect["name"] in crashed and not run.totals.failed:
            evidence: dict[str, float | str] = {"component": effect["name"], "count": effect["value"]}
            claim = plural(effect["value"], RETRIED, name=effect["name"])
            yield Observation("masked_crash", "note", claim, evidence=evidence, extends_headline=("keeps_up",))
            return


def _observe_slow_instance(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The request types whose latency rose most and least. Only successes have one, so it explains no failures."""
    effects = list_effects(run.timeline, "latency")
    if not effects:
        return
    rises = sorted((effect["value"] / effect["before"], effect["other"]) for effect in effects)
    (least, spared), (most, affected), first = rises[0], rises[-1], effects[0]
    if rises[1:]:
        template = N_("while {name} was slow, {affected} took {most}× as long and {spared} {least}×")
    elif len(read_summary(run.raw)["requests"]) > 1:
        template = N_("while {name} was slow, {affected} took {most}× as long")
    else:
        template = N_("while {name} was slow, requests took {most}× as long")
    detail = N_("That compares the mean latency from {start} to {end} with that before.")
    yield Observation(
        "slow_instance",
        "note",
        Text(template, name=first["name"], affected=affected, most=f"{most:,.1f}", spared=spared, least=f"{least:,.1f}"),
        [Text(detail, start=Duration(first["from_ns"]), end=Duration(first["until_ns"]))],
        evidence={"instance": first["name"], "most": most, "least": least},
        window=(first["from_ns"], first["until_ns"]),
        extends_headline=("keeps_up",),
    )


def _observe_attackers(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Attackers finished more requests than legitimate clients."""
    everyone = read_summary(run.raw)["operations"]
    finished, legitimate = everyone["ok"] + everyone["fail"], run.totals.ok + run.totals.failed
    if "users" in run.raw and finished > 2 * legitimate:
        share = 1 - legitimate / finished
        claim = Text(N_("attackers sent {share} of the finished requests"), share=Share(share, 0))
        yield Observation("attack_traffic", "note", claim, evidence={"share": share}, extends_headline=WHILE_SERVING)


def _observe_cold_starts(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The function with the highest share, if that reaches its p99. The metric includes the warm-up, so a run with one is left out."""
    share, name = max(((run.metric(f"{part.name}_cold") or 0, part.name) for part in run.options.functions), default=(0, ""))
    if share >= SERIOUS_REQUESTS and run.raw.get("span_s") == run.end_ns / S:
        claim = Text(N_("{share} of the invocations of {name} had a cold start"), share=Share(share), name=name)
        evidence: dict[str, float | str] = {"component": name, "share": share}
        yield Observation("cold_starts", "note", claim, evidence=evidence, extends_headline=("keeps_up",))
