"""The results of a Maelstrom test as JSON, and its report with the evidence that only the command has."""

from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple, TypedDict

from simulator.maelstrom import wrong_replies
from simulator.maelstrom.problems import STDERR
from simulator.maelstrom.result_types import OperationRow, VerdictRow
from simulator.maelstrom.results import PROGRESS, PROTOCOL
from simulator.maelstrom.values import excerpt
from simulator.maelstrom.workloads.counterexamples import including
from simulator.programs.replay import Replayed
from simulator.reports.columns import value_at
from simulator.reports.model import Report
from simulator.reports.program import Check, checks_of, deciding_check, program_report, verdict_of, warnings_of
from simulator.reports.result import Result
from simulator.reports.units import moment, quantity
from simulator.scenarios.mistake import counted, restored
from simulator.terminal.page import Page
from simulator.terminal.report_page import write_report, write_table

MAX_ROWS = 12
VALID: dict[str, bool | str] = {"yes": True, "no": False, "unknown": "unknown"}
EXIT_CODES = {True: 0, False: 1, "unknown": 2}
"""By `valid`."""


class HuntAddition(NamedTuple):
    """What a hunt adds to its minimal test: to the report, and to the JSON."""

    extend: Callable[[Report], Report] = lambda report: report
    fields: Mapping[str, object] = {}


class _LocatedOperation(OperationRow):
    node: str


class _LastLines(TypedDict, total=False):
    """The end of a node's standard error. Empty if no node is suspected."""

    node: str
    stderr: list[str]


def validity_of(replayed: Replayed) -> bool | str:
    """`valid` of the results: True, False or "unknown"."""
    return VALID[verdict_of(replayed.summary)]


def report_of(replayed: Replayed) -> Report:
    """The report of the run. Only the command that ran the program knows how a second run differed."""
    difference = replayed.recorded.difference
    return program_report(Result(replayed.recorded.document, replayed.summary, warnings=[difference] if difference else []))


def results_document(replayed: Replayed, folder: Path | None) -> dict[str, object]:
    """What `--json` prints, without the report."""
    header = replayed.recorded.recording.header
    checks = [
        {
            "group": check["group"],
            "check": check["model"],
            "title": check["title"],
            "valid": VALID[check["verdict"]],
            "message": str(restored(dict(check))),
            "counterexample": _counterexample(replayed, check),
            "decisive": check.get("decisive"),
            **_stderr(replayed, check),
        }
        for check in checks_of(replayed.summary)
    ]
    reply_checks: list[VerdictRow] = [check for check in checks_of(replayed.summary) if check["model"] == wrong_replies.MODEL]
    return {
        **replayed.results,
        "valid": validity_of(replayed),
        "checks": checks,
        "warnings": [*map(str, warnings_of(replayed.summary))],
        "wrong_replies": [
            {
                "kind": reply.get("anomaly", reply["model"]),
                "message": str(restored(dict(reply))),
                "counterexample": _counterexample(replayed, reply),
                "decisive": reply.get("decisive"),
            }
            for reply in (*reply_checks, *_suspicious_replies(replayed))
        ],
        "difference": replayed.recorded.difference or None,
        "program": header.program,
        "seed": header.seed,
        "digest": replayed.summary["digest"],
        "store": folder and str(folder),
    }


def write_test_report(page: Page, replayed: Replayed, report: Report) -> None:
    """The report, with the evidence for its first check before the tables."""
    write_report(page, report, [*_context(replayed)], tables=False)
    if check := deciding_check(replayed.summary):
        _write_evidence(page, replayed, check)
    for warning in _suspicious_replies(replayed):
        _write_counterexample(page, f"Counterexample of the warning ({warning['model'].replace('_', ' ')})", replayed, warning)
    for table in report.tables:
        write_table(page, table)


def _counterexample(replayed: Replayed, check: VerdictRow) -> list[_LocatedOperation]:
    nodes = replayed.recorded.recording.header.config.nodes
    has_evidence = check["verdict"] == "no" or check["model"] == wrong_replies.MODEL
    rows = [replayed.history[number] for number in sorted(check["conflict"] or ()) if has_evidence]
    # The workload's clients are c1, c2 and so on, and are assigned to the nodes in turn.
    return [{**row, "node": nodes[(int(row["client"][1:]) - 1) % len(nodes)]} for row in rows]


def _stderr(replayed: Replayed, check: Check) -> _LastLines:
    """The last log lines of the node that did not work."""
    if check["group"] not in (PROTOCOL, PROGRESS) or check["verdict"] == "yes":
        return {}
    node = str(value_at(check, "values.node") or value_at(check, "values.why.values.node") or "")
    return {"node": node, "stderr": str(check["values"].get(STDERR) or replayed.recorded.tails.get(node, "")).splitlines()}


def _context(replayed: Replayed) -> Iterator[str]:
    header = replayed.recorded.recording.header
    config = header.config
    yield from (header.program, config.workload, counted(len(config.nodes), "node"), f"{quantity(config.time_limit_s, 's')} of load")
    yield from (f"seed {header.seed}", "virtual time" if config.deterministic else "real time")


def _write_evidence(page: Page, replayed: Replayed, check: Check) -> None:
    if not check["values"].get(STDERR) and (log := _stderr(replayed, check)):  # recorded lines are in the finding
        page.section(f"Last lines of {log['node']} on standard error")
        for line in log["stderr"]:
            page.code(line)
    if check["group"] != PROGRESS:
        _write_counterexample(page, "Counterexample", replayed, check)


def _suspicious_replies(replayed: Replayed) -> list[VerdictRow]:
    """The warnings that have a counterexample."""
    warnings = replayed.results["warnings"] if replayed.results else []
    return [warning for warning in warnings if "model" in warning and warning["conflict"]]


def _write_counterexample(page: Page, title: str, replayed: Replayed, check: VerdictRow) -> None:
    rows = {row["id"]: row for row in _counterexample(replayed, check)}
    decisive, excerpts = check.get("decisive"), check.get("excerpts", {})
    shown = [_operation(rows[number], excerpts.get(str(number))) for number in including(rows, decisive, MAX_ROWS)]
    page.section(title)
    page.table(("Invoked", "Completed", "Node", "Operation"), shown, ">><<")
    if len(rows) > MAX_ROWS:
        page.aside(f"And {len(rows) - MAX_ROWS:,} more.")


def _operation(row: _LocatedOperation, quoted: str | None) -> tuple[str, str, str, str]:
    """quoted: the part of the result that matters."""
    value, result = ("" if part is None else excerpt(part, 70) for part in (row["value"], row["result"]))
    if row["f"] == "txn":
        call, result, quoted = f"T{row['id']} {quoted or result or value}", "", None
    else:
        call = " ".join(filter(None, (f"key {row['key']}:" if row["key"] else "", row["f"], "" if row["f"] == "poll" else value)))
    outcome = quoted or {"ok": result or ("null" if row["f"] == "read" else "ok"), "fail": "failed"}.get(str(row["outcome"]))
    completed = moment(row["completed_ns"]) if outcome and row["completed_ns"] is not None else ""
    return moment(row["invoked_ns"]), completed, row["node"], f"{call} → {outcome or 'indeterminate'}"
