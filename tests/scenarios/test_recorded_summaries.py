"""The summaries of short runs are as recorded. A digest covers only the trace, not the metrics, verdicts and checks derived from it."""

from pathlib import Path

import pytest

from simulator.scenarios import play
from simulator.scenarios.size import expected_work
from simulator.scenarios.warnings import setup_warnings
from simulator.studies.hunt.search import expected_events, usual_rate
from tests.builtin import builtin, systems
from tests.readable import checksum, outline, sections
from tests.recorded_text import assert_as_recorded

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
SCENARIOS = """
    crash-with-two-choices one-slow-server bounded-queues closed-or-open a-cache-in-front
    architecture-account-limit architecture-outbox architecture-social-post architecture-hidden-outage
    edge-bug-to-find edge-where-tasks-run edge-everyday edge-two-sites-one-value edge-qos-2-forgot edge-roaming
    federated-old-answer federated-masked-sum
    mapreduce-two-attempts mapreduce-slow-disk mapreduce-lost-output mapreduce-mean-combiner mapreduce-out-of-reach
    mapreduce-crashing-record mapreduce-master-dies
    multi-paxos-gap multi-paxos-duel multi-paxos-stale-reads paxos-lost-disk paxos-bug paxos-duel paxos-learner paxos-flexible
    raft-figure-8-broken raft-membership raft-lease-and-clock raft-split-vote raft-stale-read
    log-high-watermark log-group-lost-work log-group-slow-handler log-isolated-leader log-last-replica log-late-write
    store-split-brain store-eventual store-write-skew store-nines store-cut-consistent
    hdfs-pipeline hdfs-missing-fence hdfs-safe-mode hdfs-balancer record-append
    commit-three-phase-cut-in-two commit-heuristic-damage commit-one-transaction
""".split()  # noqa: SIM905


@pytest.mark.parametrize("key", SCENARIOS)
def test_summary(pytestconfig, key):
    run = play.prepare(builtin()[key], keep=False)
    run.rush()
    assert_as_recorded(
        pytestconfig, FOLDER / f"summary-{key}.txt", outline(run.summary(), rows=40 if builtin()[key].facts.kernel == "actors" else 5)
    )


def estimates(document, is_brief):
    facts = document.facts
    found = {"work": float(expected_work(document, document.deeds(), {})), "warnings": setup_warnings(document)}
    if facts.admission.costs:
        costs = list(facts.admission.costs(document.options, document.duration_ns, {}))
        found["costs"] = f"{len(costs)}, checksum {checksum(costs)}" if is_brief else costs
    if facts.admission.parse_estimate:
        found["released estimate"] = facts.admission.parse_estimate(document.options, document.duration_ns, {})
    if facts.kernel == "actors":
        found |= {"events": float(expected_events(document)), "faults per s": usual_rate(document)}
    return found


@pytest.mark.parametrize("system", systems())
def test_size_and_cost_estimates(pytestconfig, system):
    documents = {key: document for key, document in builtin().items() if document.system == system}
    first = next(iter(documents))
    rows = [{"scenario": key} | estimates(document, is_brief=True) for key, document in documents.items()]
    parts = {first: estimates(documents[first], is_brief=False), "all scenarios": rows}
    assert_as_recorded(pytestconfig, FOLDER / f"estimates-{system}.txt", sections(parts, rows=len(rows)))
