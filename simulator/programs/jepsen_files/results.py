"""results.edn and the closing line: distviz's verdicts and figures under Maelstrom's keys."""

from collections import Counter
from collections.abc import Iterable, Mapping

from simulator.judges.consistency.verdict import NO, UNKNOWN, YES
from simulator.maelstrom.result_types import Traffic
from simulator.maelstrom.results import AVAILABILITY, OUTCOMES, PROGRESS, PROTOCOL, TARGETS, WORKLOAD
from simulator.programs.jepsen_files.layout import Map, keyword, pretty, single_precision
from simulator.programs.jepsen_files.workloads import VALID, workload_results
from simulator.programs.replay import Replayed
from simulator.reports.program import checks_of, verdict_of

CLOSING_LINES = {
    YES: ("Everything looks good!", "ヽ(\u2018ー`)\u30ce"),
    NO: ("Analysis invalid!", "(ﾉಥ益ಥ\uff09ﾉ ┻━┻"),
    UNKNOWN: ("Errors occurred during analysis, but no anomalies found.", "ಠ~ಠ"),
}
"""Jepsen's sentence and emoticon, which scripts search for."""
ALWAYS_VALID: Map = {
    ":perf": {":latency-graph": {":valid?": True}, ":rate-graph": {":valid?": True}, ":valid?": True},
    ":timeline": {":valid?": True},
}
"""These check nothing in Maelstrom either. They keep the other values on their line numbers."""


def results_edn(replayed: Replayed) -> str:
    """The text of results.edn.

    Some scripts take any `:valid? true` for a pass. So unless the test is valid, the parts that passed have two spaces there.
    """
    checks, verdict = checks_of(replayed.summary), verdict_of(replayed.summary)
    was_checked = any(check["group"] == WORKLOAD for check in checks)

    def valid(group: str) -> object:
        verdicts = [check["verdict"] for check in checks if check["group"] == group]
        return VALID[_worst(verdicts) if verdicts or was_checked else UNKNOWN]

    operations = replayed.results["operations"]
    fraction = operations["ok_fraction"]
    has_targets = any(check["group"] == TARGETS for check in checks)
    text = pretty(
        {
            **ALWAYS_VALID,
            ":exceptions": {":valid?": valid(PROTOCOL)},
            ":stats": _stats(operations["by_f"], valid(PROGRESS)),
            ":availability": {":valid?": valid(AVAILABILITY), ":ok-fraction": fraction and single_precision(fraction)},
            ":net": _net(replayed.results["net"]),
            ":workload": (workload_results(replayed) if was_checked else {}) | {":valid?": valid(WORKLOAD)},
            **({":targets": {":valid?": valid(TARGETS)}} if has_targets else {}),
            ":valid?": VALID[verdict],
        }
    )
    return text if verdict == YES else text.replace(":valid? true", ":valid?  true")


def _worst(verdicts: Iterable[str]) -> str:
    return min(verdicts, key=(NO, UNKNOWN, YES).index, default=YES)


def _stats(by_f: Mapping[str, Mapping[str, int]], valid: object) -> Map:
    """A kind of operation without a success has the verdict of the progress check, which may excuse it."""

    def counted(counts: Mapping[str, int]) -> Map:
        return {":count": sum(counts[name] for name in OUTCOMES), **{f":{name}-count": counts[name] for name in OUTCOMES}}

    kinds = {keyword(f): {":valid?": bool(counts["ok"]) or valid, **counted(counts)} for f, counts in by_f.items()}
    return {":valid?": valid, **counted(sum(map(Counter, by_f.values()), Counter[str]())), ":by-f": kinds}


def _net(net: Mapping[str, Traffic]) -> Map:
    parts: Map = {}
    for name in ("all", "clients", "servers"):
        sent, ratio = net[name]["msg_count"], net[name]["msgs_per_op"]
        per_operation = {} if ratio is None or name == "clients" else {":msgs-per-op": single_precision(ratio)}
        parts[keyword(name)] = {":send-count": sent, ":recv-count": net[name]["recv_count"], ":msg-count": sent, **per_operation}
    return parts | {":valid?": True}
