"""An item of My work as the page shows it: its name, and the headline of the report on its own page."""

import re
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cache, partial
from importlib.resources import files
from pathlib import Path
from typing import cast
from zlib import crc32

from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError
from django.urls import reverse
from django.utils.formats import number_format
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_

from simulator.rendering.series_colours import series_colours, strategy_of
from simulator.rendering.told import in_language, told
from simulator.reports.report_json import ReportJson
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.experiments.presentation import experiment_json
from simulator.runs.hunts.creation import hunt_json
from simulator.runs.jobs.web_jobs import ClientGone
from simulator.runs.models import UNFINISHED, Comparison, Experiment, Hunt, Recording, Run, Scenario, State
from simulator.runs.my_work.chart import Chart, ChartedExperiment, experiment_chart, repeats_chart
from simulator.runs.my_work.diagrams import find_run
from simulator.runs.my_work.grouping import items_of
from simulator.runs.my_work.listing import loaded
from simulator.runs.my_work.models import Diagram, WorkItem
from simulator.runs.my_work.names import name_of
from simulator.runs.privacy.redaction import redact
from simulator.runs.write_turns import write_turn
from simulator.stage.lane_titles import lane_title
from simulator.web import shown
from simulator.web.experiments.questions_api import shown_question
from simulator.web.experiments.repeats_api import shown_repeats
from simulator.web.experiments.tables_api import TABLES, show_table

REPORTS_S = 1.0
"""One request makes reports for about this long. The page asks again for the rest."""
BATCH_SIZE = 20
UNIT = re.compile(r"(?<=\d) (?=(?:%|ns|µs|ms|s|min|h)(?![a-z]))")
PAGES = {"comparison": "compare"}
CACHED = ("stamp", "verdict", "severity", "chart", "words")
SHOW_BY_KIND = {"question": shown_question, "repeats": shown_repeats} | {kind.key: partial(show_table, kind) for kind in TABLES.values()}
"""The studies that have a page with a report, besides grids and sizings."""
WORDED_BY = ("simulator.reports", "simulator.studies", "simulator.runs.my_work", __package__)


@dataclass(frozen=True, slots=True)
class Entry:
    """severity: that of the report, "pending" until there is one, or "" if there will be none. api: its REST URL.

    cancel: the REST URLs that stop what is being computed of it. lanes: the runs on its stage.
    """

    item: WorkItem
    title: str
    name: str
    url: str
    api: str
    verdict: str
    severity: str
    cancel: Sequence[str]
    lanes: Sequence[Run]

    @property
    def sign(self) -> str:
        """The severity in words, if it is that of a report."""
        titles = {"violation": _("Violation"), "failure": _("Failure"), "warning": _("Warning"), "undecided": _("Undecided")}
        return _("No problem") if self.severity == "ok" else titles.get(self.severity, "")

    @property
    def phrases(self) -> list[tuple[str, str]]:
        """The verdict in pieces, each with the class that gives a lane's title its colour, or ""."""
        text = UNIT.sub("\N{NO-BREAK SPACE}", self.verdict)
        if len(self.lanes) < 2:
            return [(text, "")]
        configs = [lane.document["config"] for lane in self.lanes]
        titles = (lane_title(lane.lane_title, config) for lane, config in zip(self.lanes, configs, strict=True))
        colours = {title: colour[2:] for title, colour in zip(titles, series_colours([*map(strategy_of, configs)]), strict=True)}
        names = "|".join(map(re.escape, sorted(filter(None, colours), key=len, reverse=True)))
        pattern = f"(?<=“)({names})(?=”)" if "“" in text else rf"(?<![\w-])({names})(?![\w-])"
        return [(piece, colours.get(piece, "")) for piece in re.split(pattern, text, flags=re.ASCII)] if names else [(text, "")]

    @property
    def chart(self) -> Chart | None:
        """That of a finished experiment."""
        return None if self.severity == "pending" else self.item.chart

    @property
    def touched(self) -> datetime:
        """When it was created or last opened."""
        return self.item.touched


class Entries:
    """Describes the items of one request. `is_pending`: whether a later request will know more."""

    def __init__(self, who: Who) -> None:
        self.who, self.stamp, self.is_pending = who, f"{get_language()} {_code()}", False
        self._spent_s = 0.0

    def of(self, items: Sequence[WorkItem]) -> list[Entry]:
        """items: with their subjects loaded. One that is deleted meanwhile is left out."""
        entries = []
        for item in items:
            with suppress(ObjectDoesNotExist):
                entries.append(self._entry(item))
        return entries

    def index(self) -> int:
        """Make more names and verdicts searchable, newest first. Returns how many finished items are still missing."""
        items = items_of(self.who).exclude(stamp=self.stamp).order_by("-touched")
        for kind in ("run", "comparison__runs", "experiment", "hunt"):
            items = items.exclude(**{f"{kind}__state__in": UNFINISHED})
        keys = list(items.values_list("pk", flat=True))
        while keys and self._spent_s < REPORTS_S:
            batch, keys = loaded(WorkItem.objects.filter(pk__in=keys[:BATCH_SIZE])), keys[BATCH_SIZE:]
            keys += [entry.item.pk for entry in self.of(batch) if entry.severity == "pending" and not entry.cancel]
        self.is_pending |= bool(keys)
        return len(keys)

    def _entry(self, item: WorkItem) -> Entry:
        subject, kind = item.subject, item.kind
        lanes = [subject] if isinstance(subject, Run) else []
        if isinstance(subject, Comparison) and not (lanes := list(subject.runs.defer("summary").order_by("lane"))):
            raise ObjectDoesNotExist
        if isinstance(subject, Diagram) and (run := find_run(subject, self.who)):
            lanes = [run]
        key = subject.key if isinstance(subject, Scenario | Recording) else subject.pk
        title, name = self._texts(item, lanes)
        computed = [subject] if isinstance(subject, Experiment | Hunt) else lanes
        unfinished = [part for part in computed if part.unfinished]
        if unfinished:
            verdict, severity = _progress(computed), "pending"
        elif item.stamp == self.stamp or self._refresh(item, lanes, title, name):
            verdict, severity = item.verdict, item.severity
        else:
            verdict, severity = _("Reading the results…"), "pending"
        self.is_pending |= severity == "pending"
        cancel = [f"{reverse('api')}{part._meta.model_name}s/{part.pk}/cancel/" for part in unfinished]
        api = reverse("diagram-document", args=[key]) if isinstance(subject, Diagram) else f"{reverse('api')}{kind}s/{key}/"
        return Entry(item, title, name, reverse(PAGES.get(kind, kind), args=[key]), api, verdict, severity, cancel, lanes)

    def _texts(self, item: WorkItem, lanes: Sequence[Run]) -> tuple[str, str]:
        subject = item.subject
        try:
            name = name_of(item, lanes)
        except Mistake:
            name = _("Experiment")
        if isinstance(subject, Recording):
            return subject.name, name
        return redact(in_language(subject.document["title"]), subject, self.who), redact(name, subject, self.who)

    def _refresh(self, item: WorkItem, lanes: Sequence[Run], title: str, name: str) -> bool:
        """Give `item` its verdict, unless this request has used up its time. An error may pass, so it is shown but not cached."""
        if self._spent_s >= REPORTS_S:
            return False
        began = time.monotonic()
        try:
            item.verdict, item.severity, item.chart = self._verdict(item, lanes)
        except Mistake as error:
            if isinstance(error, ClientGone) or error.status in (429, 503):  # the next request tries again
                self._spent_s = REPORTS_S
                return False
            item.verdict, item.severity, item.chart = error.say(_), "", None
            return True
        finally:
            self._spent_s += time.monotonic() - began
        item.stamp, item.words = self.stamp, "\n".join((title, name, item.verdict)).casefold().replace("\N{NO-BREAK SPACE}", " ")
        with suppress(DatabaseError), write_turn():  # the disk may be full
            WorkItem.objects.filter(pk=item.pk).update(**{name: getattr(item, name) for name in CACHED})
        return True

    def _verdict(self, item: WorkItem, lanes: Sequence[Run]) -> tuple[str, str, Chart | None]:
        subject, who = item.subject, self.who
        if isinstance(subject, Recording):
            return _("Requests in the log: {count}").format(count=number_format(subject.rows, force_grouping=True)), "", None
        if isinstance(subject, Scenario):
            return _("Open it to configure and run it."), "", None
        if isinstance(subject, Diagram) and not lanes:
            return _("No result yet. Open it to continue."), "", None
        if isinstance(subject, Experiment) and not (subject.has_configurations or subject.plan["kind"] in SHOW_BY_KIND):
            return redact(told(subject.error), subject, who) or str(subject.get_state_display()), "", None
        report, chart = (shown.Visitor(who).stored_report(lanes), None) if lanes else _results(subject, who)
        if report:
            verdict = f"{report['headline']} {report['conditions']}".strip()
            return verdict.replace("\0", ""), str(report["severity"]), chart
        stopped = next((part for part in lanes or [subject] if part.state != State.DONE), None)
        if stopped is None:
            raise Mistake("", N_("The results cannot be read at the moment."))
        return redact(told(stopped.error), stopped, who) or _("Cancelled before there was a result."), "", None


def _results(subject: Experiment | Hunt, who: Who) -> tuple[ReportJson | None, Chart | None]:
    """The report, and the chart of an experiment."""
    if isinstance(subject, Hunt):
        return redact(hunt_json(subject, who), subject, who)["report"], None
    kind = subject.plan["kind"]
    if subject.has_configurations:
        found = cast(ChartedExperiment, experiment_json(subject, who))
        return found["report"], experiment_chart(found)
    report = cast(ReportJson | None, SHOW_BY_KIND[kind](subject, who)["report"])
    if kind == "repeats" and report:
        strategies = [strategy_of(lane["document"]["config"]) for lane in subject.plan["lanes"]]
        return report, repeats_chart(report, strategies)
    return report, None


def _progress(parts: Sequence[Run | Experiment | Hunt]) -> str:
    if all(part.state == State.QUEUED for part in parts):
        return _("Waiting to start…")
    return _("Simulating: {percent} %").format(percent=int(100 * min(map(_share, parts))))


def _share(part: Run | Experiment | Hunt) -> float:
    if isinstance(part, Run):
        return float(part.progress_ns / part.duration_ns)
    done, total = part.count_progress()
    return done / max(1, total)


@cache
def _code() -> int:
    """A checksum of the code and the translations that make verdicts, so that an upgrade leaves none in its former words."""
    sources = [file for package in WORDED_BY for file in Path(str(files(package))).rglob("*.py")]
    catalogue = files("simulator.web").joinpath("locale/zh_Hans/LC_MESSAGES/django.mo")
    return crc32(b"".join(file.read_bytes() for file in (*sorted(sources, key=str), catalogue)))
