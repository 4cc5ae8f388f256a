"""The report of `judge` on a terminal."""

import json
from collections.abc import Callable, Mapping, Sequence

from simulator.reports.units import number, titled
from simulator.scenarios.mistake import counted
from simulator.terminal.fields import Fields
from simulator.terminal.page import Figure, Page, Styled, Tone
from simulator.terminal.run_verdict import Finding

IDS_SHOWN = 10
_TONES = {"yes": Tone.GOOD, "no": Tone.BAD, "unknown": Tone.WARNING}
_OUTCOMES = {"yes": Styled("holds", ""), "no": Styled("violated", "red"), "unknown": Styled("undecided", "bold")}
Describe = Callable[[dict[str, object]], str]


def write_histories(page: Page, answers: Sequence[Fields], anomalies: Mapping[str, str], describe: Describe) -> Finding:
    """Write the verdicts of all histories and return the overall one. anomalies: titles by kind. describe: an operation in a line."""
    verdict = _verdict(answers[0]) if len(answers) == 1 else _overall(answers)
    page.verdict(verdict.tone, verdict.sentence)
    if len(answers) > 1:
        page.section("Histories")
        page.checks(
            (_verdict(history).tone, history.text("name") or f"History {index}", _OUTCOMES[history.text("verdict")])
            for index, history in enumerate(answers, 1)
        )
    for index, answer in enumerate(answers, 1):
        page.section()
        if len(answers) > 1:
            page.verdict(_verdict(answer).tone, f"{answer.text('name') or f'History {index}'}: {_verdict(answer).sentence}")
        _context(page, answer)
        _models(page, answer)
        _explanations(page, answer, describe)
        _anomalies(page, answer, anomalies)
    return verdict


def _verdict(answer: Fields) -> Finding:
    rows, overall = answer.rows("verdicts"), answer.text("verdict")
    if not rows:
        return Finding(Tone.WARNING, "None of the requested models applies to this history.")
    titles = ", ".join(row.text("title") for row in rows if row.text("verdict") == overall)
    if overall != "yes":
        return Finding(_TONES[overall], f"{_OUTCOMES[overall].text.capitalize()}: {titles}.")
    all_hold = len(rows) > 1 and all(row.text("verdict") == "yes" for row in rows)
    return Finding(Tone.GOOD, f"All {len(rows)} models hold." if all_hold else f"Holds: {titles}.")


def _overall(answers: Sequence[Fields]) -> Finding:
    verdicts = [answer.text("verdict") for answer in answers]
    for verdict, words in (("no", "A model is violated"), ("unknown", "A model is undecided")):
        if verdict in verdicts:
            return Finding(_TONES[verdict], f"{words} in {verdicts.count(verdict):,} of {len(answers):,} histories.")
    return Finding(Tone.GOOD, f"The models hold in all {len(answers):,} histories.")


def _context(page: Page, answer: Fields) -> None:
    operations = answer.rows("operations")
    noun = "transaction" if any(op.text("f") == "txn" for op in operations) else "operation"
    parts = [f"{counted(len(operations), noun)} from {counted(len({op.text('client') for op in operations}), 'client')}"]
    if answer.text("object") != "register":
        parts.append(f"data type {answer.text('object')} (override with --object)")
    page.prose(Styled(" · ".join(parts), "dim"))
    if answer.get("guessed"):
        initial = json.dumps(answer.get("initial"))
        page.item(Tone.WARNING, f"Initial value: {initial}, the only one consistent with the history (override with --initial).")


def _models(page: Page, answer: Fields) -> None:
    page.section("Models")
    page.checks((_TONES[row.text("verdict")], row.text("title"), _OUTCOMES[row.text("verdict")]) for row in answer.rows("verdicts"))


def _explanations(page: Page, answer: Fields, describe: Describe) -> None:
    """Models that fail for the same reason share one explanation."""
    operations = {operation.number("id"): dict(operation.raw) for operation in answer.rows("operations")}
    groups: dict[tuple[str, ...], list[Fields]] = {}
    for row in answer.rows("verdicts"):
        if row.text("verdict") != "yes" and not (answer.items("isolation") and "anomaly" in row.raw):
            groups.setdefault((row.text("sentence"), *row.texts("conflict")), []).append(row)
    for rows in groups.values():
        page.section(f"{_OUTCOMES[rows[0].text('verdict')].text.capitalize()}: {rows[0].text('title')}")
        page.prose(rows[0].text("sentence"))
        for conflicting in rows[0].items("conflict"):
            page.item(Tone.NOTE, describe(operations[conflicting if isinstance(conflicting, int) else None]))
        if rows[0].items("conflict") and not rows[0].get("smallest"):
            page.prose(Styled("This set may not be minimal.", "dim"))
        if rows[1:]:
            page.prose(Styled(f"The same applies to: {', '.join(row.text('title') for row in rows[1:])}.", "dim"))
    for anomaly in answer.rows("isolation"):
        page.section(anomaly.text("name"))
        page.prose(f"{anomaly.text('title')}: {anomaly.text('sentence')}")
        for step in anomaly.rows("steps"):
            page.item(Tone.NOTE, step.text("sentence"))


def _anomalies(page: Page, answer: Fields, titles: Mapping[str, str]) -> None:
    figures = []
    for kind, title in titles.items():
        if ids := answer.part("anomalies").texts(kind):
            count = next((row.count(kind) for row in answer.rows("verdicts") if kind in row.raw), len(ids))
            listed = ", ".join(ids[:IDS_SHOWN]) + ", ..." * (len(ids) > IDS_SHOWN)
            figures.append(Figure(titled(title), number(count), f"{'operation' if len(ids) == 1 else 'operations'} {listed}"))
    page.section("Anomalies")
    page.figures(figures)
