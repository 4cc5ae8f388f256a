"""Judges a history of clients: of which consistency models it is, and why not of the others. Needs no service or database."""

import json
import sys
from pathlib import Path

from django.core.management.base import BaseCommand, CommandError

from simulator.judges.consistency.objects.kind import KINDS
from simulator.judges.consistency.verdict import MODELS
from simulator.judges.consistency.vocabulary import ANSWERED
from simulator.judges.delivery.judging import GUARANTEES
from simulator.runs import Mistake
from simulator.standalone.histories import verdicts
from simulator.standalone.histories.isolation import LEVELS
from simulator.standalone.histories.uploads import Hints, histories, parse_value
from simulator.standalone.histories.files import of_folder, texts
from simulator.scenarios.mistake import counted

TEXT_BYTES = 1024 * 1024 * 1024
"""Of all histories in one archive."""
CODES = {"yes": 0, "no": 1, "unknown": 2}
ANOMALIES = {"stale": "stale reads", "lost": "lost writes", "duplicated": "duplicated writes", "unseen": "acknowledged records never read"}
ENDINGS = {"ok": "completed", "fail": "failed"}


class Command(BaseCommand):
    """The path of every history, from a file to its verdicts."""

    help = (
        "Check a history of client operations against every consistency model, or a transaction history against every isolation level. "
        "Accepts Jepsen's EDN, JSON, history.txt or log, a Jepsen store as a folder or archive, a run's exported rows, or one event per line. "
        "The exit code covers all checked models: 0 if all hold, 1 if one is violated, 2 if one is undecided "
        "or the file cannot be read. With several histories, 1 takes precedence over 2, and 2 over 0.")
    requires_system_checks = []

    def add_arguments(self, parser):
        """See --help."""
        parser.add_argument("file", metavar="FILE", help="a history file or a folder of histories; - for standard input")
        parser.add_argument("--model", action="append", choices=(*MODELS, *LEVELS, *GUARANTEES), dest="models", help="check only this model; may be repeated")
        parser.add_argument("--initial", metavar="VALUE", help="the initial value, as JSON or text (default: null, unless only one other value is consistent with the history)")
        parser.add_argument("--object", choices=KINDS, help="the data type that the operations act on (default: inferred from their names)")
        parser.add_argument("--json", action="store_true", help="print the full result as JSON, including witness orders")

    def handle(self, *args, file, models=None, initial=None, json=False, **options):
        """Print the verdicts and leave with their code; CommandError with one sentence where the file is none."""
        said = Hints(None if initial is None else (parse_value(initial),), options.get("object"))
        try:
            found = histories(_texts(file), said)
        except Mistake as mistake:
            raise CommandError(str(mistake.sentence), returncode=2) from None
        except OSError as trouble:
            raise CommandError(f"{trouble.filename}: {trouble.strerror}.", returncode=2) from None
        answers = [verdicts.shown(one) | verdicts.judgement(one, models or ()) for one in found]
        self.stdout.write(self._output(answers, json))
        code = _code(answers)
        if code:
            sys.exit(code)

    def _output(self, answers: list[dict], as_json: bool) -> str:
        return _json(answers) if as_json else "\n".join(line for answer in answers for line in _lines(answer))


def _texts(file: str) -> list:
    if file != "-" and Path(file).is_dir():
        return of_folder(Path(file))
    return texts(sys.stdin.buffer.read() if file == "-" else Path(file).read_bytes(), TEXT_BYTES)


def _code(answers: list[dict]) -> int:
    codes = [CODES[answer["verdict"]] for answer in answers]
    return 1 if 1 in codes else max(codes)


def _json(answers: list[dict]) -> str:
    return json.dumps([{name: value for name, value in answer.items() if name != "operations"} | {"operations": len(answer["operations"])}
                       for answer in answers], indent=1, ensure_ascii=False)


def _lines(answer: dict):
    """What was found, for a person."""
    by_id = {row["id"]: row for row in answer["operations"]}
    name = answer["name"] and f"{answer['name']}: "
    transactional = any(row["f"] == "txn" for row in by_id.values())
    clients = len({row["client"] for row in by_id.values()})
    yield f"{name}{counted(len(by_id), 'transaction' if transactional else 'operation')} from {counted(clients, 'client')}"
    if answer["object"] != KINDS[0]:
        yield f"data type: {answer['object']} (override with --object)"
    if answer["guessed"]:
        yield f"initial value: {json.dumps(answer['initial'])}, the only one consistent with the history (override with --initial)"
    if not answer["verdicts"]:
        yield "none of the requested models applies to this history"
    for row in answer["verdicts"]:
        yield f"{row['model']}: {row['verdict']}. {row['sentence']}"
        if row["conflict"] is not None and not (answer["isolation"] and "anomaly" in row):
            yield from (f"    {_told(by_id[number])}" for number in row["conflict"])
            if not row["smallest"]:
                yield "    (this set may not be minimal)"
    for one in answer["isolation"] or ():
        yield f"{one['name']} ({one['title']}): {one['sentence']}"
        yield from (f"    {step['sentence']}" for step in one["steps"])
    for kind, ids in answer["anomalies"].items():
        if ids:
            count = next((row[kind] for row in answer["verdicts"] if kind in row), len(ids))  # one operation may send several unseen records
            listed = ", ".join(map(str, ids[:10])) + (", ..." if len(ids) > 10 else "")
            yield f"{ANOMALIES[kind]}: {count:,} (see {'operation' if len(ids) == 1 else 'operations'} {listed})"


def _told(row: dict) -> str:
    """One operation in a line."""
    values = [f"key {row['key']}"] if row["key"] is not None else []
    values += [f"value {json.dumps(row['value'])}"] if row["value"] is not None else []
    values += [f"returned {json.dumps(row['result'])}"] if row["f"] in (*ANSWERED, "poll", "send") and row["outcome"] == "ok" else []
    known = row["completed_ns"] is not None and row["outcome"] in ENDINGS
    ended = f"{ENDINGS[row['outcome']]} at {row['completed_ns']}" if known else "outcome unknown"
    client = f"client {row['client']}" if row["client"].isdecimal() else row["client"]
    return f"operation {row['id']} by {client}: {', '.join([row['f'], *values])} (invoked at {row['invoked_ns']}, {ended})"
