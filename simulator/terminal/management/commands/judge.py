"""Checks histories of client operations against consistency models and isolation levels."""

import json
import sys
from argparse import ArgumentParser
from itertools import chain
from pathlib import Path
from typing import TypedDict, Unpack

from simulator.histories import files
from simulator.histories.checking import CheckedHistory, check_history, printed_json
from simulator.histories.uploads import Hints, UploadedHistory, histories, parse_value
from simulator.judges.consistency.objects.kind import KINDS
from simulator.judges.consistency.verdict import MODELS
from simulator.judges.delivery.judging import GUARANTEES
from simulator.judges.transactions.anomaly import LEVELS
from simulator.reports.history import histories_report
from simulator.terminal import judge_text
from simulator.terminal.arguments import texts
from simulator.terminal.command import TerminalCommand

CODES = {"yes": 0, "no": 1, "unknown": 2}


class _Options(TypedDict):
    """The options that `handle` reads by key. As a parameter, `object` would hide the built-in type."""

    object: str | None  # one of KINDS
    models: list[str] | None


class Command(TerminalCommand):
    """Checks histories."""

    help = (
        "Check a history of client operations against every consistency model, or a transaction history against every isolation level. "
        "Accepts Jepsen's EDN, JSON, history.txt or log, a Jepsen store as a folder or archive, a run's exported rows, "
        "or one event per line. "
        "The exit code covers all checked models: 0 if all hold, 1 if one is violated, 2 if one is undecided "
        "or the file cannot be read. With several histories, 1 takes precedence over 2, and 2 over 0."
    )
    error_code = CODES["unknown"]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("file", metavar="FILE", help="a history file or a folder of histories; - for standard input")
        parser.add_argument(
            "--model",
            action="append",
            choices=(*MODELS, *LEVELS, *GUARANTEES),
            dest="models",
            help="check only this model; may be repeated",
        )
        parser.add_argument(
            "--initial",
            metavar="VALUE",
            help="the initial value, as JSON or text (default: null, unless only one other value is consistent with the history)",
        )
        parser.add_argument("--object", choices=KINDS, help="the data type that the operations act on (default: inferred from their names)")
        parser.add_argument("--json", action="store_true", help="print the full result as JSON, including witness orders")

    def handle(self, *args: object, file: str = "-", initial: str | None = None, **options: Unpack[_Options]) -> None:
        """Print the verdicts and exit with their code."""
        hints = Hints(None if initial is None else (parse_value(initial),), options["object"])
        with self.start() as progress:
            progress.step("Checking")
            read = files.texts(sys.stdin.buffer.read(), files.LOCAL_TEXT_BYTES) if file == "-" else files.of_path(Path(file))
            found = histories(read, hints)
            answers = [check_history(parsed, texts(options, "models")) for parsed in found]
        self.stdout.write(self._output(answers, found))
        codes = [CODES[answer["verdict"]] for answer in answers]
        self.exit_with(1 if 1 in codes else max(codes, default=0))

    def _output(self, answers: list[CheckedHistory], found: list[UploadedHistory]) -> str:
        if self.options["json"]:
            return json.dumps([*map(printed_json, answers)], indent=1, ensure_ascii=False)
        reports = [(parsed.name, answer["report"]) for answer, parsed in zip(answers, found, strict=True)]
        overall = histories_report(reports)
        if not self.screen.is_terminal:
            last = [f"overall verdict: {overall.headline}"] if reports[1:] else []
            return "\n".join([*chain.from_iterable(map(judge_text.lines, map(dict, answers), found)), *last])
        from simulator.terminal.page import Page
        from simulator.terminal.report_page import write_ending, write_report

        page = Page(self.screen)
        if reports[1:]:
            write_report(page, overall)
        for answer, (name, report) in zip(answers, reports, strict=True):
            page.section(name)
            write_report(page, report, [*judge_text.hints(dict(answer))])
        write_ending(page, overall, ())
        return page.render()
