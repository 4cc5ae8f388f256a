"""The report of `hunt` on a terminal."""

from simulator.reports.units import moment, number, percent, quantity
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.hunts.verdict import hunt_verdict, schedule_advice
from simulator.scenarios.mistake import counted
from simulator.terminal.fields import Fields
from simulator.terminal.page import Figure, Page, Styled, Tone
from simulator.terminal.run_report import action_text, write_context, write_findings
from simulator.terminal.run_verdict import Finding, invariant_sentence, violation_detail


def write_hunt(page: Page, document: ScenarioDocument, seeds: range, found: Fields, stop_at_first: bool = False) -> Finding:
    """Write everything about a hunt and return its verdict. seeds: those that ran. found: what --json prints."""
    findings = _findings(document, found)
    write_findings(page, findings)
    write_context(page, document, f"seed {seeds[0]}" if len(seeds) == 1 else f"seeds {seeds[0]} to {seeds[-1]}")
    _checks(page, document, found)
    low, high = (percent(end) if isinstance(end, int | float) else "" for end in found.items("interval"))
    page.section("Search")
    unchecked = [Figure("Unchecked seeds", number(found.count("unchecked")))] if found.count("unchecked") else []
    rate = [] if checked_nothing(found) else [Figure("Violation rate", percent(found.number("rate")), f"95 % CI: {low} to {high}")]
    page.figures(
        [
            Figure("Seeds", number(found.number("done"))),
            *unchecked,
            Figure("Failing seeds", number(found.number("violations"))),
            *rate,
            Figure("Fault rate", quantity(Fields(document.config).get("nemesis.rate_per_s"), "1/s")),
            Figure("Events", number(found.number("events"))),
        ]
    )
    if stop_at_first and found.count("violations"):
        page.prose(Styled("The search stopped at the first failing seed, so the rate tends to be too high.", "dim"))
    if found.part("shrunk"):
        _schedule(page, found.part("shrunk"))
        if advice := schedule_advice(found.part("shrunk").raw, "--stop-at-first" if stop_at_first else ""):
            page.item(Tone.WARNING, advice)
    return findings[0]


def checked_nothing(found: Fields) -> bool:
    """Whether none of the seeds could be checked."""
    return found.count("unchecked") == found.count("done")


def _findings(document: ScenarioDocument, found: Fields) -> list[Finding]:
    verdict = hunt_verdict(document, found.raw)
    caveats = [Finding(Tone.WARNING, verdict.caveat)] if verdict.caveat else []
    if verdict.outcome == "unchecked":
        return [Finding(Tone.WARNING, verdict.sentence)]
    if verdict.outcome == "violated":
        earliest = found.rows("earliest")[0]
        seed, at = earliest.text("seed"), moment(earliest.number("at_ns"))
        failing = f"Failing seed {seed}, at {at} with all its faults: {invariant_sentence(document, earliest.text('property'))}"
        return [Finding(Tone.BAD, verdict.sentence), Finding(Tone.BAD, failing, violation_detail(earliest)), *caveats]
    checks = [check for check in document.facts.properties if check.applies(document.options)]
    if missed := sum(not (check.always or found.part("reached").count(check.key)) for check in checks):
        untested = f"{counted(missed, 'coverage check')} never reached, so a bug there would not have been found."
        caveats.append(Finding(Tone.WARNING, untested))
    return [Finding(Tone.GOOD, verdict.sentence), *caveats]


def _checks(page: Page, document: ScenarioDocument, found: Fields) -> None:
    checks = [check for check in document.facts.properties if check.applies(document.options)]
    violated, reached = found.part("properties"), found.part("reached")
    if not found.text("model"):
        page.section("Invariants")
        page.checks(
            (Tone.BAD, check.sentence, Styled(f"violated in {counted(violated.count(check.key), 'seed')}", "red"))
            if violated.count(check.key)
            else (Tone.GOOD, check.sentence, "")
            for check in checks
            if check.always
        )
    page.section("Coverage checks")
    page.checks(
        (Tone.GOOD, check.sentence, f"in {counted(reached.count(check.key), 'seed')}")
        if reached.count(check.key)
        else (Tone.WARNING, check.sentence, "not reached")
        for check in checks
        if not check.always
    )


def _schedule(page: Page, shrunk: Fields) -> None:
    state, actions = shrunk.text("state"), shrunk.rows("actions")
    page.section(f"{'Reduced' if state == 'exhausted' else 'Minimal'} fault schedule of seed {shrunk.text('seed')}")
    if state == "lost":
        page.prose("None: the violation does not recur when the faults are replayed without the nemesis.")
        return
    size = f"{len(actions)} of {counted(len(shrunk.items('schedule')), 'action')}, after {counted(shrunk.count('tried'), 'attempt')}."
    page.prose(
        Styled(
            "The violation needs no fault."
            if not actions
            else size
            if state == "exhausted"
            else f"{size} Without any one of them, the violation does not occur.",
            "dim",
        )
    )
    violation, faults = shrunk.part("breach"), "only this schedule" if actions else "no faults"
    page.table(
        (),
        [
            *((_time(action), action_text(action)) for action in actions),
            (Styled(_time(violation), "red"), Styled(f"Violation with {faults}: {violation_detail(violation)}", "red")),
        ],
        "><",
    )


def _time(row: Fields) -> str:
    return f"{row.count('at_ns') / 1e9:,.6f} s"
