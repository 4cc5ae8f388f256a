"""What an Experiment takes for granted, a sentence each, so that whoever reads its table knows what it means."""

from simulator.engine.words import N_
from simulator.judges.service import FAILURES_AT_MOST
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.plan import all_pairs, compared_axis, load_axis, needs_pilot, settles
from simulator.scenarios.experiments.replication import LEAST_SHARE, LEAST_SHARE_OF_LOSS
from simulator.scenarios.experiments.sizing import LOOK, looks
from simulator.scenarios.experiments.verdicts import objective_of
from simulator.scenarios.mistake import Phrase

SEEDS_ALIKE = N_("All cells get the same arrivals and the same demands, seed by seed (common random numbers).")
INTERVALS = N_("Intervals are Student's t with 95 % confidence, over independent seeds.")
ANOTHER_DAY = N_("Each seed is another day, put together from pieces of the recording that stay near their time of day. There are twice as many "
                 "pieces as the cube root of its requests. Days differ: each has up to 10 % more or fewer requests.")
TOMORROW = N_("Of 100 such days, 95 lie within the intervals (Student's t). More seeds hardly make them narrower, because only one day "
              "was recorded. A weekday says nothing about a Sunday.")
SAME_DAY = N_("Every seed replays the recording as it is: the intervals say nothing about another day.")
PERCENTILES = N_("Percentiles are those of all seeds' requests together, right to 0.2 %; their intervals come from the seeds' own percentiles.")
UNSTABLE = N_("A cell is unstable where on average more work arrives than all servers, or one that gets a fixed share of it, can do; else where the queues of two of its seeds grow, or of a fifth of them, whichever is more: then it has no latency. Fewer are left out of the latencies and counted.")
LATENCY = N_("Latencies are of requests that were answered; the others are counted as failed.")
PILOT = N_("What the beginning distorts is left out: MSER-5 (batches of 5) finds it in the requests in the system of a pilot run of each cell, "
           "whose seed is not measured; at least {share} % of the run.")
PILOT_TOGETHER = N_("Cells that are compared leave out the same span: the longest that any of their pilot runs calls for.")
FROM_THE_START = N_("Each replication is measured from the start.")
WARM_UP_TOLD = N_("The first {seconds} s of each replication are left out.")
SETTLES_NEVER = N_("What happens at set times (actions, a drawn or recorded load, an attack) happens in every replication, so the system "
                   "is not assumed to settle: averages cover all that follows.")
PAIRED = N_("Differences are paired by seed; what is called significant is so at 5 % for all pairs of one point and one measure together (Holm).")
LEADERS_ONLY = N_("There are too many values to compare every pair, so each is compared only with those that have the best means.")
KNEE = N_("The knee is the load at which throughput / mean latency, Kleinrock's power, is largest among the loads that were tried.")
SERVED = N_("A load is served where no queue keeps growing and at most {most} % of the requests go unanswered.")
LARGEST = N_("The largest load that is served is the last one before the first that is not, among those that were tried.")
MONOTONE = N_("More servers are assumed never to be worse, so bisection tries only some numbers.")
MORE_LOAD = N_("More load is assumed never to be easier, so bisection tries only some loads.")
SHARE = N_("A request counts as answered in time if its answer came within the limit; failed ones do not, nor does any of a seed that is unstable.")
LOOKS = N_("A number of servers is looked at after every {look} seeds, at most {most} times, each time with {confidence} % confidence, "
           "which makes 95 % together; undecided after all seeds counts as not enough.")
LOADS_LOOKED = N_("A load is looked at after every {look} seeds, at most {most} times, each time with {confidence} % confidence, "
                  "which makes 95 % together; undecided after all seeds counts as too much.")
ONE_LOST = N_("One of these servers is down all the time: it crashes at the very beginning, and at least {share} % of each run is left out.")
LOST = N_("{lost} of these servers are down all the time: they crash at the very beginning, and at least {share} % of each run is left out.")
SEEDS_SAME = N_("All cells are run with the same seeds. Each replication is a whole run, and its numbers are those at its end.")
NO_VALUE = N_("A mean is of the seeds that have a value. A choice that lacks one in some seed is not ranked in that metric.")
PROMISES = N_("Every promise of the system is watched in every replication. Those that break one are counted, and stay in the means.")
AMONG_BEST = N_("The best are the choices with the best means, down to the first one that is significantly worse than another.")


def assumptions(document: ScenarioDocument, plan: dict) -> list[Phrase]:
    """The sentences that hold for this Experiment."""
    if document.facts.experiment_metrics:
        ranked = () if compared_axis(document, plan) is None else (*_pairing(document, plan), AMONG_BEST)
        return [Phrase(sentence) for sentence in (SEEDS_SAME, INTERVALS, NO_VALUE, PROMISES, *ranked)]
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
