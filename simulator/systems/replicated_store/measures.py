"""What is measured: staleness, refusals, divergence, and what repairs cost."""

from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.parts.availability import at_least, nines, steady
from simulator.parts.quorum import majority
from simulator.parts.run_totals import run_totals
from simulator.systems.replicated_store.history import RUNNING, divergent, past
from simulator.systems.replicated_store.transactions.isolation import watch


def metrics(world) -> list[tuple]:
    """What the summary tells beside the usual."""
    counts, ages = past(world).counts, past(world).ages
    operations = world.operations
    over = [one for one in operations if one.outcome is not None]
    answered = sum(one.outcome == "ok" for one in over) / len(over) if over else None
    totals = run_totals(world)
    return [
        ("availability", N_("Availability (fraction of operations that succeed)"), answered, ""),
        ("nines", N_("Nines of availability"), nines(answered), ""),
        ("majority_up", N_("Majority uptime (fraction of time)"), majority_up(world), ""),
        ("majority_nines", N_("Majority uptime, in nines"), nines(majority_up(world)), ""),
        ("majority_computed", N_("Majority uptime, predicted from MTBF and MTTR"), computed(world.options), ""),
        ("stale", N_("Stale reads"), stale_reads(world), ""),
        ("stale_share", N_("Fraction of stale reads, among reads that follow a write"), sum(stale for _age, stale in ages) / len(ages) if ages else None, ""),
        ("missed", N_("Reads that violate causality"), counts["missed"] if past(world).ordered else None, ""),
        ("refused", N_("Rejected or timed-out operations"), counts["refused"], ""),
        ("lost", N_("Acknowledged writes that a new leader is missing"), len(past(world).lost), ""),
        ("divergent", N_("Divergent keys at the end"), known_divergent(world), ""),
        ("repaired", N_("Read repairs sent"), totals["repaired"], ""),
        ("mended", N_("Keys repaired by anti-entropy"), totals["mended"], ""),
        ("given", N_("Hints delivered"), totals["given"], ""),
        *(_between_transactions(world) if world.options.replication.name == "transactions" else ()),
        *((f"stale_{age}", title, share_stale(ages, *AGES_MS[age]), "") for age, title in AGE_TITLES.items()),
    ]


def stale_reads(world) -> int | None:
    """None for transactions, whose reads only the transaction checker examines."""
    return None if world.options.replication.name == "transactions" else past(world).counts["stale"]


def known_divergent(world) -> int | None:
    """None while fewer than two of several replicas are running: there is nothing to compare."""
    running = [node.state in RUNNING for node in world.playing["replica"]]
    return divergent(world) if all(running) or sum(running) >= 2 else None


def _between_transactions(world) -> list[tuple]:
    """What transactions did to each other, whether their isolation level allows it or not."""
    counts = watch(world).counts
    return [("lost_updates", N_("Lost updates"), counts["lost_update"], ""), ("write_skews", N_("Write skew anomalies"), counts["write_skew"], "")]


AGES_MS = {"at_once": (0, 1), "1_ms": (1, 2), "2_ms": (2, 5), "5_ms": (5, 10), "10_ms": (10, 1e12)}
AGE_TITLES = {
    "at_once": N_("Fraction of stale reads, up to 1 ms after the latest write was acknowledged"), "1_ms": N_(
        "Fraction of stale reads, 1 to 2 ms after the latest write was acknowledged"),
    "2_ms": N_("Fraction of stale reads, 2 to 5 ms after the latest write was acknowledged"), "5_ms": N_(
        "Fraction of stale reads, 5 to 10 ms after the latest write was acknowledged"),
    "10_ms": N_("Fraction of stale reads, over 10 ms after the latest write was acknowledged"),
}


def share_stale(ages: list[tuple[int, int]], from_ms: float, until_ms: float) -> float | None:
    """Of reads that began so long after the last write of their key was acknowledged, the share that missed it."""
    from_ns, until_ns = from_ms * 1e6, until_ms * 1e6
    within = [stale for age, stale in ages if from_ns <= age < until_ns]
    return sum(within) / len(within) if within else None


def majority_up(world) -> float | None:
    """The share of the time so far in which more than half of the replicas were up."""
    found = past(world)
    found.look_who_is_up(world)
    total = sum(found.up_ns.values())
    enough = sum(ns for count, ns in found.up_ns.items() if count >= majority(world.options.replicas))
    return enough / total if total else None


def computed(options) -> float | None:
    """The chance that a majority is up, where each replica is up with probability mtbf / (mtbf + mttr), for itself."""
    if options.mtbf_s is None:
        return None
    return at_least(majority(options.replicas), options.replicas, steady(options.mtbf_s, options.mttr_s))


MEASURES = (
    *(Measure(f"metrics.{key}", better=-1, grows=True) for key in ("stale", "missed", "refused", "lost", "lost_updates", "write_skews")),
    Measure("metrics.divergent", better=-1), *(Measure(f"metrics.{key}", grows=True) for key in ("repaired", "mended", "given")),
)

GAUGES = {
    "stale": (N_("Stale reads so far"), "", stale_reads),
    "refused": (N_("Rejected or timed out so far"), "", lambda world: past(world).counts["refused"]),
    "divergent": (N_("Divergent keys"), "", known_divergent),
    "up": (N_("Replicas up"), "", lambda world: [node.state for node in world.playing["replica"]].count("up")),
}
