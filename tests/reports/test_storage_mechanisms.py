"""The headlines of logs, stores and file systems name a mechanism that was at work, and no report names one that was not."""

import pytest

from simulator.reports.model import Report
from simulator.reports.run import run_report
from simulator.scenarios import library
from simulator.scenarios.document import bare, parse, with_config
from tests.reports.claims import false_claims
from tests.reports.claims_trace import Trace
from tests.reports.recorded_branch import record

pytestmark = pytest.mark.proof

FEW_RECORDS = {"producers": {"between": {"law": "constant", "delay_ms": 500.0}}}
CASES = {
    "poll_timeout": ("log-group-slow-handler", "max.poll.interval.ms 2 times", {"consumers": {"poll_limit_s": 1000.0}}, None),
    "session_timeout": ("log-group-rolling-restart", "45 s session timeout", {}, [(10, "shut_down", "consumer-1")]),
    "coordinator": ("log-group-coordinator", "without a rebalance", {}, [(12, "crash", "broker-0"), (12, "add_consumer", "")]),
    "fencing-log": ("log-zombie", "zombie producer was fenced", {}, [(3.3, "pause", "producer-0"), (8, "resume", "producer-0")]),
    "isr_shrink": ("log-first-records", "until the ISR shrank", {}, [(5, "pause", "broker-2"), (8, "resume", "broker-2")]),
    "staleness": ("store-pbs", "staleness fell from", {"replication": {"r": 3}, "clients": 3}, []),
    "convergence": ("store-causal", "no read violated causality", {}, [(0.05, "isolate", "replica-0")]),
    "in_doubt": ("store-in-doubt", "in-doubt transaction held its locks", {}, []),
    "nines": ("store-nines", "2.2 nines", {"mtbf_s": None}, [(60, "crash", "replica-0"), (60, "crash", "replica-1")]),
    "rebalancing": ("resize-modulo", "moved 74 % of the replicas", {}, []),
    "fencing": ("hdfs-fencing", "Two NameNodes were active", {}, [(10, "crash", "name_node-0"), (40, "restart", "name_node-0")]),
    "re_replication": (
        "hdfs-lost-rack",
        "4 DataNodes dead after 10.5 min",
        {},
        [(60, "crash", "data_node-0"), (300, "restart", "data_node-0")],
    ),
    "recovery": ("hdfs-pipeline", "pipeline recovery and a checksum", {}, [(1, "create", "client-0"), (65, "read", "client-0")]),
    "balancer": ("hdfs-balancer", "balancer cut disk imbalance", {}, [(10, "add_data_node", ""), (150, "decommission", "data_node-2")]),
    "safe_mode": ("hdfs-safe-mode", "writes in safe mode", {}, [(20, "crash", "name_node-0")]),
    "copysets": ("copysets", "1 of 2 correlated failures", {}, [(250, "crash", f"data_node-{number}") for number in (14, 21, 25)]),
}
"""By kind: a scenario, words of its headline, and the options and actions (None: the same) of a similar run without the mechanism."""


def report_checked(key: str, config: dict, actions: list[tuple[float, str, str]] | None) -> Report:
    """The report of a changed scenario, every sentence of which is true. actions: None keeps its own."""
    document = with_config(library.builtin()[key], FEW_RECORDS if key == "log-group-coordinator" else {})
    scheduled = [{"at_ns": round(at_s * 1e9), "kind": kind, "target": target} for at_s, kind, target in actions or ()]
    document = document if actions is None else parse(bare(document.document()) | {"actions": scheduled})
    branch = record(with_config(document, config))
    report = run_report(branch.result())
    assert false_claims(report, [Trace(branch)]) == []
    return report


@pytest.mark.parametrize("case", CASES)
def test_a_mechanism_is_named_only_if_it_was_at_work(case):
    key, words, config, actions = CASES[case]
    assert words in report_checked(key, {}, None).headline
    assert case.partition("-")[0] not in [finding.kind for finding in report_checked(key, config, actions).findings]
