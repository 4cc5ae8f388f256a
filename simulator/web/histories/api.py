"""Judges histories of other people's systems, and those of runs."""

import json
from pathlib import Path

from django.utils.translation import gettext_noop as N_
from rest_framework.parsers import MultiPartParser
from rest_framework.response import Response

from simulator.reports.history import histories_report
from simulator.histories.uploads import Hints, parse_value
from simulator.runs import Mistake, access
from simulator.runs.histories.verdicts import judge_file, judge_text, verdicts
from simulator.runs.histories.verdicts import has_cached_verdicts
from simulator.runs.jobs import web_jobs
from simulator.web import lookup
from simulator.web.api.base import Api, checked
from simulator.web.api.parsers import parse
from simulator.web.api.schema import operation
from simulator.web.api.spooled import Spooled, SpooledJSON
from simulator.web.api.throttles import Heavy
from simulator.web.histories import shapes as history_shapes
from simulator.histories.translation import translated_verdicts as told


class Judge(Api):
    """An uploaded history."""

    parser_classes = (SpooledJSON, MultiPartParser)
    is_heavy = True  # a check may take seconds

    @operation(
        N_("Checks which consistency models a history satisfies, and returns a valid order or a minimal counterexample for each. "
           "Nothing is stored."),
        history_shapes.JudgedHistories, body={"application/json": history_shapes.NewJudgement, "multipart/form-data": history_shapes.JudgedFile})
    def post(self, request):
        access.needs_create(self.who)
        if isinstance(request.data, Spooled):
            with request.data as path:
                found = web_jobs.call(_judge_body, path)
        elif "file" not in request.data:
            found = _judge_fields(checked(history_shapes.NewJudgement, request))
        else:
            wanted = checked(history_shapes.JudgedFile, request)
            initial = (parse_value(wanted["initial"]),) if wanted.get("initial") else None
            found = judge_file(wanted["file"].read(), **_asked(wanted, initial))
        report = histories_report([(one["name"], one["report"]) for one in found])
        return Response({"histories": [told(one) for one in found], "report": report.document()})


def _judge_body(path: str) -> list[dict]:
    serializer = history_shapes.NewJudgement(data=parse(Path(path).read_bytes(), values_at_most=None))
    serializer.is_valid(raise_exception=True)
    return _judge_fields(serializer.validated_data)


def _judge_fields(wanted: dict) -> list[dict]:
    initial = (wanted["initial"],) if "initial" in wanted else None
    return judge_text(_text(wanted["history"]), **_asked(wanted, initial))


class Verdicts(Api):
    """The verdicts for the history of a run."""

    def get_throttles(self):
        """The history is checked once, however many students ask."""
        return [*super().get_throttles(), *([] if has_cached_verdicts(self.kwargs["id"]) else [Heavy()])]

    @operation(N_("Checks a run's client history and returns a verdict for each consistency model."), history_shapes.VerdictsShape, 409, 413)
    def get(self, request, id):
        return Response(told(verdicts(lookup.run(id, self.who))))


def _text(history) -> str:
    if isinstance(history, str):
        return history
    if isinstance(history, list):
        return "\n".join(json.dumps(entry) for entry in history)
    raise Mistake("history", N_("history must be a string or a list of entries."))


def _asked(wanted: dict, initial: tuple | None) -> dict:
    """What is said of a history besides its text."""
    said = {"said": Hints(initial, wanted.get("object"))}
    return said | ({"models": wanted["models"]} if wanted.get("models") else {})
