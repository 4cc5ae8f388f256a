"""What an Experiment takes for granted, a sentence each, so that whoever reads its table knows what it means."""

from simulator.engine.words import N_
from simulator.judges.ordering import MARGIN
from simulator.judges.service import MAX_ERROR_RATE
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.plan import all_pairs, compared_axis, load_axis, needs_pilot, settles
from simulator.scenarios.replication import LEAST_SHARE, LEAST_SHARE_OF_LOSS
from simulator.studies.experiment.sizing import LOOK, looks
from simulator.studies.experiment.verdict.verdicts import objective_of
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.variation import replays_service_times

SEEDS_ALIKE = N_("For each seed, all configurations get the same arrivals and service times (common random numbers).")
INTERVALS = N_("Intervals are 95 % confidence intervals (Student's t) over independent seeds.")
ANOTHER_DAY = N_("Each seed generates new traffic by resampling blocks of the recording (block bootstrap). Each block stays near its "
                 "original position. The number of blocks is twice the cube root of the request count. The total volume varies by up "
                 "to 10 % in either direction.")
TOMORROW = N_("The intervals cover 95 % of the resampled recordings (Student's t). More seeds barely narrow them, because all seeds "
              "draw on the same recording. The results apply only to periods with traffic like the recorded one.")
SAME_DAY = N_("Every seed replays the recording unchanged, so the intervals do not apply to other periods.")
FITTED = N_("If the service times were estimated from the log, each seed also varies them within the uncertainty of that fit, and half of "
            "the seeds use any rival explanations of the log. The intervals include this uncertainty, which more seeds do not reduce.")
PERCENTILES = N_("Percentiles are computed from the pooled requests of all seeds and are accurate to 0.2 %. Their intervals come from "
                 "the per-seed percentiles.")
UNSTABLE = N_("A configuration is unstable if its mean load exceeds the total server capacity, or overloads a server that gets a fixed "
              "share of the requests. It is also unstable if queues keep growing in at least two seeds and at least a fifth of all "
              "seeds. No latency is reported for an unstable configuration. If fewer seeds are unstable, they are counted but excluded "
              "from the latency statistics.")
LATENCY = N_("Latency statistics include only successful requests. All other requests count as failed.")
PILOT = N_("The warm-up period is discarded. Its length is estimated with the MSER-5 rule (batches of 5) from the number of requests in "
           "the system during a pilot run of each configuration, which uses a separate seed. At least {share} % of the run is "
           "discarded.")
PILOT_TOGETHER = N_("Configurations that are compared with each other use the same warm-up period: the longest found in their pilot runs.")
FROM_THE_START = N_("Each replication is measured from the start, with no warm-up period.")
WARM_UP_TOLD = N_("The first {seconds} s of each replication are discarded.")
SETTLES_NEVER = N_("Scheduled events (actions, a custom or recorded load curve, attacks) occur in every replication, so no steady state "
                   "is assumed: averages cover the whole measurement period.")
PAIRED = N_("Differences are paired by seed. Significance is tested at the 5 % level, with Holm correction across all pairs for each "
            "point and metric.")
LEADERS_ONLY = N_("There are too many configurations to compare every pair, so each is compared only with those that have the best means.")
KNEE = N_("The knee is the tested load with the highest ratio of throughput to mean latency (Kleinrock's power metric).")
SERVED = N_("A configuration is within the error limit if at most {most} % of its requests fail.")
LARGEST = N_("A load counts as the highest stable one, or the highest within the error limit or SLO, only if all lower tested loads are too.")
MONOTONE = N_("The binary search tests only some server counts. It assumes that adding servers never makes the results worse.")
MORE_LOAD = N_("The binary search tests only some loads. It assumes that a higher load never improves the results.")
SHARE = N_("A request is on time if it succeeds within the latency threshold. Failed requests count as late, as do all requests in a "
           "replication whose queues keep growing.")
LOOKS = N_("For each server count, a statistical test is run after every {look} seeds, up to {most} times, at {confidence} % confidence "
           "per test (95 % overall). If the result is still inconclusive after all seeds, that server count is treated as "
           "insufficient.")
LOADS_LOOKED = N_("For each load, a statistical test is run after every {look} seeds, up to {most} times, at {confidence} % confidence "
                  "per test (95 % overall). If the result is still inconclusive after all seeds, that load is treated as too high.")
ONE_LOST = N_("One of these servers is down for the whole run: it crashes at the start, and at least {share} % of each run is discarded "
              "as warm-up.")
LOST = N_("{lost} of these servers are down for the whole run: they crash at the start, and at least {share} % of each run is discarded "
          "as warm-up.")
SEEDS_SAME = N_("All configurations use the same seeds. Each replication is a complete run, and its metrics are taken at the end.")
NO_VALUE = N_("The mean of a metric includes only the seeds that produced a value for it. If any seed produced no value, the "
              "configuration cannot win on that metric.")
PROMISES = N_("All invariants are checked in every replication. Replications that violate an invariant are counted, and their results "
              "are still included in the means.")
AMONG_BEST = N_("One configuration is better than another if it is clearly ahead in a client measure and behind in none. Clearly means by "
                "more than {margin} % and more than the 95 % interval of the paired difference.")


def metric_assumptions(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    """The assumptions of a metric experiment."""
    ranked = () if compared_axis(document, plan) is None else _pairing(document, plan)
    return [*map(Phrase, (SEEDS_SAME, INTERVALS, NO_VALUE, PROMISES)), *ranked]


def assumptions(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    """The assumptions of a latency experiment."""
    said = [Phrase(SEEDS_ALIKE), *_intervals(document), *_fit(document), Phrase(LATENCY), Phrase(PERCENTILES), Phrase(UNSTABLE),
            _served(document, plan), *_warm_up(document, plan)]
    if plan["kind"] == "sizing":
        return said + _sizing(plan)
    if compared_axis(document, plan) is not None:
        said += _pairing(document, plan)
    if load_axis(document, plan) is not None:
        said += [Phrase(LARGEST), Phrase(KNEE)]
    return said


def _pairing(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    tests = (PAIRED,) if all_pairs(document, plan) else (PAIRED, LEADERS_ONLY)
    return [Phrase(AMONG_BEST, margin=f"{100 * MARGIN:g}"), *map(Phrase, tests)]


def _served(document: ScenarioDocument, plan: dict) -> Phrase:
    objective = objective_of(document, plan)
    return Phrase(SERVED, most=f"{100 * (objective.failure_share if objective else MAX_ERROR_RATE):.6g}")


def _intervals(document: ScenarioDocument) -> list[Phrase]:
    ways = document.replays().values()
    if any(how.get("resampled") for how in ways):
        return [Phrase(ANOTHER_DAY), Phrase(TOMORROW)]
    return [Phrase(INTERVALS), Phrase(SAME_DAY)] if ways else [Phrase(INTERVALS)]


def _fit(document: ScenarioDocument) -> list[Phrase]:
    return [Phrase(FITTED)] if replays_service_times(document) else []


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
