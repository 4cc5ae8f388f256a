"""The results of a Maelstrom test, for people and as JSON."""

from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple, cast

from simulator.maelstrom.problems import STDERR
from simulator.maelstrom.results import PROGRESS, PROTOCOL
from simulator.maelstrom.values import Json, excerpt
from simulator.programs.replay import Replayed
from simulator.reports.units import moment, number, percent, quantity
from simulator.scenarios.mistake import counted, restored
from simulator.terminal.fields import Fields
from simulator.terminal.page import Figure, Page, Styled, Tone
from simulator.terminal.run_report import action_text
from simulator.terminal.run_verdict import Finding

MAX_ROWS = 12
_TONES = {"yes": Tone.GOOD, "no": Tone.BAD, "unknown": Tone.WARNING}
_VALID: dict[str, bool | str] = {"yes": True, "no": False, "unknown": "unknown"}
EXIT_CODES = {True: 0, False: 1, "unknown": 2}
"""By `valid`."""


class Preface(NamedTuple):
    """What comes before a test's results: on the page, and in the JSON."""

    write: Callable[[Page], None]
    fields: Mapping[str, object]


def results_document(replayed: Replayed, folder: Path | None) -> dict[str, object]:
    """What `--json` prints. A deterministic test that is not repeatable is at best unknown."""
    results, header, difference = Fields(replayed.results), replayed.recorded.recording.header, replayed.recorded.difference
    verdict = "unknown" if header.repeatable is False and results.text("valid") == "yes" else results.text("valid")
    checks = [
        {
            "group": check.text("group"),
            "check": check.text("model"),
            "title": check.text("title"),
            "valid": _VALID[check.text("verdict")],
            "message": _message(check),
            "counterexample": _counterexample(replayed, check),
            **_stderr(replayed, check),
        }
        for check in results.rows("checks")
    ]
    warnings = [
        text
        for warning in results.rows("warnings")
        if (text := _message(warning)) and not any(text in str(check["message"]) for check in checks)
    ]
    return {
        **results.raw,
        "valid": _VALID[verdict],
        "checks": checks,
        "warnings": warnings,
        "difference": difference or None,
        "program": header.program,
        "seed": header.seed,
        "digest": replayed.summary["digest"],
        "store": folder and str(folder),
    }


def write_test(page: Page, replayed: Replayed, document: Mapping[str, object]) -> Finding:
    """Write the report for `results_document`, and return the verdict."""
    results, header = Fields(document), replayed.recorded.recording.header
    checks = results.rows("checks")
    failed = next((check for wanted in (False, "unknown") for check in checks if check.get("valid") == wanted), None)
    verdict = _verdict(results, failed)
    page.verdict(verdict.tone, verdict.sentence)
    if verdict.detail:
        page.prose(verdict.detail, indent=2)
    for warning in [*results.texts("warnings"), *([_not_repeatable(results)] if failed and header.repeatable is False else [])]:
        page.item(Tone.WARNING, warning)
    page.section()
    page.prose(Styled((" · " if page.screen.is_terminal else "; ").join(_context(replayed)), "dim"))
    if "hunt" not in document:
        write_actions(page, "Added faults", [Fields(action) for action in header.actions])
    if failed:
        _write_evidence(page, failed)
    if checks[0].text("group") == PROTOCOL:
        return verdict
    page.section("Checks")
    for check in checks:
        tone = _TONES[next(name for name, valid in _VALID.items() if valid == check.get("valid"))]
        page.item(tone, check.text("title") if check is failed else f"{check.text('title')}: {check.text('message')}")
    _write_figures(page, results)
    return verdict


def write_actions(page: Page, title: str, actions: list[Fields]) -> None:
    """A section that lists faults."""
    page.section(title)
    page.table((), [(moment(action.number("at_ns")), action_text(action)) for action in actions], "><")


def _message(row: Fields) -> str:
    return str(restored({"template": row.text("template"), "values": row.part("values").raw}))


def _counterexample(replayed: Replayed, check: Fields) -> list[dict[str, object]]:
    if check.text("verdict") != "no":
        return []
    nodes = replayed.recorded.recording.header.config.nodes
    rows = [replayed.history[number] for number in sorted(cast(list[int], check.items("conflict")))]
    return [row | {"node": nodes[(int(str(row["client"])[1:]) - 1) % len(nodes)]} for row in rows]


def _stderr(replayed: Replayed, check: Fields) -> dict[str, object]:
    """The last log lines of the node that did not work."""
    if check.text("group") not in (PROTOCOL, PROGRESS) or check.text("verdict") == "yes":
        return {}
    node = check.text("values.node") or check.text("values.why.values.node")
    return {"node": node, "stderr": (check.text(f"values.{STDERR}") or replayed.recorded.tails.get(node, "")).splitlines()}


def _verdict(results: Fields, failed: Fields | None) -> Finding:
    if failed:
        is_invalid = failed.get("valid") is False
        tone, word, state = (Tone.BAD, "Invalid", "failed") if is_invalid else (Tone.WARNING, "No verdict", "is undecided")
        reason = "the test ended early" if failed.text("group") == PROTOCOL else f"the check “{failed.text('title')}” {state}"
        return Finding(tone, f"{word}: {reason}.", failed.text("message"))
    if results.get("valid") is not True:
        return Finding(Tone.WARNING, "No verdict: every check passed, but the run is not repeatable.", results.text("difference"))
    return Finding(Tone.GOOD, f"Valid: every check passed on {counted(results.count('operations.count'), 'operation')}.")


def _not_repeatable(results: Fields) -> str:
    return f"The run is not repeatable. {results.text('difference')}"


def _context(replayed: Replayed) -> Iterator[str]:
    header = replayed.recorded.recording.header
    config = header.config
    yield from (header.program, config.workload, counted(len(config.nodes), "node"), f"{quantity(config.time_limit_s, 's')} of load")
    if config.nemesis.faults:
        yield f"nemesis {', '.join(config.nemesis.faults)}"
    yield f"seed {header.seed}"
    if not config.deterministic:
        yield "real time"
    else:
        yield "virtual time, the same in two runs" if header.repeatable else "virtual time"


def _write_evidence(page: Page, check: Fields) -> None:
    page.section(f"Last lines of {check.text('node')} on standard error")
    for line in check.texts("stderr"):
        page.code(line)
    rows = check.rows("counterexample") if check.text("group") != PROGRESS else []
    page.section("Counterexample")
    page.table(
        ("Invoked", "Completed", "Node", "Operation"),
        [
            (
                moment(row.number("invoked_ns")),
                moment(row.number("completed_ns")) if row.text("outcome") in ("ok", "fail") else "",
                row.text("node"),
                _operation(row),
            )
            for row in rows[:MAX_ROWS]
        ],
        ">><<",
    )
    if len(rows) > MAX_ROWS:
        page.prose(Styled(f"And {len(rows) - MAX_ROWS:,} more.", "dim"))


def _operation(row: Fields) -> str:
    def shown(name: str) -> str:
        value = cast(Json, row.get(name))
        return "" if value is None else excerpt(value, 70)

    asked = " ".join(
        filter(None, (row.text("key") and f"key {row.text('key')}:", row.text("f"), shown("value") * (row.text("f") != "poll")))
    )
    outcome = {"ok": shown("result") or "ok", "fail": "failed"}.get(row.text("outcome"), "indeterminate")
    return f"{asked} → {outcome}"


def _write_figures(page: Page, results: Fields) -> None:
    page.section("Operations")
    page.table(
        ("", "Succeeded", "Failed", "Indeterminate"),
        [
            (f, *(number(Fields(counts).count(outcome)) for outcome in ("ok", "fail", "info")))
            for f, counts in results.part("operations.by_f").raw.items()
        ],
    )
    page.space()
    page.figures([Figure("Availability", percent(results.number("operations.ok_fraction")))])
    page.section("Messages")
    page.table(
        ("", "Count", "Per operation"),
        [
            (title, number(results.count(f"net.{name}.msg_count")), f"{results.number(f'net.{name}.msgs_per_op') or 0:.2f}")
            for name, title in (("servers", "Between nodes and services"), ("clients", "With clients"))
        ],
    )
    page.section("Stable latency")
    titles = {"0": "Minimum", "0.5": "Median", "0.95": "p95", "0.99": "p99", "1": "Maximum"}
    page.figures(Figure(titles[quantile], f"{ms:,} ms") for quantile, ms in results.part("stable_latency_ms").raw.items())
    page.section("Lag of the host")
    page.figures(
        Figure(title, f"{results.number(f'host_lag_ms.{name}'):,.2f} ms")
        for name, title in (("mean", "Mean"), ("p99", "p99"), ("max", "Maximum"))
        if results.part("host_lag_ms")
    )
