"""An Experiment as one HTML file that can be sent: what was asked, what came out, what was taken for granted.

Self-contained: styles and plots are in it, nothing is loaded, nothing runs.
"""

import json
from functools import partial

from simulator.studies.experiment.preparation import requested_fields
from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.studies.experiment.data import ExperimentData
from simulator.studies.experiment.exports.presentation import whole_cell_json
from simulator.reports.language import get_language, gettext as _
from simulator.studies.experiment.exports.page import advice as report_advice
from simulator.studies.experiment.exports.page.labels import amount, servers_title, shown_in, unit_of
from simulator.studies.experiment.exports.page.calibration import trace_calibration
from simulator.studies.experiment.exports.page.plots import MARKS, plot
from simulator.studies.experiment.exports.page.traffic import traffic
from simulator.rendering.series_colours import strategy_at
from simulator.rendering.slo_text import format_slo

STYLE = """
body{font:15px/1.45 system-ui,sans-serif;max-width:62rem;margin:2rem auto;padding:0 1rem;color:#1a1a1a;background:#fff}
h1{font-size:1.6rem;margin-bottom:.2rem}h2{font-size:1.2rem;margin-top:2rem}
table{border-collapse:collapse;font-variant-numeric:tabular-nums;font-size:13px}
th,td{padding:.25rem .6rem;border-bottom:1px solid #ddd;text-align:right;white-space:nowrap}
th:first-child,td:first-child,td.text,th.text{text-align:left}th,td.text{white-space:normal}th{vertical-align:bottom}.wide td.text{min-width:4rem}.wide td{white-space:normal}.wide table{font-size:12px}.wide :is(td,th){padding:.25rem .35rem}
.wide{overflow-x:auto;width:max-content;max-width:min(100vw - 2rem,50vw + 30rem)}@media print{.wide{overflow:visible;width:auto}.wide table{font-size:7px}.wide :is(td,th){padding:2px 3px}}
@media (max-width:40rem){body>table td{white-space:normal;padding:.25rem .35rem}}
li small{display:block;color:#666}.unstable,.violation,.failure{color:#a31515;font-weight:600}.sum{font-size:1.1rem}
.warnings{background:#fff6df;border-left:3px solid #946200;padding:.6rem 1rem .6rem 2rem}
figure{margin:1rem 0}svg{max-width:100%;height:auto}figcaption span{margin-right:1rem;display:inline-block}
svg text{font:11px system-ui,sans-serif;fill:#444}.grid{stroke:#e4e4e4}.end{text-anchor:end}.middle{text-anchor:middle}
.mark{width:14px;height:14px;vertical-align:-2px;margin-right:4px}pre{background:#f6f6f6;padding:1rem;overflow-x:auto;font-size:12px}
"""
TAILS_AT_MOST = len(MARKS)
OMITTED = ("cost", "offered_per_s", "number")
"""Columns for which a page has no room."""

AT_ONCE = 1e-4
"""Times below this share of the longest are left out of a plot: nearly all requests took longer, and it would be empty there."""


def request_body(row: ExperimentData) -> dict:
    """The body of the POST request that reproduces an experiment."""
    return {"document": row.document, **{name: value for name, value in requested_fields(row.plan).items() if value is not None}}


def render(row: ExperimentData, facts: dict, system: dict, request: dict) -> str:
    """The report. facts: the experiment as JSON; system: with "modelled" and "left_out"; request: as `request_body` gives it."""
    report = facts["report"]
    plots = [_metric_plots(facts)] if "metrics" in facts else [traffic(facts["recording"], facts["warnings"]), _plots(facts), _tails(row, facts)]
    parts = [_head(facts["title"], report), report_advice.warnings(report["warnings"]), _setting(facts), *plots, *map(_table, report["tables"]),
             report_advice.changes(facts["changes"]),
             trace_calibration(facts["calibration"], facts["warnings"]),
             _list(_("Assumptions"), [*report["assumptions"], *facts["assumptions"]]), _list(_("Modelled"), system["modelled"]),
             _list(_("Not modelled"), system["left_out"]), _again(request)]
    body = format_html_join("\n", "{}", ((part,) for part in parts))
    return format_html('<!doctype html>\n<html lang="{}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
                       "<title>{}</title><style>{}</style></head><body>\n{}\n</body></html>\n",
                       get_language(), facts["title"], mark_safe(STYLE), body)


def _head(title: str, report: dict) -> SafeString:
    findings = format_html_join("", '<li><span class="{}">{}</span> <small>{}</small></li>',
                                ((finding["severity"], finding["title"], finding["detail"]) for finding in report["findings"]))
    return format_html('<h1>{}</h1><p class="sum">{}</p><p>{}</p><p>{}</p><ul>{}</ul>',
                       title, report["headline"], report["conditions"], report["basis"], findings)


def _setting(facts: dict) -> SafeString:
    counted = (_("Events"), f"{facts['events']:,}") if "metrics" in facts else (_("Requests"), f"{facts['requests']:,}")
    rows = [
        (_("Replications"), f"{facts['done']:,}"), counted, (_("Seeds"), _seeds(facts)),
        (_("Duration of each replication"), f"{facts['duration_ns'] / 1e9:,g} s"),
        *((axis["title"], amount(_(", ").join(value["label"] for value in axis["values"]), unit_of(axis))) for axis in facts["axes"]),
        *([(_("SLO"), format_slo(facts["sizing"] or facts["objective"]))] if facts["sizing"] or facts["objective"] else []),
    ]
    return format_html("<h2>{}</h2><table>{}</table>", _("Question"),
                       format_html_join("", '<tr><td>{}</td><td class="text">{}</td></tr>', rows))


def _seeds(facts: dict) -> str:
    words = _("at most {count} per configuration, starting from {first}") if facts["sizing"] else _("{count} per configuration, starting from {first}")
    return words.format(count=facts["seeds"], first=facts["first_seed"])


def _place(facts: dict, at: list) -> str:
    values = (axis["values"][index] for axis, index in zip(facts["axes"], at, strict=True) if index is not None)
    return ", ".join(value.get("setting", value["label"]) for value in values)


def _plots(facts: dict) -> SafeString:
    """Latency and goodput."""
    return _plotted(facts, [
        (_("Mean latency (ms)"), lambda cell: cell["latency_ms"] and cell["latency_ms"]["mean"]),
        (_("p99 latency (ms)"), lambda cell: cell["latency_ms"] and cell["latency_ms"]["p99"]),
        (_("Goodput (requests/s)"), lambda cell: cell["goodput_per_s"])])


def x_axis(facts: dict) -> tuple[int, str] | None:
    """The index and title of the axis to plot along: the load, or an axis of numbers. None if there is none, and for a sizing."""
    axes = facts["axes"]
    along = next((number for number, axis in enumerate(axes) if axis["load"]), None)
    if along is None:
        numeric = [number for number, axis in enumerate(axes) if len(axis["values"]) > 1 and all(
            type(value["value"]) in (int, float) for value in axis["values"])]
        along = min(numeric, key=lambda number: number == facts.get("compared"), default=None)
    if along is None or facts["sizing"]:
        return None
    unit = _("requests/s") if axes[along]["unit"] == "1/s" else axes[along]["unit"]
    return along, f"{axes[along]['title']} ({unit})" if unit else axes[along]["title"]


def _plotted(facts: dict, picks: list[tuple]) -> SafeString:
    """Along the load, or an axis of numbers: of every line of cells, each of `picks`, (title, function of a cell -> its estimate)."""
    if (axis := x_axis(facts)) is None:
        return mark_safe("")
    along, title = axis
    drawn = [(name, plot(_lines(facts, along, pick), title, name)) for name, pick in picks]
    return format_html_join("\n", "<h2>{}</h2>{}", [one for one in drawn if one[1]])


def _lines(facts: dict, along: int, pick) -> list[dict]:
    lines: dict = {}
    for cell in facts["cells"]:
        estimate = pick(cell)
        others = [index if number != along else None for number, index in enumerate(cell["at"])]
        line = lines.setdefault((_place(facts, others) or facts["title"], strategy_at(facts["axes"], others)), [])
        if estimate:
            line.append((facts["axes"][along]["values"][cell["at"][along]]["value"], estimate["mean"], estimate["half"]))
    return [{"name": name, "strategy": strategy, "points": points} for (name, strategy), points in lines.items() if points]


def _tails(row: ExperimentData, facts: dict) -> SafeString:
    """The complementary distributions: of the numbers of servers found, of the last load that all are stable at, or of the first cells."""
    wanted = [cell["number"] for cell in facts["cells"] if cell["latency_ms"]]
    sizes = (facts["answer"] or {}).get("sizes", ())
    wanted = [probe["cell"] for size in sizes for probe in size["probes"] if probe["servers"] == size["servers"]] or wanted
    if facts["answer"] and facts["answer"].get("points"):
        best = max(reversed(facts["answer"]["points"]), key=lambda point: (sum(number in wanted for number in point["cells"]), point["at"].count(None)))
        wanted = [number for number in best["cells"] if number in wanted]
    series = []
    for cell in sorted((row.read_cell(number, "records", "tail") for number in sorted(wanted[:TAILS_AT_MOST])), key=lambda cell: cell.at):
        whole = whole_cell_json(row, cell)
        tail = whole["tail"]
        points = [(ms, share, None) for ms, share in zip(tail["ms"], tail["share"], strict=True) if ms > tail["ms"][-1] * AT_ONCE]
        servers = servers_title(whole) if cell.servers is not None else ""
        name = ", ".join(part for part in (_place(facts, cell.at), servers) if part)
        series.append({"name": name, "strategy": strategy_at(facts["axes"], cell.at), "points": points, "marked": False})
    drawn = plot([one for one in series if one["points"]], _("Latency (ms)"), _("Fraction of slower requests"), True, True)
    return format_html("<h2>{}</h2>{}", _("Tail latency"), drawn) if drawn else mark_safe("")


def _table(table: dict) -> SafeString:
    """A table of the report."""
    if not table["rows"]:
        return mark_safe("")
    shown = {at: "text" if column["unit"] == "text" else "" for at, column in enumerate(table["columns"]) if column["key"] not in OMITTED}
    head = format_html_join("", '<th class="{}">{}</th>', ((side, table["columns"][at]["title"]) for at, side in shown.items()))
    body = format_html_join("\n", '<tr><td class="text">{}</td>{}</tr>', ((row["name"], format_html_join("", '<td class="{} {}">{}</td>', (
        (side, row["cells"][at]["severity"] or "", row["cells"][at]["text"]) for at, side in shown.items()))) for row in table["rows"]))
    return format_html('<h2>{}</h2><div class="wide"><table><tr><th>{}</th>{}</tr>{}</table></div><p>{}</p>',
                       table["title"], table["head"], head, body, table["note"])


def _metric_plots(facts: dict) -> SafeString:
    return _plotted(facts, [(_titled(metric), partial(_scaled, metric)) for metric in facts["metrics"]])


def _titled(metric: dict) -> str:
    unit, _times = shown_in(metric["unit"])
    return f"{metric['title']} ({unit})" if unit else metric["title"]


def _scaled(metric: dict, cell: dict) -> dict | None:
    """A cell's estimate of a metric, in the unit in which it is drawn."""
    found, (_unit, times) = cell["metrics"].get(metric["key"]), shown_in(metric["unit"])
    return found and found | {name: found[name] * times for name in ("mean", "half") if found[name]}


def _list(title: str, sentences) -> SafeString:
    return format_html("<h2>{}</h2><ul>{}</ul>", title, format_html_join("", "<li>{}</li>", ((sentence,) for sentence in sentences)))


def _again(request: dict) -> SafeString:
    """What makes the same numbers again."""
    body = json.dumps(request, ensure_ascii=False, indent=1)
    return format_html("<h2>{}</h2><details><summary>{}</summary><pre>{}</pre></details>", _("How to reproduce"),
                       _("POST this to /api/experiments/ to reproduce the results exactly."), body)
