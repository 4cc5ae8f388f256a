"""Judges a history of clients: of which consistency models it is, and why not of the others. Needs no service or database."""

import json
import sys
from pathlib import Path

from django.core.management.base import BaseCommand, CommandError

from simulator.judges.consistency.objects.kind import KINDS
from simulator.judges.consistency.verdict import MODELS
from simulator.judges.consistency.vocabulary import ANSWERED
from simulator.judges.delivery.judging import PROMISES
from simulator.runs import Mistake
from simulator.runs.histories import verdicts
from simulator.runs.histories.isolation import LEVELS
from simulator.runs.histories.uploads import Said, histories, typed
from simulator.runs.histories.files import of_folder, texts

TEXT_BYTES = 1024 * 1024 * 1024
"""Of all histories in one archive."""
CODES = {"yes": 0, "no": 1, "unknown": 2}


class Command(BaseCommand):
    """The path of every history, from a file to its verdicts."""

    help = (
        "Judge a history of clients' operations (Jepsen's EDN, JSON, history.txt or log, a folder or an archive of its store, rows of a run, "
        "lines of events) by every consistency model, and one of transactions by every isolation level. "
        "The exit code covers all models that are checked: 0 they hold, 1 one is violated, 2 one is undecided, "
        "or the file cannot be read. Of several histories, the worst one counts: 1 before 2 before 0.")
    requires_system_checks = []

    def add_arguments(self, parser):
        """See --help."""
        parser.add_argument("file", metavar="FILE", help="the history, or a folder that holds some; - for standard input")
        parser.add_argument("--model", action="append", choices=(*MODELS, *LEVELS, *PROMISES), dest="models", help="only this one; may be repeated")
        parser.add_argument("--initial", metavar="VALUE", help="what was there at first, as JSON or a text; null unless another value is the only one that fits")
        parser.add_argument("--object", choices=KINDS, help="what the operations are done to; found out by their names where it is left out")
        parser.add_argument("--json", action="store_true", help="print everything as JSON, the witness orders included")

    def handle(self, *args, file, models=None, initial=None, json=False, **options):
        """Print the verdicts and leave with their code; CommandError with one sentence where the file is none."""
        said = Said(None if initial is None else (typed(initial),), options.get("object"))
        try:
            found = histories(_texts(file), said)
        except Mistake as mistake:
            raise CommandError(str(mistake.sentence), returncode=2) from None
        except OSError as trouble:
            raise CommandError(f"{trouble.filename}: {trouble.strerror}.", returncode=2) from None
        answers = [verdicts.shown(one) | verdicts.judgement(one, models or ()) for one in found]
        self.stdout.write(_json(answers) if json else "\n".join(line for answer in answers for line in _lines(answer)))
        code = _code(answers)
        if code:
            sys.exit(code)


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
    yield f"{name}{_counted(len(by_id), 'transaction' if transactional else 'operation')} of {_counted(clients, 'client')}"
    if answer["object"] != KINDS[0]:
        yield f"judged as: {answer['object']} (--object says another)"
    if answer["guessed"]:
        yield f"at first: {json.dumps(answer['initial'])}, for no other value fits (--initial says another)"
    if not answer["verdicts"]:
        yield "none of the requested models applies to this history"
    for row in answer["verdicts"]:
        yield f"{row['model']}: {row['verdict']}. {row['sentence']}"
        if row["conflict"] is not None and not (answer["isolation"] and "anomaly" in row):
            yield from (f"    {_told(by_id[number])}" for number in row["conflict"])
            if not row["smallest"]:
                yield "    (it may be possible to leave some of these out)"
    for one in answer["isolation"] or ():
        yield f"{one['name']} ({one['title']}): {one['sentence']}"
        yield from (f"    {step['sentence']}" for step in one["steps"])
    for kind, ids in answer["anomalies"].items():
        if ids:
            count = next((row[kind] for row in answer["verdicts"] if kind in row), len(ids))  # one operation may send several unseen records
            yield f"{kind}: {count:,} (operations {', '.join(map(str, ids[:10]))}{', ...' if len(ids) > 10 else ''})"


def _counted(count: int, what: str) -> str:
    return f"{count:,} {what}{'' if count == 1 else 's'}"


def _told(row: dict) -> str:
    """One operation in a line."""
    values = [f"key {row['key']}"] if row["key"] is not None else []
    values += [f"value {json.dumps(row['value'])}"] if row["value"] is not None else []
    values += [f"got {json.dumps(row['result'])}"] if row["f"] in (*ANSWERED, "poll", "send") and row["outcome"] == "ok" else []
    ended = f"{row['outcome']} at {row['completed_ns']}" if row["completed_ns"] is not None and row["outcome"] != "info" else "its end is unknown"
    return f"{row['id']}: {' '.join([row['client'], row['f'], ', '.join(values)]).strip()} ({row['invoked_ns']}, {ended})"
