"""The report of `simulate` on a terminal: the verdict, the checks, the figures, and what to type next."""

import shutil
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from simulator.engine.action import Action
from simulator.scenarios.content import in_language
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import counted
from simulator.terminal import advice_report, load_report
from simulator.terminal.fields import Fields
from simulator.terminal.load_report import failure_reasons, latency_figures
from simulator.terminal.page import Figure, Page, Styled, Tone
from simulator.terminal.run_verdict import Finding, findings, invariants
from simulator.terminal.units import moment, number, quantity, share_of, titled

REFUSED_SHOWN = 10
_LOSSES = {"lost": "Lost in the network", "cut": "Lost on failed links", "down": "Sent to crashed nodes", "dropped": "Dropped by an action"}


def write_run(
    page: Page, document: ScenarioDocument, seed: int, summary: Fields, advice: Fields, refused: Sequence[tuple[Action, str]] = ()
) -> Finding:
    """Write everything about a run and return its verdict. advice: the fields of `Advice`. refused: actions, each with the reason."""
    found = findings(document, summary)
    write_findings(page, found)
    advice_report.write_verdict(page, advice)
    if refused:
        page.item(Tone.WARNING, f"{counted(len(refused), 'scheduled action')} had no effect; see Refused actions.")
    write_context(page, document, f"seed {seed}")
    advice_report.write_warnings(page, advice)
    _refused(page, refused)
    _checks(page, document, summary)
    _operations(page, summary)
    load_report.write(page, summary)
    page.section(f"{document.facts.title} metrics")
    page.figures(metric_figures(summary))
    page.section("Output")
    page.figures(
        Figure(titled(path), counted(len(value), "item") if isinstance(value, list) else quantity(value))
        for path, value in summary.part("output").leaves()
    )
    _network(page, summary)
    advice_report.write(page, summary.part("recording"), advice)
    page.section("Run")
    page.figures([Figure("Events", number(summary.number("events"))), Figure("Engine version", summary.text("engine_version"))])
    page.prose(Styled(f"Digest {summary.text('digest')}", "dim"))
    return found[0]._replace(detail=advice.text("prediction.sentence") or found[0].detail)


def write_findings(page: Page, found: Sequence[Finding]) -> None:
    """The first finding stands out."""
    for index, finding in enumerate(found):
        (page.item if index else page.verdict)(finding.tone, finding.sentence)
        if finding.detail:
            page.prose(finding.detail, indent=2)


def write_context(page: Page, document: ScenarioDocument, *more: str, like: Sequence[ScenarioDocument] = ()) -> None:
    """A line that says what was simulated, without what differs in one of the variants `like`."""
    parts = [part for part in _described(document) if all(part in _described(other) for other in like)]
    page.section()
    page.prose(Styled((" · " if page.screen.is_terminal else "; ").join(dict.fromkeys([*parts, *more])), "dim"))


def write_ending(page: Page, verdict: Finding, commands: Iterable[tuple[str, str]]) -> None:
    """The commands to type next, each after its purpose. The verdict is repeated if it has scrolled out of sight."""
    page.section("Next")
    for purpose, command in commands:
        page.command(purpose, command)
    if page.screen.is_terminal and len(page) + 2 > shutil.get_terminal_size().lines:
        page.section()
        write_findings(page, [verdict])


def action_text(action: Fields) -> str:
    """An action's kind, target and parameters."""
    params = (f"{name}={number(value, 6) if isinstance(value, float) else value}" for name, value in action.part("params").raw.items())
    return " ".join(filter(None, (action.text("kind"), action.text("target"), *params)))


def metric_figures(summary: Fields) -> Iterator[Figure]:
    """The system's own metrics. Those that share a title are told apart by their keys."""
    metrics = summary.rows("metrics")
    titles = Counter(metric.text("title") for metric in metrics)
    for metric in metrics:
        title = metric.text("title") or titled(metric.text("key"))
        yield Figure(title if titles[title] < 2 else f"{title} ({metric.text('key')})", quantity(metric.get("value"), metric.text("unit")))


def _described(document: ScenarioDocument) -> list[str]:
    title, bug = in_language(document.title, "en"), document.config.get("faulty", "none")
    return [
        *[title] * (title != "Untitled"),
        *[document.facts.title] * (document.facts.title not in title),
        *[f"planted bug {bug}"] * (bug != "none"),
        f"{quantity(document.duration_s, 's')} simulated",
    ]


def _refused(page: Page, refused: Sequence[tuple[Action, str]]) -> None:
    page.section("Refused actions")
    page.table(
        ("Time", "Action", "Reason"),
        [(moment(action.at_ns), action_text(Fields(action.document())), reason) for action, reason in refused[:REFUSED_SHOWN]],
        "><<",
    )
    if len(refused) > REFUSED_SHOWN:
        page.prose(Styled(f"And {len(refused) - REFUSED_SHOWN:,} more.", "dim"))


def _checks(page: Page, document: ScenarioDocument, summary: Fields) -> None:
    violated = {violation.text("property"): violation.number("at_ns") for violation in summary.rows("breaches")}
    page.section("Invariants")
    page.checks(
        (Tone.BAD, check.sentence, Styled(f"violated at {moment(violated[check.key])}", "red"))
        if check.key in violated
        else (Tone.GOOD, check.sentence, "")
        for check in invariants(document, summary)
    )
    reached = summary.part("reached")
    page.section("Coverage checks")
    page.checks(
        (Tone.NOTE, check.sentence, Styled("not reached", "dim"))
        if reached.number(check.key) is None
        else (Tone.GOOD, check.sentence, f"at {moment(reached.number(check.key))}")
        for check in document.facts.properties
        if check.key in reached.raw
    )


def _operations(page: Page, summary: Fields) -> None:
    ok, failed, unknown, pending = (summary.count(f"operations.{name}") for name in ("ok", "fail", "info", "open"))
    total, overdue = ok + failed + unknown + pending, summary.count("overdue")
    if not total:
        return
    page.section("Requests" if "requests" in summary.raw else "Operations")
    page.figures(
        [
            Figure("Succeeded", number(ok), share_of(ok, total)),
            Figure("Failed", Styled(number(failed), "red" if failed else ""), share_of(failed, total)),
            *failure_reasons(summary),
            Figure("Outcome unknown", number(unknown), share_of(unknown, total)),
            Figure("Still pending", number(pending), f"{number(overdue)} overdue, counted as unsuccessful" if overdue else ""),
            Figure("Throughput", quantity(summary.get("throughput_per_s"), "1/s")),
        ]
    )
    latency_figures(page, summary)


def _network(page: Page, summary: Fields) -> None:
    messages, writes = summary.part("messages"), summary.part("writes")
    if not messages:
        return
    sent = messages.number("sent")
    kinds = {"delivered": "Messages delivered"} | {name: title for name, title in _LOSSES.items() if messages.count(name)}
    page.section("Network and disks" if writes else "Network")
    page.figures(
        [
            Figure("Messages sent", number(sent)),
            *(Figure(title, number(messages.number(name)), share_of(messages.number(name), sent)) for name, title in kinds.items()),
            *(
                Figure(title, number(writes.number(name)))
                for name, title in (("forced", "Writes with fsync"), ("lazy", "Writes without fsync"))
                if writes
            ),
        ]
    )
