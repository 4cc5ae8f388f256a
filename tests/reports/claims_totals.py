"""Checks a row of the totals table: it adds up and matches the trace. A system's own metrics are compared with its summary."""

from simulator.engine.clock import S
from simulator.reports.model import Row, Table
from tests.reports.claims_clients import require_latency
from tests.reports.claims_text import SCALES, Shown, require
from tests.reports.claims_trace import Trace

OUTCOMES = ("Succeeded", "Failed", "Outcome unknown", "Still pending at the end")
LATENCIES = {"Mean": "mean", "Maximum": "max", "p50": "p50", "p90": "p90", "p99": "p99", "p99.9": "p99.9"}


def check_totals(trace: Trace, table: Table, row: Row) -> None:
    """Raise FalseClaimError at the first cell that is wrong."""
    cells = [(column, Shown.read(cell.text)) for column, cell in zip(table.columns, row.cells, strict=True) if cell.text[:1].isdigit()]
    shown, requests = {str(column.title): number for column, number in cells}, trace.requests
    if "Sent" in shown:
        total = sum(shown[title].value for title in OUTCOMES if title in shown)
        require(total == shown["Sent"].value, f"the outcomes add up to {total}, not to {shown['Sent'].value}")
    require("Sent" in shown or not requests, "the table does not say how many were sent")
    unknown = len(requests.having("info"))
    counts = {
        "Sent": len(requests),
        "Succeeded": len(requests.ok),
        "Failed": len(requests.failed) - unknown,
        "Outcome unknown": unknown,
        "Still pending at the end": len(requests.pending),
        "Throughput": len(requests.ok) * S / (trace.end_ns - trace.document.warm_up_ns),
        "Invariants violated": len({breach["property"] for breach in trace.rows("breaches")}),
    }
    for title, actual in counts.items():
        require(shown.get(title, Shown(0, 0)).fits(actual), f"“{title}” is {actual:.6g}, not {shown.get(title, Shown(0, 0)).value:g}")
    for column, number in cells:
        group, _dot, key = column.key.partition(".")
        if group == "latency_ms":
            require_latency(trace, LATENCIES[column.title.removesuffix(" latency")], number)
        elif group == "outcomes":
            require(number.value == len(requests.having(key)), f"“{column.title}” is {len(requests.having(key))}")
        elif group == "metrics":
            require(number.fits(metric_value(trace.metrics[key])), f"“{column.title}” is {trace.metrics[key]['value']}")


def metric_value(metric: dict) -> float:
    """In the units of Shown."""
    return metric["value"] * SCALES.get(metric["unit"].removesuffix("/s"), 1)
