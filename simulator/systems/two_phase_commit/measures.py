"""What is measured: messages and forced writes for each transaction, times of doubt, of waiting and of deciding."""

from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.systems.two_phase_commit.messages import COMMITTING
from simulator.systems.two_phase_commit.tally import tally

MS = 1e6


def metrics(world) -> list[tuple]:
    """What the summary tells beside the usual; per transaction: per one that committed or aborted."""
    counted = tally(world)
    committed, aborted, undecided = counted.outcomes()
    sent = world.sent_kinds()
    messages = sum(sent[message.__name__] for message in COMMITTING)
    return [
        ("committed", N_("Transactions committed"), committed, ""),
        ("aborted", N_("Transactions aborted"), aborted, ""),
        ("undecided", N_("Transactions undecided at the end"), undecided, ""),
        ("messages", N_("Commit protocol messages per transaction"), _mean(messages, committed + aborted), ""),
        ("forced", N_("Forced writes per transaction"), _mean(world.counts.forced, committed + aborted), ""),
        ("decide_ms", N_("Mean time from Prepare to decision"), counted.voting.mean_ms, "ms"),
        ("doubt_ms", N_("Mean time in doubt"), counted.doubt.mean_ms, "ms"),
        ("longest_doubt_ms", N_("Longest time in doubt (resolved)"), counted.doubt.longest_ns / MS if counted.doubt.count else None, "ms"),
        ("open_doubt_ms", N_("Longest time in doubt (unresolved)"), longest_doubt_s(world) * 1000, "ms"),
        ("lock_wait_ms", N_("Mean lock wait per participant"), _mean(counted.lock_wait.total_ns / MS, counted.branches), "ms"),
        ("in_doubt", N_("In doubt at the end"), doubting(world), ""),
        ("waiting", N_("Waiting for locks at the end"), waiting(world), ""),
    ]


def _mean(total: float, count: int) -> float | None:
    return total / count if count else None


def doubting(world) -> int:
    """Branches in doubt now, on nodes that are down too: the locks of these come back with them."""
    return sum(len(node.in_doubt) for node in world.of("participant") if node.state != "removed")


def waiting(world) -> int:
    """Branches that wait for a lock now."""
    return sum(len(node.waiting) for node in world.of("participant") if node.state in ("up", "paused"))


def longest_doubt_s(world) -> float:
    """How long the oldest doubt has lasted, in s; 0 while nobody is in doubt."""
    doubt = tally(world).doubt
    ages_ns = [doubt.age_ns(node.id, txn) for node in world.of("participant") if node.state != "removed" for txn in node.in_doubt]
    return max(ages_ns, default=0) / 1e9


MEASURES = (
    Measure("metrics.committed", better=1, grows=True), Measure("metrics.aborted", better=-1, grows=True),
    Measure("metrics.longest_doubt_ms", better=-1), Measure("metrics.open_doubt_ms", better=-1), Measure("metrics.undecided", better=-1),
    Measure("metrics.in_doubt", better=-1), Measure("metrics.waiting", better=-1),
)

GAUGES = {
    "in_doubt": (N_("In doubt"), "", doubting),
    "waiting": (N_("Waiting for locks"), "", waiting),
    "oldest_doubt_s": (N_("Age of oldest in-doubt transaction"), "s", longest_doubt_s),
}
