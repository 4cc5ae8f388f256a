"""What an Experiment takes for granted, a sentence each, so that whoever reads its table knows what it means."""

from simulator.engine.words import N_
from simulator.judges.service import FAILURES_AT_MOST
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.plan import all_pairs, compared_axis, load_axis, needs_pilot, settles
from simulator.scenarios.experiments.replication import LEAST_SHARE, LEAST_SHARE_OF_LOSS
from simulator.scenarios.experiments.sizing import LOOK, looks
from simulator.scenarios.experiments.verdicts import objective_of
from simulator.scenarios.mistake import Phrase

SEEDS_ALIKE = N_("For each seed, all cells get the same arrivals and service times (common random numbers).")
INTERVALS = N_("Intervals are 95 % confidence intervals (Student's t) over independent seeds.")
ANOTHER_DAY = N_("Each seed resamples a day from blocks of the recording, keeping each block near its time of day. The number of blocks "
                 "is twice the cube root of the request count. Daily volume varies by up to 10 % in either direction.")
TOMORROW = N_("The intervals cover 95 % of the resampled days (Student's t). More seeds barely narrow them, because only one day was "
              "recorded. Results for a weekday do not apply to a Sunday.")
SAME_DAY = N_("Every seed replays the recording unchanged, so the intervals do not apply to other days.")
PERCENTILES = N_("Percentiles are computed from the pooled requests of all seeds and are accurate to 0.2 %. Their intervals come from "
                 "the per-seed percentiles.")
UNSTABLE = N_("A cell is unstable if its mean load exceeds the capacity of all servers, or of a server that gets a fixed share. It is "
              "also unstable if queues keep growing in at least two seeds and at least a fifth of all seeds. Unstable cells report no "
              "latency. Below that threshold, unstable seeds are counted but excluded from the latencies.")
LATENCY = N_("Latencies cover successful requests only; the rest count as failed.")
PILOT = N_("The warm-up period is discarded. MSER-5 (batches of 5) estimates it from the number of requests in the system during a "
           "pilot run of each cell, on a separate seed. At least {share} % of the run is discarded.")
PILOT_TOGETHER = N_("Cells that are compared use the same warm-up period: the longest found in their pilot runs.")
FROM_THE_START = N_("Each replication is measured from the start.")
WARM_UP_TOLD = N_("The first {seconds} s of each replication are discarded.")
SETTLES_NEVER = N_("Scheduled events (actions, a custom or recorded load curve, attacks) occur in every replication, so no steady state "
                   "is assumed: averages cover the whole measurement period.")
PAIRED = N_("Differences are paired by seed. Significance is tested at the 5 % level, with Holm correction across all pairs for each "
            "point and metric.")
LEADERS_ONLY = N_("There are too many values to compare every pair, so each value is compared only with the values that have the best "
                  "means.")
KNEE = N_("The knee is the tested load that maximises throughput / mean latency (Kleinrock's power).")
SERVED = N_("A load counts as sustained if all queues are stable and at most {most} % of requests fail.")
LARGEST = N_("The highest sustained load is the last tested load before the first one that is not sustained.")
MONOTONE = N_("Adding servers is assumed never to make results worse, so a binary search tests only some server counts.")
MORE_LOAD = N_("A higher load is assumed never to improve results, so a binary search tests only some loads.")
SHARE = N_("A request is on time if it succeeds within the latency threshold. Failed requests and all requests of an unstable seed "
           "count as late.")
LOOKS = N_("Each server count is tested after every {look} seeds, up to {most} times, at {confidence} % confidence per test (95 % "
           "overall). A count that is still undecided after all seeds is treated as insufficient.")
LOADS_LOOKED = N_("Each load is tested after every {look} seeds, up to {most} times, at {confidence} % confidence per test (95 % "
                  "overall). A load that is still undecided after all seeds is treated as too high.")
ONE_LOST = N_("One of these servers is down for the whole run: it crashes at the start, and at least {share} % of each run is discarded "
              "as warm-up.")
LOST = N_("{lost} of these servers are down for the whole run: they crash at the start, and at least {share} % of each run is discarded "
          "as warm-up.")
SEEDS_SAME = N_("All cells use the same seeds. Each replication is a complete run, and its metrics are taken at the end.")
NO_VALUE = N_("Means include only seeds that produced a value. A configuration with a missing value in any seed is not ranked on that "
              "metric.")
PROMISES = N_("All invariants are checked in every replication. Replications with a violation are counted and remain in the means.")
AMONG_BEST = N_("Configurations are ranked by their means. Those ranked above the first one that is significantly worse than another "
                "count as the best.")


def metric_assumptions(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    """The assumptions of a metric experiment."""
    ranked = () if compared_axis(document, plan) is None else (*_pairing(document, plan), AMONG_BEST)
    return [Phrase(sentence) for sentence in (SEEDS_SAME, INTERVALS, NO_VALUE, PROMISES, *ranked)]


def assumptions(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    """The assumptions of a latency experiment."""
    said = [Phrase(SEEDS_ALIKE), *_intervals(document), Phrase(LATENCY), Phrase(PERCENTILES), Phrase(UNSTABLE), _served(document, plan),
            *_warm_up(document, plan)]
    if plan["kind"] == "sizing":
        return said + _sizing(plan)
    if compared_axis(document, plan) is not None:
        said += map(Phrase, _pairing(document, plan))
    if load_axis(document, plan) is not None:
        said += [Phrase(LARGEST), Phrase(KNEE)]
    return said


def _pairing(document: ScenarioDocument, plan: dict) -> tuple[str, ...]:
    return (PAIRED,) if all_pairs(document, plan) else (PAIRED, LEADERS_ONLY)


def _served(document: ScenarioDocument, plan: dict) -> Phrase:
    objective = objective_of(document, plan)
    return Phrase(SERVED, most=f"{100 * (objective.failure_share if objective else FAILURES_AT_MOST):.6g}")


def _intervals(document: ScenarioDocument) -> list[Phrase]:
    ways = document.replays().values()
    if any(how.get("resampled") for how in ways):
        return [Phrase(ANOTHER_DAY), Phrase(TOMORROW)]
    return [Phrase(INTERVALS), Phrase(SAME_DAY)] if ways else [Phrase(INTERVALS)]


def _warm_up(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    if not needs_pilot(plan):
        told = Phrase(WARM_UP_TOLD, seconds=f"{plan['warm_up_s']:g}") if plan["warm_up_s"] else Phrase(FROM_THE_START)
        return [told] if settles(document) else [told, Phrase(SETTLES_NEVER)]
    lost = plan["sizing"] and plan["sizing"]["lost"]
    said = [Phrase(PILOT, share=f"{100 * (LEAST_SHARE_OF_LOSS if lost else LEAST_SHARE):g}")]
    return said + [Phrase(PILOT_TOGETHER)] if compared_axis(document, plan) is not None and plan["kind"] == "grid" else said


def _sizing(plan: dict) -> list[Phrase]:
    most, lost = len(looks(plan["seeds"])), plan["sizing"]["lost"]
    looked, monotone = (LOADS_LOOKED, MORE_LOAD) if plan["sizing"].get("largest") else (LOOKS, MONOTONE)
    said = [Phrase(SHARE), Phrase(looked, look=LOOK, most=most, confidence=f"{100 * (1 - 0.05 / most):.4g}"), Phrase(monotone)]
    share = f"{100 * LEAST_SHARE_OF_LOSS:g}"
    return [*said, Phrase(ONE_LOST, share=share) if lost == 1 else Phrase(LOST, lost=lost, share=share)] if lost else said
